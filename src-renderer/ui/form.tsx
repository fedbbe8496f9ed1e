import type { ComponentProps, SubmitEvent } from 'react'

interface FormProps extends Omit<ComponentProps<'form'>, 'onSubmit'> {
  readonly onSubmit: (event: SubmitEvent<HTMLFormElement>) => unknown
}

/** A form whose submission only calls `onSubmit`, and loads no page. */
export function Form({ onSubmit, ...form }: FormProps) {
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    onSubmit(event)
  }
  return <form {...form} onSubmit={submit} />
}

/** `className` and `children` are the label's. Other props go to the input. */
interface CheckProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly onChange: (isChecked: boolean) => void
}

/** A checkbox at the start of its label. */
export function Checkbox({ className, children, onChange, ...input }: CheckProps) {
  return (
    <label className={className}>
      <input type="checkbox" {...input} onChange={({ target }) => onChange(target.checked)} />
      {children}
    </label>
  )
}

/** A radio button at the start of its label. */
export function Radio(props: CheckProps) {
  return <Checkbox {...props} type="radio" />
}

type Option = readonly [value: string | number, label?: string]

/** The options of a `select` or a `datalist`. Their values differ. */
export function Options({ of }: { readonly of: readonly Option[] }) {
  return of.map(([value, label]) => (
    <option key={value} value={value}>
      {label}
    </option>
  ))
}
