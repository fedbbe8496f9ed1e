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

/** By the endings for which the installers offer Quire. */
export function isMarkdownFile(path: string): boolean {
  return /\.(?:md|markdown)$/i.test(path)
}

/** Whether a window learns where a file that the user has picked or dropped lies: to restore from its folder, or to mirror to it. */
export function isLocated(name: string): boolean {
  return name === backupManifestName || isMarkdownFile(name)
}
