import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId, NoteId } from '../../../src-shared/base/ids.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import type { UpdatesFrom, WindowId } from '../../../src-shared/ipc/contract.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import type { Disk } from '../../disk/disk.ts'
import type { Contents } from '../../files/contents.ts'
import type { Identity } from '../../identity/identity.ts'
import type { PeerNetworkOptions } from '../../net/network.ts'
import type { PeerNetwork } from '../../net/peer-network.ts'
import type { Log } from '../../replica/ports.ts'
import type { SnapshotLimits } from '../../replica/snapshots.ts'
import type { TextLimits } from '../state/sleeping-texts.ts'
import type { LongMerges } from '../writing/long-merges.ts'

/** What a membership is made with, and what it tells. */
export interface MemberOptions {
  /** Where this membership lives. */
  readonly disk: Disk
  /** The bytes of files: of this device, whatever group it is in. */
  readonly contents: Contents
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly version: string
  readonly identity: Identity
  /** Of ours: what a founder enters itself with. */
  readonly addresses: () => readonly string[]
  /** How it begins where there is no log yet: alone, or with those who invited it. */
  readonly beginning:
    | { readonly kind: 'found' }
    | { readonly kind: 'join'; readonly members: readonly MemberRecord[] }
  /** Makes the way to the other members; called once. */
  readonly network: (wiring: NetworkWiring) => MemberNetwork
  /** Null: long merges are made like all others. */
  readonly longMerges: LongMerges | null
  /** What is open here may be told to the others, and what they tell may be shown. */
  readonly isPresenceOn: () => boolean
  readonly events: MemberEvents
  /** Above every version that a window may remember. */
  readonly versionFloor: number
  /** What the shell has to say to whoever looks for trouble. */
  readonly notices: readonly string[]
  /** The real ones when not given. */
  readonly limits?: MemberLimits
}

/** What a member tells its network about itself, and hears from it. */
export type NetworkWiring = Pick<
  PeerNetworkOptions,
  'members' | 'lives' | 'lastIndex' | 'term' | 'slowdown' | 'events'
>

/** The network as a member uses it: the real one, or the simulator's. */
export type MemberNetwork = Omit<PeerNetwork, 'cut'>

/** How fast time goes and when files and texts are tidied up. Smaller than the real ones only in tests. */
export interface MemberLimits {
  readonly tickMs: number
  /** What counts as an hour where it is counted who is on. */
  readonly hourMs: number
  /** How long the files of notes wait for a pause. */
  readonly putOffMs: number
  readonly segmentBytes: number
  readonly outboxGarbageBytes: number
  readonly snapshots: SnapshotLimits
  /** Null: the real ones. */
  readonly texts: TextLimits | null
}

export interface MemberEvents {
  /** Notes whose line in the list may have changed. */
  notes(ids: Iterable<NoteId>): void
  /** Anything in the status may have changed. */
  status(): void
  stepped(steps: UpdatesFrom, windows: readonly WindowId[]): void
  applied(id: NoteId, rev: number): void
  /** What others have open, or where their cursors are, has changed. */
  presence(): void
  /** Files have other names, or their bytes are on other devices too. */
  files(): void
  /** This device was removed; it must not act in this group any more. */
  removed(removal: Removal): void
}

export interface Removal {
  /** Of the entry that removed us; 0: not known. */
  readonly index: number
  readonly by: DeviceId | null
}
