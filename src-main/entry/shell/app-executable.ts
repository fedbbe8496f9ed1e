import { sep } from 'node:path'

/**
 * The executable that relaunches this app. An AppImage is mounted in a new temporary folder at each start, so the image's path is
 * used. APPIMAGE alone proves nothing: it may be inherited from a terminal or editor that is an AppImage.
 */
export function appExecutable(
  execPath = process.execPath,
  { APPIMAGE: image, APPDIR: folder }: NodeJS.ProcessEnv = process.env,
): string {
  const isImage = folder !== undefined && execPath.startsWith(`${folder}${sep}`)
  return isImage && image !== undefined ? image : execPath
}
