import { resolve } from 'node:path'
import { projectFiles } from '../support/project-files.ts'
import { background, foreground, suites } from './table.ts'

export type Suite = keyof typeof suites

/** Every test file of the project, wherever it lies and however it ends. */
export function testFiles(): string[] {
  return projectFiles().filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file))
}

/** Playwright runs these, and Vitest the others. */
export function isBrowserTest(file: string): boolean {
  return file.endsWith('.spec.ts')
}

/** Whether a row of the table names the file, or a folder that it lies in. */
export function covers(row: string, file: string): boolean {
  return row.endsWith('/') ? file.startsWith(`test/${row}`) : file === `test/${row}`
}

const suiteOfRow = new Map(
  Object.entries(suites).flatMap(([suite, rows]) =>
    rows.map((row) => [`test/${row}`, suite as Suite] as const),
  ),
)

/** The longest row that covers the file counts. Null: no suite would run it. */
export function suiteOf(file: string): Suite | null {
  if (!/\.(test|spec)\.ts$/.test(file)) return null
  for (let row = file; row !== ''; row = row.replace(/[^/]*\/?$/, '')) {
    const suite = suiteOfRow.get(row)
    if (suite !== undefined) return suite
  }
  return null
}

export function mayRunInBackground(file: string): boolean {
  const isAmong = (rows: readonly string[]) => rows.some((row) => covers(row, file))
  return suiteOf(file) !== 'quick' && isAmong(background) && !isAmong(foreground)
}

/** `slow`: all that `npm test` leaves out. */
export function filesOf(suite: Suite | 'slow' | 'all'): string[] {
  if (suite === 'all') return testFiles()
  if (suite === 'slow') return testFiles().filter((file) => suiteOf(file) !== 'quick')
  return testFiles().filter((file) => suiteOf(file) === suite)
}

/** The files whose path contains one of the names, or matches it as a regular expression. */
export function filterByNames(files: readonly string[], names: readonly string[]): string[] {
  const fits = (file: string, name: string) =>
    resolve(file).startsWith(resolve(name)) || new RegExp(name, 'i').test(file)
  return files.filter((file) => names.length === 0 || names.some((name) => fits(file, name)))
}

/** Only Vitest and Playwright can tell an option's value from a name, or find the test on a line: they then get all arguments. */
export function splitArguments(args: readonly string[]): { names: string[]; passedOn: string[] } {
  const hasOptions = args.some((arg) => /^-|:\d+$/.test(arg))
  return hasOptions ? { names: [], passedOn: [...args] } : { names: [...args], passedOn: [] }
}
