import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import type { Arrivals } from '../../../core/cluster/arrivals.ts'
import type { GuestPeers } from '../../../core/cluster/guest-peers.ts'
import type { LocalMember } from '../../../core/cluster/local-member.ts'
import type { MemberReports } from '../../../core/cluster/member-reports.ts'
import type { OutdatedMembers } from '../../../core/cluster/outdated-members.ts'
import type { ConfirmedMemory } from '../../../core/cluster/replication/confirmed-memory.ts'
import type { NotesByIndex } from '../../../core/cluster/replication/notes-by-index.ts'
import type { ProgressReports } from '../../../core/cluster/replication/progress-reports.ts'
import type { ReplicationStatus } from '../../../core/cluster/replication/replication-status.ts'
import type { RoomReports } from '../../../core/cluster/room-reports.ts'
import type { Roster } from '../../../core/cluster/roster.ts'
import type { UnmetMembers } from '../../../core/cluster/unmet-members.ts'
import type { Recovery } from '../../../core/data-dir/recover.ts'
import type { DerivedCache } from '../../../core/derived/derived-cache.ts'
import type { KeptNotes } from '../../../core/notes/documents/kept-notes.ts'
import type { Proposer } from '../../../core/notes/documents/proposer.ts'
import type { DebouncedStatus } from '../../../core/notes/reading/debounced-status.ts'
import type { NotesView } from '../../../core/notes/reading/notes-view.ts'
import type { BulkRenames } from '../../../core/notes/renaming/bulk-renames.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { StateComparison } from '../../../core/state/state-comparison.ts'
import type { Identity } from '../../../network/identity/identity.ts'
import type { PeerNetwork } from '../../../network/transport/peer-network.ts'

/** What the status reads of a membership. */
export interface StatusParts {
  readonly selfId: DeviceId
  readonly identity: Identity
  readonly self: LocalMember
  readonly files: Pick<Recovery, 'storage' | 'store'>
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly replica: Pick<Replica, 'basicStatus' | 'confState'>
  readonly network: Pick<PeerNetwork, 'addressesOf'>
  readonly confirmed: Pick<ConfirmedMemory, 'lastSeen'>
  readonly roster: Roster
  readonly unmet: Pick<UnmetMembers, 'has' | 'hasLostContact' | 'unknownCaller'>
  readonly roomReports: Pick<RoomReports, 'of'>
  readonly arrivals: Pick<Arrivals, 'joining'>
  readonly memberReports: Pick<MemberReports, 'of'>
  readonly replication: Pick<ReplicationStatus, 'heldIndex'>
  readonly progress: Pick<ProgressReports, 'holdsAll' | 'listHeldOnlyHere'>
  readonly byIndex: Pick<NotesByIndex, 'countHeldAt' | 'dataNotesHeldAt' | 'newest'>
  readonly outdatedMembers: Pick<OutdatedMembers, 'has'>
  readonly comparison: Pick<StateComparison, 'last'>
  readonly proposer: Pick<Proposer, 'sizes' | 'pending'>
  readonly debounced: Pick<DebouncedStatus, 'waiting' | 'hasPending' | 'requiredIndex'>
  readonly renames: Pick<BulkRenames, 'stamp' | 'unsent'>
  readonly keptNotes: Pick<KeptNotes, 'all'>
  readonly view: Pick<NotesView, 'total' | 'uncreatedDataNotes'>
  readonly derived: Pick<DerivedCache, 'backlog'>
  readonly attachments: Attachments
  readonly guests: Pick<GuestPeers, 'listTooOld'>
  notices(): readonly string[]
}
