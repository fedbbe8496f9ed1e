/**
 * The whole program: three headless processes on loopback, fsync on, asked over the local API as a script would. In turns with
 * the least that Node needs for such a write, and with etcd where it is installed (Debian: etcd-server).
 */
import { setTimeout as wait } from 'node:timers/promises'
import { here } from '../support/headless-device.ts'
import { statsOf } from './editing/stats.ts'
import { type Contender, etcd, floor, hasEtcd, quire } from './speed/contenders.ts'
import { builds, forEachOf, inTurns, type Named, timesOf } from './speed/turns.ts'
import { meter, quiet } from './speed/usage.ts'

interface Load {
  readonly writers: number
  /** Between two edits of a writer. */
  readonly pauseMs: number
}

const turnMs = 2_000
/** Before the first turn, so that V8 has optimised what is measured. */
const warmUpEdits = 10_000
const oneWriter: Load = { writers: 1, pauseMs: 0 }
const loads: readonly Load[] = [
  { writers: 128, pauseMs: 0 },
  { writers: 64, pauseMs: 0 },
  oneWriter,
  { writers: 1, pauseMs: 200 },
]

export async function benchGroup(print: (line: object) => void): Promise<void> {
  const contenders = {
    ...(await forEachOf(builds(), quire)),
    ...(hasEtcd() ? { etcd: await etcd() } : {}),
    floor: await floor(),
  }
  try {
    await forEachOf(contenders, warmUp)
    for (const load of loads) {
      const medians = await measured(contenders, load)
      const perSecondOfEtcd = timesOf('etcd', 'perSecond', medians)
      print({ ...load, ...medians, perSecondOfEtcd, p50OfEtcd: timesOf('etcd', 'p50Ms', medians) })
    }
  } finally {
    await forEachOf(contenders, ({ close }) => close())
  }
  print({ what: 'one writer at a follower', ...(await growth()) })
}

/** An edit among ten thousand notes should cost what it costs among few. */
async function growth(): Promise<object> {
  const groups = {
    fewNotes: await quire(here, 'follower'),
    manyNotes: await quire(here, 'follower'),
  }
  try {
    for (let n = 0; n < 100; n++) await writersOf(groups.manyNotes, 100)
    await forEachOf(groups, warmUp)
    return await measured(groups, oneWriter)
  } finally {
    await forEachOf(groups, ({ close }) => close())
  }
}

function writersOf({ writer }: Contender, length: number) {
  return Promise.all(Array.from({ length }, writer))
}

async function warmUp(contender: Contender): Promise<void> {
  const writers = await writersOf(contender, 100)
  for (let n = 0; n < warmUpEdits; n += writers.length) {
    await Promise.all(writers.map((write) => write()))
  }
  await quiet(contender.pids)
}

async function measured(contenders: Named<Contender>, load: Load) {
  const turns = await forEachOf(contenders, async (contender) => {
    const writers = await writersOf(contender, load.writers)
    await quiet(contender.pids)
    return () => turn(contender, writers, load)
  })
  return inTurns(turns, (run) => run())
}

async function turn(
  { pids }: Contender,
  writers: readonly (() => Promise<unknown>)[],
  { pauseMs }: Load,
): Promise<Named<number>> {
  const times: number[] = []
  const used = meter(pids)
  const end = performance.now() + turnMs
  const writeOn = async (write: () => Promise<unknown>): Promise<void> => {
    for (let begun = performance.now(); begun < end; begun = performance.now()) {
      await write()
      times.push(performance.now() - begun)
      if (pauseMs > 0) await wait(pauseMs)
    }
  }
  await Promise.all(writers.map(writeOn))
  const { seconds, cpuMs, othersPercent } = used()
  await quiet(pids) // or the next contender would pay for it
  const { p50Ms, p99Ms, count } = statsOf(times)
  return { perSecond: count / seconds, p50Ms, p99Ms, cpuMsPerEdit: cpuMs / count, othersPercent }
}
