import { withLineFeeds } from '../../../../src-shared/basics/line-break.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import { type Importer, type ImportInput, type InputEntry, knownParts } from '../importer.ts'
import { NotePaths, relativeLink } from '../text/note-paths.ts'
import {
  asObject,
  asObjects,
  asText,
  convertIsolated,
  quietly,
  readJson,
  readText,
  sniff,
} from '../text/reading.ts'
import { Missing, outsideCode } from '../text/rewriting.ts'

/** Simplenote shows a checkbox only at the start of a line. */
const notATask = /(?<=^[ \t]{0,20}- - )\[[ xX]\]/gm

export const simplenote: Importer = {
  format: 'simplenote',
  label: 'Simplenote',
  hasKeys: true,
  async detect(input) {
    const lists = await sniff(input, /\.json$/i, (head) =>
      /^\s*\{\s*"(active|trashed)Notes"\s*:/.test(head),
    )
    return [...lists, ...(await copiesIn(input, lists)).keys()]
  },

  async *read(input) {
    const paths = new NotePaths()
    const lists = input.entries.filter(({ path }) => input.isSingleFile || !path.endsWith('.txt'))
    for (const [entry, isExact] of await copiesIn(input, lists))
      if (isExact) yield knownParts([entry])
    for (const entry of lists) {
      const { activeNotes, trashedNotes } = asObject(yield* readJson(entry, input, 2))
      const active = asObjects(activeNotes)
      const notes = [...active, ...asObjects(trashedNotes)].map((note, at) => {
        const text = withLineFeeds(asText(note.content)).replace(notATask, '\\$&')
        const title = derivedTitle(text) || 'Untitled'
        return { note, text, title, path: paths.add('', title), trashed: at >= active.length }
      })
      const byId = new Map(notes.map(({ note, path }) => [asText(note.id), path]))
      for (const { note, text, title, path, trashed } of notes) {
        const missing = new Missing()
        const resolve = (written: string, id: string): string => {
          const target = byId.get(id)
          if (target === undefined) missing.notes.add(written)
          return target === undefined ? written : relativeLink(path, target)
        }
        const link = /(?<=\]\()simplenote:\/\/note\/([\w-]+)/g
        yield* convertIsolated(path, [entry], () =>
          missing.itemsOf({
            path,
            key: asText(note.id) || `${note.creationDate}\n${title}`,
            isKeyGuessed: asText(note.id) === '',
            title,
            text: text.includes('simplenote:')
              ? outsideCode(text, (part) => part.replace(link, resolve))
              : text,
            tags: Array.isArray(note.tags) ? note.tags.map(asText) : [],
            createdAt: timeFrom(note.creationDate),
            updatedAt: timeFrom(note.lastModified),
            pinned: note.pinned === true,
            trashed,
          }),
        )
      }
    }
  },
}

/** The text files beside `source/` that begin like a note of the list, and whether each only repeats it, perhaps with its tags. */
async function copiesIn(
  input: ImportInput,
  lists: readonly InputEntry[],
): Promise<Map<InputEntry, boolean>> {
  const bare = (text: string) => text.replace(/\s+/g, '')
  const firstLine = (text: string) => bare(text.trimStart().split('\n', 1)[0] ?? '')
  const copies = new Map<InputEntry, boolean>()
  for (const list of lists.filter(({ path }) => /(^|\/)source\/[^/]*$/.test(path))) {
    const root = folderOf(folderOf(list.path))
    const { activeNotes, trashedNotes } = asObject(await quietly(readJson(list, input, 2)))
    const contents = [...asObjects(activeNotes), ...asObjects(trashedNotes)].map(({ content }) =>
      asText(content),
    )
    const texts = new Set(contents.map(bare))
    const titles = new Set(contents.map(firstLine))
    for (const entry of input.entries) {
      const isInNotesFolder = [root, joinPath(root, 'trash')].includes(folderOf(entry.path))
      const text =
        isInNotesFolder && entry.path.endsWith('.txt')
          ? await quietly(readText(entry, input))
          : null
      if (text === null) continue
      const untagged = text.replace(/^Tags:\r?\n(?: {2}.*\s*)?$(?![\s\S])/m, '')
      const isExact = texts.has(bare(text)) || texts.has(bare(untagged))
      if (isExact || titles.has(firstLine(text))) copies.set(entry, isExact)
    }
  }
  return copies
}
