import { projectFiles } from '../support/project-files.ts'
import { isGenerated } from './generated.ts'
import { background, foreground, suites } from './table.ts'

type Suite = keyof typeof suites
/** While Vitest and Playwright take turns, the files that only compute have a Vitest of their own. */
export type Lane = 'foreground' | 'background'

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

export function filesOf(suite: Suite): string[] {
  return testFiles().filter((file) => suiteOf(file) === suite)
}

/** What each value of `QUIRE_SUITE` runs. */
const selections: Record<string, (file: string) => boolean> = {
  quick: (file) => suiteOf(file) === 'quick',
  gate: (file) => suiteOf(file) === 'gate',
  // What the gate leaves out, and what it runs only small or with fixed seeds.
  sweep: (file) => suiteOf(file) === 'sweep' || isGenerated(file),
  wine: (file) =>
    !isBrowserTest(file) &&
    (suiteOf(file) === 'quick' || file === 'test/entry/launch/package.test.ts'),
  vitest: (file) => !isBrowserTest(file),
}

/** The files that the runner has chosen. Started directly, Vitest and Playwright run any file. */
export function filesOfRun(env: NodeJS.ProcessEnv = process.env): string[] {
  const { QUIRE_SUITE: suite, QUIRE_LANE: lane } = env
  if (!suite) return testFiles()
  if (!Object.hasOwn(selections, suite)) throw new Error(`There is no suite ${suite}.`)
  const files = testFiles().filter(selections[suite])
  return lane ? files.filter((file) => mayRunInBackground(file) === (lane === 'background')) : files
}
