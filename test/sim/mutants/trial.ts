import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { WorldName } from '../worlds.ts'
import type { Mutant } from './mutant.ts'

/** The most seeds that are run to detect a mutant. */
export const seedsMax = 2_000
/** Real-time limits. A seed or a set of test files that takes longer counts as hanging. */
const seedMsMax = 90_000
const testsMsMax = 300_000
/** Until the first seed begins. Compiling the source is slow on a busy machine. */
const startMsMax = 600_000

export interface Verdict {
  /** What noticed it, in a few words; null: nothing did. */
  readonly killedBy: string | null
  /** Seeds that were run; 0 for test files. */
  readonly seeds: number
}

/** Runs the check that must detect the mutant planted in `directory`. */
export function tryMutant(
  directory: string,
  mutant: Mutant,
  seeds: number,
  first = 1,
): Promise<Verdict> {
  const { tests, world } = mutant
  return tests === undefined ? trySeeds(directory, seeds, world, first) : tryTests(directory, tests)
}

/** Runs seeds in order, up to the first that fails. */
export async function trySeeds(
  directory: string,
  seeds: number,
  world: WorldName = 'group',
  first = 1,
): Promise<Verdict> {
  let begun = 0
  let violation = null as string | null
  const which = [world, '--first', '--seed', String(first), '--seeds', String(seeds)]
  const args = ['test/sim/main.ts', ...which]
  const limits = { directory, startMsMax, silenceMsMax: seedMsMax }
  const ended = await watched(limits, args, (line) => {
    if (/^seed \d+$/.test(line)) begun = Number(line.slice(5))
    else if (line.startsWith('seed ')) violation ??= line
  })
  if (ended.isSilent && begun === 0) throw new Error('the simulation did not start in time')
  if (ended.isSilent) return { killedBy: `seed ${begun} has no end`, seeds: begun }
  if (ended.code !== 0 && violation === null) throw new Error(`no seed was run:\n${ended.errors}`)
  return { killedBy: violation, seeds: begun }
}

interface Results {
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly status: string; readonly title: string }[]
  }[]
}

export async function tryTests(directory: string, files: readonly string[]): Promise<Verdict> {
  const vitest = join('node_modules', 'vitest', 'vitest.mjs')
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quire-report-'))
  const report = join(folder.path, 'report.json')
  const options = ['--reporter=json', `--outputFile=${report}`, '--maxWorkers=1', '--bail=1']
  const limits = { directory, startMsMax: testsMsMax, silenceMsMax: testsMsMax }
  const ended = await watched(limits, [vitest, 'run', ...options, ...files], () => undefined)
  if (ended.isSilent) return { killedBy: `${files[0]} has no end`, seeds: 0 }
  if (!existsSync(report)) throw new Error(`no test was run:\n${ended.errors}`)
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as Results
  const failed = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .find(({ status }) => status === 'failed')
  return { killedBy: failed?.title ?? null, seeds: 0 }
}

interface Ended {
  readonly code: number | null
  /** It had to be stopped: nothing was heard of it for too long. */
  readonly isSilent: boolean
  readonly errors: string
}

interface Limits {
  readonly directory: string
  readonly startMsMax: number
  readonly silenceMsMax: number
}

function watched(
  { directory, startMsMax, silenceMsMax }: Limits,
  args: readonly string[],
  onLine: (line: string) => void,
): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, {
      cwd: directory,
      // A mutant is caught by the fixed seeds at the full volume.
      env: { ...process.env, QUIRE_SCALE: undefined, SEED: undefined, RUNS: undefined },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let errors = ''
    let isSilent = false
    const stop = (): void => {
      isSilent = true
      child.kill('SIGKILL')
    }
    let silence = setTimeout(stop, startMsMax)
    lines(child, (line) => {
      clearTimeout(silence)
      silence = setTimeout(stop, silenceMsMax)
      onLine(line)
    })
    child.stderr?.on('data', (chunk: Buffer) => {
      errors = `${errors}${chunk}`.slice(-4_000)
    })
    child.on('error', reject)
    child.on('close', (code) => {
      clearTimeout(silence)
      resolve({ code, isSilent, errors })
    })
  })
}

function lines(child: ChildProcess, onLine: (line: string) => void): void {
  let rest = ''
  child.stdout?.setEncoding('utf8')
  child.stdout?.on('data', (chunk: string) => {
    const found = `${rest}${chunk}`.split('\n')
    rest = found.pop() ?? ''
    for (const line of found) onLine(line)
  })
  child.stdout?.on('end', () => {
    if (rest !== '') onLine(rest)
  })
}
