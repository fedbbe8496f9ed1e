import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import { isSoleMember } from '../../../logic/replicated/members/table.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'

export interface ProposalGatePorts {
  state(): NotesState
  /** Resolves to true when this device has applied everything that was committed before the call. */
  catchUp(): Promise<boolean>
  /** Resolves to true when a majority has answered. */
  reachMajority(): Promise<boolean>
  /** Whether the group has committed an entry just now. See `GroupContact.isProven`. */
  isContactProven(): boolean
  /** A rename made on this device must reach the log before any further use of a name. */
  isRenaming(): boolean
}

type Check = 'catchUp' | 'reachMajority'

/**
 * Decides when the proposer may send a command.
 *
 * A move, which is one note's share of renaming a notebook or a tag, requires that the note still has the old name. The state machine
 * does not check that. So this device first catches up with the group, which withdraws the moves that are outdated (`withdrawOutdated`).
 *
 * A change of the text needs a majority that is in reach now. A device learns only seconds later that it is cut off. What it proposed
 * meanwhile would wait in a log or a socket, and be committed at the reunion without the versions that have replaced it [D13].
 */
export class ProposalGate {
  readonly #ports: ProposalGatePorts
  /** The checks that are under way, each with its note. */
  readonly #running = new Set<string>()
  /** The check whose `retry` is running. Any later proposal must be checked again. */
  #passed: string | null = null

  constructor(ports: ProposalGatePorts) {
    this.#ports = ports
  }

  /** Whether the commands may be proposed now. If not, `retry` may be called, and the caller tries again at its next tick. */
  admits({ noteId, note }: Document, commands: readonly NoteCommand[], retry: () => void): boolean {
    if (this.#ports.isRenaming() && commands.some(usesNames)) return false
    const state = this.#ports.state()
    if (commands.some(isMove)) {
      // During a long merge the document lags behind the state.
      if (note?.chain !== state.notes.get(noteId)?.chain) return false
      return isSoleMember(state.members) || this.#hasPassed('catchUp', noteId, retry)
    }
    if (this.#ports.isContactProven() || !commands.some(raisesRev)) return true
    return isSoleMember(state.members) || this.#hasPassed('reachMajority', noteId, retry)
  }

  /** How many parts of this device's series the log has already. */
  storedPartsOf(proposer: DeviceId, series: string): number {
    const stored = this.#ports.state().series.get(proposer)
    return stored?.series === series ? stored.parts.length : 0
  }

  /** The note of the series that this device has begun in the log, if any. */
  unfinishedNoteOf(proposer: DeviceId): NoteId | undefined {
    return this.#ports.state().series.get(proposer)?.noteId
  }

  /** True only within the `retry` that follows the check. Otherwise it starts the check. */
  #hasPassed(check: Check, noteId: NoteId, retry: () => void): boolean {
    const key = `${check} ${noteId}`
    if (this.#passed === key) return true
    if (!this.#running.has(key)) void this.#retryAfter(check, key, retry)
    return false
  }

  async #retryAfter(check: Check, key: string, retry: () => void): Promise<void> {
    this.#running.add(key)
    const hasPassed = await this.#ports[check]()
    this.#running.delete(key)
    if (!hasPassed) return
    this.#passed = key
    retry()
    this.#passed = null
  }
}
