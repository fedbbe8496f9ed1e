/**
 * The setting for where new attachments go, spelled as in Obsidian: "" beside the note, `./Files` in a folder beside it, `Files` in
 * that folder at the top, and `/` at the top itself.
 */
import { validatePath } from '../files/file.ts'
import { isLeftOut, portablePath } from './file-names.ts'

/** In UTF-16 units. It leaves room for the note's folder and the file's name. */
export const attachmentFolderLengthMax = 255

/** The setting's one spelling. Null: some system could not have that folder, or an import would skip it. */
export function parseAttachmentFolder(typed: string): string | null {
  const path = typed.trim().replaceAll('\\', '/').normalize()
  const isBesideNote = /^(?:$|\.$|\.\/)/.test(path)
  const folder = path
    .split('/')
    .filter((name) => name !== '' && name !== '.')
    .join('/')
  if (folder === '') return isBesideNote ? '' : '/'
  const isPortable = portablePath(`${folder}/a`) === `${folder}/a` && !isLeftOut(`${folder}/a`)
  if (validatePath(folder) !== null || !isPortable || folder.length > attachmentFolderLengthMax)
    return null
  return isBesideNote ? `./${folder}` : folder
}

/** What a link to a new attachment has before its name. One from the top stays right wherever its note is moved. */
export function linkPrefixOf(setting: string): string {
  if (setting === '' || setting === '/') return setting
  return setting.startsWith('./') ? `${setting.slice(2)}/` : `/${setting}/`
}
