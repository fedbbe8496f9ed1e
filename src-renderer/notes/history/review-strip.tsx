import { useState } from 'react'
import { flushSync } from 'react-dom'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ConflictChoice, NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import type { ResolvedAs } from './history-calls.ts'
import { ReviewDialog } from './review-dialog.tsx'
import { reviewSentence, useReviews } from './reviews.ts'

interface ReviewStripProps {
  readonly note: NoteSummary
  readonly closed: string | null
  readonly nameOf: (device: string) => string | null
}

/** Tells the user that several devices edited the same place, and offers an optional review. */
export function ReviewStrip({ note, closed, nameOf }: ReviewStripProps) {
  const notes = useNotes()
  const reviews = useReviews(notes, note)
  const openDialog = useStore(notes.openDialog)
  /** The id of the review that the user is resolving by hand. */
  const [edited, setEdited] = useState<string | null>(null)
  const [review] = reviews ?? []
  const close = () => notes.openDialog.set(null)
  if (review === undefined || reviews === null) return null
  const isByHand = edited === review.id
  const resolve = async (as: ResolvedAs, choices?: readonly ConflictChoice[]): Promise<void> => {
    const resolved = await notes.history.resolve(note.id, review.id, as, choices)
    if (!resolved.ok) notes.notices.notify(errorText(resolved.error))
    setEdited(null)
  }
  return (
    <>
      <div className="note-strip is-below" role="status">
        <p>{isByHand ? t('Edit the text, then choose Done.') : reviewSentence(reviews)}</p>
        {isByHand ? (
          <Button blocked={closed} onClick={() => void resolve('done')}>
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
          {...{ review, nameOf, closed }}
          left={reviews.length}
          onClose={close}
          key={review.id}
          onChoose={(as, places) => {
            if (reviews.length === 1) close()
            void resolve(as, places)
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
