import { useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import type { ConflictChoice, Review } from '../../../src-shared/ipc/history.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { type SaveResult, useFieldDraft } from '../../session/drafts/field-draft.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { exactTime, useNow } from '../../ui/time.ts'
import { ConflictChooser } from './conflict-chooser.tsx'
import { currentTextOf, offersNoVersion } from './conflict-versions.ts'
import { labelsOf, type ReviewLabels } from './review-labels.ts'
import { highlightVersions, Side } from './review-side.tsx'
import './review.css'

export type ResolvedAs = Calls['notes/resolve']['params']['as']

interface ReviewDialogProps extends DialogProps {
  readonly note: NoteId
  readonly review: Review
  /** The edits may have been made while both devices were online. */
  readonly mayBeLive: boolean
  /** The conflict that the user asked for, which gets the focus; null: none in particular. */
  readonly place: number | null
  /** Number of pending reviews, including this one. */
  readonly left: number
  readonly onChoose: (as: ResolvedAs, choices?: readonly ConflictChoice[]) => SaveResult
  readonly onEdit: () => void
  readonly onHistory: () => void
}

/** Shows what each device wrote in each conflict, and the merged text. The user chooses for each conflict or for all. */
export function ReviewDialog(props: ReviewDialogProps) {
  const { note, review, place, left, onEdit, onHistory, onClose } = props
  const blocked = useReadOnlyReason()
  const now = useNow()
  const labels = labelsOf(review, useNameOf(), now, props.mayBeLive)
  const conflicts = review.kind === 'title' ? null : review.places
  const canCompare = review.kind === 'title' || conflicts !== null
  const offersVersions = !conflicts?.length || !conflicts.every(offersNoVersion)
  const [choices, setChoices] = useState<readonly ConflictChoice[]>(() =>
    (conflicts ?? []).map(() => 'both'),
  )
  const hasChoices = choices.some((choice) => choice !== 'both')
  const { inUse } = labels
  // If the note already has one side at every conflict, the main button keeps that side, which then needs no second button.
  const mainSide = hasChoices ? null : inUse
  const keepCurrent = ((inUse && labels[inUse]) ?? labels.current).action
  // Only a button resolves the conflict. Typed text is kept as a draft, which is offered again unless Escape closed the dialog.
  const draft = useFieldDraft({
    target: () => ({ note, field: { kind: 'other', label: t('Review conflict') } }),
  })
  const choose = (at: number, choice: ConflictChoice): void => {
    const next = choices.with(at, choice)
    setChoices(next)
    const typed = (conflicts ?? []).flatMap((conflict, index) => {
      const each = next[index]
      const isTyped = typeof each === 'object' && 'text' in each
      return isTyped && each.text !== currentTextOf(conflict) ? each.text : []
    })
    draft.type(typed.join('\n\n'))
  }
  const onChoose: ReviewDialogProps['onChoose'] = (...choice) => {
    const resolve = () => props.onChoose(...choice)
    return draft.text === null ? resolve() : draft.commit(resolve)
  }
  return (
    <Dialog
      title={t('Review conflict')}
      placement="wide"
      onEscape={draft.discard}
      onClose={onClose}
    >
      <div className="dialog-body review">
        <p title={exactTime(review.at)}>
          {labels.summary}{' '}
          {left > 1
            ? t(
                '{count, plural, one {# more conflict} other {# more conflicts}} to review after this one.',
                { count: left - 1 },
              )
            : null}
        </p>
        <Sides review={review} place={place} labels={labels} choices={choices} choose={choose} />
      </div>
      <DialogActions>
        <Button variant="quiet" blocked={blocked} onClick={onEdit}>
          {t('Edit in the note')}
        </Button>
        {review.kind === 'text' && review.isDisplaced ? (
          <Button onClick={onHistory}>{t('Version history…')}</Button>
        ) : null}
        {(offersVersions ? labels.authors : [])?.map(({ action, choices: own }) => (
          <Button key={action} blocked={blocked} onClick={() => onChoose('done', own)}>
            {action}
          </Button>
        ))}
        {canCompare && offersVersions && labels.authors === undefined ? (
          <>
            {labels.mine === null || mainSide === 'mine' ? null : (
              <Button blocked={blocked} onClick={() => onChoose('mine')}>
                {labels.mine.action}
              </Button>
            )}
            {mainSide === 'theirs' ? null : (
              <Button blocked={blocked} onClick={() => onChoose('theirs')}>
                {labels.theirs.action}
              </Button>
            )}
          </>
        ) : null}
        {review.kind === 'title' ? null : (
          <Button
            {...(place === null && first)}
            variant="main"
            blocked={blocked}
            onClick={() => (hasChoices ? onChoose('done', choices) : onChoose(inUse ?? 'both'))}
          >
            {hasChoices ? t('Apply my choices') : keepCurrent}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}

interface SidesProps {
  readonly labels: ReviewLabels
  readonly review: Review
  readonly place: number | null
  readonly choices: readonly ConflictChoice[]
  readonly choose: (at: number, choice: ConflictChoice) => void
}

function Sides({ review, place, labels, choices, choose }: SidesProps) {
  if (review.kind === 'title') {
    const mine = escapeBidi(review.title ?? '')
    const theirs = escapeBidi(review.lost)
    const [myParts = [], theirParts = []] = highlightVersions(
      undefined,
      [mine, theirs],
      '',
    ).versions
    return (
      <div className="review-conflict is-title is-pair">
        <p className="review-original">{t('The title before both changes isn’t available.')}</p>
        <div className="review-option">
          <Side name={t('{name} (in use)', { name: labels.mine?.name ?? '' })} parts={myParts} />
        </div>
        <div className="review-option">
          <Side name={labels.theirs.name} parts={theirParts} />
        </div>
      </div>
    )
  }
  if (review.isDisplaced) return null
  if (review.places === null) {
    return (
      <p>
        {review.isRemoval
          ? t('The removed text can’t be shown here. It is in Version history.')
          : t(
              'The original text isn’t available here, and the edits can’t be compared. Both are in the note, and every version is in Version history.',
            )}
      </p>
    )
  }
  return (
    <ol className="review-conflicts">
      {review.places.map((conflict, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: places have no other name, and never change their order.
        <li key={at}>
          <ConflictChooser
            conflict={conflict}
            labels={labels}
            number={at + 1}
            isRequested={at === place}
            choice={choices[at] ?? 'both'}
            onChoose={(choice) => choose(at, choice)}
          />
        </li>
      ))}
    </ol>
  )
}
