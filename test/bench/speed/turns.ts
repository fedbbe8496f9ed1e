/** Contenders are measured in turns, so that whatever else the machine does hits all of them alike. */
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { type DeviceHost, here } from '../../support/headless-device.ts'
import { rounded, statsOf } from '../editing/stats.ts'

/** `NAME… [--against DIR] [--turns N]` */
export const commandLine = parseArgs({
  allowPositionals: true,
  options: { against: { type: 'string' }, turns: { type: 'string', default: '5' } },
})

export type Named<T> = Readonly<Record<string, T>>

/** `quire`: this build. `against`: the one in the `dist` of another checkout, if one was named. */
export function builds(): Named<DeviceHost> {
  const { against } = commandLine.values
  if (against === undefined) return { quire: here }
  const program = join(resolve(against), 'dist/serve.js')
  return { quire: here, against: { ...here, spawn: (_program, args) => here.spawn(program, args) } }
}

/** One after the other. */
export async function forEachOf<T, R>(
  named: Named<T>,
  make: (each: T) => Promise<R>,
): Promise<Named<R>> {
  const made: Record<string, R> = {}
  for (const [name, each] of Object.entries(named)) made[name] = await make(each)
  return made
}

/** The median of each figure, by contender. */
export async function inTurns<T>(
  contenders: Named<T>,
  measure: (contender: T) => Promise<Named<number>>,
): Promise<Named<Named<number>>> {
  const turns: Named<Named<number>>[] = []
  while (turns.length < Number(commandLine.values.turns)) {
    turns.push(await forEachOf(contenders, measure))
  }
  const mediansOf = (name: string) =>
    Object.keys(turns[0]?.[name] ?? {}).map((figure) => [
      figure,
      statsOf(turns.flatMap((turn) => turn[name]?.[figure] ?? [])).p50Ms,
    ])
  return Object.fromEntries(
    Object.keys(contenders).map((name) => [name, Object.fromEntries(mediansOf(name))]),
  )
}

/** This build's figure divided by another contender's; undefined when that one did not take part. */
export function timesOf(other: string, figure: string, medians: Named<Named<number>>) {
  const [ours, theirs] = [medians.quire?.[figure], medians[other]?.[figure]]
  return ours === undefined || theirs === undefined ? undefined : rounded(ours / theirs)
}
