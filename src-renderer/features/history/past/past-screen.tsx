/** The main screen of "Go back in time": a read-only sidebar, list and note, as they were at a past moment. */

import { History, Search } from 'lucide-react'
import { useMemo, useState } from 'react'
import { byId } from '../../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { SearchHit } from '../../../../src-shared/ipc/contract.ts'
import {
  isUnknown,
  type PastChange,
  type PastSummary,
  type RestoreScope,
} from '../../../../src-shared/ipc/past.ts'
import { inListOrder } from '../../../../src-shared/notes/list-order.ts'
import {
  hasQuery,
  highlightPatterns,
  queryLengthMax,
  readQuery,
} from '../../../../src-shared/notes/query.ts'
import { isInScope, isListed } from '../../../../src-shared/notes/scope.ts'
import { useReadOnlyReason } from '../../../bridge/status.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, type DialogProps, first } from '../../../ui/dialog.tsx'
import { PastNote } from './past-note.tsx'
import { type PastRow, PastRows } from './past-rows.tsx'
import { type PastFilter, PastSidebar, titleOfPast } from './past-sidebar.tsx'
import { PendingHint } from './pending-hint.tsx'
import { RestoreDialog } from './restore-dialog.tsx'
import { useChanges, useFirstPastNotes, usePastNotes, usePastSearch } from './use-past.ts'
import { type ChosenMoment, changeLabel, markLabel, momentSentence } from './wording.ts'

interface PastScreenProps extends DialogProps {
  readonly moment: ChosenMoment
  readonly onPick: () => void
}

/** It covers the whole window, so that an old note cannot be mistaken for today's. */
export function PastScreen({ moment, onPick, onClose }: PastScreenProps) {
  const [restoring, setRestoring] = useState<RestoreScope | null>(null)
  const readOnlyReason = useReadOnlyReason()
  return (
    <>
      <Dialog title={momentSentence(moment)} placement="full" bare onClose={onClose}>
        <div className="past-banner">
          <History size={22} aria-hidden />
          <p>
            <strong>{momentSentence(moment)}</strong>
            <span>{t('You are looking at the past. These notes are read-only.')}</span>
            <PendingHint time={moment.time} />
          </p>
          <Button onClick={onPick}>{t('Change time…')}</Button>
          <Button blocked={readOnlyReason} onClick={() => setRestoring({ kind: 'all' })}>
            {t('Restore everything…')}
          </Button>
          <Button variant="main" onClick={onClose}>
            {t('Back to today')}
          </Button>
        </div>
        <Panes
          key={moment.index}
          index={moment.index}
          blocked={readOnlyReason}
          onRestore={setRestoring}
        />
      </Dialog>
      {restoring === null ? null : (
        <RestoreDialog
          moment={moment}
          scope={restoring}
          onClose={() => setRestoring(null)}
          onRestored={onClose}
        />
      )}
    </>
  )
}

interface PanesProps {
  readonly index: number
  /** Why nothing can be restored. */
  readonly blocked: string | null
  readonly onRestore: (scope: RestoreScope) => void
}

const rowHeight = 80

