import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { ClusterId, DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import {
  addressesMax,
  copyRemover,
  type MemberEntry,
  type MemberTable,
} from '../../../src-shared/members/member.ts'
import type { ConfState } from '../../consensus/raft/entry.ts'
import { emptyConfState } from '../../consensus/raft/log/memory-storage.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import { freeze, type NotesState, putMembers } from '../../logic/replicated/state.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { Vault } from '../../network/identity/vault.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { openJournal } from '../../storage/wal/open.ts'
import type { Removal } from '../cluster/conf-state.ts'
import type { HostPorts } from '../ports/host-ports.ts'
import { type Freezing, frozenRecords } from '../state/frozen-records.ts'
import { type Ancestor, writeParent } from './parent-file.ts'

/** What it takes to make the identity and the log of a new group. */
export interface FounderPorts extends HostPorts<'clock' | 'random'> {
  readonly vault: Vault
  /** This device's name. */
  readonly name: string
}

export interface Founding {
  readonly from: {
    readonly clusterId: ClusterId
    readonly state: NotesState
    /** The last index known to be committed. */
    readonly committedIndex: number
    readonly logEnd: LogPosition
  }
  /** Those of `from`, nearest first. */
  readonly ancestors?: readonly Ancestor[]
  /** The founder's identity in the new group. */
  readonly identity: Identity
  readonly name: string
  readonly addresses: readonly string[]
  readonly at: string
  /** A copy of each other member's files has turned up [E12]. */
  readonly isAfterCopy?: boolean
  /** `from` is a backup, so its device may have gone on in the old group. */
  readonly isRestored?: boolean
  /** Loads the texts that `from.state` does not hold. */
  readonly freezing?: Freezing
}

/**
 * Writes the log of a new one-member group, as a single snapshot of the old group's last state. The indices continue from the
 * old log, because notes store log indices. The founder thus never starts with an empty log.
 */
export async function foundFrom(
  disk: Disk,
  ports: { readonly clock: Clock; readonly random: Random },
  founding: Founding,
): Promise<void> {
  const { from, at, ancestors = [] } = founding
  const opened = await openJournal(disk, ports)
  if (!opened.ok) throw new Error(`${opened.error.file}: ${opened.error.message}`)
  const { journal } = opened.value
  try {
    const { state, clusterId, committedIndex, logEnd } = from
    // A log that lost its tail may end before the applied index.
    const index = Math.max(logEnd.index, committedIndex, 1)
    const term = Math.max(logEnd.term, 1)
    const founder = founderOf(founding, index)
    const confState: ConfState = { ...emptyConfState, voters: [BigInt(founder.id)] }
    const by = founding.isAfterCopy ? copyRemover : founder.id
    putMembers(state, successors(state.members, founder, { index, by }))
    const records = frozenRecords(freeze(state), founding.freezing)
    await journal.saveSnapshot({ index, term, confState }, records, 0)
    // After this index the old group may have committed different entries.
    const parent = {
      clusterId,
      index: committedIndex,
      ...(founding.isRestored && { restoredAt: at }),
    }
    await writeParent(disk, [parent, ...ancestors], at)
  } finally {
    await journal.close()
  }
}

function founderOf({ identity, name, addresses }: Founding, index: number): MemberEntry {
  const { nodeId: id, credential } = identity
  const times = { addedAt: index, changedAt: index, removedAt: null, removedBy: null }
  return { id, name, addresses: addresses.slice(0, addressesMax), pin: credential.pin, ...times }
}

/** Marks all old members as removed: their ids are rejected in the new group, but their names stay known. */
function successors(
  before: MemberTable,
  founder: MemberEntry,
  { index, by }: Removal,
): MemberTable {
  const table = new Map<DeviceId, MemberEntry>()
  for (const member of before.values()) {
    const removal = { removedAt: index, removedBy: by, changedAt: index }
    table.set(member.id, member.removedAt === null ? { ...member, ...removal } : member)
  }
  return table.set(founder.id, founder)
}
