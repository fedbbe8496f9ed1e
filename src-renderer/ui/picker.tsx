import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react'
import { flushSync } from 'react-dom'
import { Dialog, type DialogProps, first } from './dialog.tsx'
import { useHeldEntries } from './held-entries.ts'
import { runWhen } from './held-keys/held-keys.ts'
import { useScrollIntoView } from './use-scroll-into-view.ts'
import './picker.css'

export interface PickerItem {
  readonly key: string
  readonly label: ReactNode
  readonly hint?: ReactNode
  /** Why it cannot be chosen now. */
  readonly blocked?: string | null
  readonly run: (event: Choosing) => unknown
}

type Choosing = KeyboardEvent | MouseEvent

interface PickerProps extends DialogProps {
  readonly title: string
  readonly placeholder: string
  /** In the field at first, and selected. */
  readonly initial?: string
  readonly choices: (typed: string) => readonly PickerItem[]
  readonly nothing: (typed: string) => string
  /** More choices are coming. If there is none yet, Enter waits for them. */
  readonly isLoading?: boolean
}

/** A dialog with an input and a filtered list, used by the switcher, the palette and other pickers. */
export function Picker(props: PickerProps) {
  const { title, placeholder, initial = '', choices, nothing, isLoading, onClose } = props
  const [typed, setTyped] = useState(initial)
  /** The key of the choice that the user has moved to. */
  const [active, setActive] = useState<string | null>(null)
  const id = useId()
  const list = useRef<HTMLDivElement>(null)
  const offered = useMemo(() => choices(typed), [choices, typed])
  // A new match may take the first place, but a choice that is listed already does not change places with the selected one.
  const settled = useRef<readonly PickerItem[]>([])
  const isReordered = settled.current.some(({ key }) => key === offered.find(isFree)?.key)
  const { entries: visible } = useHeldEntries(offered, {
    list,
    asked: typed,
    keyOf: ({ key }) => key,
    edited: active ?? (isReordered ? settled.current.find(isFree)?.key : null) ?? null,
  })
  // What is still loading may change the ranking of matches, but not the order of an unfiltered list.
  settled.current = isLoading && typed !== '' ? [] : visible
  // Until the user moves, the first choice that can be taken is selected; -1: there is none.
  const at = visible.findIndex(active === null ? isFree : ({ key }) => key === active)
  const activeRow = useScrollIntoView<HTMLDivElement>(at)

  const choose = (choice: PickerItem | undefined, event: Choosing): void => {
    if (choice === undefined || choice.blocked) return
    // Close synchronously, so that the dialog restores the focus before the chosen action moves it.
    flushSync(onClose)
    choice.run(event)
  }
  const latest = useRef({ isLoading, choose, choice: visible[at] })
  latest.current = { isLoading, choose, choice: visible[at] }
  const enter = (event: KeyboardEvent): void =>
    runWhen(
      () => !latest.current.isLoading || latest.current.choice !== undefined,
      () => latest.current.choose(latest.current.choice, event),
    )
  const keys = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1, PageDown: 8, PageUp: -8 }[event.key]
    if (step !== undefined) {
      event.preventDefault()
      setActive(visible[wrap(at < 0 && step < 0 ? step : at + step, visible.length)]?.key ?? null)
    } else if (event.key === 'Enter') {
      event.preventDefault()
      enter(event)
    }
  }
  return (
    <Dialog title={title} placement="top" bare onClose={onClose}>
      <input
        className="picker-field"
        role="combobox"
        aria-label={title}
        aria-expanded="true"
        aria-controls={`${id}-list`}
        aria-autocomplete="list"
        // Not at first: a screen reader must meet the field, to name the dialog and to let letters through.
        aria-activedescendant={
          at < 0 || (typed === initial && active === null) ? undefined : `${id}-${at}`
        }
        placeholder={placeholder}
        value={typed}
        spellCheck={false}
        {...first}
        onFocus={(event) => typed === initial && event.target.select()}
        onChange={(event) => {
          setTyped(event.target.value)
          setActive(null)
        }}
        onKeyDown={keys}
      />
      <div ref={list} className="picker-list" role="listbox" id={`${id}-list`} aria-label={title}>
        {visible.map((choice, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the field above has the keys, as a combobox does.
          // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the field; aria-activedescendant points here.
          <div
            key={choice.key}
            ref={index === at ? activeRow : null}
            role="option"
            id={`${id}-${index}`}
            aria-selected={index === at}
            aria-disabled={Boolean(choice.blocked)}
            className="picker-choice"
            title={choice.blocked ?? undefined}
            data-entry={choice.key}
            onMouseMove={() => setActive(choice.key)}
            onClick={(event) => choose(choice, event)}
          >
            <span className="picker-label truncated">{choice.label}</span>
            {choice.blocked || choice.hint !== undefined ? (
              <span className="picker-hint truncated">{choice.blocked || choice.hint}</span>
            ) : null}
          </div>
        ))}
      </div>
      {visible.length === 0 ? <p className="picker-empty">{nothing(typed)}</p> : null}
    </Dialog>
  )
}

function isFree({ blocked }: PickerItem): boolean {
  return !blocked
}

function wrap(index: number, length: number): number {
  if (length === 0) return 0
  return ((index % length) + length) % length
}
