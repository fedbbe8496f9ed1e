/** `npm run torture -- wal|crash-images|kill-points|enospc|processes|joining [--seed N] [--short|--long|--minutes M|--moments N]` */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { tortureCrashImages } from './crash-images.ts'
import { tortureEnospc } from './enospc.ts'
import { tortureJoining } from './joining.ts'
import { tortureKillPoints } from './kill-points.ts'
import { tortureProcesses } from './processes.ts'
import type { TortureOptions, TortureResult } from './torture.ts'
import { tortureWal } from './wal.ts'

const tortures: Readonly<Record<string, (options: TortureOptions) => Promise<TortureResult>>> = {
  'kill-points': tortureKillPoints,
  wal: tortureWal,
  'crash-images': tortureCrashImages,
  enospc: tortureEnospc,
  processes: tortureProcesses,
  joining: tortureJoining,
}

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    options: {
      seed: { type: 'string', default: '1' },
      short: { type: 'boolean', default: false },
      long: { type: 'boolean', default: false },
      minutes: { type: 'string' },
      moments: { type: 'string' },
    },
    allowPositionals: true,
  })
  const name = positionals[0] ?? ''
  const torture = tortures[name]
  if (torture === undefined) {
    console.error(
      `Usage: npm run torture -- ${Object.keys(tortures).join('|')} [--seed N] [--short|--long|--minutes M|--moments N]`,
    )
    return 2
  }
  if (torture === tortureProcesses || torture === tortureJoining) build()
  const started = performance.now()
  const result = await torture({
    seed: Number(values.seed),
    effort: values.short ? 'short' : values.long ? 'long' : 'full',
    ...(values.minutes === undefined ? {} : { minutes: Number(values.minutes) }),
    ...(values.moments === undefined ? {} : { moments: Number(values.moments) }),
    print: (line) => console.log(`${name}: ${line}`),
  })
  for (const failure of result.failures) console.log(`${name}: ${failure}`)
  console.log(`${name}: seed ${values.seed}, ${Math.round((performance.now() - started) / 1000)} s`)
  for (const [what, count] of Object.entries(result.counts)) console.log(`${what}: ${count}`)
  return result.failures.length === 0 ? 0 : 1
}

/** The devices run the built program. */
function build(): void {
  const root = join(import.meta.dirname, '../..')
  const args = ['src-main/entry/launch/build.ts']
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' })
  if (status !== 0) throw new Error('the build failed')
}

process.exitCode = await main()
