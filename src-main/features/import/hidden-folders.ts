/** [I41] What is in a hidden folder, such as `.github`, is not imported. */
import { message } from '../../../src-shared/i18n/message.ts'
import { foldersOf } from '../../core/note-files/export-paths.ts'
import { readManifest } from '../../core/note-files/manifest.ts'
import { warning } from '../../core/note-files/reading/report-lines.ts'
import { quire } from './formats/markdown.ts'
import { type ImportInput, type ImportItem, type InputEntry, Unreadable } from './importer.ts'

/** A page of Notion or a text bundle, whose title may begin with a dot, like `.NET`. */
const titledFolder = / [0-9a-f]{32}$|\.textbundle$/i

const notImported = message(
  'import.hidden-folder',
  'This folder is hidden, so it was left out. To import it, remove the dot from its name.',
)

/** The other entries, and a line for each hidden folder. `top`: the folder that holds all of them, which the user has chosen. */
export async function withoutHiddenFolders(
  input: ImportInput,
  top: string,
): Promise<{ readonly rest: readonly InputEntry[]; readonly lines: readonly ImportItem[] }> {
  const { entries } = input
  // Notion may also name the folder of a page's subpages by its title alone.
  const pages = new Set(entries.map(({ path }) => path.replace(/ [0-9a-f]{32}\.\w+$/, '/')))
  const isHidden = (folder: string) =>
    /(?:^|\/)\.[^/]+$/.test(folder) &&
    folder !== top &&
    !titledFolder.test(folder) &&
    !pages.has(`${folder}/`)
  const folders = new Map(entries.map((entry) => [entry, foldersOf(entry.path).find(isHidden)]))
  const hidden = new Set([...folders.values()].filter((folder) => folder !== undefined))
  if (hidden.size === 0) return { rest: entries, lines: [] }
  const exported = await exportedPaths(input)
  const rest = entries.filter((entry) => !folders.get(entry) || exported.has(entry.path))
  for (const entry of rest) hidden.delete(folders.get(entry) ?? '')
  return { rest, lines: [...hidden].map((folder) => warning(folder, notImported)) }
}

/** Quire's own export may have notes and attachments in a hidden folder, which its manifest lists. */
async function exportedPaths(input: ImportInput): Promise<ReadonlySet<string>> {
  const [manifest] = await quire.detect(input)
  const bytes = await manifest?.bytes().catch((cause: unknown) => {
    if (!(cause instanceof Unreadable)) throw cause
  })
  const read = bytes && readManifest(bytes)
  return new Set(read?.ok ? [...read.value.notes.keys(), ...read.value.files.keys()] : [])
}
