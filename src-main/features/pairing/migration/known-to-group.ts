/**
 * Reads the histories of the new group's notes, and fetches them from other members where needed. A migration uses them to tell which
 * local changes the group already has. Timestamps cannot tell that for a device that was restored from a backup.
 */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import {
  type NoteHistory,
  textAt,
  textsBefore,
} from '../../../storage/history-files/note-history.ts'
import type { NewGroup } from './new-group.ts'

/** One time limit for all fetches together, because the user's writes wait during a migration. */
const fetchingMsMax = 20_000

export class KnownToGroup {
  readonly #member: NewGroup
  readonly #deadline: number

  constructor(member: NewGroup) {
    this.#member = member
    this.#deadline = member.clock.now() + fetchingMsMax
  }

  /** The text that the group's note had at this revision; null: unknown or forgotten. */
  async textAt(id: NoteId, rev: number): Promise<string | null> {
    const history = await this.history(id)
    return history === null ? null : textAt(history, rev)
  }

  /** Whether any older version of the group's note had this text. */
  async hadText(id: NoteId, text: string): Promise<boolean> {
    const history = await this.history(id)
    for (const older of history === null ? [] : textsBefore(history))
      if (older === text) return true
    return false
  }

  /** The commands that changed the group's note. */
  async commands(id: NoteId): Promise<readonly NoteCommand[]> {
    await this.history(id)
    return this.#member.history.commands(id)
  }

  /** The note's history, which may be incomplete if time ran out. Null if the group has no such note. */
  async history(id: NoteId): Promise<NoteHistory | null> {
    const { texts, history, fetcher, clock } = this.#member
    const read = async () => {
      const note = await texts.note(id)
      return note === undefined ? null : history.read(note)
    }
    const noteHistory = await read()
    const leftMs = this.#deadline - clock.now()
    if (noteHistory === null || noteHistory.isComplete || leftMs <= 0) return noteHistory
    await new Promise((resolve, reject) => {
      const stopTimer = clock.after(leftMs, () => resolve(false))
      fetcher.fetch(id).then(resolve, reject).finally(stopTimer)
    })
    return read()
  }
}
