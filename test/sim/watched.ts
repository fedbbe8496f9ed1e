import type { WholeMembership } from '../../src-main/app/membership/membership.ts'
import type { RawNode } from '../../src-main/consensus/raft/raw-node.ts'
import type { Committed, Taking } from '../../src-main/consensus/raft/take-committed.ts'
import { logRequest, snapshotRequest } from '../../src-main/core/cluster/catch-up/log-server.ts'
import type { StateMachine } from '../../src-main/core/state/machine.ts'
import { digestHex } from '../../src-main/logic/replicated/digest.ts'
import { assert } from '../../src-shared/basics/assert.ts'
import type { Member } from './member.ts'

/** Lets the member's checkers observe every Ready before the replica gets it. */
export function watchReadys(raw: RawNode, member: Member): void {
  const ready = raw.ready.bind(raw)
  raw.ready = () => {
    const next = ready()
    member.ready(next)
    return next
  }
}

/** Lets the member's checkers observe everything that the state machine has applied. */
export function watchMachine(machine: StateMachine, member: Member, founders: number): void {
  const settled = (): void => member.settled(machine.index, digestHex(machine.state.digest))
  const apply = machine.apply.bind(machine)
  const applyConfChange = machine.applyConfChange.bind(machine)
  const restore = machine.restore.bind(machine)
  machine.apply = async (entries) => {
    await apply(entries)
    member.applied(entries)
    settled()
  }
  machine.applyConfChange = async (entry, change, confState) => {
    await applyConfChange(entry, change, confState)
    member.applied([entry])
    // Founders add themselves one by one, on paper: all of them are voters from the beginning.
    if (entry.index > founders) member.configured(entry.index, confState, true)
    settled()
  }
  machine.restore = async (metadata, records, isLocal) => {
    await restore(metadata, records, isLocal)
    member.configured(metadata.index, metadata.confState, false)
    settled()
  }
}

/** Counts the entries that pass between members, checks them against [G8], and disables catch-up where the member skips it. */
export function watchCatchUp(
  app: WholeMembership,
  member: Member,
  isHeld: (id: number, index: number) => boolean,
): void {
  const { replica, peers, logFetcher, machine } = app
  const checkMembers = ({ from, to }: Committed): void => {
    const isRemoved = (id: bigint) => (machine.state.members.get(String(id))?.removedAt ?? 0) > 0
    assert(![from, to].some(isRemoved), '[G8] nothing passes to or from a removed device')
  }
  const counted = (taking: Taking, committed: Committed): Taking => {
    checkMembers(committed)
    assert(taking !== 'forked', 'members of one group commit the same')
    if (taking === 'taken') member.taken.runs++
    if (taking === 'restored') member.taken.snapshots++
    return taking
  }
  const appliedAfter = replica.appliedAfter.bind(replica)
  const takeEntries = replica.takeEntries.bind(replica)
  const takeSnapshot = replica.takeSnapshot.bind(replica)
  const handle = peers.handle.bind(peers)
  const tick = logFetcher.tick.bind(logFetcher)
  const onReport = logFetcher.onReport.bind(logFetcher)
  replica.appliedAfter = (after, to, bytesMax) => {
    // Short runs, so that a fault can fall between two of them.
    const committed = appliedAfter(after, to, after % 2 === 0 ? bytesMax : 500)
    if (committed !== null) checkMembers(committed)
    return committed
  }
  replica.takeEntries = (run) => counted(takeEntries(run), run)
  replica.takeSnapshot = (offer, staged) => counted(takeSnapshot(offer, staged), offer)
  const confirm = app.replication.confirm.bind(app.replication)
  app.replication.confirm = (id, index) => {
    assert(
      isHeld(Number(id), index),
      '[E4] a member that is counted as a holder has the entry on disk',
    )
    return confirm(id, index)
  }
  peers.handle = (from, name, body) =>
    handle(
      from,
      member.skipsCatchUp && [logRequest, snapshotRequest].includes(name) ? 'unknown' : name,
      body,
    )
  const hurry = logFetcher.hurry.bind(logFetcher)
  logFetcher.hurry = (id) => (member.skipsCatchUp ? undefined : hurry(id))
  logFetcher.tick = () => (member.skipsCatchUp ? undefined : tick())
  logFetcher.onReport = (from, index) => (member.skipsCatchUp ? undefined : onReport(from, index))
}
