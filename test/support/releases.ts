/**
 * Builds of released commits, made from this repository's history and cached in the temp folder. Each installs the packages of its own
 * lockfile, so its first use needs the npm registry.
 */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { promisify } from 'node:util'

const run = promisify(execFile)
const root = resolve(import.meta.dirname, '../..')
const cache = join(tmpdir(), `quire-releases-${process.getuid?.() ?? 'user'}`)

/** Oldest first. */
export const releases = [
  '7101224',
  '64d3656',
  '1b9a311',
  '7250330',
  '85a4073',
  '8b723e2',
  '39c0134',
  'b384247',
] as const

/** The release that works in one group with this one, and the only one that the gate builds. */
export const previousRelease = releases[releases.length - 1]

/** The newest release whose devices and phones are refused. Tests build no earlier one. */
export const refusedRelease = releases[releases.length - 2]

/** Why a release cannot be built here (a shallow clone, a source archive), or null if it can. */
export function unavailableReason(commit: string): string | null {
  const { status } = spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: root })
  return status === 0 ? null : `release ${commit} is not in this clone's git history`
}

/** The release's `serve.js`. Skips the calling test, with the reason, where the commit is missing. */
export async function releaseOrSkip(
  context: { skip(reason: string): void; readonly signal: AbortSignal },
  commit: string,
): Promise<string> {
  const reason = unavailableReason(commit)
  if (reason !== null) context.skip(reason)
  const program = await releaseProgram(commit)
  // A test that has timed out meanwhile would start its devices in the next test's folder.
  context.signal.throwIfAborted()
  return program
}

/** The argument of each call by which the file builds a release, such as `previousRelease`. */
export function releasesNamedIn(file: string): string[] {
  const call = /release(?:OrSkip\(\s*\w+,|Program\()\s*([^,)]*)/g
  return [...readFileSync(join(root, file), 'utf8').matchAll(call)].map(([, name]) => name.trim())
}

/** On a busy machine, a build takes longer than a test may. One that fails is left to its tests, which skip or report it. */
export async function buildReleasesFor(files: readonly string[]): Promise<void> {
  const names = new Set(files.flatMap(releasesNamedIn))
  const needed = Object.entries({ previousRelease, refusedRelease }).filter(([name]) =>
    names.has(name),
  )
  await Promise.allSettled(needed.map(([, commit]) => releaseProgram(commit)))
}

/** The release's `serve.js`, built on first use. Of several processes one builds and the others wait. */
export async function releaseProgram(commit: string): Promise<string> {
  const reason = unavailableReason(commit)
  if (reason !== null) throw new Error(reason)
  const folder = join(cache, `${commit}-${process.version}-whole`)
  const program = join(folder, 'dist/serve.js')
  const lock = `${folder}.lock`
  await mkdir(cache, { recursive: true })
  while (!existsSync(program)) {
    if (!acquireLock(lock)) {
      await wait(200)
      continue
    }
    try {
      if (!existsSync(program)) await build(commit, folder)
    } finally {
      rmSync(lock, { force: true })
    }
  }
  return program
}

/** Runs the release's own build script. */
async function build(commit: string, folder: string): Promise<void> {
  const work = await mkdtemp(`${folder}.building-`)
  try {
    const source = join(work, 'source')
    const archive = join(work, 'source.tar')
    await mkdir(source)
    await run('git', ['archive', '--output', archive, commit], { cwd: root })
    await run('tar', ['-xf', archive, '-C', source])
    // After a build, this process has NODE_ENV=production, with which npm would leave out every package.
    const options = ['--include=dev', '--ignore-scripts', '--no-audit', '--prefer-offline']
    await run('npm', ['ci', ...options], { cwd: source })
    // With Vitest's NODE_ENV, the window would get React's slow build for development.
    const env = { ...process.env, NODE_ENV: 'production' }
    await run('npm', ['run', 'build'], { cwd: source, env })
    const built = join(work, 'built')
    await mkdir(built)
    await rename(join(source, 'dist'), join(built, 'dist'))
    await rename(join(source, 'package.json'), join(built, 'package.json'))
    // A cleaner of the temp folder may have left an incomplete build.
    if (!existsSync(join(folder, 'dist/serve.js'))) {
      await rm(folder, { recursive: true, force: true })
      await rename(built, folder)
    }
  } finally {
    await rm(work, { recursive: true, force: true })
  }
}

/** True if the lock was acquired. Removes a dead owner's lock, so that the next attempt can succeed. */
function acquireLock(lock: string): boolean {
  try {
    writeFileSync(lock, String(process.pid), { flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  }
  try {
    const owner = Number(readFileSync(lock, 'utf8'))
    if (owner > 0) process.kill(owner, 0)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') rmSync(lock, { force: true })
  }
  return false
}
