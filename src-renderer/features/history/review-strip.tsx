/**
 * The strip below a note that has conflicts. It marks them in the editor, opens the review dialog, and sends the user's choice to the
 * device. Conflicts among carried edits, which no majority has committed yet, are marked but cannot be reviewed.
 */

import { useCallback, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type {
  ChoiceEdit,
  ConflictChoice,
  ConflictExcerpt,
  Review,
} from '../../../src-shared/ipc/history.ts'
import { attempt, type ErrorMessage, useBridge } from '../../bridge/bridge.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { textOf } from '../../session/difference.ts'
import type { NoteSession } from '../../session/session.ts'
import { type NoticeAction, useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { defer } from '../../ui/deferred.tsx'
import { useKeysWait } from '../../ui/held-keys/use-keys-wait.ts'
import { useStore } from '../../ui/store.ts'
import { useNow } from '../../ui/time.ts'
import { useRouter } from '../../workspace/router.ts'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import {
  carriedReview,
  type MarkedConflict,
  markAtCursor,
  markStateOf,
  marksFor,
  noMarks,
  setMarks,
} from './conflict-marks.ts'
import type { ResolvedAs } from './review-dialog.tsx'
import { nameInReview, timingSentence } from './review-labels.ts'
import { carriedSentence, reviewSentence, useCarriedConflicts, useReviews } from './reviews.ts'
import { undoTextAction } from './undo-text-action.ts'

const ReviewDialog = defer(async () => (await import('./review-dialog.tsx')).ReviewDialog)

const notReviewableYet = (): string =>
  t('You can review this conflict once your other devices are back.')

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
  const commands = useCommands()
  const paneSession = useStore(pane.session)
  const session = paneSession?.id === note.id ? paneSession : null
  /** The conflict at which the dialog is open, `first` for none in particular, or null while it is closed. */
  const [opened, open] = useState<MarkedConflict | 'first' | null>(null)
  /** The id of the review that the user is resolving by hand. */
  const [edited, setEdited] = useState<string | null>(null)
  const reviews = useReviews(note, opened !== null)
  const carried = useCarriedConflicts(note)
  const isOnlyCarried = note.hasCarriedConflicts === true && reviews?.length === 0
  const isLoading = note.hasCarriedConflicts === true && reviews === null
  const show = useCallback(
    (place: MarkedConflict | 'first'): void => {
      if (place === 'first' || place.review !== carriedReview) open(place)
      else notices.notify(notReviewableYet())
    },
    [notices],
  )
  useConflictMarks(note.dataKind === undefined ? session : null, reviews, carried, show)
  const isRequested = useStore(pane.request) === 'note.review'
  useEffect(() => {
    if (!isRequested || isLoading) return
    pane.request.set(null)
    if (isOnlyCarried) notices.notify(notReviewableYet())
    else show((session && markAtCursor(session.state)) ?? 'first')
  }, [isRequested, isLoading, isOnlyCarried, pane.request, session, show, notices])
  useKeysWait(isRequested || (opened !== null && reviews === null) ? 'waiting' : 'over')
  const requested = opened === 'first' ? null : opened
  const review = reviews?.find(({ id }) => id === (requested?.review ?? edited)) ?? reviews?.[0]
  const close = () => open(null)
  if (isOnlyCarried) {
    return (
      <div className="note-strip is-below" role="status">
        <p>{carriedSentence(Math.max(1, carried.length))}</p>
      </div>
    )
  }
  if (review === undefined || reviews === null) return null
  const place = requested?.review === review.id ? requested.place : null
  const isByHand = edited === review.id
  const isMerge =
    review.kind === 'text' && !review.isRemoval && !review.isReturn && !review.isDisplaced
  const editByHand = (): void => {
    // Close first: the dialog restores the previous focus, and only then can the editor take it.
    flushSync(close)
    setEdited(review.id)
    session?.change((state) => {
      const mark = markStateOf(state).marks.find(
        (each) => each.review === review.id && each.place === (place ?? 0),
      )
      return state.update(mark ? { selection: { anchor: mark.from }, scrollIntoView: true } : {})
    })
    router.focusText()
  }
  /** Creates the Undo button for a choice. Undo reverts the edit, but the conflict stays resolved. */
  const undoOf = (as: ResolvedAs, edit: ChoiceEdit | null): NoticeAction | null => {
    if (session === null) return null
    if (review.kind === 'title') {
      const run = (): void => void session.retitle(review.title ?? '')
      return as === 'theirs' ? { label: t('Undo'), run } : null
    }
    return edit && undoTextAction(sessions, session, textOf(edit.before), textOf(edit.after))
  }
  const showHistory = (): void => {
    flushSync(close)
    commands.run('note.history')
  }
  /** Without `choices`, which has a choice for each conflict, `as` applies to all. */
  const resolve = async (
    as: ResolvedAs,
    choices?: readonly ConflictChoice[],
  ): Promise<ErrorMessage> => {
    const request = { id: note.id, review: review.id, as, ...(choices && { places: choices }) }
    if (reviews.length === 1 || opened === null) {
      flushSync(close)
      router.focusText()
    }
    const response = await attempt(bridge.call('notes/resolve', request))
    const failure = response.ok ? null : response.error
    const count = review.kind === 'text' ? Math.max(1, review.places?.length ?? 1) : 1
    notices.notify(
      failure ?? t('{count, plural, one {Conflict} other {# conflicts}} resolved.', { count }),
      response.ok ? undoOf(as, response.value) : null,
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
              {timingSentence(
                review,
                nameInReview(review, nameOf),
                now,
                note.dataKind !== undefined,
              )}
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
          onHistory={showHistory}
        />
      ) : null}
    </>
  )
}

/** Keeps the marks of the reviews in the pane's text while the component is shown. `open` must keep its identity. */
function useConflictMarks(
  session: NoteSession | null,
  reviews: readonly Review[] | null,
  carried: readonly ConflictExcerpt[],
  open: (place: MarkedConflict) => void,
): void {
  // The editor appears when the text has arrived.
  const editor = useStore(usePane().editor)
  useEffect(() => {
    if (session === null || editor === null || reviews === null) return
    const marks = marksFor(session.state, reviews, carried)
    if (JSON.stringify(marks) === JSON.stringify(markStateOf(session.state).marks)) return
    session.change((state) => state.update({ effects: setMarks.of({ marks, open }) }))
  }, [session, editor, reviews, carried, open])
  useEffect(
    () => () => session?.change((state) => state.update({ effects: setMarks.of(noMarks) })),
    [session],
  )
}
