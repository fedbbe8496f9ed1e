import { useId } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { EncodingOffer } from '../../src-shared/ipc/imports.ts'
import { escapeBidi } from '../ui/bidi.ts'
import { Options } from '../ui/form.tsx'
import './encoding-choice.css'

interface EncodingChoiceProps {
  readonly label: string
  readonly choices: EncodingOffer['choices']
  /** "": none is chosen. */
  readonly value: string
  onChange(encoding: string): void
}

/** The encodings by language, each with a sample, and more lines of the selected one. */
export function EncodingChoice({ label, choices, value, onChange }: EncodingChoiceProps) {
  const id = useId()
  const sample = choices.find(({ name }) => name === value)?.sample ?? ''
  return (
    <div className="encoding-choice">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.currentTarget.value)}>
        <option value="" disabled>
          {t('Choose the one whose sample looks right…')}
        </option>
        <Options of={choices.map((choice) => [choice.name, optionText(choice)])} />
      </select>
      {sample === '' ? null : <samp>{sample.split('\n').map(escapeBidi).join('\n')}</samp>}
    </div>
  )
}

function optionText({ name, label, sample }: EncodingOffer['choices'][number]): string {
  const [line = ''] = sample.split('\n')
  return line === '' ? `${t(label)} (${name})` : `${t(label)} (${name}): ${escapeBidi(line)}`
}