function Panes({ index, blocked, onRestore }: PanesProps) {
  const [filter, setFilter] = useState<PastFilter>({ kind: 'all' })
  const [query, setQuery] = useState('')
  const [picked, setPicked] = useState<NoteId | null>(null)
  const top = useFirstPastNotes(index)
  // The first rows, the whole list and the changes are requested in turn, so that a slower request does not delay a faster one.
  const list = usePastNotes(index, top.value !== null || top.problem !== null)
  const isComplete = list.value !== null
  const unknownCount = list.value?.filter(({ history }) => isUnknown(history)).length ?? 0
  const changed = useChanges(index, { kind: 'all' }, unknownCount, isComplete)
  const found = usePastSearch(index, query)
  const isSearch = hasQuery(query)
  const known = list.value ?? (filter.kind === 'all' && !isSearch ? top.value : null)
  const notes = useMemo(() => byId(known ?? []), [known])
  const changes = useMemo(() => byId(changed.value ?? []), [changed.value])
  const rows = useMemo(
    () => buildRows(notes, changes, filter, isSearch ? (found.value ?? []) : null),
    [notes, changes, filter, isSearch, found.value],
  )
  const chosen = rows.find(({ id }) => id === picked) ?? rows[0]
  const responses = [
    list,
    ...(isSearch ? [found] : []),
    ...(filter.kind === 'changed' ? [changed] : []),
  ]
  const loading = responses.find(({ value }) => value === null)
  return (
    <div className="past">
      <PastSidebar
        notes={list.value ?? []}
        changed={changes.size}
        filter={filter}
        onFilter={setFilter}
      />
      <div className="past-list">
        <div className="pane-bar">
          <h3 className="list-title truncated" dir="auto">
            {titleOfPast(filter)}
          </h3>
        </div>
        <div className="search">
          <Search size={15} aria-hidden className="search-icon" />
          <input
            className="search-field"
            {...first}
            type="search"
            value={query}
            aria-label={t('Search the notes of that time')}
            placeholder={t('Search')}
            maxLength={queryLengthMax}
            spellCheck={false}
            onChange={(event) => setQuery(event.target.value)}
          />
        </div>
        <div className="past-list-head">
          {filter.kind === 'notebook' ? (
            <Button blocked={blocked} onClick={() => onRestore(filter)}>
              {t('Restore this notebook…')}
            </Button>
          ) : null}
          {unknownCount === 0 ? null : (
            <p className="past-label">
              {t(
                '{count, plural, one {# note} other {# notes}} can’t be shown or searched for this time.',
                { count: unknownCount },
              )}
            </p>
          )}
        </div>
        {rows.length === 0 ? (
          <p className="past-empty" role="status">
            {loading ? (loading.problem ?? t('Reading the history…')) : emptyText(filter, isSearch)}
          </p>
        ) : (
          <PastRows
            key={JSON.stringify([filter, query])}
            label={titleOfPast(filter)}
            rows={rows}
            hasMore={!isComplete}
            chosen={chosen?.id}
            highlights={highlightPatterns(readQuery(query))}
            isGrouped={filter.kind !== 'changed' && !isSearch}
            rowHeight={rowHeight}
            onChoose={setPicked}
          />
        )}
        {rows.length === 0 || isComplete ? null : (
          <p className="past-progress" role="status">
            {list.problem ?? t('Loading more notes…')}
          </p>
        )}
      </div>
      <div className="history-text">
        {chosen === undefined ? null : (
          <PastNote
            index={index}
            row={chosen}
            note={notes.get(chosen.id)}
            change={changed.value === null ? undefined : (changes.get(chosen.id) ?? null)}
            blocked={blocked}
            onRestore={() => onRestore({ kind: 'note', id: chosen.id })}
          />
        )}
      </div>
    </div>
  )
}

function emptyText(filter: PastFilter, isSearch: boolean): string {
  if (isSearch) return t('No note in this list matched at that time.')
  return filter.kind === 'changed'
    ? t('Nothing has changed since.')
    : t('There were no notes here at that time.')
}

/** `hits` is null without a search. Notes that were added later are listed only among the changed ones. */
function buildRows(
  notes: ReadonlyMap<NoteId, PastSummary>,
  changes: ReadonlyMap<NoteId, PastChange>,
  filter: PastFilter,
  hits: readonly SearchHit[] | null,
): readonly PastRow[] {
  const excerpts = hits && new Map(hits.map(({ id, excerpt }) => [id, excerpt]))
  const rowOf = ({ id, title }: Pick<PastRow, 'id' | 'title'>): PastRow[] => {
    if (excerpts?.has(id) === false) return []
    const note = notes.get(id)
    const { history, preview = '' } = note ?? {}
    const change = changes.get(id)
    const label = history ? markLabel(history, note) : change ? changeLabel(change) : null
    return [{ id, title, preview: excerpts?.get(id) || preview, label, note }]
  }
  if (filter.kind === 'changed') return [...changes.values()].flatMap(rowOf)
  const isShown = hits === null ? isListed : isInScope
  return [...notes.values()]
    .filter((note) => isShown(note, filter))
    .sort(inListOrder)
    .flatMap(rowOf)
}
