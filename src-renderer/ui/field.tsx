import { type ComponentProps, useId } from 'react'
import './field.css'

/** `children` follow the input on its line. Other props go to the input. */
export interface FieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string
  readonly onChange: (value: string) => void
}

/** A text field below its label. */
export function Field({ label, onChange, children, ...input }: FieldProps) {
  const id = useId()
  return (
    <div className="labeled-field">
      <label htmlFor={id}>{label}</label>
      <input {...input} id={id} onChange={(event) => onChange(event.target.value)} />
      {children}
    </div>
  )
}
