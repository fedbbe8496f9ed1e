/** [I41] What is in a hidden folder, such as `.github`, is not imported. */
import { jsonIn } from '../../../src-shared/basics/json.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { warning } from '../../core/note-files/reading/report-lines.ts'
import { quire } from './formats/markdown.ts'
import type { ImportInput, ImportItem, InputEntry } from './importer.ts'
import { asObject, asObjects, asText, headOf } from './text/reading.ts'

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
    folder !== top && !titledFolder.test(folder) && !pages.has(`${folder}/`)
  const folders = new Map(
    entries.map((entry) => [entry, dottedFoldersOf(entry.path).find(isHidden)]),
  )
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
  if (manifest === undefined) return new Set()
  const { notes, files } = asObject(jsonIn(await headOf(manifest, manifest.size)))
  return new Set([notes, files].flatMap(asObjects).map(({ path }) => asText(path)))
}

/** Outermost first. */
function dottedFoldersOf(path: string): readonly string[] {
  const names = path.split('/').slice(0, -1)
  return names.flatMap((name, at) => (name.startsWith('.') ? names.slice(0, at + 1).join('/') : []))
}
