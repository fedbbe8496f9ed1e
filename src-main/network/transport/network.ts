/** Options and events of the network. The implementation is in peer-network.ts. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { ClusterId, DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import type { Message } from '../../consensus/raft/message.ts'
import type { Log, SnapshotReceiver, StagedSnapshot } from '../../consensus/replica/ports.ts'
import type { SecureChannel } from './channel.ts'
import type { Bye, Hello } from './hello.ts'
import type { KnownIncarnation } from './hello-verdict.ts'
import type { PeerListener } from './listener.ts'
import type { PeerError, StatusTable } from './member-messages.ts'

export interface PeerNetworkOptions {
  readonly self: {
    readonly clusterId: ClusterId
    readonly nodeId: DeviceId
    readonly version: string
    readonly bootCounter: number
    readonly name: string
    /** See Hello. */
    readonly isJoining: boolean
  }
  /** The member table, including removed members and this device. Called at every hello and every dial. */
  readonly members: () => readonly MemberRecord[]
  /** A member that gets no link for now [E49]. Call `membersChanged` when that changes. */
  readonly isShutOut?: ((id: DeviceId) => boolean) | undefined
  /** The addresses that a user has typed or named for a member [N17]. They are dialed first, and may be missing from `members`. */
  readonly lastingAddresses: (id: DeviceId) => readonly string[]
  /** Owned by the install: it outlives a membership, so that a device that joins keeps its address. Already started. */
  readonly listener: Pick<PeerListener, 'advertised' | 'publicAddress' | 'admitMembers' | 'zones'>
  /** Durable record of each member's newest run. `set` is called before any message of that run is handled. */
  readonly incarnations: Incarnations
  /** Current last index of our log. */
  readonly lastIndex: () => number
  /** The term that we are in. */
  readonly term: () => number
  /** Factor on the interval between round-trip measurements; above 1 while the group is idle. */
  readonly slowdown: () => number
  readonly channel: SecureChannel
  readonly clock: Clock
  /** Calls when the event loop has handled all input that is ready. */
  readonly atEndOfTurn: (call: () => void) => void
  readonly random: Random
  readonly log: Log
  readonly events: NetworkEvents
}

export interface Incarnations {
  get(id: DeviceId): KnownIncarnation | undefined
  set(id: DeviceId, incarnation: KnownIncarnation): unknown
}

export interface NetworkEvents {
  /** A message whose sender, receiver and shape were checked. */
  onMessage(message: Message): void
  /** A message or the link to this member was lost. At most once per member and turn of the event loop. */
  onUnreachable(id: DeviceId): void
  onStatus(from: DeviceId, table: StatusTable): void
  /** A rejected promise is a bug and goes to `onBroken`. */
  onRequest(from: DeviceId, name: string, body: unknown): Promise<Outcome<unknown, PeerError>>
  /** A member introduced itself; merge its table by index (then call `membersChanged`). */
  onHello(from: DeviceId, hello: Hello): void
  onPresence(id: DeviceId, online: boolean): void
  /** A peer refused us: removed, foreign, clone, forgetful. Trust it only if `known`: sent by a member with its own key. */
  onRejected(bye: Bye, known: boolean): void
  /** A member was refused until it is updated [N19]. It dials again every few seconds. */
  onTooOld?(id: DeviceId, hello: Hello): void
  /** A device has asked for a link with a key that is not in the member table. */
  onRefusedKey?(pin: string): void
  /** A device with a known key has dialed us, and left before its hello, as one does that does not know our key [N10]. */
  onHungUp?(pin: string): void
  /** A peer with this member's identity was refused, because its files are a copy or have lost data. */
  onFenced(id: DeviceId): void
  /** Null: not wanted (old, or no space). `message` is the MsgSnap, its snapshot without data. */
  receiveSnapshot(from: DeviceId, message: Message): Promise<SnapshotReceiver | null>
  /** The bytes are here, checked and durable. */
  onSnapshot(message: Message, staged: StagedSnapshot): void
  /** A handler of ours threw: a bug, or our disk. The member must stop. */
  onBroken(error: unknown): void
}

/** Both wall clocks at one moment, apart from network delay. ISO 8601 UTC; the peer's value is not validated. */
export interface ClocksRead {
  readonly theirs: string
  readonly ours: string
}

/** `rejected`: the peer returned an error. `lost`, `timed-out`: the peer may have run the request. Others: it was not sent. */
export type RequestFailure =
  | { readonly kind: 'rejected'; readonly error: PeerError }
  | { readonly kind: 'unreachable' | 'too-many' | 'too-large' | 'lost' | 'timed-out' }

export type RequestResult = Outcome<unknown, RequestFailure>
