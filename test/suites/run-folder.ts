/** The runner gives Vitest and Playwright their files in a temporary folder, and their reporters leave the results there. */
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { testFiles } from './files.ts'
import { type Reading, shareProcessorTime, watchProcessorTime } from './processor-time.ts'
import { root, run } from './programs.ts'
import { type FileResult, formatProgress } from './results.ts'

const filesName = 'files.json'
const resultsName = 'results.jsonl'

export interface ProgramRun {
  /** By its exit code. */
  readonly hasSucceeded: boolean
  readonly results: readonly FileResult[]
}

export async function runFiles(
  program: readonly string[],
  files: readonly string[],
  env: NodeJS.ProcessEnv,
  runProgram = run,
): Promise<ProgramRun> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-run-'))
  try {
    writeFileSync(join(folder, filesName), JSON.stringify(files))
    writeFileSync(join(folder, resultsName), '')
    let stopWatching = (): Reading[] => []
    const hasSucceeded = await runProgram(program, { ...env, QUIRE_RUN: folder }, (pid) => {
      stopWatching = watchProcessorTime(pid)
    })
    const readings = stopWatching()
    const lines = readFileSync(join(folder, resultsName), 'utf8').split('\n').slice(0, -1)
    return {
      hasSucceeded,
      results: withCosts(
        lines.map((line) => JSON.parse(line)),
        readings,
      ),
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function withCosts(results: readonly FileResult[], readings: readonly Reading[]): FileResult[] {
  const shares = shareProcessorTime(
    readings,
    results.map(({ spans = [] }) => spans),
  )
  return results.map(({ spans, ...result }, at) =>
    spans === undefined || readings.length === 0
      ? result
      : { ...result, processorMs: Math.round(shares[at]) },
  )
}

/** The files that the runner has chosen. Started directly, Vitest and Playwright run any file. */
export function filesOfRun(): string[] {
  const folder = process.env.QUIRE_RUN
  return folder ? JSON.parse(readFileSync(join(folder, filesName), 'utf8')) : testFiles()
}

/** Prints a file's line, and hands its result to the runner. */
export function reportResult(result: FileResult, progress = ''): void {
  console.info(formatProgress(result, progress))
  const folder = process.env.QUIRE_RUN
  if (folder) appendFileSync(join(folder, resultsName), `${JSON.stringify(result)}\n`)
}

export function projectPath(absolutePath: string): string {
  return relative(root, absolutePath).replaceAll('\\', '/')
}
