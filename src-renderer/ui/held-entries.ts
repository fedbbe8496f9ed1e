/**
 * Keeps the entries of a list in place while the user interacts with one of them. A change that would disturb that entry updates the
 * values at once, and defers reordering, additions and removals until the user has left.
 */
import {
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useReducer,
  useRef,
  useState,
} from 'react'
import { focusedElement } from './held-keys/holding-field.ts'
import { pointed } from './pointer.ts'
import { useSelected } from './store.ts'

/** The keys of the entries that the user is interacting with. */
export interface InUse {
  /** It stays in its place. */
  readonly pointed: string | null
  /** It stays in its place. */
  readonly edited: string | null
  /** It stays in the list. It may move, because the cursor goes with it. */
  readonly cursor: string | null
}

export const notInUse: InUse = { pointed: null, edited: null, cursor: null }

/** Returns equal strings for equal positions, and null for an entry that is not in the list. */
export type PositionOf = (key: string) => string | null

export function isDisturbed(use: InUse, before: PositionOf, after: PositionOf): boolean {
  const isShown = (key: string | null): key is string => key !== null && before(key) !== null
  return (
    [use.pointed, use.edited].filter(isShown).some((key) => before(key) !== after(key)) ||
    (isShown(use.cursor) && after(use.cursor) === null)
  )
}

/** The entries of `shown`, with the values of `latest` where it has them. */
export function withLatestValues<T>(
  shown: readonly T[],
  latest: readonly T[],
  keyOf: (entry: T) => string,
): readonly T[] {
  const byKey = new Map(latest.map((entry) => [keyOf(entry), entry]))
  return shown.map((entry) => byKey.get(keyOf(entry)) ?? entry)
}

type ListElement = RefObject<Element | null>

export function pointedIn(list: ListElement): string | null {
  const entry = pointed.get()
  return entry !== null && list.current?.contains(entry.element) ? entry.key : null
}

export function usePointedIn(list: ListElement): string | null {
  return useSelected(
    pointed,
    useCallback(() => pointedIn(list), [list]),
  )
}

/** These give the focus back to where it was. */
const passing = '[role="menu"], dialog, [popover]'

/** Whether the focus is in the list, or in a menu, a dialog or an editor that was opened from there. */
export function useFocusIn(list: ListElement): boolean {
  const [hasFocus, setHasFocus] = useState(false)
  useEffect(() => {
    const check = (): void => {
      const focused = focusedElement()
      if (list.current?.contains(focused)) setHasFocus(true)
      // While a button is down, what is below the list must not move away from under the pointer.
      else if (!focused?.closest(passing) && !isPressed) setHasFocus(false)
    }
    let isPressed = false
    const listening = new AbortController()
    const options = { capture: true, signal: listening.signal }
    const press = ({ type }: PointerEvent): void => {
      isPressed = type === 'pointerdown'
      if (!isPressed) check()
    }
    for (const type of ['pointerdown', 'pointerup', 'pointercancel'] as const)
      addEventListener(type, press, options)
    addEventListener('focusin', check, options)
    check()
    return () => listening.abort()
  }, [list])
  return hasFocus
}

interface HoldOptions<T> extends Partial<Omit<InUse, 'pointed'>> {
  /** Each of its entries has its key in `data-entry`. */
  readonly list: ListElement
  /** What the user has asked for, such as a filter. Another list shows at once. */
  readonly asked: string
  readonly keyOf: (entry: T) => string
  /** How many headings stand above an entry. */
  readonly headingsAbove?: (entries: readonly T[], index: number) => number
}

export interface HeldEntries<T> {
  readonly entries: readonly T[]
  /** The same entries with the values by which they were put in this order. */
  readonly order: readonly T[]
}

/** The entries to draw in place of `latest`. */
export function useHeldEntries<T>(latest: readonly T[], options: HoldOptions<T>): HeldEntries<T> {
  const { list, asked, keyOf, headingsAbove, edited = null, cursor = null } = options
  const shown = useRef({ asked, latest, order: latest, entries: latest })
  const positionIn =
    (entries: readonly T[]): PositionOf =>
    (key) => {
      const index = entries.findIndex((entry) => keyOf(entry) === key)
      return index < 0 ? null : `${index} ${headingsAbove?.(entries, index)}`
    }
  const before = shown.current
  const isHeld =
    asked === before.asked &&
    latest !== before.order &&
    isDisturbed(
      { pointed: pointedIn(list), edited, cursor },
      positionIn(before.order),
      positionIn(latest),
    )
  if (!isHeld) shown.current = { asked, latest, order: latest, entries: latest }
  else if (latest !== before.latest)
    shown.current = { ...before, latest, entries: withLatestValues(before.entries, latest, keyOf) }

  // The pointer makes the list render only while it holds something back.
  const [, render] = useReducer((count: number) => count + 1, 0)
  useLayoutEffect(() => (isHeld ? pointed.subscribe(render) : undefined), [isHeld])
  return shown.current
}
