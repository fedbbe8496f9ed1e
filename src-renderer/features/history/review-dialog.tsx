import { useId, useMemo, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import type { ConflictChoice, Review, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { type SaveResult, useFieldDraft } from '../../session/drafts/field-draft.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button, classes } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { exactTime, useNow } from '../../ui/time.ts'
import { textOfChoice } from './resolved-text.ts'
import { labelsOf, type ReviewLabels } from './review-labels.ts'
import { highlightSides, Side } from './review-side.tsx'
import { sideInUse } from './reviews.ts'
import './review.css'

export type ResolvedAs = Calls['notes/resolve']['params']['as']

export interface ReviewDialogProps extends DialogProps {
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
}

/** Shows what each device wrote in each conflict, and the merged text. The user chooses for each conflict or for all. */
export function ReviewDialog(props: ReviewDialogProps) {
  const { note, review, place, left, onEdit, onClose } = props
  const blocked = useReadOnlyReason()
  const now = useNow()
  const labels = labelsOf(review, useNameOf(), now, props.mayBeLive)
  const conflicts = review.kind === 'title' ? null : review.places
  const canCompare = review.kind === 'title' || conflicts !== null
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
    const typed = next.flatMap((each, index) =>
      typeof each === 'object' && each.text !== conflicts?.[index]?.now ? each.text : [],
    )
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
        {canCompare ? (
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
    const sides = highlightSides({ mine, theirs, now: mine })
    return (
      <div className="review-conflict is-title is-pair">
        <p className="review-original">{t('The title before both changes isn’t available.')}</p>
        <div className="review-option">
          <Side name={t('{name} (in use)', { name: labels.mine?.name ?? '' })} parts={sides.mine} />
        </div>
        <div className="review-option">
          <Side name={labels.theirs.name} parts={sides.theirs} />
        </div>
      </div>
    )
  }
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

interface ConflictChooserProps {
  readonly labels: ReviewLabels
  readonly conflict: ReviewConflict
  readonly number: number
  readonly isRequested: boolean
  readonly choice: ConflictChoice
  readonly onChoose: (choice: ConflictChoice) => void
}

function focusAtEnd(field: HTMLTextAreaElement | null): void {
  field?.focus()
  field?.setSelectionRange(field.value.length, field.value.length)
}

/** Offers either side's text, the merged text if it differs from both, or a text that the user types. */
function ConflictChooser(props: ConflictChooserProps) {
  const { conflict, number, isRequested, labels, choice, onChoose } = props
  const name = useId()
  const isEdited = typeof choice === 'object'
  const sides = useMemo(() => {
    const mine = textOfChoice(conflict, 'mine')
    const theirs = textOfChoice(conflict, 'theirs')
    return highlightSides({ ...conflict, mine, theirs })
  }, [conflict])
  const { before, after } = conflict
  const inUse = labels.mine === null ? null : sideInUse(conflict)
  const option = (side: 'mine' | 'theirs' | 'both', label: string) => {
    const as = side === inUse ? 'both' : side
    return (
      <label className="review-option">
        <input
          type="radio"
          name={name}
          checked={choice === as}
          onChange={() => onChoose(as)}
          {...(isRequested && as === 'both' && first)}
        />
        <Side
          name={side === inUse ? t('{name} (in use)', { name: label }) : label}
          parts={sides[side]}
          before={before}
          after={after}
        />
      </label>
    )
  }
  return (
    <fieldset
      className={classes(
        'review-conflict',
        (labels.mine === null || inUse !== null) && 'is-pair',
        isRequested && 'is-requested',
      )}
    >
      <legend className="visually-hidden">{t('Conflict {number}', { number })}</legend>
      {sides.original === null ? null : (
        <div className="review-original">
          <Side
            name={t('Original, before both edits')}
            parts={sides.original}
            before={before}
            after={after}
          />
        </div>
      )}
      {labels.mine === null ? null : option('mine', labels.mine.name)}
      {option('theirs', labels.theirs.name)}
      {inUse === null ? option('both', labels.current.name) : null}
      <label className="review-option is-edit">
        <input
          type="radio"
          name={name}
          checked={isEdited}
          onChange={() => onChoose({ text: conflict.now })}
        />
        <span className="review-name">{t('Edit here')}</span>
      </label>
      {isEdited ? (
        <textarea
          ref={focusAtEnd}
          className="review-edit"
          aria-label={t('Text for conflict {number}', { number })}
          rows={Math.min(8, choice.text.split('\n').length + 1)}
          value={choice.text}
          onChange={(event) => onChoose({ text: event.target.value })}
        />
      ) : null}
    </fieldset>
  )
}
