import './segments.css'

export interface ChoiceProps<T extends string> {
  readonly label: string
  /** The label of each value. */
  readonly options: Readonly<Record<T, string>>
  readonly value: T
  readonly onChange: (value: T) => void
}

interface SegmentsProps<T extends string> extends Omit<ChoiceProps<T>, 'options'> {
  /** The label of each value that is offered. */
  readonly options: Readonly<Partial<Record<T, string>>>
}

/** A row of buttons of which one is on. */
export function Segments<T extends string>({ label, options, value, onChange }: SegmentsProps<T>) {
  return (
    <fieldset className="segments" aria-label={label}>
      {(Object.keys(options) as T[]).map((key) => (
        <button key={key} type="button" aria-pressed={key === value} onClick={() => onChange(key)}>
          {options[key]}
        </button>
      ))}
    </fieldset>
  )
}
