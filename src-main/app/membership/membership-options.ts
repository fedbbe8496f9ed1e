import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { StepBatch, WindowId } from '../../../src-shared/ipc/contract.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import type { SnapshotLimits } from '../../consensus/replica/snapshots.ts'
import type { DroppedChange } from '../../core/attachments/changes/change.ts'
import type { FetcherPorts } from '../../core/attachments/fetcher.ts'
import type { SizeChoice } from '../../core/attachments/skipping.ts'
import type { Removal } from '../../core/cluster/conf-state.ts'
import type { GuestPeers } from '../../core/cluster/guest-peers.ts'
import type { LostMarks } from '../../core/cluster/lost-exchange.ts'
import type { Revocations } from '../../core/cluster/revocation-exchange.ts'
import type { RecoverOptions, StorageLimits } from '../../core/data-dir/recover.ts'
import type { LinkReport } from '../../core/link-keeping/ports.ts'
import type { Recorder } from '../../core/notes/writes/recorder.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import type { TextLimits } from '../../core/state/text-eviction.ts'
import type { StartProcess } from '../../core/subprocess/parent.ts'
import type { PictureChoice } from '../../features/attachment-text/attachment-texts.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { PeerNetworkOptions } from '../../network/transport/network.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import type { MeasureSpace } from '../../storage/disk/room.ts'

export interface MemberOptions extends HostPorts<'clock' | 'random' | 'log' | 'offload'> {
  /** The membership's directory. */
  readonly disk: Disk
  /** The contents of attachments. They belong to the device and outlive a membership. */
  readonly contents: Contents
  /** Absent: the free space is unknown, as on a phone. */
  readonly measureSpace?: MeasureSpace | undefined
  readonly prefetched?: FetcherPorts['prefetched']
  /** Absent: attachments of every size are fetched. */
  readonly sizeChoice?: SizeChoice | undefined
  readonly version: string
  readonly identity: Identity
  /** This device's addresses, for a founder's member record. */
  readonly addresses: () => readonly string[]
  /** How to start without a log: found a group of one, join the given members, or copy the log as a guest. */
  readonly beginning:
    | { readonly kind: 'found' }
    | { readonly kind: 'guest' }
    | { readonly kind: 'join'; readonly members: readonly MemberRecord[] }
  readonly hasNoteFiles?: RecoverOptions['hasNoteFiles']
  /** It is made ready beside the current membership, with which it shares `contents`. */
  readonly isProvisional?: boolean
  /** The guests that this device is the host of. Absent: it has none. */
  readonly guests?: GuestPeers | undefined
  /** Absent: it has no marks of lost devices, and takes none. */
  readonly lost?: () => LostMarks
  /** Absent: it knows of no revoked phones, and takes none. A provisional membership takes them too. */
  readonly revocations?: Revocations
  /** Creates the network; called once. */
  readonly network: (wiring: NetworkWiring) => MemberNetwork
  /** Absent: no PDFs are read, as on a phone and in the simulator. */
  readonly startProcess?: StartProcess | undefined
  /** Absent: no pictures are read. */
  readonly pictures?: PictureChoice | undefined
  /** Whether presence (open notes and cursors) is sent and shown. */
  readonly isPresenceOn: () => boolean
  readonly events: MemberEvents
  /** Absent: no assistant writes here. */
  readonly recorder?: Recorder
  /** Document versions start above this, so that none repeats a version that a window remembers. */
  readonly versionFloor: number
  /** The shell's warnings, for the diagnostics. */
  readonly notices: readonly string[]
  /** Length of a Raft tick. Only tests shorten it. */
  readonly tickMs?: number | undefined
  /** Default: the production limits. */
  readonly limits?: Partial<MemberLimits> | undefined
}

/** What the network needs to know about a member, and the callbacks by which it reports to that member. */
export type NetworkWiring = Pick<
  PeerNetworkOptions,
  'members' | 'lastingAddresses' | 'incarnations' | 'lastIndex' | 'term' | 'slowdown' | 'events'
>

/** The public members of `PeerNetwork`, so that the simulator's network can stand in for it. */
export type MemberNetwork = Pick<PeerNetwork, keyof PeerNetwork>

/** Timing and cleanup thresholds. Only tests lower them. */
export interface MemberLimits extends StorageLimits {
  readonly snapshots: SnapshotLimits
  /** Null: the production limits. */
  readonly texts: TextLimits | null
}

export interface MemberEvents {
  /** Notes whose line in the list may have changed. */
  notes(ids: Iterable<NoteId>): void
  /** Anything in the status may have changed. */
  status(): void
  stepped(steps: StepBatch, windows: readonly WindowId[]): void
  applied(id: NoteId, rev: number, dataKind: DataKind | null): void
  /** Any entry was applied. The pending edits are not merged with it yet. */
  entry?(applied: Applied, index: number): void
  /** The same for a snapshot. */
  snapshot?(): void
  /** Pending edits of these notes came straight from another device, without the group. */
  arrivedDirectly?(from: DeviceId, notes: Iterable<NoteId>): void
  /** A pending change of an attachment no longer fitted when the group was reached. */
  droppedChange?(change: DroppedChange): void
  /** A link no longer opens what it opened. A promise resolves when that is written down. */
  linkChanged?(report: LinkReport): unknown
  /** Another device's open notes or cursors changed. */
  presence(): void
  /** The names of attachments changed, or which devices hold them. */
  files(): void
  /** Resolves when the device's own stores hold nothing that was deleted permanently. False: one of them is busy. */
  erasing?(): Promise<boolean>
  /** This device was removed; it must not act in this group any more. */
  removed(removal: Removal): void
}
