import type { Dice } from './editing/dice.ts'

/**
 * The fault mix of a seed's world. Each seed draws its own, because worlds with a little of every fault find few bugs: the faults
 * mask each other (swarm testing, Groce et al. 2012). Times are in milliseconds; a period of 0 means never.
 */
export interface Profile {
  /** recoverable: once all is healed it must also come to rest. anything: nothing wrong may happen, but it may stand still. */
  readonly kind: 'recoverable' | 'anything'
  /** Members from the beginning, and devices that are added later. */
  readonly founders: number
  readonly newcomers: number
  readonly troubleMs: number
  /** Faster ticks make more elections of the same time. */
  readonly tickMs: number
  readonly tickDriftPercent: number
  /** What members take for an hour when they count who is on: a day may pass in a run. */
  readonly hourMs: number
  /** Somebody is away for one day to three. */
  readonly awayEveryMs: number
  /** Each start finds another date, so far off at most. */
  readonly wallOffMsMax: number
  // Processes
  readonly crashEveryMs: number
  readonly crashAllPercent: number
  /** Of the crashes: only the process dies, and a later power cut may still take what it had not synced. */
  readonly killPercent: number
  /** Crashes per million verbs of the disk, at the verb. */
  readonly crashAtVerb: number
  readonly restartMsMax: number
  readonly pauseEveryMs: number
  readonly pauseMsMax: number
  /** A process that wakes finds its clock so far ahead. */
  readonly sleepMsMax: number
  /** Messages come and timers do not. */
  readonly starveEveryMs: number
  /** Of crashes, pauses and cuts: how many befall who leads. */
  readonly leaderPercent: number
  // Disks
  readonly sectorBytes: number
  readonly verbUsMax: number
  readonly syncMsMax: number
  readonly fullEveryMs: number
  /** Failures per million verbs that are final for the process. */
  readonly brokenVerb: number
  readonly shortWritePercent: number
  /** A file is found changed after its device was off. */
  readonly rotPercent: number
  /** Of those: by a write that went to the wrong place; by a bit that flipped otherwise. */
  readonly misdirectedPercent: number
  readonly segmentBytes: number
  // Network
  readonly delayMsMax: number
  readonly isOrdered: boolean
  readonly lossPercent: number
  readonly duplicatePercent: number
  readonly cutEveryMs: number
  readonly cutMsMax: number
  readonly oneWayPercent: number
  /** Cuts that nobody is told of: what is sent vanishes. */
  readonly silentPercent: number
  /** Cuts that come and go. */
  readonly flapPercent: number
  /** Who leads crashes in the moment in which a cut heals. */
  readonly crashAtHealPercent: number
  /** The devices regroup, so that two are by themselves. */
  readonly meetingEveryMs: number
  /** The member with this id neither gives nor takes committed entries, so it depends on a leader; 0: none. */
  readonly memberWithoutCatchUp: number
  // People
  readonly writeEveryMs: number
  /** Of those who write: how many replace something. */
  readonly deletePercent: number
  /** A text that is longer than one entry of the log. */
  readonly pasteEveryMs: number
  readonly purgeEveryMs: number
  /** Proposals that say nothing, at those who believe to lead. */
  readonly noiseEveryMs: number
  readonly readEveryMs: number
  readonly transferEveryMs: number
  readonly churnEveryMs: number
  /** asked: people ask for changes of the group, and the app decides. bare: raft is asked for any that it would take. */
  readonly churn: 'asked' | 'bare'
  /** Directories that are copied, and started. */
  readonly copyEveryMs: number
  readonly snapshotEntries: number
  readonly trailingEntries: number
  /** A text that nobody needed for so long rests on the disk. */
  readonly textsIdleMs: number
  /** Pictures are added, and some deleted. */
  readonly filesEveryMs: number
}

