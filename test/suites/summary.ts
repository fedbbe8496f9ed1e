/** The end of a run's output. */
import { stripVTControlCharacters } from 'node:util'
import { isBrowserTest, suiteOf } from './files.ts'
import type { Failure, Report } from './reports.ts'

/** The summary repeats this much of an error, which was printed whole before. */
export const messageCharactersMax = 600
/** They decide what a generated test tries (../support/volume.ts), so a failure is repeated with the same ones. */
const variables = ['QUIRE_SCALE', 'SEED', 'RUNS']

export function sumOf(reports: readonly Report[]): Report {
  return {
    passed: reports.reduce((sum, { passed }) => sum + passed, 0),
    skipped: reports.reduce((sum, { skipped }) => sum + skipped, 0),
    failures: reports.flatMap(({ failures }) => failures),
  }
}

/** Each failure, the commands that repeat them, and the closing line. */
export function formatSummary(report: Report, env: NodeJS.ProcessEnv): string {
  const { passed, skipped, failures } = report
  const files = new Set(failures.map(({ file }) => file).filter((file) => suiteOf(file) !== null))
  const commands = [...files].map((file) => repeatCommand(file, env))
  return [
    ...(failures.length > 0 ? ['Failures:', ...failures.map(formatFailure)] : []),
    ...(commands.length > 0 ? ['To repeat them:', ...commands] : []),
    `${passed} passed, ${failures.length} failed, ${skipped} skipped`,
  ].join('\n')
}

function formatFailure({ file, title, message }: Failure): string {
  const start = stripVTControlCharacters(message).slice(0, messageCharactersMax).trimEnd()
  return `  ${title === '' ? file : `${file} > ${title}`}\n${start.replace(/^/gm, '      ')}`
}

function repeatCommand(file: string, env: NodeJS.ProcessEnv): string {
  const settings = variables.filter((name) => env[name]).map((name) => `${name}=${env[name]}`)
  const program = isBrowserTest(file) ? 'npm run test:window --' : 'npx vitest run'
  return `  ${[...settings, program, file].join(' ')}`
}
