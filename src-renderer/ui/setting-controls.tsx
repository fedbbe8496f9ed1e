import { useId } from 'react'
import { Radio } from './form.tsx'
import type { ChoiceProps } from './segments.tsx'

/** Radio buttons drawn as a row of tiles. */
export function Choices<T extends string>({ label, options, value, onChange }: ChoiceProps<T>) {
  const name = useId()
  return (
    <fieldset className="choices">
      <legend>{label}</legend>
      <div className="choices-line">
        {(Object.keys(options) as T[]).map((key) => (
          <Radio
            key={key}
            className={`choice choice-${key}`}
            name={name}
            checked={key === value}
            onChange={() => onChange(key)}
          >
            <span>{options[key]}</span>
          </Radio>
        ))}
      </div>
    </fieldset>
  )
}

interface ToggleProps {
  readonly label: string
  readonly hint?: string
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

export function Toggle({ label, hint, isOn, onChange }: ToggleProps) {
  const id = useId()
  return (
    <div className="setting">
      <div>
        <label htmlFor={id}>{label}</label>
        {hint === undefined ? null : <p id={`${id}-hint`}>{hint}</p>}
      </div>
      <input
        id={id}
        className="toggle"
        type="checkbox"
        role="switch"
        checked={isOn}
        aria-checked={isOn}
        aria-describedby={hint === undefined ? undefined : `${id}-hint`}
        onChange={(event) => onChange(event.target.checked)}
      />
    </div>
  )
}
