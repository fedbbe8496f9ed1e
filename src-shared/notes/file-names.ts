/** Decides which files are notes and maps folders to notebooks. Shared by file selection and import. */
import { noteEndings } from '../markdown/paths.ts'

export function isNoteFile(path: string): boolean {
  const lower = path.toLowerCase()
  return noteEndings.some((ending) => lower.endsWith(ending))
}

/** The file in an export that holds the notes' metadata. */
export const manifestName = 'quire.json'

const ofSystems = /^(?:\._.*|\.ds_store|thumbs\.db|desktop\.ini)$/i

/** Folders in which other programs keep trash, settings and old versions. Imports skip them. */
const foldersOfPrograms = new Set([
  '.git',
  '.obsidian',
  '.quire-mirror',
  '.stfolder',
  '.stversions',
  '.trash',
  '__macosx',
])

/** Recycle bins, snapshots and metadata of operating systems, file systems and NAS shares. */
const systemFolders =
  /^(?:#recycle|#snapshot|@eadir|@tmp|@sharebin|@recycle|@recently-snapshot|@__thumb|\.@__thumb|\$recycle\.bin|system volume information|lost\+found|found\.\d{3}|network trash folder|\.recycle|\.snapshots?|\.zfs|\.trashes|\.trash-\d+|\.appledouble|\.spotlight-v100|\.fseventsd|\.temporaryitems|\.documentrevisions-v100|\.dropbox\.cache)$/i

/** Whether a folder of this name belongs to the system, and so holds none of the user's notes. */
export function isSystemFolder(name: string): boolean {
  return systemFolders.test(name)
}

function isSkippedFolder(name: string): boolean {
  return foldersOfPrograms.has(name.toLowerCase()) || isSystemFolder(name)
}

/** Notion, Evernote and Google Keep name these files by a title, which may begin with a dot, like `.NET`. */
const titledFile =
  / [0-9a-f]{32}(?:_all)?\.\w+$|\.enex$|(?:^|\/)(?:Keep|Takeout\/[^/]+)\/[^/]+\.json$/

/** A note whose name starts with a dot is imported. The import itself decides about other hidden folders, and reports them. */
export function isLeftOut(path: string): boolean {
  const names = path.split('/')
  const name = names.pop() ?? ''
  const isHidden = name.startsWith('.') && !isNoteFile(name) && !titledFile.test(path)
  return names.some(isSkippedFolder) || ofSystems.test(name) || isHidden
}

/** What an import reads of an Obsidian vault's settings. */
export const vaultSettingsFiles = {
  /** It also tells a vault from an export that looks alike. */
  app: '.obsidian/app.json',
  daily: '.obsidian/daily-notes.json',
  plugIns: '.obsidian/community-plugins.json',
  periodic: '.obsidian/plugins/periodic-notes/data.json',
  calendar: '.obsidian/plugins/calendar/data.json',
  tasks: '.obsidian/plugins/obsidian-tasks-plugin/data.json',
} as const

const vaultFiles = Object.values(vaultSettingsFiles)

/** Whether an import needs this file of a chosen folder, or this folder in it, whose path ends in `/`. */
export function isReadByImport(path: string): boolean {
  const isNeeded = (file: string) => (path.endsWith('/') ? file.startsWith(path) : file === path)
  return !isLeftOut(path) || vaultFiles.some(isNeeded)
}

/** The notebook named by a file's folder; null at the top level. */
export function notebookOfPath(path: string): string | null {
  const folders = path.split('/').slice(0, -1)
  const names = folders.map((name) => name.replace(/[\s\p{Cc}]+/gu, ' ').trim())
  return names.filter((name) => name !== '').join('/') || null
}

const deviceName = /^(con|conin\$|conout\$|prn|aux|nul|com[0-9¹²³]|lpt[0-9¹²³]) *(\.|$)/i

/** Alters a name that Windows reserves for a device (with any extension), or that an import would skip as a program's folder. */
export function avoidReservedName(name: string): string {
  if (isSkippedFolder(name)) return `${name}_`
  return deviceName.test(name) ? `${name.replace('.', '_')}_` : name
}

/** Changes an attachment's path as far as needed to be valid on every system. Keeps the extension. */
export function portablePath(path: string): string {
  const makePortable = (part: string) => part.split('/').map(portableName).join('/')
  if (makePortable(path) === path) return path
  const [ending = ''] = /(?<=[^/])\.\w+$/.exec(path) ?? []
  return makePortable(path.slice(0, path.length - ending.length)) + ending
}

/** Changes a file or folder name as far as needed to be valid on every system. */
export function portableName(name: string): string {
  const { stem, ending } = splitNoteEnding(
    name.replace(/[\\:*?"<>|\p{Cc}]/gu, '_').replace(/[. ]$/, '_'),
  )
  return `${avoidReservedName(stem)}${ending}`
}

export function splitNoteEnding(path: string): { stem: string; ending: string } {
  const lower = path.toLowerCase()
  const ending = noteEndings.find((each) => lower.endsWith(each)) ?? ''
  const at = path.length - ending.length
  return { stem: path.slice(0, at), ending: path.slice(at) }
}
