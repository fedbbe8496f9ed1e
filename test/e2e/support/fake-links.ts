import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { exactRank, nameRanker, searchForm } from '../../../src-shared/links/name-ranking.ts'
import type { FakeNotes } from './fake-notes.ts'

const noNotes = { notes: [], total: 0 }
const nothingRepaired = ok({ updated: [], undo: null })

/** The calls about links, for notes that have none. Links are tested on real devices. */
export function fakeLinks(notes: FakeNotes) {
  const listed = () => notes.list().filter(({ trashed }) => !trashed)
  const undos = new Map<string, () => void>()
  const edited = (edits: readonly Parameters<FakeNotes['edit']>[0][]) => {
    const before = edits.map(({ id }) => {
      const { title = null, notebook = null } = notes.all.get(id) ?? {}
      return { id, title, notebook }
    })
    for (const edit of edits) notes.edit(edit)
    const undo = String(undos.size)
    undos.set(undo, () => {
      for (const edit of before) notes.edit(edit)
    })
    return ok({ updated: [], undo })
  }
  return {
    'links/resolve': ({ links }) => links.map(() => null),
    'links/backlinks': () => noNotes,
    'links/mentions': () => noNotes,
    'links/link-mention': () => fail({ kind: 'not-now', message: 'The note has changed.' }),
    'links/name-block': () => ok(null),
    'links/graph': () => ({ nodes: [], edges: [] }),
    'links/names': ({ query, limit }) => {
      const rankOf = nameRanker(query)
      return listed()
        .flatMap((note) => {
          const rank = query === '' ? 1 : rankOf(searchForm(note.title))
          return rank === null ? [] : { ...note, rank }
        })
        .sort((a, b) => a.rank - b.rank || b.updatedAt.localeCompare(a.updatedAt))
        .slice(0, limit)
        .map(({ id, title, notebook, rank }) => {
          return { id, title, notebook, alias: null, isExact: rank === exactRank, link: title }
        })
    },
    'links/tasks': () => [],
    'links/tags': () => [],
    'links/text': ({ id }) => notes.all.get(id)?.text.toString() ?? null,
    'links/rename': ({ id, name }) => edited([{ id, title: name }]),
    'links/move': ({ moves }) => edited(moves),
    'links/title-left': () => nothingRepaired,
    'links/undo': ({ undo }) => {
      undos.get(undo)?.()
      return nothingRepaired
    },
  }
}
