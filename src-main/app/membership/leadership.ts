import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { isDifference } from '../../core/cluster/failure.ts'
import { electionTicks } from '../../core/cluster/timing/raft-settings.ts'
import type { HashesVerdict } from '../../core/state/state-hashes.ts'
import type { GroupParts } from './group-parts.ts'
import type { NoteParts } from './note-parts.ts'

/** How long a leader that closes waits for its successor. */
const handOverMs = 1_000

type Parts = NoteParts & Pick<GroupParts, 'comparison'>

/** Follows who leads the group, and decides whether this member may propose its edits. */
export class Leadership {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** Leader, role or indices may have moved. */
  check(): void {
    const { options, self, replica, comparison, replication, contact, conditions } = this.#parts
    const status = replica.basicStatus()
    const lead = status === null || status.softState.lead === 0n ? null : status.softState.lead
    const leader = lead === null ? null : String(lead)
    if (leader !== null && status !== null)
      this.#parts.files.peerRecords.recordLeader(leader, status.hardState.term)
    if (leader !== self.leaderId) {
      self.leaderId = leader
      options.log.info(`app: ${leader ?? 'nobody'} leads`)
      if (leader === null) replication.forget()
      contact.setHasLeader(leader !== null)
      if (leader !== null && !comparison.isFirstDone) void comparison.compare()
      this.#updateMayPropose(true)
    }
    const isIdle = leader === null && status?.softState.raftState === 'StateFollower'
    if (isIdle && !self.isRemoved && this.#parts.isAlone()) replica.campaign()
    conditions.check()
    options.events.status()
  }

  /**
   * Call when a peer has connected. If that gives a majority, an election need not wait for its timeout. The voters take turns, a
   * tick apart, so that they do not split the vote. It begins with a pre-vote, so it cannot depose a leader (thesis §9.6).
   */
  campaignEarly(): void {
    const { clock, tickMs, self, selfId, replica, network } = this.#parts
    const voters = replica.confState.voters.map(String)
    const present = voters.filter((id) => id === selfId || network.isOnline(id)).sort()
    if (!present.includes(selfId) || 2 * present.length <= voters.length) return
    const { term } = replica
    clock.after(present.indexOf(selfId) * tickMs, () => {
      const isVoting = replica.basicStatus()?.softState.raftState === 'StateCandidate'
      const isOpen = self.leaderId === null && replica.term === term && !isVoting
      const isFit = self.failure === null && !self.isRemoved && !self.isClosed
      if (isOpen && isFit) replica.campaign()
    })
  }

  onCompared(verdict: HashesVerdict): void {
    this.#record(verdict)
    // Only after the verdict: pending edits may be based on a damaged state.
    this.#updateMayPropose()
    this.#parts.conditions.check()
  }

  /** Transfers leadership, if this member has it and another can take it. */
  async handOver(): Promise<void> {
    const { self, selfId, replica, roster, conditions } = this.#parts
    const status = replica.status()
    if (status === null || self.leaderId !== selfId) return
    const best = roster.successor(status)
    if (best === null) return
    replica.transferLeadership(best)
    await conditions.until(() => self.leaderId !== selfId, handOverMs)
  }

  /**
   * For a leader whose heartbeats come late. Its successor may have begun to campaign, and would then ignore the transfer; the
   * heartbeats of a linearizable read make it a follower again.
   */
  async handOverLate(): Promise<void> {
    if ((await this.#parts.replica.read(electionTicks)).ok) await this.handOver()
  }

  /** Records the result of a state comparison. A difference blocks writes until it is resolved. */
  #record(verdict: HashesVerdict): void {
    if (verdict.kind === 'alone') return
    const { options, self, machine, conditions } = this.#parts
    const line = `app: the state at ${verdict.index} was compared: ${verdict.kind}`
    if (verdict.kind === 'agreed') options.log.info(line)
    else options.log.error(`${line}, others: ${verdict.others.join(', ')}`)
    const nameOf = (id: DeviceId) => machine.state.members.get(id)?.name ?? id
    if (!self.health.recordVerdict(verdict, nameOf)) return
    if (isDifference(self.failure)) this.#parts.saver.erase()
    if (self.failure !== null) void this.handOver()
    conditions.check()
    options.events.status()
  }

  /** Edits are proposed only while there is a leader and the local state is not in doubt. */
  #updateMayPropose(isNewLeader = false): void {
    const { self, comparison, proposer } = this.#parts
    const isSure = comparison.isFirstDone || this.#parts.isAlone()
    const hasLeader = self.leaderId !== null && !self.isRemoved
    const mayPropose = hasLeader && isSure && !isDifference(self.failure)
    if (mayPropose !== self.mayPropose || isNewLeader) proposer.setMayPropose(mayPropose)
    self.mayPropose = mayPropose
  }
}
