import { useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ConflictChoice } from '../../../src-shared/ipc/history.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { useRouter } from '../../workspace/router.ts'
import { usePane } from '../../workspace/workspace.ts'
import { type ResolvedAs, ReviewDialog } from './review-dialog.tsx'
import { reviewSentence, useReviews } from './reviews.ts'

/** Tells the user that several devices edited the same place, and offers an optional review. */
export function ReviewStrip({ note }: { readonly note: NoteSummary }) {
  return note.reviews === 0 ? null : <PendingReviews note={note} />
}

function PendingReviews({ note }: { readonly note: NoteSummary }) {
  const blocked = useReadOnlyReason()
  const notices = useNotices()
  const bridge = useBridge()
  const router = useRouter()
  const { request } = usePane()
  const reviews = useReviews(note)
  const isOpen = useStore(request) === 'note.review'
  /** The id of the review that the user is resolving by hand. */
  const [edited, setEdited] = useState<string | null>(null)
  const [review] = reviews ?? []
  const close = () => request.set(null)
  if (review === undefined || reviews === null) return null
  const isByHand = edited === review.id
  /** Without `choices`, which has a choice for each conflict, `as` applies to all. */
  const resolve = async (as: ResolvedAs, choices?: readonly ConflictChoice[]): Promise<void> => {
    const request = { id: note.id, review: review.id, as, ...(choices && { places: choices }) }
    notices.report(await errorMessageOf(bridge.call('notes/resolve', request)))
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
        <Button variant={isByHand ? 'quiet' : 'plain'} onClick={() => request.set('note.review')}>
          {t('Review')}
        </Button>
      </div>
      {isOpen ? (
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
            router.focusText()
          }}
        />
      ) : null}
    </>
  )
}
