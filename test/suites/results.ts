/** What a run has found, and how it is printed. */
import { stripVTControlCharacters } from 'node:util'
import type { Span } from './processor-time.ts'

export interface FileResult {
  /** A test file, or the name of a step that has failed outside any file. */
  readonly file: string
  readonly ms: number
  /** When its tests ran. The runner turns these into `processorMs`. */
  readonly spans?: readonly Span[]
  /** Absent where it cannot be measured. */
  readonly processorMs?: number
  readonly passed: number
  /** The title is empty for an error outside the tests. */
  readonly failures: readonly { readonly title: string; readonly message: string }[]
  /** The reason of each skipped test. */
  readonly skips: readonly string[]
}

const slowestFilesMax = 10
/** The summary repeats this much of an error, which was printed whole before. */
export const messageCharactersMax = 600

/** How to get what a skipped test needs. The first pattern that fits the reason counts. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/third-party data/, 'Run “npm run test:data” to download the public test data.'],
  [/no public source/, 'These cannot be downloaded: see “Third-party data” in test/README.md.'],
  [/git history/, 'Use a whole clone, or run “git fetch --unshallow”.'],
  [/Electron’s runtime/, 'Run “node node_modules/electron/install.js”.'],
  [
    /^no browser|does not start$/,
    'Install Chromium, Chrome or Edge, or run “npx playwright install --with-deps chromium”.',
  ],
]
const generalRemedy =
  'Run “.ci/run” as root on Debian: it installs the programs that the tests need.'

export function remedyFor(reason: string): string {
  return remedies.find(([pattern]) => pattern.test(reason))?.[1] ?? generalRemedy
}

export function failedResult(file: string, message: string): FileResult {
  return { file, ms: 0, passed: 0, failures: [{ title: '', message }], skips: [] }
}

/** One result for each file. An unhandled error can be reported after its file has ended. */
export function mergeByFile(results: readonly FileResult[]): FileResult[] {
  return [...new Set(results.map(({ file }) => file))].map((file) => ({
    file,
    ...sum(results.filter((result) => result.file === file)),
  }))
}

function sum(results: readonly FileResult[]): Omit<FileResult, 'file'> {
  return {
    ms: results.reduce((total, { ms }) => total + ms, 0),
    processorMs: results.find(({ processorMs }) => processorMs !== undefined)?.processorMs,
    passed: results.reduce((total, { passed }) => total + passed, 0),
    failures: results.flatMap(({ failures }) => failures),
    skips: results.flatMap(({ skips }) => skips),
  }
}

export function countTests(results: readonly FileResult[]): number {
  const { passed, failures, skips } = sum(results)
  return passed + failures.length + skips.length
}

export function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

function formatSeconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`.padStart(8)
}

export function formatProgress(result: FileResult, progress: string): string {
  const state = result.failures.length > 0 ? 'FAIL' : result.passed > 0 ? 'ok  ' : 'skip'
  const tests = formatCount(countTests([result]), 'test')
  return `${state} ${progress.padEnd(15)} ${formatSeconds(result.ms)}  ${result.file} (${tests})`
}

export function formatSlowest(results: readonly FileResult[]): string[] {
  return results
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, slowestFilesMax)
    .map(({ file, ms }) => `${formatSeconds(ms)}  ${file}`)
}

export function formatFailures(results: readonly FileResult[]): string[] {
  return results.flatMap(({ file, failures }) =>
    failures.map(({ title, message }) => {
      const start = stripVTControlCharacters(message).slice(0, messageCharactersMax).trimEnd()
      return `  ${title === '' ? file : `${file} > ${title}`}\n${start.replace(/^/gm, '      ')}`
    }),
  )
}

export function formatTotals(results: readonly FileResult[]): string {
  const { passed, failures, skips } = sum(results)
  return `${passed} passed, ${failures.length} failed, ${skips.length} skipped`
}
