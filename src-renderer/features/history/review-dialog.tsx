import { useId, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import type { ConflictChoice, Review, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { Button, classes } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { escapeBidi } from '../../ui/number-format.ts'
import { exactTime, relativeTimePhrase, useNow } from '../../ui/time.ts'
import { labelsOf, type ReviewLabels } from './review-labels.ts'
import './review.css'

export type ResolvedAs = Calls['notes/resolve']['params']['as']

interface ReviewDialogProps extends DialogProps {
  readonly review: Review
  /** Number of pending reviews, including this one. */
  readonly left: number
  readonly onChoose: (as: ResolvedAs, choices?: readonly ConflictChoice[]) => void
  readonly onEdit: () => void
}

/** Shows what each device wrote in each conflict, and the merged text. The user chooses for each conflict or for all. */
export function ReviewDialog(props: ReviewDialogProps) {
  const { review, left, onChoose, onEdit, onClose } = props
  const blocked = useReadOnlyReason()
  const now = useNow()
  const labels = labelsOf(review, useNameOf(), relativeTimePhrase(review.at, now))
  const conflicts = review.kind === 'title' ? null : review.places
  const isVisible = review.kind === 'title' || conflicts !== null
  const [choices, setChoices] = useState<readonly ConflictChoice[]>(() =>
    (conflicts ?? []).map(() => 'both'),
  )
  const isMixed = choices.some((choice) => choice !== 'both')
  const choose = (at: number, choice: ConflictChoice) => setChoices(choices.with(at, choice))
  return (
    <Dialog title={t('Review conflict')} placement="wide" onClose={onClose}>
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
        <Sides {...{ review, labels, choices, choose }} />
      </div>
      <DialogActions>
        <Button variant="quiet" blocked={blocked} onClick={onEdit}>
          {t('Edit manually')}
        </Button>
        {isVisible ? (
          <>
            {labels.mine === null ? null : (
              <Button blocked={blocked} onClick={() => onChoose('mine')}>
                {labels.mine.action}
              </Button>
            )}
            <Button blocked={blocked} onClick={() => onChoose('theirs')}>
              {labels.theirs.action}
            </Button>
          </>
        ) : null}
        {review.kind === 'title' ? null : (
          <Button
            {...first}
            variant="main"
            blocked={blocked}
            onClick={() => (isMixed ? onChoose('done', choices) : onChoose('both'))}
          >
            {isMixed ? t('Apply my choices') : labels.current.action}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}

interface SidesProps {
  readonly labels: ReviewLabels
  readonly review: Review
  readonly choices: readonly ConflictChoice[]
  readonly choose: (at: number, choice: ConflictChoice) => void
}

function Sides({ review, labels, choices, choose }: SidesProps) {
  if (review.kind === 'title') {
    return (
      <div className="review-conflict is-title is-pair">
        <div className="review-option">
          <Side name={labels.mine?.name ?? ''} text={escapeBidi(review.title ?? '')} />
        </div>
        <div className="review-option">
          <Side name={labels.theirs.name} text={escapeBidi(review.lost)} />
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
              'The edits can’t be compared on this device. Both are in the note, and every version is in Version history.',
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
            {...{ conflict, labels }}
            number={at + 1}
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
  readonly choice: ConflictChoice
  readonly onChoose: (choice: ConflictChoice) => void
}

/** Offers either side's text, the merged text, or a text that the user types. */
function ConflictChooser(props: ConflictChooserProps) {
  const { conflict, number, labels, choice, onChoose } = props
  const name = useId()
  const isEdited = typeof choice === 'object'
  const option = (as: 'mine' | 'theirs' | 'both', label: string, text: string) => (
    <label className="review-option">
      <input type="radio" name={name} checked={choice === as} onChange={() => onChoose(as)} />
      <Side name={label} text={text} before={conflict.before} after={conflict.after} />
    </label>
  )
  return (
    <fieldset className={classes('review-conflict', labels.mine === null && 'is-pair')}>
      <legend className="visually-hidden">{t('Conflict {number}', { number })}</legend>
      {labels.mine === null ? null : option('mine', labels.mine.name, conflict.mine)}
      {option('theirs', labels.theirs.name, conflict.theirs)}
      {option('both', labels.current.name, conflict.now)}
      <label className="review-option is-edit">
        <input
          type="radio"
          name={name}
          checked={isEdited}
          onChange={() => onChoose({ text: conflict.now })}
        />
        <span className="review-name">{t('Edit')}</span>
      </label>
      {isEdited ? (
        <textarea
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

interface SideProps {
  readonly name: string
  readonly text: string
  readonly before?: string
  readonly after?: string
}

/** In UTF-16 units. A side can be megabytes on one line, which would hold up the window. */
const visibleLengthMax = 8_192

function shortened(label: string): string {
  if (label.length <= visibleLengthMax) return label
  return `${label.slice(0, visibleLengthMax - Number(isInsidePair(label, visibleLengthMax)))}…`
}

function Side({ name, text, before = '', after = '' }: SideProps) {
  return (
    <span className="review-side">
      <span className="review-name">{name}</span>
      <span className="review-text">
        {before}
        {before + text + after === '' ? <i>{t('Empty')}</i> : <mark>{shortened(text)}</mark>}
        {after}
      </span>
    </span>
  )
}
