import type { StateRecord } from '../../src-main/consensus/replica/ports.ts'
import { targetVoterCount } from '../../src-main/core/cluster/roles.ts'
import { voterLimitOf } from '../../src-main/logic/replicated/members/table.ts'
import type { NoteStore } from '../../src-main/storage/store/note-store.ts'
import { asLoaded } from '../../src-shared/notes/evicted-text.ts'
import { examineAdded } from './added-files.ts'
import { boundsBroken, type Held } from './checkers/bounds.ts'
import { formatConfState } from './checkers/configurations.ts'
import { filesDiffer } from './checkers/files.ts'
import { Dice } from './editing/dice.ts'
import { beginFaults } from './faults.ts'
import { lastMeeting } from './meetings.ts'
import type { Member } from './member.ts'
import type { Process } from './process.ts'
import { drawProfile, type Profile } from './profile.ts'
import { World } from './world.ts'

export interface Report {
  readonly seed: number
  readonly hash: number
  readonly events: number
  readonly crashRestarts: number
  readonly partitions: number
  /** Members that took the place of another and voted instead. */
  readonly exchanged: number
  /** Runs of entries, and snapshots, that passed between members without a leader. */
  readonly passedRuns?: number
  readonly passedSnapshots?: number
  readonly acknowledged: number
  readonly reads: number
  /** Notes whose history was too tangled to be judged. */
  readonly undecided: number
  readonly entries: number
  /** What else has happened, and how often. */
  readonly counts?: Readonly<Record<string, number>>
  readonly violations: readonly string[]
}

/** After all faults have ended, the group must be idle within this time, in ms of virtual time. */
const restMsMax = 90_000

/** Runs the world of one seed to its end. */
export async function runSeed(
  seed: number,
  log?: (line: string) => void,
  given?: Profile,
): Promise<Report> {
  const profile = given ?? profileOf(seed)
  const world = new World({ seed, profile, log })
  world.log(JSON.stringify(profile))
  for (const member of world.all) if (member.isFounder) world.start(member)
  beginFaults(world)
  await world.run(profile.troubleMs)
  if (profile.meetingEveryMs > 0 && profile.kind === 'recoverable') await lastMeeting(world)
  await rest(world)
  return {
    seed,
    hash: world.schedule.hash,
    events: world.schedule.events,
    crashRestarts: world.crashes,
    partitions: world.partitions,
    exchanged: world.exchanged,
    passedRuns: world.all.reduce((sum, { taken }) => sum + taken.runs, 0),
    passedSnapshots: world.all.reduce((sum, { taken }) => sum + taken.snapshots, 0),
    acknowledged: world.history.acknowledged,
    reads: world.history.reads,
    undecided: world.undecided,
    entries: Math.max(0, ...world.all.map(({ durable }) => durable.log.last)),
    violations: world.violations,
  }
}

/** Ends all faults, waits until the group is idle, and checks that everything acknowledged is there. */
export async function rest(world: World): Promise<void> {
  world.injectsFaults = false
  world.log('healed')
  world.network.healAll()
  for (const member of world.all) {
    member.disk.capacity = Number.POSITIVE_INFINITY
    const wasThere = member.isFounder || member.incarnation !== null
    if (wasThere && member.standing === 'down') world.start(member)
  }
  const isAtRest = await comesToRest(world)
  if (world.violations.length > 0) return
  if (isAtRest) {
    examine(world)
    if (world.violations.length > 0) return // and time stands still
    await examineFiles(world)
    await examineAdded(world, () => belongs(world), {
      isQuiet: () => isQuiet(world),
      waitMs: restMsMax,
    })
    return
  }
  if (world.profile.kind === 'recoverable') {
    world.accuse('a healed group comes to rest', world.all.map(describe).join('; '))
  }
}

/** Waits until the group is idle with all texts loaded. While a paused member loads its texts, earlier proposals may still commit. */
async function comesToRest(world: World): Promise<boolean> {
  const last = () => world.leader()?.believed.last
  while (world.violations.length === 0 && (await world.until(() => isQuiet(world), restMsMax))) {
    // A slow disk may still be writing the snapshot that shortens the log.
    await world.until(() => isQuiet(world) && unbounded(world).length === 0, restMsMax)
    const before = last()
    await wakeTexts(world)
    if (last() === before) return true
  }
  return false
}

/** Loads all evicted texts, so that the checks see everything. */
async function wakeTexts(world: World): Promise<void> {
  const endless = await everywhere(world, ({ texts }) => {
    texts.stop()
    return texts.loadAll()
  })
  for (const id of endless) world.accuse('every text that rests can be read', `not at ${id}`)
}

/**
 * Runs an action on each member, and returns those that do not finish it. A member that is removed meanwhile is exempt: its removal
 * was requested during the faults, and may still have been in progress.
 */
async function everywhere(
  world: World,
  work: (process: Process, member: Member) => Promise<unknown>,
): Promise<readonly number[]> {
  const left = new Map<Member, Process>()
  for (const member of belongs(world)) {
    const { process } = member
    if (process === null) continue
    left.set(member, process)
    void work(process, member).then(() => left.delete(member))
  }
  // What follows at once comes before the next event, as everywhere.
  await new Promise((resolve) => setImmediate(resolve))
  const endless = (): readonly Member[] =>
    [...left].filter(([member, process]) => member.process === process).map(([member]) => member)
  await world.until(() => endless().length === 0, restMsMax)
  return endless().map(({ id }) => id)
}

