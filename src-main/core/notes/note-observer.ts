import type { NoteId } from '../../../src-shared/basics/ids.ts'

/** A view that is derived from the notes, such as an index. Every method must be quick: it records what to do, and does it later. */
export interface NoteObserver {
  /** `applied`: the committed note has changed. `pending`: this device's pending edits of it have changed. */
  changed(id: NoteId, layer: 'applied' | 'pending'): void
  purged(id: NoteId): void
  /** The whole state was replaced. Every text is in memory during this call. */
  reset(): void
}

/** Passes every call on to all observers, in order. */
export function allOf(observers: readonly NoteObserver[]): NoteObserver {
  return {
    changed: (id, layer) => {
      for (const observer of observers) observer.changed(id, layer)
    },
    purged: (id) => {
      for (const observer of observers) observer.purged(id)
    },
    reset: () => {
      for (const observer of observers) observer.reset()
    },
  }
}
