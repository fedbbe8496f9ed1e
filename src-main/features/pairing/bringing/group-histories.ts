/**
 * Reads the histories of the new group's notes, and fetches them from other members where needed. They tell which
 * local changes the group already has. Timestamps cannot tell that for a device that was restored from a backup.
 */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { sleep } from '../../../../src-shared/basics/time-slices.ts'
import { contradictsMarks, type MarkedLog } from '../../../core/cluster/forks/log-marks.ts'
import { type NoteSide, sideOf } from '../../../core/notes/diverged/note-side.ts'
import type { NewGroup } from './groups.ts'

/** One time limit for all fetches together, because the user's writes wait during a join. */
const fetchingMsMax = 20_000
const connectingPollMs = 250

export class GroupHistories {
  readonly #member: NewGroup
  readonly #deadline: number

  constructor(member: NewGroup) {
    this.#member = member
    this.#deadline = member.clock.now() + fetchingMsMax
  }

  /** Whether the group's log cannot have had these entries. */
  contradict(marked: MarkedLog): Promise<boolean> {
    const { state } = this.#member.machine
    const frames = async (id: NoteId) => (await this.side(id))?.frames ?? []
    return contradictsMarks({ state, index: state.index, frames }, marked)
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
      await sleep(clock, connectingPollMs)
    const leftMs = this.#deadline - clock.now()
    if (leftMs <= 0) return side
    await new Promise((resolve, reject) => {
      const stopTimer = clock.after(leftMs, () => resolve(false))
      fetcher.fetch(id).then(resolve, reject).finally(stopTimer)
    })
    return read()
  }
}
