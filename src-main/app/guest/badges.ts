import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { GuestBadge } from '../../../src-shared/ipc/guest.ts'
import type { Guest } from './guest.ts'

/** The badges of the notes that are not synced. Only those of changed notes are worked out again. */
export class Badges {
  readonly #unsynced = new Map<NoteId, GuestBadge>()
  readonly #changed = new Set<NoteId>()

  markChanged(ids: Iterable<NoteId>): void {
    for (const id of ids) this.#changed.add(id)
  }

  /** Call for each membership that becomes the current one, and when its standing with the host changes. */
  reset({ current, standing }: Pick<Guest, 'current' | 'standing'>): void {
    const { machine, documents, attachments } = current
    if (standing.shared !== null) this.markChanged(machine.state.notes.keys())
    this.markChanged(this.#unsynced.keys())
    this.markChanged(Array.from(documents.withPending(), ({ noteId }) => noteId))
    this.markChanged(attachments.links.noteIds())
  }

  of(guest: Pick<Guest, 'badge'>): Readonly<Record<NoteId, GuestBadge>> {
    for (const id of this.#changed) {
      const badge = guest.badge(id)
      if (badge === 'synced') this.#unsynced.delete(id)
      else this.#unsynced.set(id, badge)
    }
    this.#changed.clear()
    return Object.fromEntries(this.#unsynced)
  }
}
