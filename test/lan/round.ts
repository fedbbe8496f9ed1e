import { setTimeout as wait } from 'node:timers/promises'
import { until } from '../support/headless-device.ts'
import type { Fault } from './faults.ts'
import type { Ledger } from './ledger.ts'
import type { Machine } from './machine.ts'
import { areLinked, converge, leader, timed } from './scene.ts'

export const convergedMsMax = 10_000

export interface Round {
  readonly linkedMs: number
  readonly convergedMs: number
}

/** Injects a fault while all devices write, ends it, and waits until the group has converged. */
export async function round(
  fault: Fault,
  of: { machines: readonly Machine[]; ledger: Ledger; ms: number },
  withinMs = convergedMsMax,
): Promise<Round> {
  const { machines, ledger, ms } = of
  const leading = await leader(machines)
  const other = machines.find((machine) => machine !== leading) ?? leading
  const stop = new AbortController()
  const writing = ledger.write(machines, stop.signal)
  const end = await fault.begin({ machines, leader: leading, other })
  await wait(ms)
  await end()
  stop.abort()
  const healedAt = performance.now()
  await writing
  const linked = timed(() => until('all links', () => areLinked(machines), fault.linkedMsMax))
  const left = withinMs - (performance.now() - healedAt)
  await converge(machines, left)
  // Killed all at once they agree for a moment on what their disks say is committed, and that may be less than it is.
  let lacking = ''
  const haveAll = async () => {
    lacking = await lackedBy(machines, ledger)
    return lacking === ''
  }
  const rest = Math.max(0, withinMs - (performance.now() - healedAt))
  await until('all notes on all devices', haveAll, rest).catch((error: unknown) => {
    throw lacking === '' ? error : new Error(lacking)
  })
  const convergedMs = Math.round(performance.now() - healedAt)
  if (convergedMs > withinMs) throw new Error(`all the same only after ${convergedMs} ms`)
  return { linkedMs: await linked, convergedMs }
}

/** The devices that lack an acknowledged write. */
async function lackedBy(machines: readonly Machine[], ledger: Ledger): Promise<string> {
  const lacking = await Promise.all(machines.map((machine) => ledger.lacking(machine)))
  const lines = machines.map(({ name }, at) => ({ name, lacks: lacking[at] ?? [] }))
  const found = lines.find(({ lacks }) => lacks.length > 0)
  return found === undefined ? '' : `${found.name} lacks ${found.lacks.join(', ')}`
}
