/** The parts of a note's path. A folder ends with a slash. */
export const pathParts = {
  path: (path: string): string => path,
  folder: (path: string): string => path.slice(0, path.lastIndexOf('/') + 1) || '/',
  root: (path: string): string => path.slice(0, path.indexOf('/') + 1) || '/',
  filename: (path: string): string => path.slice(path.lastIndexOf('/') + 1),
}
