import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { DeletedMatch, DeletedSearchProgress } from '../../../src-shared/ipc/history.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { readDeletedQuery } from '../../../src-shared/notes/deleted-query.ts'
import { queryLengthMax } from '../../../src-shared/notes/query.ts'
import { matchesOf } from '../../../src-shared/notes/search-matches.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, type DialogProps, first } from '../../ui/dialog.tsx'
import { Form } from '../../ui/form.tsx'
import { ProgressBar } from '../../ui/progress-bar.tsx'
import { useStore } from '../../ui/store.ts'
import { MarkedText } from './marked-text.tsx'
import { deviceAndTime } from './origin-wording.ts'
import { PutBackPreview } from './put-back-preview.tsx'
import { useDeletedSearch } from './use-deleted-search.ts'
import { usePutBack } from './use-put-back.ts'

interface DeletedTextProps extends DialogProps {
  /** Searched for at once, unless it is empty. */
  readonly query: string
  readonly onSearch: (query: string) => void
  readonly onShow: (at: { readonly id: string; readonly rev: number }) => void
}

/** Finds text that was deleted from any note, and puts it back. */
export function DeletedTextDialog({ query, onSearch, onShow, onClose }: DeletedTextProps) {
  const [typed, setTyped] = useState(query)
  const [request, setRequest] = useState({ query })
  const { progress, problem, cancel } = useDeletedSearch(request)
  const { byId } = useStore(useNoteStore())
  const putBack = usePutBack()
  const isRunning =
    request.query !== '' && problem === null && (progress?.state ?? 'running') === 'running'
  return (
    <Dialog title={t('Find deleted text')} placement="top" onClose={onClose}>
      <Form
        className="deleted-search"
        onSubmit={() => {
          setRequest({ query: typed.trim() })
          onSearch(typed.trim())
        }}
      >
        <input
          {...first}
          value={typed}
          aria-label={t('Words that you remember')}
          placeholder={t('Words that you remember')}
          maxLength={queryLengthMax}
          spellCheck={false}
          onFocus={(event) => event.target.select()}
          onChange={(event) => setTyped(event.target.value)}
        />
        <Button variant="main" type="submit">
          {t('Search')}
        </Button>
      </Form>
      <div className="deleted-status">
        <p role="status">{problem ?? (isRunning ? t('Searching…') : summaryOf(progress))}</p>
        {isRunning ? (
          <>
            <ProgressBar
              label={t('Searching…')}
              value={progress?.searched ?? 0}
              max={progress?.total || 1}
            />
            <Button onClick={cancel}>{t('Cancel')}</Button>
          </>
        ) : null}
      </div>
      <div className="dialog-body">
        <ul className="answers">
          {progress?.matches.map((match) => {
            const note = byId.get(match.noteId)
            return note === undefined ? null : (
              <Match
                key={note.id}
                note={note}
                match={match}
                query={progress.query}
                onShow={() => onShow({ id: note.id, rev: match.rev })}
                onPutBack={() => {
                  onClose()
                  void putBack(note, progress.query)
                }}
              />
            )
          })}
        </ul>
        {progress?.isComplete === false ? (
          <p>{t('Some versions aren’t on this device, and weren’t searched.')}</p>
        ) : null}
      </div>
    </Dialog>
  )
}

function summaryOf(progress: DeletedSearchProgress | null): string {
  if (progress === null) return t('Searches the versions of all notes, including those in Trash.')
  const { state, hasMore, query, searched, total } = progress
  const count = progress.matches.length
  if (state === 'canceled')
    return t('Stopped after {searched, number} of {total, plural, one {# note} other {# notes}}.', {
      searched,
      total,
    })
  if (hasMore)
    return t('Found in more than {count, number} notes. Try a more specific search.', { count })
  if (count === 0) return t('No deleted text matches “{query}”.', { query: escapeBidi(query) })
  return t('Deleted from {count, plural, one {# note} other {# notes}}', { count })
}

interface MatchProps {
  readonly note: NoteSummary
  readonly match: DeletedMatch
  readonly query: string
  readonly onShow: () => void
  readonly onPutBack: () => void
}

function Match({
  note,
  match: { excerpt, deleted, ...lastVersion },
  query,
  onShow,
  onPutBack,
}: MatchProps) {
  const nameOf = useNameOf()
  const readOnlyReason = useReadOnlyReason()
  return (
    <li className="answer">
      <h3>
        <span className="answer-title truncated" dir="auto">
          {note.title === '' ? t('Untitled') : escapeBidi(note.title)}
        </span>
        {note.trashed ? <small>{t('In Trash')}</small> : null}
        {lastVersion.pending ? <small>{t('Not safe yet')}</small> : null}
      </h3>
      <MarkedText text={excerpt} spans={queryMatches(query, excerpt)} />
      <PutBackPreview id={note.id} query={query} excerpt={excerpt} />
      <div className="answer-foot">
        <span>
          {deleted === null
            ? t('Last saved on {device}, {time}', deviceAndTime(lastVersion, nameOf))
            : t('Deleted on {device}, {time}', deviceAndTime(deleted, nameOf))}
        </span>
        <div>
          <Button variant="quiet" onClick={onShow}>
            {t('Show version')}
          </Button>
          <Button blocked={readOnlyReason} onClick={onPutBack}>
            {t('Put back')}
          </Button>
        </div>
      </div>
    </li>
  )
}

/** What to highlight in a result of the search for deleted text: the phrase, or without it the single words. */
function queryMatches(typed: string, excerpt: string): readonly Span[] {
  const query = readDeletedQuery(typed)
  if (query === null) return []
  const phrases = matchesOf([query.phrase.pattern], excerpt)
  return phrases.length > 0 ? phrases : matchesOf(query.words, excerpt)
}
