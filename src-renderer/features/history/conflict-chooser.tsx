import { useId, useMemo } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ConflictChoice, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { nameAmong, useNameOf } from '../../bridge/status.ts'
import { classes } from '../../ui/button.tsx'
import { first } from '../../ui/dialog.tsx'
import { Radio } from '../../ui/form.tsx'
import {
  choiceInUse,
  currentTextOf,
  devicesIn,
  isOneSided,
  isSameChoice,
  isSameWording,
  type OfferedVersion,
  offersNoVersion,
  versionsOf,
} from './conflict-versions.ts'
import type { TextPart } from './differing-words.ts'
import { nameOfDevices, type ReviewLabels } from './review-labels.ts'
import { highlightVersions, Side } from './review-side.tsx'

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

/**
 * Offers each version, the merged text if it differs from all, or a text that the user types. Under a name stands only what that device
 * wrote [H32]. If the note will have more than the selected version, that is shown below. Versions that no choice can bring back are only shown.
 */
export function ConflictChooser(props: ConflictChooserProps) {
  const { conflict, number, isRequested, labels, choice, onChoose } = props
  const group = useId()
  const authors = devicesIn([conflict]).map((deviceId) => ({ deviceId }))
  const nameOf = nameAmong(authors, useNameOf())
  const typed = typeof choice === 'object' && 'text' in choice ? choice.text : null
  const now = currentTextOf(conflict)
  const versions = useMemo(() => versionsOf(conflict), [conflict])
  const highlighted = useMemo(() => {
    const texts = versions.map(({ text }) => text)
    return highlightVersions(conflict.original, texts, now)
  }, [conflict.original, versions, now])
  const { before, after } = conflict
  const inUse = labels.mine === null ? null : choiceInUse(conflict)
  const nameAt = ({ choice: own, deviceIds }: OfferedVersion, at: number): string | undefined => {
    if (deviceIds === null) return (own === 'mine' ? labels.mine : labels.theirs)?.name
    const name = nameOfDevices(deviceIds, nameOf)
    const hasLater = versions.slice(at + 1).some((each) => `${each.deviceIds}` === `${deviceIds}`)
    return hasLater ? t('{name}, earlier', { name }) : name
  }
  const side = (name: string, parts: readonly TextPart[]) => (
    <Side name={name} parts={parts} before={before} after={after} />
  )
  const option = (own: ConflictChoice, name: string, parts: readonly TextPart[]) => {
    const isInUse = isSameChoice(inUse, own)
    const as = isInUse ? 'both' : own
    return (
      <Radio
        className="review-option"
        key={JSON.stringify(own)}
        name={group}
        checked={isSameChoice(choice, as)}
        onChange={() => onChoose(as)}
        {...(isRequested && as === 'both' && first)}
      >
        {side(isInUse ? t('{name} (in use)', { name }) : name, parts)}
      </Radio>
    )
  }
  const options = versions.flatMap((version, at) => {
    const name = nameAt(version, at)
    if (name === undefined) return []
    const parts = highlighted.versions[at] ?? []
    if (!offersNoVersion(conflict)) return option(version.choice, name, parts)
    return (
      <div className="review-option" key={JSON.stringify(version.choice)}>
        {side(name, parts)}
      </div>
    )
  })
  const mergedName = versions.length > 2 ? t('All (current text)') : labels.current.name
  const currentName = labels.mine !== null && isOneSided(conflict) ? t('Current text') : mergedName
  if (inUse === null) options.push(option('both', currentName, highlighted.current))
  const originalName =
    versions.length > 2 ? t('Original, before all edits') : t('Original, before both edits')
  const selected = versions.find((each) =>
    isSameChoice(choice === 'both' ? inUse : choice, each.choice),
  )
  const result =
    selected && !isSameWording(selected.result, selected.text)
      ? highlightVersions(selected.text, [selected.result], '').versions[0]
      : undefined
  return (
    <fieldset
      className={classes(
        'review-conflict',
        options.length % 3 > 0 && options.length % 2 === 0 && 'is-pair',
        isRequested && 'is-requested',
      )}
    >
      <legend className="visually-hidden">{t('Conflict {number}', { number })}</legend>
      {highlighted.original === null ? null : (
        <div className="review-original">{side(originalName, highlighted.original)}</div>
      )}
      {options}
      <Radio
        className="review-option is-edit"
        name={group}
        checked={typed !== null}
        onChange={() => onChoose({ text: now })}
      >
        <span className="review-name">{t('Edit here')}</span>
      </Radio>
      {typed === null ? null : (
        <textarea
          ref={focusAtEnd}
          className="review-edit"
          aria-label={t('Text for conflict {number}', { number })}
          rows={Math.min(8, typed.split('\n').length + 1)}
          value={typed}
          onChange={(event) => onChoose({ text: event.target.value })}
        />
      )}
      {result === undefined ? null : (
        <div className="review-result">
          {side(t('Result, with the other edits that stay'), result)}
        </div>
      )}
    </fieldset>
  )
}
