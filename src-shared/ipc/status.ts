/** The status of a device and its group. */
import type { DeviceId, NoteId } from '../base/ids.ts'
import type { Translatable } from '../i18n/fields.ts'
import type { Message } from '../i18n/message.ts'
import type { MaxVoters } from '../members/member.ts'
import type { BackupStatus, MirrorStatus } from './backup-calls.ts'

export type DeviceRole =
  | 'leader'
  | 'follower'
  | 'candidate'
  | 'precandidate'
  | 'learner'
  | 'removed'

export interface MemberStatus {
  readonly id: DeviceId
  readonly name: string
  readonly role: 'voter' | 'learner'
  readonly online: boolean | null
  /** Highest log index that the member durably holds; null if unknown. */
  readonly matchIndex: number | null
  /** Notes it holds completely, of `notes.total`; null when unknown. */
  readonly holds: number | null
  readonly isLeader: boolean
  readonly isSelf: boolean
  readonly removed: boolean
  /** The member announces itself on the network but cannot be reached, as behind a firewall. */
  readonly isApart?: boolean
  readonly addresses: readonly string[]
  /** When this device last heard from the member, ISO 8601 UTC; null if not since startup. */
  readonly lastSeen: string | null
  /** The version of Quire that it runs; absent unless it is this device or connected to it. */
  readonly version?: string
}

export interface Voting extends Translatable<'sentence'> {
  /** Maximum number of voters. */
  readonly most: MaxVoters
  /** Tells the user which devices vote and why; null if the group is so small that all vote. */
  readonly sentence: string | null
}

export interface Status
  extends Translatable<'trouble' | 'caution' | 'loss' | 'upgrade' | 'sentence'> {
  readonly device: { readonly id: DeviceId; readonly name: string; readonly role: DeviceRole }
  readonly cluster: {
    readonly id: string
    readonly term: number
    readonly leaderId: DeviceId | null
    readonly commitIndex: number
    readonly appliedIndex: number
  }
  readonly members: readonly MemberStatus[]
  readonly voting: Voting
  readonly notes: { readonly total: number }
  readonly outbox: { readonly pending: number; readonly oldest: string | null }
  /** Tells the user why this device acknowledges no writes; null if it works normally. */
  readonly trouble: string | null
  /** A warning about this machine, shown until the user dismisses it. */
  readonly caution: string | null
  /** Tells the user about local edits that could not be read at startup; null if none were lost, or once dismissed. */
  readonly loss: string | null
  /** Tells the user that the directory of an earlier release was converted; absent once dismissed, or paired again. */
  readonly upgrade?: string
  /** Notes that stayed although this device deleted them permanently, until the user dismisses them. Absent: none. */
  readonly keptNotes?: readonly KeptNote[]
  /** Attachments whose new content is only on this device, and why. Absent: none. */
  readonly replacements?: readonly (Translatable<'reason'> & {
    readonly path: string
    readonly reason: string
  })[]
  readonly sentence: string
  readonly steady: DisplayStatus
  readonly version: string
  /** Technical details (log size, addresses, paths), in display order. */
  readonly details: readonly { readonly label: string; readonly value: string }[]
  readonly diagnostics: Diagnostics
  readonly backup?: BackupStatus
  readonly mirror?: MirrorStatus | null
}

/** A status for display that ignores changes younger than a second. The rest of `Status` is instantaneous. */
export interface DisplayStatus extends Translatable<'sentence'> {
  readonly sentence: string
  /** Edits have waited on this device alone for a second. */
  readonly isWaiting: boolean
  /** Members that hold every note. */
  readonly whole: readonly DeviceId[]
}

/** The state of this device's storage. Counts are log entries, commands and notes; indexes are log indexes. */
export interface Diagnostics {
  /** Of the log, the outbox or the note files. `busy`: another program holds a file. `failed`: no retry before a restart. */
  readonly disk: 'fine' | 'full' | 'read-only' | 'busy' | 'failed'
  readonly log: { readonly first: number; readonly last: number; readonly entries: number }
  /** The next snapshot is due when `entriesSince` reaches `entriesMax`; sooner for long entries, later during an import. */
  readonly snapshot: {
    readonly index: number
    readonly entriesSince: number
    readonly entriesMax: number
  }
  /** The note files are written in the background and are complete up to `index`. */
  readonly store: {
    readonly index: number
    readonly behind: number
    readonly waiting: number
    /** Why they cannot be written now, for the user. Edits are saved all the same. */
    readonly failure?: string
    readonly failureI18n?: Message
  }
  readonly outbox: { readonly commands: number; readonly oldest: string | null }
  readonly stateHash: {
    readonly index: number
    readonly hash: string
    /** The last comparison with other devices in this run; null: none yet. */
    readonly compared: {
      readonly at: string
      readonly index: number
      readonly verdict: 'agreed' | 'confirmed' | 'outvoted' | 'disputed'
      readonly with: readonly string[]
    } | null
  }
}

/** A note that another device had changed when this one deleted it permanently. Title and place are as of then. */
export interface KeptNote {
  readonly id: NoteId
  readonly title: string
  readonly trashed: boolean
}
