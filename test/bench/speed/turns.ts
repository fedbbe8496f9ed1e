/** Contenders are measured in turns, so that whatever else the machine does hits all of them alike. */
import { type ChildProcess, execFileSync, spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { type DeviceHost, here } from '../../support/headless-device.ts'
import { releaseProgram } from '../../support/releases.ts'
import { rounded, statsOf } from '../editing/stats.ts'

/** `NAME… [--against COMMIT|DIR,…] [--encrypted] [--turns N] [--notes N,N] [--part NAME] [--vault DIR]…` */
export const commandLine = parseArgs({
  allowPositionals: true,
  options: {
    against: { type: 'string' },
    encrypted: { type: 'boolean' },
    turns: { type: 'string', default: '5' },
    notes: { type: 'string' },
    part: { type: 'string' },
    vault: { type: 'string', multiple: true },
  },
})

export type Named<T> = Readonly<Record<string, T>>

function usageError(message: string): never {
  console.error(message)
  process.exit(1)
}

/** The `serve.js` of a built checkout, or else of a commit, which is built on first use. */
async function programOf(against: string): Promise<string> {
  const built = join(resolve(against), 'dist/serve.js')
  if (existsSync(built)) return built
  const args = ['rev-parse', '--short=7', '--verify', '--end-of-options', `${against}^{commit}`]
  const { status, stdout } = spawnSync('git', args, { cwd: import.meta.dirname, encoding: 'utf8' })
  if (status !== 0) usageError(`--against: ${against} is neither a built checkout nor a commit`)
  return releaseProgram(stdout.trim())
}

const others = commandLine.values.against?.split(',') ?? []
/** By name: `against`, and with several also their commit or folder. */
const programs = new Map<string, string>()
for (const other of others)
  programs.set(
    others.length === 1 ? 'against' : `against ${basename(other)}`,
    await programOf(other),
  )

/** The sizes that `--notes` names, ascending, or else the usual ones. */
export function noteCounts(usual: readonly number[]): readonly number[] {
  const { notes } = commandLine.values
  if (notes === undefined) return usual
  if (!/^[1-9]\d*(,[1-9]\d*)*$/.test(notes)) usageError('--notes takes numbers, such as 500,5000')
  return [...new Set(notes.split(',').map(Number))].sort((a, b) => a - b)
}

/** This build as `quire`, and then the others. */
export function builds(): Named<DeviceHost> {
  const hosts: Record<string, DeviceHost> = { quire: here }
  if (commandLine.values.encrypted) hosts.encrypted = { ...here, spawn: spawnEncrypted }
  for (const [name, program] of programs) hosts[name] = hostOf(program)
  return hosts
}

/** Its key file has the recovery code, so that no start derives a key from a passphrase. */
function spawnEncrypted(program: string, args: readonly string[]): ChildProcess {
  const dataDir = args[args.indexOf('--data-dir') + 1]
  const keyFile = `${dataDir}.code`
  if (!existsSync(keyFile)) {
    writeFileSync(`${dataDir}.passphrase`, 'for a benchmark')
    const files = ['--passphrase-file', `${dataDir}.passphrase`, '--recovery-file', keyFile]
    const command = [join(program, '../quire.cjs'), 'encryption', 'on', '--data-dir', dataDir]
    execFileSync(process.execPath, [...command, ...files], { stdio: 'ignore' })
  }
  return here.spawn(program, [...args, '--key-file', keyFile])
}

/** Like `builds`, but without `--against` the other build is this release. */
export async function buildsBeside(release: string): Promise<Named<DeviceHost>> {
  if (programs.size > 0) return builds()
  return { quire: here, against: hostOf(await releaseProgram(release)) }
}

function hostOf(program: string): DeviceHost {
  return { ...here, spawn: (_program, args) => here.spawn(program, args) }
}

/** The folders of the same builds. */
export function projects(): Named<string> {
  const quire = resolve(import.meta.dirname, '../../..')
  const folders = [...programs].map(([name, program]) => [name, resolve(program, '../..')])
  return { quire, ...Object.fromEntries(folders) }
}

/** The parts that `--part` names, or else all. */
export function chosenParts<T>(parts: Named<T>): readonly T[] {
  const { part } = commandLine.values
  if (part === undefined) return Object.values(parts)
  const usage = `--part takes one or more of: ${Object.keys(parts).join(',')}`
  return part.split(',').map((name) => parts[name] ?? usageError(usage))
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

/** The median of each figure, by contender, `withRatios`. */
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
  const medians = Object.keys(contenders).map((name) => [name, Object.fromEntries(mediansOf(name))])
  return withRatios(Object.fromEntries(medians))
}

/** Adds `timesAgainst`: this build's figures divided by the other build's. And likewise `encryptedTimesPlain`. */
export function withRatios(figures: Named<Named<number>>): Named<Named<number>> {
  const { quire, against, encrypted } = figures
  const ratios = (ours: Named<number>, theirs: Named<number>) =>
    Object.fromEntries(
      Object.keys(theirs)
        .filter((figure) => figure !== 'othersPercent')
        .map((figure) => [figure, timesOf('theirs', figure, { quire: ours, theirs })]),
    )
  return {
    ...figures,
    ...(against && { timesAgainst: ratios(quire, against) }),
    ...(encrypted && { encryptedTimesPlain: ratios(encrypted, quire) }),
  }
}

/** This build's figure divided by another contender's; undefined when that one did not take part. */
export function timesOf(other: string, figure: string, medians: Named<Named<number>>) {
  const ours = medians.quire?.[figure]
  const theirs = medians[other]?.[figure]
  return ours === undefined || theirs === undefined ? undefined : rounded(ours / theirs)
}
