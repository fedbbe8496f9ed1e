/** A purged note is rescued only if an edit of it never reached the group. The checker knows the whole log, which no device does. */
import { authoredCommands } from '../../../src-main/logic/edits/parcels/handover.ts'
import { writesText } from '../../../src-main/logic/edits/queue.ts'
import type { Device } from './device.ts'
import type { GroupLog } from './group-log.ts'

export class PurgeWatch {
  /** For each purged note, the times of the text edits that devices still held. A time identifies an edit. */
  readonly #held = new Map<string, Set<string>>()

  /** Call before the device learns of new entries. */
  look({ documents }: Device, log: GroupLog): void {
    for (const { noteId, pending } of documents.withPending()) {
      if (!log.state.purged.has(noteId)) continue
      const times = this.#held.get(noteId) ?? new Set()
      for (const { at } of authoredCommands(pending).filter(writesText)) times.add(at)
      this.#held.set(noteId, times)
    }
  }

  faultsOf(log: GroupLog): string[] {
    return [...this.#held].flatMap(([noteId, times]) => {
      // Without the seqs in the tombstone, a snapshot or a crash leaves no way to know.
      if (log.state.purged.get(noteId)?.seqs === undefined) return []
      const reached = new Set(log.historyOf(noteId, log.length).map(({ at }) => at))
      if ([...times].some((at) => !reached.has(at))) return []
      // A rescued note takes the time of an edit that it keeps.
      const rescue = log.commands.find(
        ({ index, command }) =>
          command.kind === 'note.create' &&
          index > (log.state.purged.get(noteId)?.index ?? 0) &&
          times.has(command.at),
      )
      return rescue ? [`rescued: ${noteId}, although the group had all its edits`] : []
    })
  }
}
