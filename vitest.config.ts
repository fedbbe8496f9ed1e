import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { filesOfRun, testFiles } from './test/suites/files.ts'
import { workersFor } from './test/suites/workers.ts'

/** Files that change what belongs to the whole process, such as its modules, timers or environment: each has one of its own. */
const own = [
  'test/{entry/launch,entry/shell,lan}/**/*.test.ts',
  'test/processes/{intervals,lone-device}.test.ts',
  'test/sim/guests/covered-log.test.ts',
]
/** These replace the timers during each simulated step. They share a process only with each other, where no real timer is left running. */
const worlds = ['test/sim/{guests,household,joining}.test.ts', 'test/sim/guests/**/*.test.ts']
/** Logic that needs no build, no device and no browser. */
const unit = [
  'test/{documents,tidy}.test.ts',
  'test/{consensus,entry/serve,logic,renderer,shared}/**/*.test.ts',
  'test/storage/{contents,disk,store}/**/*.test.ts',
]

const selected = new Set(filesOfRun())
const others = testFiles().filter((file) => !selected.has(file))

/** Each source file is transformed once, for all projects and for later runs. The key is its content. */
const moduleCache = {
  // Vitest may replace an entry that a worker is reading, which Windows refuses.
  fsModuleCache: process.platform !== 'win32',
  fsModuleCachePath: join(import.meta.dirname, '.data/vitest-modules'),
}

const isInBackground = process.env.QUIRE_LANE === 'background'
const setupFiles = [
  'test/support/seed.ts',
  'test/support/equal-bytes.ts',
  'test/support/no-battery.ts',
]
if (process.env.QUIRE_WINE) setupFiles.push('test/support/wine-faults.ts')
if (isInBackground) setupFiles.push('test/support/low-priority.ts')

/** Against what hangs for good. How long a sound test takes depends on what else the machine does, most of all in the background. */
const timeoutMs = isInBackground ? 3_600_000 : 300_000

/** Projects do not extend the root, whose `maxWorkers` would then override the command line's. */
function defineFiles(name: string, include: string[], exclude: string[] = []) {
  return {
    extends: false,
    test: {
      name,
      include,
      exclude: [...exclude, ...others],
      // The other projects share a process among their files, which loads the code once.
      isolate: name === 'own',
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      expect: { poll: { timeout: 60_000 } },
      setupFiles,
      // A test that starts Vitest itself chooses its own files.
      env: { QUIRE_SUITE: '', QUIRE_LANE: '' },
      pool: 'forks',
      // Node's own `localStorage` prints a warning when a test replaces it.
      execArgv: ['--no-experimental-webstorage'],
      ...moduleCache,
    },
  }
}

export default defineConfig({
  test: {
    // More than the cores: tests with real devices wait much of their time.
    maxWorkers: workersFor() + 1,
    reporters: ['default', './test/support/skip-reporter.ts'],
    // One line for each file that passes.
    silent: 'passed-only',
    slowTestThreshold: timeoutMs,
    ...moduleCache,
    projects: [
      defineFiles('unit', unit),
      defineFiles('shared', ['test/**/*.test.ts'], [...own, ...worlds, ...unit]),
      defineFiles('worlds', worlds, own),
      defineFiles('own', own),
    ],
  },
})
