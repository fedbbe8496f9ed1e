/**
 * A group of members in one process, in virtual time, with events drawn from the seed. The tests in scenarios/ script the same
 * world.
 */

import type { Message } from '../../src-main/consensus/raft/message.ts'
import type { ByeReason } from '../../src-main/network/transport/hello.ts'
import type { Contents } from '../../src-main/storage/contents/contents.ts'
import { DiskFailed } from '../../src-main/storage/disk/disk.ts'
import { InvariantBroken } from '../../src-shared/basics/assert.ts'
import { fail } from '../../src-shared/basics/outcome.ts'
import { flipBit, type LyingDisk, luck, misdirect } from '../support/lying-disk.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { AddedFiles, seeFiles } from './added-files.ts'
import type { Incarnation } from './agenda.ts'
import { leaderAppendsOnly } from './checkers/append-only.ts'
import { type CommittedLog, committedStays } from './checkers/committed.ts'
import { configurationsAgree } from './checkers/configurations.ts'
import { votersAreExchanged } from './checkers/exchanges.ts'
import { filesStayBehind } from './checkers/files.ts'
import { followersAreTrue } from './checkers/followers.ts'
import { leadersHaveAll } from './checkers/leader-completeness.ts'
import { logsMatch } from './checkers/log-matching.ts'
import { takesEffectOnce } from './checkers/once.ts'
import { oneChangeAtATime } from './checkers/one-change.ts'
import { oneLeader } from './checkers/one-leader.ts'
import { promisesAreKept } from './checkers/promises.ts'
import { committedIsDurable } from './checkers/quorum.ts'
import { quorumsOverlap } from './checkers/quorums-overlap.ts'
import { nothingDurableIsLost } from './checkers/recovery.ts'
import { statesAgree } from './checkers/state.ts'
import { votersLead } from './checkers/voters-lead.ts'
import type { Checker } from './checkers/witness.ts'
import { founderRecord } from './devices.ts'
import { Dice } from './editing/dice.ts'
import { History } from './history.ts'
import type { Links } from './links.ts'
import { Member } from './member.ts'
import { Network } from './network.ts'
import { type Process, startProcess } from './process.ts'
import type { Profile } from './profile.ts'
import { Schedule } from './schedule.ts'
import { slowness } from './slow-disk.ts'
import { virtualClock } from './virtual-clock.ts'

export interface WorldOptions {
  readonly seed: number
  readonly profile: Profile
  /** Lines of the story, for whoever reads it. */
  readonly log?: (line: string) => void
}

const usPerMs = 1_000

export class World {
  readonly seed: number
  readonly profile: Profile
  readonly dice: Dice
  readonly schedule = new Schedule()
  readonly network: Network
  readonly members = new Map<number, Member>()
  readonly history = new History()
  readonly added = new AddedFiles()
  readonly violations: string[] = []
  readonly #checkers: Checker[]
  readonly #once: ReturnType<typeof takesEffectOnce>
  readonly #log: ((line: string) => void) | undefined
  readonly #random: ReturnType<typeof seededRandom>
  /** Sessions of copies, and how many devices there were: who came later never met the original. */
  readonly #copied = new Map<string, number>()
  crashes = 0
  partitions = 0
  exchanged = 0
  undecided = 0
  injectsFaults = true
  /** Who is being removed in this run, if anybody is. */
  removing: number | null = null
  /** Whose removal somebody has asked for: it may be decided at any time from then on, or never. */
  readonly leaving = new Set<number>()
  /** A member that will never come back, and has still to be removed. */
  lost: Member | null = null
  /** Copies of directories that were started, and copies that were told to be some. */
  copies = 0
  recognized = 0

