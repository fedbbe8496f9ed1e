import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { exactRank, nameRanker, searchForm } from '../../../src-shared/links/name-ranking.ts'
import type { FakeNotes } from './fake-notes.ts'

const noNotes = { notes: [], total: 0 }
const nothingRepaired = ok({ updated: [], undo: null })

/** The calls about links, for notes that have none. Links are tested on real devices. */
export function fakeLinks(notes: FakeNotes) {
  const listed = () => notes.list().filter(({ trashed }) => !trashed)
  const undos: (() => void)[] = []
  const rename = ({ id, name }: { id: string; name: string | null }) => {
    const title = notes.all.get(id)?.title ?? null
    const edited = notes.edit({ id, title: name })
    undos.push(() => notes.edit({ id, title }))
    return edited.ok ? ok({ updated: [], undo: String(undos.length - 1) }) : edited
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
    'links/aliases': () => [],
    'links/tags': () => [],
    'links/text': ({ id }) => notes.all.get(id)?.text.toString() ?? null,
    'links/rename': rename,
    'links/title-left': () => nothingRepaired,
    'links/undo': ({ undo }) => {
      undos[Number(undo)]?.()
      return nothingRepaired
    },
  }
}
