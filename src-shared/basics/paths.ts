/** The parts of a path whose separator is `/`. */

/** "" at the top level. */
export function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')))
}

export function fileNameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** Each backup has a file of this name. */
export const backupManifestName = 'manifest.json'
