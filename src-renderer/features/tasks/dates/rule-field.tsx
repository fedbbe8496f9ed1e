import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { isRuleUnderstood, nextDay } from '../../../../src-shared/tasks/recurrence.ts'
import { usualRules } from '../../../markdown/due-labels.ts'
import { Options } from '../../../ui/form.tsx'
import { formatDay } from '../../../ui/time.ts'

interface RuleFieldProps {
  /** Empty: it does not repeat. */
  readonly rule: string
  readonly day: string | null
  readonly today: string
  onChange(rule: string): void
}

const custom = 'custom'

/** One of the usual rules, or any other in words, with the day that would come next. */
export function RuleField({ rule, day, today, onChange }: RuleFieldProps) {
  const isUnusual = rule !== '' && !usualRules.has(rule)
  const [wantsCustom, setCustom] = useState(isUnusual)
  const isCustom = wantsCustom || isUnusual
  const text = rule.trim()
  const isUnknown = text !== '' && !isRuleUnderstood(text, day)
  const next = text === '' || isUnknown || day === null ? null : nextDay(text, day, today)
  return (
    <>
      <label>
        <span>{t('Repeat')}</span>
        <select
          value={isCustom ? custom : rule}
          onChange={({ target: { value } }) => {
            setCustom(value === custom)
            if (value !== custom) onChange(value)
          }}
        >
          <option value="">{t('Never')}</option>
          <Options of={[...usualRules]} />
          <option value={custom}>{t('Custom…')}</option>
        </select>
      </label>
      {isCustom ? (
        <input
          aria-label={t('Rule, in English')}
          aria-invalid={isUnknown}
          placeholder="every month on the last"
          autoCapitalize="none"
          value={rule}
          onChange={({ target }) => {
            setCustom(true)
            onChange(target.value)
          }}
        />
      ) : null}
      <p role="status">
        {isUnknown
          ? t('This rule isn’t understood.')
          : next && t('Next: {date}', { date: formatDay(next, 'fullDay') })}
      </p>
    </>
  )
}
