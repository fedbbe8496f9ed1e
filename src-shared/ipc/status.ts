/** The status of a device and its group. */

import { z } from 'zod'
import type { DeviceId, NoteId } from '../basics/ids.ts'
import type { Translatable } from '../i18n/fields.ts'
import { backupStatus, mirrorStatus } from './backups.ts'
import { type ReportLine, reportLines } from './imports.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  type Public,
  string,
  stringOrNull,
  strings,
  translation,
} from './public-schema.ts'

export type DeviceRole = Public<typeof role>
const role = z.enum(['leader', 'follower', 'candidate', 'precandidate', 'learner', 'removed'])

/** The disk space that a device lacks. */
export type RoomShortage = Public<typeof roomShortage>
const roomShortage = object(() => ({
  /** How much must be freed, so that its attachments fit and its reserve is whole. */
  bytes: int,
  /** The attachments that it has no room for. Files with the same content count once. */
  files: int,
  /** It can't save edits either. */
  isFull: boolean,
}))

export const memberStatus = namedObject('Member', () => ({
  id: string,
  name: string,
  role: z.enum(['voter', 'learner']),
  online: boolean.nullable(),
  /** Highest log index that the member durably holds; null if unknown. */
  matchIndex: int.nullable(),
  /** Notes it holds completely, of `notes.total`; null when unknown. */
  holds: int.nullable(),
  isLeader: boolean,
  isSelf: boolean,
  removed: boolean,
  /** The member announces itself on the network but cannot be reached, as behind a firewall. */
  isApart: boolean.optional(),
  /** The member is being added; meanwhile it may be offline for a moment. */
  isJoining: boolean.optional(),
  /** No majority is online, and the member exchanges edits directly with those that are. */
  isSharing: boolean.optional(),
  /** Its id is retired, or about to be, because a computer came with an older copy of its data. */
  isCopied: boolean.optional(),
  /** The member has been away since before this device was added. Unless it meets another member first, connecting them takes a code. */
  isUnmet: boolean.optional(),
  /** Its version of Quire is too old to sync with this one. */
  needsUpdate: boolean.optional(),
  /** Absent: the member has room, or is offline. */
  lacksRoom: roomShortage.optional(),
  addresses: strings,
  /** When this device last heard from the member, ISO 8601 UTC; null if it never has. */
  lastSeen: stringOrNull,
  version: stringOrNull,
}))

export interface MemberStatus extends Omit<Public<typeof memberStatus>, 'version'> {
  /** The data notes that it holds completely. They are not among `holds`. Absent: none. */
  readonly dataNotes?: number
  /** Only in a window, if `name` has a part of the id added: the name as it was given. */
  readonly givenName?: string
  /** The user has marked it as lost, and its removal waits for a majority. */
  readonly isLost?: true
  /** The name of the device on which the user has marked it, unless that is this one. */
  readonly markedOn?: string
  /** The version of Quire that it runs; absent unless it is this device or connected to it. */
  readonly version?: string
}

/** The maximum number of voters. */
export const voterLimit = z.literal([3, 5, 'all'])

/** `sentence` tells the user which devices vote and why; null in a group of up to three. */
export type Voting = Public<typeof voting>
const voting = object(() => ({
  most: voterLimit,
  sentence: stringOrNull,
  sentenceI18n: translation,
}))

const comparison = object(() => ({
  at: string,
  index: int,
  verdict: z.enum(['agreed', 'confirmed', 'outvoted', 'disputed']),
  with: strings,
}))

/** The state of this device's storage. Counts are log entries, commands and notes; indexes are log indexes. */
export type Diagnostics = Public<typeof diagnostics>
const diagnostics = object(() => ({
  /** Of the log, the outbox or the note files. `busy`: another program holds a file. `failed`: no retry before a restart. */
  disk: z.enum(['fine', 'full', 'read-only', 'busy', 'failed']),
  log: z.object({ first: int, last: int, entries: int }),
  /** The next snapshot is due when `entriesSince` reaches `entriesMax`; sooner for long entries, later during an import. */
  snapshot: z.object({ index: int, entriesSince: int, entriesMax: int }),
  /** The note files are written in the background and are complete up to `index`. */
  store: z.object({
    index: int,
    behind: int,
    waiting: int,
    /** Why they cannot be written now, for the user. Edits are saved all the same. */
    failure: string.optional(),
    failureI18n: translation,
  }),
  outbox: z.object({ commands: int, oldest: stringOrNull }),
  /** `compared`: the last comparison with other devices in this run; null: none yet. */
  stateHash: z.object({ index: int, hash: string, compared: comparison.nullable() }),
}))

/** A note that another device had changed when this one deleted it permanently. Its title and location are those of that time. */
export type KeptNote = Public<typeof keptNote>
const keptNote = object(() => ({ id: string, title: string, trashed: boolean }))

export type RenameProgress = Public<typeof renameProgress>
const renameProgress = object(() => ({
  what: z.enum(['notebook', 'tag']),
  from: string,
  to: string,
  percent: int,
}))

/**
 * Why this device must be added again. `current`: another computer came with an older copy of its data; this one still takes edits.
 * `older`: its own data is the older copy, or is incomplete; it is read-only. `forked`: the others went on without some of its
 * changes; it is read-only.
 */
