/** The project's dependencies. It is JavaScript because it has to run before the development tools are there. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * The packages of a lockfile by their folder; null if there is no such file.
 * @param {string} file
 * @returns {Record<string, { version?: string, optional?: boolean }> | null}
 */
function packagesIn(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages ?? null
  } catch {
    return null
  }
}

/**
 * Compares the lockfile with npm's record of what it installed. npm writes that last, so an interrupted install has none.
 * @param {string} project
 * @returns {'missing' | 'stale' | 'current'}
 */
export function dependencyState(project) {
  const installed = packagesIn(join(project, 'node_modules/.package-lock.json'))
  if (installed === null) return 'missing'
  const locked = packagesIn(join(project, 'package-lock.json')) ?? {}
  const isCurrent = Object.entries(locked).every(([folder, { version, optional }]) => {
    if (folder === '') return true // the project itself
    // An optional package is one for another system.
    if (!(folder in installed)) return optional === true
    return installed[folder].version === version && existsSync(join(project, folder))
  })
  return isCurrent ? 'current' : 'stale'
}

/**
 * Runs `npm ci` in the working directory, whatever the npm that called us was asked to do. Its output goes to standard error,
 * because `npm pack` prints the tarball's name on standard output.
 * @returns {boolean} whether it succeeded
 */
export function installDependencies() {
  const npm = process.env.npm_execpath
  if (npm === undefined) return false
  const all = ['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund']
  const local = ['--global=false', '--location=project', '--prefix=.', '--dry-run=false']
  const { status } = spawnSync(process.execPath, [npm, ...all, ...local], {
    stdio: ['ignore', 2, 2],
  })
  return status === 0
}
