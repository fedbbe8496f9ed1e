import { type LucideIcon, Plus, X } from 'lucide-react'
import { type InputHTMLAttributes, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { IconButton } from '../../../ui/button.tsx'
import { Options } from '../../../ui/form.tsx'

/** How long typed text waits for the next key before it changes the view, in ms. */
const typingMs = 500

interface FieldProps extends Omit<InputHTMLAttributes<HTMLInputElement>, 'value' | 'onChange'> {
  readonly label: string
  readonly value: string
  readonly onCommit: (text: string) => void
  /** Half-typed text would do harm, so it counts only on Enter and on leaving the field. */
  readonly isDeliberate?: boolean
  readonly suggestions?: readonly string[]
}

/** A field that changes the view when typing pauses, on Enter, and when it is left. */
export function Field({
  label,
  value,
  onCommit,
  isDeliberate,
  suggestions = [],
  ...rest
}: FieldProps) {
  const list = useId()
  const [typed, setTyped] = useState<string | null>(null)
  const pending = useRef<{ readonly text: string; readonly timer: number } | null>(null)
  const latest = useRef(onCommit)
  latest.current = onCommit
  const [commit] = useState(() => (): void => {
    const due = pending.current
    pending.current = null
    clearTimeout(due?.timer)
    if (due !== null) latest.current(due.text)
  })
  useEffect(() => commit, [commit])
  // Another device or Undo has changed it.
  const [known, setKnown] = useState(value)
  if (known !== value) {
    setKnown(value)
    if (pending.current === null && typed?.trim() !== value) setTyped(null)
  }
  return (
    <>
      <input
        className="base-field"
        aria-label={label}
        autoComplete="off"
        spellCheck={false}
        list={suggestions.length === 0 ? undefined : list}
        {...rest}
        value={typed ?? value}
        onChange={({ target: { value: text } }) => {
          clearTimeout(pending.current?.timer)
          pending.current = { text, timer: isDeliberate ? 0 : window.setTimeout(commit, typingMs) }
          setTyped(text)
        }}
        onKeyDown={({ key }) => key === 'Enter' && commit()}
        onBlur={() => {
          commit()
          setTyped(null)
        }}
      />
      {suggestions.length === 0 ? null : (
        <datalist id={list}>
          <Options of={suggestions.map((text) => [text])} />
        </datalist>
      )}
    </>
  )
}

interface SelectProps<Value extends string> {
  readonly label: string
  /** The label of each value. */
  readonly options: Readonly<Partial<Record<Value, string>>>
  readonly value: Value
  readonly onChange: (value: Value) => void
}

export function Select<Value extends string>({
  label,
  options,
  value,
  onChange,
}: SelectProps<Value>) {
  return (
    <select
      className="base-field"
      aria-label={label}
      value={value}
      onChange={({ target }) => onChange(target.value as Value)}
    >
      <Options of={Object.entries<string | undefined>(options)} />
    </select>
  )
}

/** A control with its name beside it. The control carries that name itself. */
export function Setting({
  label,
  children,
}: {
  readonly label: string
  readonly children: ReactNode
}) {
  return (
    <div className="base-setting">
      <span aria-hidden>{label}</span>
      {children}
    </div>
  )
}

interface ActionProps {
  readonly label: string
  readonly icon?: LucideIcon
  readonly onClick: () => void
}

export function Action({ label, icon: Icon = Plus, onClick }: ActionProps) {
  return (
    <button type="button" className="base-button" onClick={onClick}>
      <Icon size={14} aria-hidden />
      {label}
    </button>
  )
}

export function Remove({ label, onClick }: ActionProps) {
  return (
    <IconButton label={label} onClick={onClick}>
      <X size={14} aria-hidden />
    </IconButton>
  )
}
