import { type ReactNode, useEffect, useId, useRef } from 'react'
import { passphraseLengthMax } from '../../../src-shared/ipc/backup-passphrase.ts'

interface PassphraseFieldProps {
  readonly label: string
  readonly value: string
  readonly onChange: (value: string) => void
  readonly autoFocus?: boolean
  /** Follows the input on its line. */
  readonly children?: ReactNode
}

export function PassphraseField(props: PassphraseFieldProps) {
  const { label, value, onChange, autoFocus = false, children } = props
  const id = useId()
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    if (autoFocus) input.current?.focus()
  }, [autoFocus])
  return (
    <div className="folder-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        ref={input}
        type="password"
        autoComplete="off"
        maxLength={passphraseLengthMax}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      {children}
    </div>
  )
}
