import { setTimeout as wait } from 'node:timers/promises'
import type { Machine } from '../machine.ts'
import type { Lan } from '../namespaces.ts'
import { converge, leader, status, timed } from '../scene.ts'

/** The delay of one link in one direction; a request and its response cross four. */
const cableMs = 250
const jitterMs = 25
const tripMs = 4 * cableMs
/** Of a write, in round trips: on the leader, and on a member that passes it on. */
const tripsMax = { leader: 2, follower: 2.5 }
const settleMsMax = 60_000

/** Slows every link to a round trip of one second. A leader must be elected soon, and stay leader while all devices write. */
export async function slowLinks(
  lan: Lan,
  machines: readonly Machine[],
  playMs: number,
): Promise<string> {
  for (const { at } of machines) lan.delay(at, cableMs, jitterMs)
  // What was measured before says nothing now: there may be an election or two.
  await wait(settleMsMax / 3)
  const leading = await leader(machines)
  const { term } = (await status(leading)).cluster
  const stop = new AbortController()
  const writing = machines.map((machine) => writes(machine, stop.signal))
  await wait(playMs)
  stop.abort()
  const took = await Promise.all(writing)
  const elections = (await status(leading)).cluster.term - term
  if (elections > 0) throw new Error(`${elections} elections in ${playMs / 1_000} s`)
  await converge(machines, settleMsMax)
  const medians = took.map((all, at) => {
    const ms = median(all)
    const max = tripsMax[machines[at] === leading ? 'leader' : 'follower'] * tripMs
    if (ms > max) throw new Error(`${machines[at]?.name} commits in ${ms} ms, and may take ${max}`)
    return `${ms} ms`
  })
  return `one leader for ${playMs / 1_000} s, commits in ${medians.join(', ')}, all notes everywhere`
}

async function writes({ device }: Machine, stop: AbortSignal): Promise<readonly number[]> {
  const took: number[] = []
  while (!stop.aborted) {
    took.push(await timed(() => device.call('POST', '/v1/notes?wait=30000', { body: 'slow' })))
  }
  return took
}

function median(all: readonly number[]): number {
  return [...all].sort((a, b) => a - b)[Math.floor(all.length / 2)] ?? Number.POSITIVE_INFINITY
}
