/**
 * Reads the histories of the new group's notes, and fetches them from other members where needed. A migration uses them to tell which
 * local changes the group already has. Timestamps cannot tell that for a device that was restored from a backup.
 */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { contradictsMarks, type MarkedLog } from '../../../core/cluster/forks/log-marks.ts'
import { type NoteSide, sideOf } from '../../../core/notes/diverged/note-side.ts'
import { textsBefore } from '../../../storage/history-files/note-history.ts'
import type { NewGroup } from './new-group.ts'

/** One time limit for all fetches together, because the user's writes wait during a migration. */
const fetchingMsMax = 20_000
const connectingPollMs = 250

export class KnownToGroup {
  readonly #member: NewGroup
  readonly #deadline: number

  constructor(member: NewGroup) {
    this.#member = member
    this.#deadline = member.clock.now() + fetchingMsMax
  }

  /** Whether any older version of the group's note had this text. */
  async hadText(id: NoteId, text: string): Promise<boolean> {
    const side = await this.side(id)
    for (const older of side === null ? [] : textsBefore(side.history))
      if (older === text) return true
    return false
  }

  /** Whether the group's log cannot have had these entries. */
  contradicts(marked: MarkedLog): Promise<boolean> {
    const { state } = this.#member.machine
    const frames = async (id: NoteId) => (await this.side(id))?.frames ?? []
    return contradictsMarks({ state, index: state.index, frames }, marked)
  }

  /** The commands that changed the group's note. */
  async commands(id: NoteId): Promise<readonly NoteCommand[]> {
    return (await this.side(id))?.steps.map(({ command }) => command) ?? []
  }

  /** The note with its history, which may be incomplete if time ran out. Null if the group has no such note. */
  async side(id: NoteId): Promise<NoteSide | null> {
    const { texts, history, fetcher, clock } = this.#member
    const read = async () => {
      const note = await texts.note(id)
      return note === undefined ? null : sideOf(note, await history.frames(id))
    }
    const side = await read()
    if (side === null || (side.history.isComplete && side.hasStepsAfter(0))) return side
    // A join that goes on after a restart has no connection yet.
    while (!fetcher.isAnyPeerOnline && clock.now() < this.#deadline)
      await new Promise<void>((resolve) => clock.after(connectingPollMs, resolve))
    const leftMs = this.#deadline - clock.now()
    if (leftMs <= 0) return side
    await new Promise((resolve, reject) => {
      const stopTimer = clock.after(leftMs, () => resolve(false))
      fetcher.fetch(id).then(resolve, reject).finally(stopTimer)
    })
    return read()
  }
}
