import { useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ConflictChoice } from '../../../src-shared/ipc/history.ts'
import { errorMessageOf } from '../../bridge/bridge.ts'
import { useNotes } from '../../notes/notes.ts'
import { useReadOnlyReason } from '../../notes/window-context.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import type { ResolvedAs } from './review-dialog.tsx'
import { ReviewDialog } from './review-dialog.tsx'
import { reviewSentence, useReviews } from './reviews.ts'

/** Tells the user that several devices edited the same place, and offers an optional review. */
export function ReviewStrip({ note }: { readonly note: NoteSummary }) {
  const blocked = useReadOnlyReason()
  const notes = useNotes()
  const reviews = useReviews(notes, note)
  const openDialog = useStore(notes.openDialog)
  /** The id of the review that the user is resolving by hand. */
  const [edited, setEdited] = useState<string | null>(null)
  const [review] = reviews ?? []
  const close = () => notes.openDialog.set(null)
  if (review === undefined || reviews === null) return null
  const isByHand = edited === review.id
  /** Without `choices`, which has a choice for each conflict, `as` applies to all. */
  const resolve = async (as: ResolvedAs, choices?: readonly ConflictChoice[]): Promise<void> => {
    const request = { id: note.id, review: review.id, as, ...(choices && { places: choices }) }
    notes.notices.report(await errorMessageOf(notes.device.call('notes/resolve', request)))
    setEdited(null)
  }
  return (
    <>
      <div className="note-strip is-below" role="status">
        <p>{isByHand ? t('Edit the text, then choose Done.') : reviewSentence(reviews)}</p>
        {isByHand ? (
          <Button blocked={blocked} onClick={() => void resolve('done')}>
            {t('Done')}
          </Button>
        ) : null}
        <Button
          variant={isByHand ? 'quiet' : 'plain'}
          onClick={() => notes.openDialog.set('review')}
        >
          {t('Review')}
        </Button>
      </div>
      {openDialog === 'review' ? (
        <ReviewDialog
          review={review}
          left={reviews.length}
          onClose={close}
          key={review.id}
          onChoose={(as, choices) => {
            if (reviews.length === 1) close()
            void resolve(as, choices)
          }}
          onEdit={() => {
            // Close first: the dialog restores the previous focus, and only then can the editor take it.
            flushSync(close)
            setEdited(review.id)
            notes.focusText()
          }}
        />
      ) : null}
    </>
  )
}
