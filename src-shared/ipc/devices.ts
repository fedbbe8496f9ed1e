/** Finding, adding, diagnosing and removing devices. */
import type { NoteId } from '../base/ids.ts'
import type { Text, Translatable } from '../i18n/fields.ts'

/** The result of one diagnostic check, worded for the user. */
export interface Finding extends Translatable<'what' | 'detail'> {
  readonly what: string
  readonly state: 'good' | 'warn' | 'bad'
  readonly detail: string
}

export interface DoctorReport {
  /** ISO 8601 UTC. */
  readonly at: string
  readonly findings: readonly Finding[]
}

/** The result of trying a member at an address that the user typed. */
export interface Reached extends Translatable<'detail'> {
  readonly detail: string
}

export interface Nearby {
  readonly ref: string
  readonly name: string
  readonly address: string
  readonly state: 'waiting' | 'other'
}

export interface PairingState extends Translatable<'detail'> {
  readonly state:
    | 'closed'
    | 'waiting'
    | 'asking'
    | 'joining'
    | 'joined'
    | 'burnt'
    | 'expired'
    | 'failed'
  /** This device is a member and shows the code for a new device. In state `asking` the user must accept or reject. */
  readonly isHost?: true
  readonly code: string | null
  readonly expiresAt: string | null
  readonly address: string | null
  /** Other addresses of this device, best first. */
  readonly otherAddresses?: readonly string[]
  /** The shell command that opens the firewall, if one is known to be active on this machine. */
  readonly opening?: string
  /** What happened last, in plain words. */
  readonly detail: string | null
  /** Null if no transfer is running or nothing has arrived yet. */
  readonly progress: JoiningProgress | null
}

/** The snapshot comes first and is counted in bytes. The log entries after it are counted in changes. */
export interface JoiningProgress {
  readonly unit: 'bytes' | 'changes'
  readonly done: number
  readonly total: number
}

export interface Consequences {
  readonly allowed: boolean
  /** Sentences for the user, in order: the effect, the data that no other device holds, the reason for a refusal. */
  readonly lines: readonly string[]
  readonly linesI18n?: readonly Text[]
}

/** An irreversible action. The user must type `confirm` first. */
export interface DestructiveAction extends Consequences {
  readonly confirm: string
}

export interface Unsent {
  readonly id: NoteId
  readonly title: string
  /** Number of edits that only this device holds. */
  readonly pending: number
  readonly updatedAt: string
}