const copy = z.enum(['current', 'older', 'forked'])

/** An addition that waits for a majority, as either of its two devices sees it. */
export type QueuedAddition = Public<typeof queuedAddition>
const queuedAddition = object(() => ({
  /** The id that the new device has as a member. */
  id: string,
  /** The other of the two devices. */
  name: string,
  /** `added`: it is committed, and the new device has not been seen since. */
  state: z.enum(['waiting', 'added', 'ended']),
  /** When a waiting one lapses, ISO 8601 UTC. */
  expiresAt: stringOrNull,
  detail: string,
  detailI18n: translation,
}))

/** The changes on one device that only a majority can take: permanent deletions, renames, and changes of attachments. */
export type WaitingChanges = Public<typeof waitingChanges>
const waitingChanges = object(() => ({
  /** The device. Of another one, this is what it last reported. */
  id: string,
  count: int,
  /** Names the devices that must be online together. */
  detail: string,
  detailI18n: translation,
  /** The first 20; empty for another device. */
  changes: z.array(waitingChange),
}))
const waitingChange = object(() => ({ detail: string, detailI18n: translation }))

export const deviceStatus = namedObject('Status', () => ({
  device: z.object({ id: string, name: string, role }),
  cluster: z.object({
    id: string,
    term: int,
    leaderId: stringOrNull,
    commitIndex: int,
    appliedIndex: int,
  }),
  members: z.array(memberStatus),
  voting,
  notes: z.object({ total: int }),
  outbox: z.object({
    pending: int,
    /** Those of the pending edits that another device holds too. Absent: none. */
    carried: int.optional(),
    /** Attachments, such as canvases, with changes that only this device has. They are not among `pending`. Absent: none. */
    files: int.optional(),
    oldest: stringOrNull,
  }),
  sentence: string,
  version: string,
  /** Tells the user why this device acknowledges no writes; null if it works normally. */
  trouble: stringOrNull,
  copy: copy.optional(),
  /** Tells the user about local edits that could not be read at startup; null if none were lost, or once dismissed. */
  loss: stringOrNull,
  backup: backupStatus.optional(),
  mirror: mirrorStatus.nullish(),
  /** Tells the user that the directory of an earlier release was converted; absent once dismissed, or paired again. */
  upgrade: string.optional(),
  notice: stringOrNull,
  keptNotes: z.array(keptNote),
  /** Attachments whose new content is only on this device, and why. Absent: none. */
  replacements: reportLines.optional(),
  /** The rename of a notebook or a tag that this device is busy with. Absent: none. */
  renaming: renameProgress.optional(),
  /** Absent: none. */
  queuedAdditions: z.array(queuedAddition).optional(),
  /** Absent: none, or any meeting of two devices is a majority. */
  waitingChanges: z.array(waitingChanges).optional(),
  /** The notes that wait to be indexed, rounded down to thousands. Queries are slower meanwhile, but complete. Absent: 0. */
  unindexedNotes: int.optional(),
  /** The attachments that are not on this device yet. Files with the same content count once. Absent: 0. */
  missingFiles: int.optional(),
  /** The device was started with `--no-discovery`. Absent: it looks for others on the network. */
  isDiscoveryOff: z.literal(true).optional(),
  diagnostics,
}))

/** The status for a window. */
export interface Status
  extends Omit<Public<typeof deviceStatus>, 'members' | 'notice' | 'keptNotes' | 'replacements'>,
    Translatable<'trouble' | 'caution' | 'loss' | 'upgrade' | 'sentence'> {
  readonly members: readonly MemberStatus[]
  /** Absent: none. */
  readonly replacements?: readonly WaitingContent[]
  /** The number of data notes, which are not among `notes.total`. Absent: none. */
  readonly dataNotes?: number
  /** The phones that this device serves or has served. Absent: none. */
  readonly phoneNames?: readonly { readonly id: DeviceId; readonly name: string }[]
  /** A warning about this machine, shown until the user dismisses it. */
  readonly caution: string | null
  /** Notes that stayed although this device deleted them permanently, until the user dismisses them. Absent: none. */
  readonly keptNotes?: readonly KeptNote[]
  /** Changes whenever the result of `names/renames` does. */
  readonly renamesStamp?: string
  readonly steady: DisplayStatus
  /** Technical details (log size, addresses, paths), in display order. */
  readonly details: readonly { readonly label: string; readonly value: string }[]
}

/** A status for display that gives connected devices a second to get a change. The rest of `Status` is instantaneous. */
export interface DisplayStatus extends Translatable<'sentence'> {
  readonly sentence: string
  /** Edits have waited on this device alone for a second, or cannot be committed now. */
  readonly isWaiting: boolean
  /** When the oldest edit was made that no other device holds, ISO 8601 UTC. Absent: none. */
  readonly onlyHereSince?: string
  /** Members that are known to hold every note, also while there is no leader. */
  readonly whole: readonly DeviceId[]
}

export interface WaitingContent extends ReportLine {
  /** Present for a canvas or a view spec that is a note. The window shows its pending edits like those of any note. */
  readonly noteId?: NoteId
}
