import { folderOf, joinPath } from '../../../src-shared/notes/file-path.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import type { Importer } from '../importer.ts'
import { timeFrom } from '../text/dates.ts'
import { NotePaths, relativeLink } from '../text/note-paths.ts'
import { asObject, asObjects, asText, readJson, sniff } from '../text/reading.ts'
import { Missing, outsideCode, withLineFeeds } from '../text/rewriting.ts'

/** Simplenote shows a checkbox only at the start of a line. */
const notATask = /(?<=^[ \t]{0,20}- - )\[[ xX]\]/gm

export const simplenote: Importer = {
  format: 'simplenote',
  label: 'Simplenote',
  hasKeys: true,
  async detect(source) {
    const lists = await sniff(source, /\.json$/i, (head) =>
      /^\s*\{\s*"(active|trashed)Notes"\s*:/.test(head),
    )
    // The text files beside `source/` repeat the notes.
    const roots = lists
      .filter(({ path }) => /(^|\/)source\/[^/]*$/.test(path))
      .map(({ path }) => folderOf(folderOf(path)))
    const folders = new Set(roots.flatMap((root) => [root, joinPath(root, 'trash')]))
    return [
      ...lists,
      ...source.entries.filter(({ path }) => path.endsWith('.txt') && folders.has(folderOf(path))),
    ]
  },

  async *read(source) {
    const paths = new NotePaths()
    for (const entry of source.entries) {
      if (!source.isSingleFile && entry.path.endsWith('.txt')) continue
      const { activeNotes, trashedNotes } = asObject(yield* readJson(entry, source, 2))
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
        yield* missing.itemsOf({
          path,
          key: asText(note.id) || `${note.creationDate}\n${title}`,
          title,
          text: text.includes('simplenote:')
            ? outsideCode(text, (part) => part.replace(link, resolve))
            : text,
          tags: Array.isArray(note.tags) ? note.tags.map(asText) : [],
          createdAt: timeFrom(note.creationDate),
          updatedAt: timeFrom(note.lastModified),
          pinned: note.pinned === true,
          trashed,
        })
      }
    }
  },
}
