/**
 * `npm run test:lan [-- --rounds N]`: runs real devices in network namespaces, and injects the faults of a real network. Prints a
 * table of the steps; the last line counts the acknowledged writes that were lost. With `real`: see real/main.ts.
 */
import { parseArgs } from 'node:util'
import { attacks } from './attacks.ts'
import { faults } from './faults.ts'
import { filtersSkipReason } from './namespaces.ts'
import { pairAll } from './pair-all.ts'
import { real } from './real/main.ts'
import { round } from './round.ts'
import { makeScene, type Scene } from './scene.ts'
import { slowLine } from './slow-line.ts'
import { Table } from './table.ts'

const roundsUsual = 30
const names = ['anna', 'bert', 'cleo', 'dora']
const brokenMs = [3_000, 5_000]
/** Long enough for every link to be given up. */
const longMs = 35_000

async function rounds(scene: Scene, table: Table, count: number): Promise<void> {
  const { machines, ledger } = scene
  for (let at = 0; at < count; at++) {
    const fault = faults[at % faults.length]
    if (fault === undefined) continue
    const isLong = at === 1
    const ms = isLong ? longMs : (brokenMs[at % brokenMs.length] ?? longMs)
    await table.step(`round ${at + 1}: ${fault.name}, for ${ms / 1000} s`, async () => {
      const { linkedMs, convergedMs } = await round(fault, { machines, ledger, ms })
      return `all links after ${linkedMs} ms, all the same after ${convergedMs} ms`
    })
  }
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { rounds: { type: 'string' } },
  })
  if (positionals[0] === 'real') {
    process.exitCode = (await real(positionals.slice(1).join(' '))) > 0 ? 1 : 0
    return
  }
  const count = Number(values.rounds ?? roundsUsual)
  const reason = filtersSkipReason()
  if (reason !== null) return void process.stdout.write(`nothing was tried: ${reason}\n`)
  const table = new Table()
  const scene = await makeScene(names)
  const lost = new Set<string>()
  try {
    await pairAll(scene, table)
    await rounds(scene, table, count)
    await slowLine(scene, table)
    await attacks(scene, table)
    for (const machine of scene.machines) {
      for (const each of await scene.ledger.missing(machine)) lost.add(`${machine.name}: ${each}`)
    }
  } finally {
    await scene.close()
  }
  const { acknowledged } = scene.ledger
  process.stdout.write(
    `acknowledged: ${acknowledged}, broken: ${table.broken}\nlost: ${lost.size}\n`,
  )
  for (const each of lost) process.stdout.write(`  ${each}\n`)
  process.exitCode = lost.size > 0 || table.broken > 0 || acknowledged === 0 ? 1 : 0
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1))
await main()