  constructor({ seed, profile, log }: WorldOptions) {
    this.seed = seed
    this.profile = profile
    this.dice = new Dice(seed)
    this.#random = seededRandom(seed)
    this.#log = log
    const accuse = (rule: string, what: string): void => this.accuse(rule, what)
    this.#once = takesEffectOnce(accuse)
    const committed: CommittedLog = []
    this.#checkers = [
      oneLeader(accuse),
      leaderAppendsOnly(accuse),
      logsMatch(accuse),
      committedStays(accuse, committed),
      leadersHaveAll(accuse, committed),
      committedIsDurable(accuse, () => this.members),
      promisesAreKept(accuse),
      nothingDurableIsLost(accuse),
      statesAgree(accuse),
      filesStayBehind(accuse),
      oneChangeAtATime(accuse),
      configurationsAgree(accuse),
      quorumsOverlap(accuse),
      votersLead(accuse),
      followersAreTrue(accuse, () => this.members),
    ]
    if (profile.churn === 'asked') {
      this.#checkers.push(votersAreExchanged(accuse, () => void this.exchanged++))
    }
    this.network = new Network({
      schedule: this.schedule,
      dice: this.dice,
      profile,
      ids: () => this.members.keys(),
      station: (id) => this.#station(id),
      sent: (from, message) => this.#sent(from, message),
      injectsFaults: () => this.injectsFaults,
    })
    for (let count = profile.founders + profile.newcomers; count > 0; count--) this.newDevice()
  }

  /** It is off, and in no group unless it is one of the founders. */
  newDevice(): Member {
    const { founders, sectorBytes } = this.profile
    const id = this.members.size + 1
    const options = { sectorBytes, isFounder: id <= founders, checkers: this.#checkers }
    const member = new Member(id, options)
    member.seeds = Array.from({ length: founders }, (_, at) => founderRecord(at + 1))
    member.skipsCatchUp = id === this.profile.memberWithoutCatchUp
    this.members.set(id, member)
    return member
  }

  get all(): readonly Member[] {
    return [...this.members.values()]
  }

  get running(): readonly Member[] {
    return this.all.filter(({ process }) => process !== null)
  }

  member(id: number): Member {
    const member = this.members.get(id)
    if (member === undefined) throw new Error(`there is no member ${id}`)
    return member
  }

  /** Who leads in the highest term, if anybody does. */
  leader(): Member | undefined {
    const leaders = this.running.filter(({ isLeader }) => isLeader)
    return leaders.sort((a, b) => b.term - a.term)[0]
  }

  accuse(rule: string, what: string): void {
    this.violations.push(`${rule}: ${what}`)
    this.log(`VIOLATION ${rule}: ${what}`)
  }

  log(line: string): void {
    this.schedule.note(line)
    this.#show(line)
  }

  #show(line: string): void {
    this.#log?.(`${(this.schedule.now / 1_000_000).toFixed(6)} ${line}`)
  }

  // ---- processes ---------------------------------------------------------------------------------------------------

  start(member: Member): void {
    if (member.standing === 'gone' || member.incarnation?.isAlive === true) return
    const incarnation: Incarnation = {
      id: member.id,
      isAlive: true,
      pausedUntil: 0,
      starvedUntil: 0,
      aheadMs: 0,
    }
    member.incarnation = incarnation
    member.standing = 'up'
    const { schedule, dice, profile } = this
    member.disk.fault = slowness({
      schedule,
      dice,
      profile,
      incarnation,
      injectsFaults: () => this.injectsFaults,
      crash: () => this.crash(member),
    })
    this.log(`${member.id} starts`)
    this.#boot(member, incarnation).catch((error: unknown) =>
      this.#halted(member, incarnation, error),
    )
  }

  /** A second process with the identity of a member. It starts once: who counts on in the dark passes the device itself. */
  startCopy({ id, seeds }: Member, image: LyingDisk): void {
    const { sectorBytes } = this.profile
    const copy = new Member(id, { sectorBytes, isFounder: false, checkers: [] })
    copy.isCopy = true
    copy.seeds = seeds
    copy.disk = image
    this.copies++
    this.log(`a copy of ${id} begins`)
    this.start(copy)
  }

  async #boot(member: Member, incarnation: Incarnation): Promise<void> {
    const { profile, network } = this
    const { tickDriftPercent: drift, wallOffMsMax } = profile
    const session = Buffer.from(this.#random.bytes(16)).toString('hex')
    if (member.isCopy) this.#copied.set(session, this.members.size)
    const options = {
      member,
      incarnation,
      clock: virtualClock(this.schedule, incarnation, {
        driftPercent: this.dice.below(2 * drift + 1) - drift,
        wallOffMs: this.dice.below(2 * wallOffMsMax + 1) - wallOffMsMax,
      }),
      random: seededRandom(this.dice.below(2 ** 31)),
      profile,
      network,
      founders: member.isFounder
        ? this.all.filter((each) => each.isFounder).map(({ id }) => id)
        : [],
      seeds: member.seeds,
      halted: (error: unknown) => this.#halted(member, incarnation, error),
      session,
      onConnected: (session: string) => {
        if (member.id > (this.#copied.get(session) ?? Number.POSITIVE_INFINITY)) return
        if (this.#copied.has(session)) this.accuse('a copy is not heard', `${member.id} hears one`)
      },
      silenced: (reason: ByeReason) => this.#silenced(member, incarnation, reason),
      isHeld: (id: number, index: number) => {
        const { durable, isRotten } = this.member(id)
        return isRotten || durable.log.last >= index
      },
      applied: member.isCopy ? () => undefined : this.#once,
      files: (contents: Contents) => void seeFiles(this, member, contents),
    }
    const started = await startProcess(options).catch((cause: unknown) => {
      if (!(cause instanceof DiskFailed) || cause.failure !== 'full') throw cause
      return fail(`disk: ${cause.message}`) // whoever starts it is told, and tries again
    })
    if (started.ok) return
    if (!incarnation.isAlive) return // it died over its files, and says nothing any more
    this.log(`${member.id} refuses to start: ${started.error}`)
    if (started.error.startsWith('disk:') || started.error.includes('unreadable')) {
      if (profile.brokenVerb > 0 || profile.fullEveryMs > 0) return this.crash(member)
    }
    if (!member.isRotten) return this.accuse('a sound disk opens', `${member.id}: ${started.error}`)
    this.end(member)
    member.standing = 'refused'
  }

  /** The power goes, and what was not synced may be lost; or the process alone is killed, and it stays unsynced. It starts again after a while, unless it is to stay down. */
  crash(member: Member, restartMs = 1 + this.dice.below(this.profile.restartMsMax)): void {
    if (member.incarnation?.isAlive !== true) return
    const { killPercent } = this.profile
    const isKilled = killPercent > 0 && this.dice.chance(killPercent)
    this.log(`${member.id} ${isKilled ? 'is killed' : 'crashes'}`)
    this.end(member, isKilled)
    this.crashes++
    member.standing = 'down'
    if (this.injectsFaults && this.dice.chance(this.profile.rotPercent)) this.#rot(member)
    if (restartMs < Number.POSITIVE_INFINITY && !member.isCopy) {
      const start = (): void => this.start(member)
      this.schedule.after(restartMs * usPerMs, 'restart', null, start)
    }
  }

  /** The process is no more. */
  end(member: Member, keepsPower = false): void {
    const { incarnation } = member
    if (incarnation === null) return
    incarnation.isAlive = false
    member.process = null
    member.isLeader = false
    if (keepsPower) return
    const { capacity } = member.disk
    member.disk = member.disk.crash(luck(this.#random))
    member.disk.capacity = capacity
  }

  pause(member: Member, ms: number): void {
    if (member.incarnation?.isAlive !== true) return
    this.log(`${member.id} pauses for ${ms} ms`)
    member.incarnation.pausedUntil = this.schedule.now + ms * usPerMs
  }

  /** A bit of a file flips, or a sector was written to the place of another. */
  #rot(member: Member): void {
    const files = [...member.disk.files()].filter(([, content]) => content.length > 0)
    if (files.length === 0) return
    if (this.dice.chance(this.profile.misdirectedPercent)) this.#misdirect(member, files)
    else {
      const [name, { length }] = this.dice.pick(files)
      const at = this.dice.below(length)
      flipBit(member.disk, name, 8 * at + this.dice.below(8))
      this.log(`${member.id} rots: ${name} at ${at}`)
    }
    member.isRotten = true
  }

  /** Not in the segment that grows: where a write belongs that never came, nothing tells it from one that never finished. */
  #misdirect(member: Member, files: readonly (readonly [string, Buffer])[]): void {
    const growing = growingSegment(files.map(([name]) => name))
    const others = files.filter(([name]) => name !== growing)
    const [name, { length }] = this.dice.pick(others)
    const [other, position] = this.dice.pick(others)
    const at = this.dice.below(length)
    const to = this.dice.below(position.length)
    misdirect(member.disk, { name, at, other, to, sectorBytes: this.profile.sectorBytes })
    this.log(`${member.id} finds a sector of ${name} at ${at} in ${other} at ${to}`)
  }

  #halted(member: Member, incarnation: Incarnation, error: unknown): void {
    if (!incarnation.isAlive) return
    const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
    this.log(`${member.id} halts: ${text}`)
    // A full disk is none: it has space again sooner or later.
    const mayFail = this.profile.brokenVerb > 0
    if (error instanceof InvariantBroken || !(mayFail || member.isRotten)) {
      this.accuse('nobody halts without a reason', `${member.id}: ${text}`)
      return
    }
    this.schedule.after(1, 'halted', incarnation, () => this.crash(member))
  }

  /** What it was told to be is told by a member: it says nothing more. */
  #silenced(member: Member, incarnation: Incarnation, reason: ByeReason): void {
    if (!incarnation.isAlive) return
    this.log(`${member.id} is told that it is ${reason}`)
    if (member.isCopy) this.recognized++
    else if (reason !== 'removed') {
      this.accuse('nobody is taken for a copy of itself', `${member.id}: ${reason}`)
    }
    this.schedule.after(1, 'falls silent', incarnation, () => {
      this.end(member)
      member.standing = 'gone'
    })
  }

  #station(id: number): Links | null {
    const links = this.members.get(id)?.process?.links ?? null
    return links?.isStarted === true ? links : null
  }

  #sent(from: number, message: Message): void {
    const member = this.member(from)
    for (const checker of this.#checkers) checker.sent?.(member, message)
    if (this.#log !== undefined) this.#show(`${from} -> ${message.to} ${describe(message)}`)
  }

  // ---- time --------------------------------------------------------------------------------------------------------

  async step(): Promise<boolean> {
    try {
      return (await this.schedule.step()) && this.violations.length === 0
    } catch (error) {
      this.accuse('nothing throws', error instanceof Error ? (error.stack ?? '') : String(error))
      return false
    }
  }

  /** Lets so many milliseconds pass. */
  async run(ms: number): Promise<void> {
    const end = this.schedule.now + ms * usPerMs
    while (this.schedule.now < end && (await this.step()));
  }

  /** True as soon as it holds, false after so many milliseconds. */
  async until(holds: () => boolean, ms: number): Promise<boolean> {
    const end = this.schedule.now + ms * usPerMs
    while (!holds()) if (this.schedule.now >= end || !(await this.step())) return holds()
    return true
  }

  process(id: number): Process {
    const { process } = this.member(id)
    if (process === null) throw new Error(`member ${id} does not run`)
    return process
  }
}

function describe(message: Message): string {
  const { type, term, index, logTerm, entries, commit, reject } = message
  return `${type} term ${term} at ${logTerm}/${index} +${entries.length} commit ${commit}${reject ? ' reject' : ''}`
}

/** The segment with the end of the log. One that is still being made has none of it. */
export function growingSegment(names: readonly string[]): string | undefined {
  return names
    .filter((name) => /^wal\/[\d-]+$/.test(name))
    .sort()
    .at(-1)
}
