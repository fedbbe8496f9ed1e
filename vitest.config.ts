import { defineConfig } from 'vitest/config'
import { failureReporter } from './test/suites/failures.ts'
import { filesOf, suiteOfRun } from './test/suites/files.ts'
import { workersFor } from './test/suites/workers.ts'
import { skipReporter } from './test/support/skip-reporter.ts'

/** Files that change what belongs to the whole process, such as its modules, timers or environment: each has one of its own. */
const own = [
  'test/{entry/launch,entry/shell,lan,torture}/**/*.test.ts',
  'test/processes/{intervals,lone-device}.test.ts',
  'test/sim/{guests,joining,short-runs}.test.ts',
  'test/sim/guests/**/*.test.ts',
]
/** Groups of processes, and simulated ones. Projects run in the order of their names, so these long files come first. */
const groups = ['test/{processes,sim}/**/*.test.ts']
/** `npm run test:unit`: logic that needs no build, no device and no browser. */
const unit = [
  'test/{documents,tidy}.test.ts',
  'test/{consensus,entry/serve,logic,renderer,shared}/**/*.test.ts',
  'test/storage/{contents,disk,store}/**/*.test.ts',
]

/** Each project leaves out the files of the other suite. */
const others = { quick: filesOf('slow'), slow: filesOf('quick'), all: [] }[suiteOfRun()]

export default defineConfig({
  test: {
    // Against what hangs for good. How long a sound test takes depends on what else the machine does.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    setupFiles: ['test/support/seed.ts'],
    pool: 'forks',
    // More than the cores: tests with real devices wait much of their time, and the slow suite has most of them.
    maxWorkers: workersFor() + (suiteOfRun() === 'slow' ? 2 : 1),
    reporters: ['default', skipReporter, failureReporter],
    projects: [
      // The first three share a process among their files, which loads the code once.
      { extends: true, test: { name: 'unit', include: unit, exclude: others, isolate: false } },
      {
        extends: true,
        test: {
          name: 'shared',
          include: ['test/**/*.test.ts'],
          exclude: [...own, ...groups, ...unit, ...others],
          isolate: false,
        },
      },
      {
        extends: true,
        test: { name: 'groups', include: groups, exclude: [...own, ...others], isolate: false },
      },
      { extends: true, test: { name: 'own', include: own, exclude: others } },
    ],
  },
})