export function drawProfile(dice: Dice): Profile {
  const some = <T>(percent: number, yes: () => T, no: T): T => (dice.chance(percent) ? yes() : no)
  const between = (low: number, high: number): number => low + dice.below(high - low + 1)
  const kind = dice.chance(75) ? 'recoverable' : 'anything'
  const isHard = kind === 'anything'
  const isCrashing = dice.chance(75)
  const profile: Profile = {
    kind,
    founders: dice.pick([1, 3, 3, 3, 5]),
    newcomers: some(30, () => between(1, 2), 0),
    troubleMs: between(4_000, 12_000),
    tickMs: dice.pick([100, 100, 40]),
    tickDriftPercent: some(50, () => between(1, 40), 0),
    hourMs: 3_600_000,
    awayEveryMs: 0,
    wallOffMsMax: some(25, () => 24 * 3_600_000, 0),
    crashEveryMs: isCrashing ? between(150, 4_000) : 0,
    crashAllPercent: isCrashing ? some(40, () => between(5, 50), 0) : 0,
    crashAtVerb: some(50, () => between(200, 20_000), 0),
    restartMsMax: dice.pick([20, 300, 3_000]),
    pauseEveryMs: some(30, () => between(800, 5_000), 0),
    pauseMsMax: dice.pick([500, 3_000, 30_000]),
    sleepMsMax: some(30, () => dice.pick([60_000, 8 * 3_600_000]), 0),
    starveEveryMs: some(20, () => between(500, 4_000), 0),
    leaderPercent: some(60, () => between(10, 90), 0),
    sectorBytes: dice.pick([512, 512, 4_096]),
    verbUsMax: dice.pick([10, 200, 2_000]),
    syncMsMax: dice.pick([1, 5, 30, 150, 400]),
    fullEveryMs: some(15, () => between(1_000, 6_000), 0),
    brokenVerb: isHard ? some(50, () => between(100, 5_000), 0) : 0,
    shortWritePercent: some(30, () => between(1, 20), 0),
    rotPercent: isHard ? some(40, () => between(1, 20), 0) : 0,
    misdirectedPercent: isHard ? dice.pick([0, 50, 100]) : 0,
    segmentBytes: dice.pick([2_048, 16_384, 1_048_576]),
    delayMsMax: dice.pick([1, 5, 40, 200, 3_000]),
    isOrdered: dice.chance(40),
    lossPercent: some(60, () => between(1, 30), 0),
    duplicatePercent: some(50, () => between(1, 25), 0),
    cutEveryMs: some(60, () => between(300, 5_000), 0),
    cutMsMax: dice.pick([300, 3_000, 8_000]),
    oneWayPercent: some(40, () => between(10, 80), 0),
    silentPercent: some(40, () => between(10, 100), 0),
    flapPercent: some(25, () => between(10, 80), 0),
    crashAtHealPercent: some(30, () => between(10, 70), 0),
    writeEveryMs: dice.pick([15, 60, 250]),
    deletePercent: some(50, () => between(5, 40), 0),
    pasteEveryMs: some(10, () => between(1_000, 4_000), 0),
    purgeEveryMs: some(15, () => between(1_000, 5_000), 0),
    noiseEveryMs: some(50, () => dice.pick([8, 40, 200]), 0),
    readEveryMs: some(80, () => between(10, 400), 0),
    transferEveryMs: some(25, () => between(300, 3_000), 0),
    churnEveryMs: some(35, () => between(200, 2_500), 0),
    churn: dice.chance(50) ? 'asked' : 'bare',
    copyEveryMs: isHard ? 0 : some(15, () => between(500, 3_000), 0),
    snapshotEntries: dice.pick([8, 40, 200, 10_000]),
    trailingEntries: dice.pick([0, 4, 30, 5_000]),
    textsIdleMs: some(60, () => between(50, 1_000), 0),
    filesEveryMs: some(25, () => dice.pick([100, 400, 1_500]), 0),
    killPercent: some(40, () => between(30, 70), 0),
    meetingEveryMs: 0,
    memberWithoutCatchUp: 0,
  }
  if (dice.chance(20)) return { ...profile, ...drawDays(dice) }
  if (dice.chance(15)) return withLulls(profile, dice)
  return dice.chance(30) ? { ...profile, ...drawMeetings(dice) } : profile
}

/** Four or five devices meet in pairs. The others must get on meanwhile, or there would be nothing to pass. */
function drawMeetings(dice: Dice): Partial<Profile> {
  return {
    founders: dice.pick([4, 5]),
    tickMs: 40,
    delayMsMax: dice.pick([1, 5, 40]),
    syncMsMax: dice.pick([1, 5, 30]),
    writeEveryMs: dice.pick([60, 250]),
    meetingEveryMs: 600 + dice.below(1_500),
    memberWithoutCatchUp: dice.chance(25) ? 1 + dice.below(4) : 0,
  }
}

/** Makes events so rare that the group goes idle in between, and most faults hit an idle group. */
function withLulls(profile: Profile, dice: Dice): Profile {
  const seldom = Object.entries(profile)
    .filter(([name, ms]) => name.endsWith('EveryMs') && ms > 0)
    .map(([name]) => [name, 20_000 + dice.below(40_000)])
  return { ...profile, ...Object.fromEntries(seldom), writeEveryMs: 8_000, troubleMs: 60_000 }
}

/** Simulates days: members are offline for so long that the app replaces them as voters. */
function drawDays(dice: Dice): Partial<Profile> {
  return {
    founders: dice.pick([3, 4, 5, 5]),
    troubleMs: 10_000 + dice.below(10_000),
    hourMs: dice.pick([30, 60, 120]),
    awayEveryMs: dice.pick([1_500, 4_000]),
    churn: 'asked',
  }
}

/** A world without faults, for scenarios that inject their own. */
export const quietProfile: Profile = {
  kind: 'recoverable',
  founders: 3,
  newcomers: 0,
  troubleMs: 0,
  tickMs: 100,
  tickDriftPercent: 0,
  hourMs: 3_600_000,
  awayEveryMs: 0,
  wallOffMsMax: 0,
  crashEveryMs: 0,
  crashAllPercent: 0,
  killPercent: 0,
  crashAtVerb: 0,
  restartMsMax: 100,
  pauseEveryMs: 0,
  pauseMsMax: 0,
  sleepMsMax: 0,
  starveEveryMs: 0,
  leaderPercent: 0,
  sectorBytes: 512,
  verbUsMax: 10,
  syncMsMax: 1,
  fullEveryMs: 0,
  brokenVerb: 0,
  shortWritePercent: 0,
  rotPercent: 0,
  misdirectedPercent: 0,
  segmentBytes: 1_048_576,
  delayMsMax: 2,
  isOrdered: true,
  lossPercent: 0,
  duplicatePercent: 0,
  cutEveryMs: 0,
  cutMsMax: 0,
  oneWayPercent: 0,
  silentPercent: 0,
  flapPercent: 0,
  crashAtHealPercent: 0,
  meetingEveryMs: 0,
  memberWithoutCatchUp: 0,
  writeEveryMs: 0,
  deletePercent: 0,
  pasteEveryMs: 0,
  purgeEveryMs: 0,
  noiseEveryMs: 0,
  readEveryMs: 0,
  transferEveryMs: 0,
  churnEveryMs: 0,
  churn: 'bare',
  copyEveryMs: 0,
  snapshotEntries: 10_000,
  trailingEntries: 5_000,
  textsIdleMs: 0,
  filesEveryMs: 0,
}
