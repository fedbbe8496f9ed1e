/** The last commit as a user of Windows gets it: cloned with CRLF turned on, and with the dependencies for Windows. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { dependencyState } from '../../src-main/entry/launch/dependencies.mjs'
import { biome, npm, root } from '../suites/programs.ts'
import { spawnNode } from './wine.ts'
import { cache } from './wine-install.ts'

const clone = join(cache, 'clone')
/** Twice a test's time limit. If Wine's server crashes, its processes neither go on nor end. */
const silenceMsMax = 600_000

function run(program: string, ...args: readonly string[]): void {
  execFileSync(program, args, { cwd: clone, stdio: 'inherit' })
}

/** The clone is kept between runs, for its dependencies. */
function updateClone(): void {
  if (!existsSync(clone))
    execFileSync('git', ['clone', '--quiet', '--config', 'core.autocrlf=true', root, clone])
  run('git', 'fetch', '--quiet', root, 'HEAD')
  run('git', 'checkout', '--quiet', '--force', '--detach', 'FETCH_HEAD')
  const options = ['--os=win32', '--cpu=x64', '--ignore-scripts', '--no-audit', '--no-fund']
  if (dependencyState(clone) !== 'current') run(process.execPath, npm(), 'ci', ...options)
}

/** Runs Biome from Linux, then the build and the suite `wine` under Wine. Throws if one of them fails. */
export async function testClone(names: readonly string[]): Promise<void> {
  updateClone()
  run(process.execPath, join(root, biome), 'format', '.')
  const suite = spawnNode(['test/suites/main.ts', 'wine', ...names], clone)
  suite.stdout?.pipe(process.stdout)
  const silence = setTimeout(() => {
    console.error(`The tests printed nothing for ${silenceMsMax / 1000} s, so they are stopped.`)
    suite.kill('SIGKILL')
  }, silenceMsMax)
  suite.stdout?.on('data', () => silence.refresh())
  const [code] = await once(suite, 'exit')
  clearTimeout(silence)
  if (code !== 0) throw new Error(`The tests failed under Wine, in ${clone}.`)
}
