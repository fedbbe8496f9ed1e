import { type DeviceId, isPhoneId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { inFormat2, inFormat4 } from '../../../logic/replicated/command-codec.ts'
import {
  isSoleMember,
  readsBundles,
  usesFormat2,
  usesFormat4,
} from '../../../logic/replicated/format.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'

export interface ProposalGatePorts {
  state(): NotesState
  /** Resolves to true when this device has applied everything that was committed before the call. */
  catchUp(): Promise<boolean>
  /** A rename made on this device must reach the log before any further use of a name. */
  isRenaming(): boolean
}

/**
 * Decides when, and in which log format, the proposer may send a command that has a precondition. A purge requires that no other
 * device has changed the note. A move, which is one note's share of renaming a notebook or a tag, requires that the note still has
 * the old name.
 *
 * The state machine checks only purges, and only from format 2 on. In the other cases this device first catches up with the group,
 * which withdraws the commands that are outdated (`withdrawOutdated`).
 */
export class ProposalGate {
  readonly #ports: ProposalGatePorts
  readonly #catchingUp = new Set<string>()
  /** The note whose `retry` is running right after a catch-up. Any later proposal must catch up again. */
  #caughtUp: string | null = null

  constructor(ports: ProposalGatePorts) {
    this.#ports = ports
  }

  /** Whether the commands may be proposed now. If not, `retry` may be called, and the caller tries again at its next tick. */
  admits({ noteId, note }: Document, commands: readonly NoteCommand[], retry: () => void): boolean {
    if (this.#ports.isRenaming() && commands.some(usesNames)) return false
    const hasMove = commands.some(isMove)
    if (!hasMove && !commands.some(({ kind }) => kind === 'note.purge')) return true
    const state = this.#ports.state()
    if (state.format >= 2 && !hasMove) return true
    // During a long merge the document lags behind the state.
    if (note?.chain !== state.notes.get(noteId)?.chain) return false
    if (isSoleMember(state) || this.#caughtUp === noteId) return true
    if (!this.#catchingUp.has(noteId)) void this.#retryCaughtUp(noteId, retry)
    return false
  }

  /**
   * Whether the note's waiting versions are proposed as a bundle. A device that is alone needs one only for a phone's, and otherwise
   * stays in a format that an earlier release can join.
   */
  usesBundles({ pending }: Document): boolean {
    const state = this.#ports.state()
    if (!readsBundles(state)) return false
    if (!isSoleMember(state)) return true
    return pending.carried?.parcels.some(({ command }) => isPhoneId(command.client)) ?? false
  }

  /** How many parts of this device's series the log has already. */
  storedPartsOf(proposer: DeviceId, series: string): number {
    const stored = this.#ports.state().series.get(proposer)
    return stored?.series === series ? stored.parts.length : 0
  }

  /** The log index that the command's author had seen, for an entry of format 2 or 4. Null: the command travels in format 1. */
  seenOf({ kind, seen = 0 }: NoteCommand): number | null {
    const state = this.#ports.state()
    if (kind === 'note.purge') return usesFormat2(state) ? seen : null
    return state.format >= 2 && seen > 0 ? seen : null
  }

  /** Converts one of the command's entries from format 1 to the format in which it is proposed. */
  inFormat(command: NoteCommand, entry: Uint8Array): Uint8Array {
    const seen = this.seenOf(command)
    if (seen === null) return entry
    const keepsSeqs = command.kind === 'note.purge' && usesFormat4(this.#ports.state())
    return keepsSeqs ? inFormat4(entry, seen) : inFormat2(entry, seen)
  }

  async #retryCaughtUp(noteId: string, retry: () => void): Promise<void> {
    this.#catchingUp.add(noteId)
    const isCaughtUp = await this.#ports.catchUp()
    this.#catchingUp.delete(noteId)
    if (!isCaughtUp) return
    this.#caughtUp = noteId
    retry()
    this.#caughtUp = null
  }
}
