/** Lets `path:` and `file:` in saved searches follow the note that they name. */
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import type { NotesById } from '../../notes/note-map.ts'
import type { Readable } from '../../ui/store.ts'
import { changesBetween } from './note-changes.ts'
import type { SavedSearches } from './saved-searches.ts'

/** Phrases are matched too, so that nothing inside them is. */
const terms = /(?<=^-?|[\s(]-?)(path:|file:)(?:"([^"]*)"|([^\s"()]+))|"[^"]*"/gi

export function followRenamedNotes(
  notes: Readable<{ readonly byId: NotesById }>,
  searches: Pick<SavedSearches, 'get' | 'rewrite'>,
): void {
  let seen = notes.get().byId
  notes.subscribe(() => {
    const { byId } = notes.get()
    const changes = searches.get().length === 0 ? [] : changesBetween(seen, byId)
    seen = byId
    for (const { before, after } of changes) {
      if (before === undefined || after === undefined || before.title === after.title) continue
      // A first line that is being typed passes through many titles, and renames no link either.
      if (before.titleDerived && after.titleDerived) continue
      // A search may have followed a rename of the notebook already.
      for (const notebook of new Set([before.notebook, after.notebook])) {
        const note = { ...before, notebook }
        searches.rewrite((query) => renameNoteInQuery(query, note, after.title, byId))
      }
    }
  })
}

/** Invariant: a term changes only if it is the note's whole name or path, and finds no other note. Its notebook stays as written. */
function renameNoteInQuery(
  query: string,
  note: NoteSummary,
  title: string,
  byId: NotesById,
): string {
  if (note.title === '' || title === '' || title.includes('"')) return query
  return query.replace(terms, (all, key?: string, quoted?: string, word?: string) => {
    if (key === undefined) return all
    const folderOf = ({ notebook }: NoteSummary): string =>
      key.toLowerCase() === 'path:' && notebook !== null ? `${notebook}/` : ''
    const findsOther = (text: string): boolean =>
      [...byId.values()].some(
        (each) =>
          each.id !== note.id &&
          !each.trashed &&
          foldName(`${folderOf(each)}${each.title}.md`).includes(foldName(text)),
      )
    const written = quoted ?? word ?? ''
    const ending = /\.(?:md|canvas|base)$/i.exec(written)?.[0] ?? ''
    const isNamed = foldName(written) === foldName(folderOf(note) + note.title + ending)
    if (!isNamed || findsOther(written)) return all
    const stem = folderOf(note) + title
    // The ending tells the note from those whose names only begin like it.
    const name = stem + (ending === '' && !note.dataKind && findsOther(stem) ? '.md' : ending)
    return /[\s()]/.test(name) ? `${key}"${name}"` : key + name
  })
}