function belongs(world: World): readonly Member[] {
  const conf = world.leader()?.confState()
  const ids = [...(conf?.voters ?? []), ...(conf?.learners ?? [])].map(Number)
  return ids.map((id) => world.member(id))
}

function isQuiet(world: World): boolean {
  const leader = world.leader()
  const status = leader?.status()
  if (leader === undefined || status === null || status === undefined) return false
  if (leader.confState().votersOutgoing.length > 0) return false
  const { commit } = status.hardState
  if (commit !== leader.believed.last) return false
  if (!hasItsVoters(world, leader)) return false
  return belongs(world).every(({ process, standing }) => {
    if (standing === 'refused' && world.profile.kind === 'anything') return true
    if (process?.isOpen !== true || process.machine.index !== commit) return false
    const isSettled = process.proposer.sizes.commands === 0 && !process.attachments.pending.hasAny
    return process.leader === BigInt(leader.id) && isSettled
  })
}

/** In worlds where days pass, the final number of voters must be right: all members are online then, and their uptime is known. */
function hasItsVoters({ profile }: World, { process }: Member): boolean {
  if (profile.awayEveryMs === 0 || profile.kind === 'anything' || process === null) return true
  const { voters, learners } = process.replica.confState
  const voterLimit = voterLimitOf(process.machine.state.members)
  return voters.length === targetVoterCount(voters.length + learners.length, voterLimit?.maxVoters)
}

function unbounded(world: World): readonly string[] {
  return belongs(world).flatMap((member) =>
    member.process === null ? [] : boundsBroken(heldBy(member), world.profile),
  )
}

/** Checks bytes, words and bounds once the group is idle. */
function examine(world: World): void {
  const members = belongs(world).filter(({ process }) => process !== null)
  const images = new Set(members.map(imageOf))
  if (images.size > 1) world.accuse('states are equal to the byte', `${images.size} of them`)
  for (const what of unbounded(world)) world.accuse('what is kept is bounded', what)
  const state = members[0]?.process?.machine.state
  const texts = Array.from(state?.notes.values() ?? [], (note) => asLoaded(note).body)
  const problems = world.history.problems(texts, ({ acknowledgement, member }) => {
    const { standing, isRotten } = world.member(member)
    return (
      acknowledgement === 'saved' &&
      (isRotten || standing !== 'up' || !members.includes(world.member(member)))
    )
  })
  for (const error of problems.slice(0, 3)) world.accuse('every word once', error)
  const { violated, undecided } = world.history.judge()
  for (const note of violated.slice(0, 1)) world.accuse('histories are linearizable', note)
  world.undecided = undecided
}

/** The note files are written behind. Once all are written, they must equal the state. */
async function examineFiles(world: World): Promise<void> {
  const accuse = (id: number, what: string): void =>
    world.accuse('the files are the state', `those of ${id}: ${what}`)
  const endless = await everywhere(world, async ({ store, machine }, { id, disk }) => {
    // A disk that failed for good before all was healed: they are rebuilt at the next start.
    if ((await written(store)) === 'failed' && world.profile.brokenVerb > 0) return
    const notes = Array.from(machine.state.notes.values(), asLoaded)
    const what = await filesDiffer(disk, notes)
    if (what !== null) accuse(id, what)
  })
  for (const id of endless) accuse(id, 'have no end')
}

/** Somebody may come in while others write, with words of its own: then there is more to write. */
async function written(store: NoteStore): Promise<'written' | 'failed'> {
  try {
    do await store.flush()
    while (store.waiting() > 0)
    return 'written'
  } catch {
    return 'failed'
  }
}

function heldBy({ id, process, disk }: Member): Held {
  const entries = (process?.storage.lastIndex() ?? 0) - (process?.storage.firstIndex() ?? 0)
  const files = new Map([...disk.files()].map(([name, content]) => [name, content.length]))
  const notes = [...(process?.machine.state.notes.values() ?? [])]
  const textLength = notes.reduce((sum, { body }) => sum + body.length, 0)
  const outboxBytes = process?.outbox.sizes().fileBytes ?? 0
  return { id, entries, files, outboxBytes, textLength }
}

function imageOf({ process }: Member): string {
  const parts: string[] = []
  for (const record of process?.machine.freeze().records(0) ?? []) {
    const { key, bytes } = record as StateRecord // nothing rests any more
    parts.push(`${key} ${Buffer.from(bytes ?? []).toString('base64')}`)
  }
  return parts.sort().join('\n')
}

function describe(member: Member): string {
  const { id, standing, isLeader, term, process, believed } = member
  const { machine, proposer, leader } = process ?? {}
  const pendingCount = proposer?.sizes.commands
  return `${id} ${standing}${isLeader ? ' leads' : ''} term ${term} last ${believed.last} applied ${machine?.index} leader ${leader} pending ${pendingCount} conf ${formatConfState(member.confState())}`
}

export function profileOf(seed: number): Profile {
  return drawProfile(new Dice(seed ^ 0x5eed))
}
