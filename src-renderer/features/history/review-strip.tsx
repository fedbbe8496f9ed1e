import { useCallback, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ConflictChoice } from '../../../src-shared/ipc/history.ts'
import { type ErrorMessage, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { type NoticeAction, useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { deferred } from '../../ui/deferred.tsx'
import { useKeysWait } from '../../ui/held-keys/use-keys-wait.ts'
import { useStore } from '../../ui/store.ts'
import { useNow } from '../../ui/time.ts'
import { useRouter } from '../../workspace/router.ts'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import { carriedReview, type MarkedConflict, markAtCursor, markedIn } from './conflict-marks.ts'
import { resolvedText } from './resolved-text.ts'
import type { ResolvedAs, ReviewDialogProps } from './review-dialog.tsx'
import { timingSentence } from './review-labels.ts'
import { carriedSentence, reviewSentence, useCarriedConflicts, useReviews } from './reviews.ts'
import { takeBack } from './take-back.ts'
import { useConflictMarks } from './use-conflict-marks.ts'

const ReviewDialog = deferred<ReviewDialogProps>(
  async () => (await import('./review-dialog.tsx')).ReviewDialog,
)

const notYet = (): string => t('You can review this conflict once your other devices are back.')

/** Tells the user that several devices edited the same place, and offers an optional review. */
export function ReviewStrip({ note }: { readonly note: NoteSummary }) {
  return note.reviews === 0 ? null : <PendingReviews key={note.id} note={note} />
}

function PendingReviews({ note }: { readonly note: NoteSummary }) {
  const blocked = useReadOnlyReason()
  const notices = useNotices()
  const bridge = useBridge()
  const router = useRouter()
  const nameOf = useNameOf()
  const now = useNow()
  const pane = usePane()
  const { sessions } = useWorkspace()
  const paneSession = useStore(pane.session)
  const session = paneSession?.id === note.id ? paneSession : null
  /** What the dialog is open at; `first`: at no conflict in particular. */
  const [opened, open] = useState<MarkedConflict | 'first' | null>(null)
  /** The id of the review that the user is resolving by hand. */
  const [edited, setEdited] = useState<string | null>(null)
  const reviews = useReviews(note, opened !== null)
  const carried = useCarriedConflicts(note)
  const isOnlyCarried = note.hasCarriedConflicts === true && reviews?.length === 0
  const isUndecided = note.hasCarriedConflicts === true && reviews === null
  const show = useCallback(
    (place: MarkedConflict | 'first'): void => {
      if (place === 'first' || place.review !== carriedReview) open(place)
      else notices.notify(notYet())
    },
    [notices],
  )
  useConflictMarks(note.dataKind === undefined ? session : null, reviews, carried, show)
  const isRequested = useStore(pane.request) === 'note.review'
  useEffect(() => {
    if (!isRequested || isUndecided) return
    pane.request.set(null)
    if (isOnlyCarried) notices.notify(notYet())
    else show((session && markAtCursor(session.state)) ?? 'first')
  }, [isRequested, isUndecided, isOnlyCarried, pane.request, session, show, notices])
  useKeysWait(isRequested || (opened !== null && reviews === null) ? 'waiting' : 'over')
  const wanted = opened === 'first' ? null : opened
  const review = reviews?.find(({ id }) => id === (wanted?.review ?? edited)) ?? reviews?.[0]
  const close = () => open(null)
  if (isOnlyCarried) {
    return (
      <div className="note-strip is-below" role="status">
        <p>{carriedSentence(Math.max(1, carried.length))}</p>
      </div>
    )
  }
  if (review === undefined || reviews === null) return null
  const place = wanted?.review === review.id ? wanted.place : null
  const isByHand = edited === review.id
  const isMerge = review.kind === 'text' && !review.isRemoval && !review.isReturn
  const editByHand = (): void => {
    // Close first: the dialog restores the previous focus, and only then can the editor take it.
    flushSync(close)
    setEdited(review.id)
    session?.change((state) => {
      const mark = markedIn(state).marks.find(
        (each) => each.review === review.id && each.place === (place ?? 0),
      )
      return state.update(mark ? { selection: { anchor: mark.from }, scrollIntoView: true } : {})
    })
    router.focusText()
  }
  /** Takes back what the choice is about to change. The conflict stays resolved. */
  const undoOf = (as: ResolvedAs, choices?: readonly ConflictChoice[]): NoticeAction | null => {
    if (session === null) return null
    if (review.kind === 'title') {
      const run = (): void => void session.retitle(review.title ?? '')
      return as === 'theirs' ? { label: t('Undo'), run } : null
    }
    if (note.dataKind !== undefined) return null
    const before = session.state.doc
    const all = as === 'done' ? 'both' : as
    const after = resolvedText(before, review.places ?? [], (at) => choices?.[at] ?? all)
    return after && takeBack(sessions, session, before, after)
  }
  /** Without `choices`, which has a choice for each conflict, `as` applies to all. */
  const resolve = async (
    as: ResolvedAs,
    choices?: readonly ConflictChoice[],
  ): Promise<ErrorMessage> => {
    const request = { id: note.id, review: review.id, as, ...(choices && { places: choices }) }
    const before = session?.state.doc
    let undo = undoOf(as, choices)
    if (reviews.length === 1 || opened === null) {
      flushSync(close)
      router.focusText()
    }
    const failure = await errorMessageOf(bridge.call('notes/resolve', request))
    // Only the device knows what a choice makes of a data note. Its step arrives before the response.
    if (note.dataKind !== undefined && session && before && !session.state.doc.eq(before))
      undo = takeBack(sessions, session, before, session.state.doc)
    const count = review.kind === 'text' ? Math.max(1, review.places?.length ?? 1) : 1
    notices.notify(
      failure ?? t('{count, plural, one {Conflict} other {# conflicts}} resolved.', { count }),
      failure === null ? undo : null,
      [note.id],
    )
    setEdited(null)
    return failure
  }
  return (
    <>
      <div className="note-strip is-below" role="status">
        <p>
          {isByHand ? t('Edit the text, then choose Done.') : reviewSentence(reviews)}
          {carried.length === 0 || isByHand ? null : ` ${carriedSentence(carried.length, true)}`}
          {isMerge && !isByHand ? (
            <span className="conflict-timing">
              {' '}
              {timingSentence(review, nameOf, now, note.dataKind !== undefined)}
            </span>
          ) : null}
        </p>
        {isByHand ? (
          <Button blocked={blocked} onClick={() => void resolve('done')}>
            {t('Done')}
          </Button>
        ) : null}
        <Button variant={isByHand ? 'quiet' : 'plain'} onClick={() => open('first')}>
          {t('Review')}
        </Button>
      </div>
      {opened !== null ? (
        <ReviewDialog
          review={review}
          mayBeLive={note.dataKind !== undefined}
          place={place}
          left={reviews.length}
          onClose={close}
          key={review.id}
          note={note.id}
          onChoose={resolve}
          onEdit={editByHand}
        />
      ) : null}
    </>
  )
}
