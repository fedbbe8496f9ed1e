import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import { bundleFormat, inFormat2, inFormat4 } from '../../../logic/replicated/command-codec.ts'
import {
  formerMembersRead,
  isFormatUndecided,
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
  /** Resolves to true when a majority has answered. */
  reachMajority(): Promise<boolean>
  /** Whether the group has committed an entry just now. See `GroupContact.isProven`. */
  isContactProven(): boolean
  /** A rename made on this device must reach the log before any further use of a name. */
  isRenaming(): boolean
  /** The note's change of names is being stored, for the repair of links. */
  isHeld?(id: NoteId): boolean
}

type Check = 'catchUp' | 'reachMajority'

/**
 * Decides when, and in which log format, the proposer may send a command that has a precondition. A purge requires that no other
 * device has changed the note. A move, which is one note's share of renaming a notebook or a tag, requires that the note still has
 * the old name.
 *
 * The state machine checks only purges, and only from format 2 on. In the other cases this device first catches up with the group,
 * which withdraws the commands that are outdated (`withdrawOutdated`).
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
    if (this.#ports.isHeld?.(noteId)) return false
    if (this.#ports.isRenaming() && commands.some(usesNames)) return false
    const state = this.#ports.state()
    const hasPurge = commands.some(({ kind }) => kind === 'note.purge')
    if (hasPurge && isFormatUndecided(state)) return false
    if (commands.some(isMove) || (hasPurge && state.format < 2)) {
      // During a long merge the document lags behind the state.
      if (note?.chain !== state.notes.get(noteId)?.chain) return false
      return isSoleMember(state) || this.#hasPassed('catchUp', noteId, retry)
    }
    if (this.#ports.isContactProven() || !commands.some(raisesRev)) return true
    if (isSoleMember(state) || !readsBundles(state)) return true
    return this.#hasPassed('reachMajority', noteId, retry)
  }

  /**
   * Whether the note's waiting versions are proposed as a bundle. A device that is alone needs one only for parcels: a guest's, or those
   * that it has kept through a recovery. Otherwise it stays in a format that an earlier release can join.
   */
  usesBundles({ pending: { carried } }: Document): boolean {
    const state = this.#ports.state()
    if (!isSoleMember(state)) return readsBundles(state)
    if (carried === undefined) return false
    // A recovery commits its parcels before the new id has announced its format. The former id has done so.
    if (isFormatUndecided(state)) return formerMembersRead(state, bundleFormat)
    if (!readsBundles(state)) return false
    const isFromGuest = carried.parcels.some(({ command }) => !state.members.has(command.client))
    return isFromGuest || state.format >= bundleFormat || formerMembersRead(state, bundleFormat)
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
