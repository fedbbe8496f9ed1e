import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { inFormat2, inFormat4 } from '../../../logic/replicated/command-codec.ts'
import { isSoleMember, usesFormat2, usesFormat4 } from '../../../logic/replicated/format.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'

export interface ProposalGatePorts {
  state(): NotesState
  /** Resolves to true when this device has applied everything that was committed before the call. */
  catchUp(): Promise<boolean>
  /** A rename made on this device must reach the log before any further use of a name. */
  isRenaming(): boolean
}

/**
 * Decides when, and in which format, commands with preconditions are proposed. Format 1 cannot check a precondition in the log,
 * so this device catches up before every proposal, which withdraws what is outdated (`withdrawOutdated`).
 */
export class ProposalGate {
  readonly #ports: ProposalGatePorts
  readonly #catchingUp = new Set<string>()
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

  /** What a format 2 entry says its author has seen; null: the command travels in format 1. */
  seenOf({ kind, seen = 0 }: NoteCommand): number | null {
    const state = this.#ports.state()
    if (kind === 'note.purge') return usesFormat2(state) ? seen : null
    return state.format >= 2 && seen > 0 ? seen : null
  }

  /** An entry of the command, given in format 1, in the format in which it is proposed. */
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
