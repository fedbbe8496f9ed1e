import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { SearchHit } from '../../../../src-shared/ipc/contract.ts'
import type { PastChange, PastSummary } from '../../../../src-shared/ipc/past.ts'
import { inListOrder } from '../../../../src-shared/notes/list-order.ts'
import { isInScope, isListed } from '../../../../src-shared/notes/scope.ts'
import type { PastRow } from './past-rows.tsx'
import type { PastFilter } from './past-sidebar.tsx'
import { changeLabel, markLabel } from './wording.ts'

/** `hits` is null without a search. Notes that were added later are listed only among the changed ones. */
export function listedRows(
  notes: ReadonlyMap<NoteId, PastSummary>,
  changes: ReadonlyMap<NoteId, PastChange>,
  filter: PastFilter,
  hits: readonly SearchHit[] | null,
): readonly PastRow[] {
  const excerpts = hits && new Map(hits.map(({ id, excerpt }) => [id, excerpt]))
  const rowOf = ({ id, title }: Pick<PastRow, 'id' | 'title'>): PastRow[] => {
    if (excerpts?.has(id) === false) return []
    const { history, arrivedLater, preview = '' } = notes.get(id) ?? {}
    const change = changes.get(id)
    const label = history ? markLabel(history, arrivedLater) : change ? changeLabel(change) : null
    return [{ id, title, preview: excerpts?.get(id) || preview, label, note: notes.get(id) }]
  }
  if (filter.kind === 'changed') return [...changes.values()].flatMap(rowOf)
  const isShown = hits === null ? isListed : isInScope
  return [...notes.values()]
    .filter((note) => isShown(note, filter))
    .sort(inListOrder)
    .flatMap(rowOf)
}
