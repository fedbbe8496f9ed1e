import { isInNotebook, isSameName, type Scope } from '../../../src-shared/notes/scope.ts'
import type { NameFollower } from '../../notes/name-changes.ts'
import { createStoredList } from '../../ui/stored.ts'

/** A notebook or tag that this device shows near the top of its sidebar. */
export interface Pin {
  readonly kind: 'notebook' | 'tag'
  readonly path: string
}

/** In the order in which they were pinned. A pin outlasts its last note, and shows again with the next one. */
export const pins = createStoredList('quire.sidebar-pins', isPin)

function isPin(value: unknown): value is Pin {
  const { kind, path } = (value ?? {}) as Partial<Pin>
  return (kind === 'notebook' || kind === 'tag') && typeof path === 'string'
}

function isSamePin(one: Pin, other: Pin): boolean {
  return one.kind === other.kind && isSameName(one.path, other.path)
}

function isAmong(all: readonly Pin[], pin: Pin): boolean {
  return all.some((each) => isSamePin(each, pin))
}

export function isPinned(pin: Pin): boolean {
  return isAmong(pins.get(), pin)
}

export function togglePin(pin: Pin): void {
  const others = pins.get().filter((each) => !isSamePin(each, pin))
  pins.set(isPinned(pin) ? others : [...others, pin])
}

export function addPinAfter(old: Pin, pin: Pin): void {
  if (!isPinned(pin))
    pins.set(pins.get().flatMap((each) => (isSamePin(each, old) ? [each, pin] : each)))
}

export function filterOf({ kind, path }: Pin): Scope {
  return kind === 'tag' ? { kind, tag: path } : { kind, notebook: path }
}

export const followPins: NameFollower = (what, renamed) => {
  const before = pins.get()
  const moved = before.flatMap((pin) => {
    if (pin.kind !== what) return pin
    const path = renamed(pin.path)
    // A removed notebook leaves its notes to its parent, but not its pin.
    const isGone = path === '' || isInNotebook(pin.path.replace(/\/?[^/]*$/, ''), path)
    return isGone ? [] : { ...pin, path }
  })
  const after = moved.filter((pin, at) => !isAmong(moved.slice(0, at), pin))
  pins.set(after)
  return () => {
    const now = pins.get()
    const kept = before.filter((pin) => isAmong(now, pin) || !isAmong(after, pin))
    pins.set([...kept, ...now.filter((pin) => !isAmong(after, pin) && !isAmong(before, pin))])
  }
}
