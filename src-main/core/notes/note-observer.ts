import type { NoteId } from '../../../src-shared/base/ids.ts'

/** A view that is derived from the notes. Every method must be quick: an observer notes what to do, and does it later. */
export interface NoteObserver {
  /** `applied`: the group's copy has changed. `pending`: what this device shows on top of it has. */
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
