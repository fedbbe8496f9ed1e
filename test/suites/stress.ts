/**
 * `npm run test:stress -- [--times N] [--busy N] NAME…`: repeats the test files whose path contains a name, while all cores are
 * kept busy. That brings out races which an idle machine shows once in dozens of runs.
 */
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { Worker } from 'node:worker_threads'
import { isBrowserTest, testFiles } from './files.ts'
import { playwrightTest, testEnv, vitest } from './programs.ts'
import { runFiles } from './run-folder.ts'

function exitWith(message: string): never {
  console.error(`${message}\nUsage: npm run test:stress -- [--times N] [--busy N] NAME…`)
  process.exit(2)
}

function count(option: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) exitWith(`--${option} needs a number from 1 on, not “${text}”.`)
  return Number(text)
}

async function passes(program: readonly string[], files: readonly string[]): Promise<boolean> {
  return files.length === 0 || (await runFiles(program, files, testEnv)).hasSucceeded
}

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    times: { type: 'string', default: '5' },
    busy: { type: 'string', default: String(availableParallelism()) },
  },
})
const times = count('times', values.times)
const busy = count('busy', values.busy)
const all = testFiles()
if (names.length === 0) exitWith('Name at least one test file.')
for (const name of names)
  if (!all.some((file) => file.includes(name))) exitWith(`No test file has “${name}” in its path.`)
const files = all.filter((file) => names.some((name) => file.includes(name)))
const browserFiles = files.filter(isBrowserTest)
const vitestFiles = files.filter((file) => !isBrowserTest(file))

// Threads end with this process, however it ends.
for (let thread = 0; thread < busy; thread++) new Worker('for (;;);', { eval: true }).unref()

let failed = 0
for (let round = 1; round <= times; round++) {
  console.info(`Round ${round} of ${times}: ${files.length} files, ${busy} busy threads`)
  const hasVitestPassed = await passes(vitest, vitestFiles)
  const hasBrowserPassed = await passes(playwrightTest, browserFiles)
  if (!hasVitestPassed || !hasBrowserPassed) failed++
}
console.info(`rounds: ${times}, failed: ${failed}`)
process.exit(failed === 0 ? 0 : 1)
