import { t } from '../../../src-shared/i18n/translate.ts'
import { first } from '../../ui/dialog.tsx'

/** A code has ten digits if wrong guesses used up the previous one. */
const codeLengths: readonly number[] = [6, 10]

export function isWhole(code: string): boolean {
  return codeLengths.includes(code.length)
}

interface CodeFieldProps {
  readonly value: string
  readonly isBusy: boolean
  readonly onChange: (code: string) => void
}

/** A single input styled as six boxes, so that pasting works and a screen reader sees one field. */
export function CodeField({ value, isBusy, onChange }: CodeFieldProps) {
  return (
    <input
      className={value.length > 6 ? 'code-field is-long' : 'code-field'}
      aria-label={t('Pairing code')}
      inputMode="numeric"
      autoComplete="one-time-code"
      pattern="[0-9]*"
      placeholder="••••••"
      value={value}
      readOnly={isBusy}
      {...first}
      onChange={(event) => onChange(digitsOf(event.target.value))}
    />
  )
}

/** People copy codes with spaces and dashes. */
function digitsOf(text: string): string {
  return text
    .normalize('NFKC')
    .replaceAll(/[^0-9]/g, '')
    .slice(0, Math.max(...codeLengths))
}
