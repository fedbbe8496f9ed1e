/** Shows each running member to the checkers of Raft's invariants, after every event. */
import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { Membership } from '../../../src-main/app/membership/membership.ts'
import type { ConfState, Entry } from '../../../src-main/consensus/raft/entry.ts'
import type { Ready } from '../../../src-main/consensus/raft/ready.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import { type CommittedLog, committedStays } from '../checkers/committed.ts'
import { configurationsAgree } from '../checkers/configurations.ts'
import { oneLeader } from '../checkers/one-leader.ts'
import { quorumsOverlap } from '../checkers/quorums-overlap.ts'
import { statesAgree } from '../checkers/state.ts'
import { votersLead } from '../checkers/voters-lead.ts'
import type { Accuse, Checker, Witnessed } from '../checkers/witness.ts'
import type { Computer } from './computer.ts'
import type { HouseholdWorld } from './world.ts'

interface Group {
  readonly accuse: Accuse
  readonly checkers: readonly Checker[]
  readonly committed: CommittedLog
  /** A voter that has forgotten its promises was let in, so Raft guarantees nothing. */
  mayFork: boolean
  hasForked: boolean
}

interface Watched {
  readonly device: Device
  readonly id: string
  /** Null until it has opened. */
  member: Membership | null
  /** Null: it has not been looked at. */
  applied: number | null
  ledTerm: number
}

export class RaftWatch {
  readonly #world: HouseholdWorld
  readonly #groups = new Map<string, Group>()
  readonly #watched = new Map<Computer, Watched>()
  /** Ids of computers that were put back from a backup. */
  readonly #forgetful = new Set<string>()

  constructor(world: HouseholdWorld) {
    this.#world = world
  }

  /** Null while the computer is off, starts, or changes groups. */
  memberOn(computer: Computer): Membership | null {
    const watched = this.#watched.get(computer)
    return watched?.device === computer.device ? watched.member : null
  }

  onRestored({ ids }: Computer): void {
    for (const id of ids) this.#forgetful.add(id)
  }

  /** All members agree again, so the invariants hold from here on. */
  onHealed(): void {
    this.#forgetful.clear()
    for (const [id, { mayFork }] of this.#groups) if (mayFork) this.#groups.delete(id)
  }

  observe(): void {
    for (const computer of this.#world.machines) {
      const { device } = computer
      if (device === null) continue
      const watched = this.#watched.get(computer)
      if (watched?.device !== device || watched.id !== device.id) this.#follow(computer, device)
      else if (watched.member !== null) this.#check(watched, watched.member)
    }
  }

  #follow(computer: Computer, device: Device): void {
    const watched: Watched = { device, id: device.id, member: null, applied: null, ledTerm: 0 }
    computer.ids.add(device.id)
    this.#watched.set(computer, watched)
    void device.member().then((member) => {
      watched.member = member
    })
  }

  #check(watched: Watched, member: Membership): void {
    const { selfId, self, machine, replica } = member
    const group = this.#groupOf(member.identity.clusterId)
    if (this.#forgetful.has(selfId) && isHeard(member)) group.mayFork = true
    const isElected = self.leaderId === selfId && watched.ledTerm !== replica.term && leads(member)
    if (!isElected && watched.applied === machine.index) return
    const seen = {
      id: Number(selfId),
      isLeader: isElected,
      term: replica.term,
      confState: () => replica.confState,
    } as Witnessed
    const { index, digest, confState } = machine.state
    const entries = appliedAfter(member, watched.applied ?? index)
    const changes = entries?.filter(({ type }) => type !== 'EntryNormal').length
    const isStep = watched.applied !== null && changes === 1
    for (const checker of group.checkers) {
      checker.ready?.(seen, { committedEntries: entries ?? [] } as Ready)
      checker.settled?.(seen, { index, digest: digestHex(digest) })
      checker.configured?.(seen, { index, confState, isStep })
    }
    if (isElected) {
      watched.ledTerm = replica.term
      if (!member.isAlone()) this.#world.log(`${selfId} leads in term ${replica.term}`)
      checkHasAllCommitted(group, member)
    }
    if (isStep) this.#world.log(`${selfId} has at ${index}: ${formatRoles(confState)}`)
    watched.applied = index
    this.#checkVotersExist(member)
  }

  /** A device that has not taken over may still go back to its former group, and take its vote along. */
  #checkVotersExist({ machine }: Membership): void {
    const world = this.#world
    for (const id of machine.state.confState.voters.map(String)) {
      if (!world.machines.some(({ ids }) => ids.has(id)))
        world.accuse('who votes has taken over', `${machine.state.members.get(id)?.name} has not`)
    }
  }

  #groupOf(clusterId: string): Group {
    const known = this.#groups.get(clusterId)
    if (known !== undefined) return known
    const accuse: Accuse = (rule, what) => {
      if (!group.mayFork) return this.#world.accuse(rule, what)
      if (group.hasForked) return
      group.hasForked = true
      this.#world.count('forks')
      this.#world.log(`the log has forked: not "${rule}"`)
    }
    const committed: CommittedLog = []
    const checkers = [oneLeader, votersLead, statesAgree, configurationsAgree, quorumsOverlap]
      .map((create) => create(accuse))
      .concat(committedStays(accuse, committed))
    const group: Group = { accuse, checkers, committed, mayFork: false, hasForked: false }
    this.#groups.set(clusterId, group)
    return group
  }
}

function formatRoles({ voters, votersOutgoing, learners }: ConfState): string {
  const outgoing = votersOutgoing.length === 0 ? '' : ` (so far ${votersOutgoing.join(' ')})`
  return `voters ${voters.join(' ')}${outgoing}, learners ${learners.join(' ') || 'none'}`
}

function isHeard({ self, roster, network }: Membership): boolean {
  return self.leaderId !== null || roster.memberIds().some((id) => network.isOnline(id))
}

function leads({ replica }: Membership): boolean {
  return replica.basicStatus()?.softState.raftState === 'StateLeader'
}

/** Null: a snapshot has replaced them. */
function appliedAfter({ replica, selfId }: Membership, index: number): readonly Entry[] | null {
  const run = replica.appliedAfter(index, BigInt(selfId), Number.POSITIVE_INFINITY)
  return run?.type === 'MsgSnap' ? null : (run?.entries ?? [])
}

/** Leader completeness (paper §5.4). The other checkers compare the entries, once the leader applies them. */
function checkHasAllCommitted({ committed, accuse }: Group, { replica, selfId }: Membership): void {
  const last = committed.findLastIndex(
    (entry) => entry !== undefined && entry.seenIn < replica.term,
  )
  if (replica.logEnd.index < last)
    accuse('a leader has every committed entry', `${selfId} lacks ${last}`)
}
