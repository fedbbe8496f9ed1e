/** The last result of each test file, from whichever run included it. Playwright empties `test-results`, so they are in `.data`. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from './programs.ts'
import type { FileResult } from './results.ts'

const defaultPath = join(root, '.data/test-results.json')

/** Empty before the first run, and if the file is damaged. */
export function readLastResults(path = defaultPath): FileResult[] {
  try {
    return JSON.parse(readFileSync(path, 'utf8'))
  } catch {
    return []
  }
}

export function saveResults(results: readonly FileResult[], path = defaultPath): void {
  const byFile = new Map([...readLastResults(path), ...results].map((each) => [each.file, each]))
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, JSON.stringify([...byFile.values()], null, 2))
}

/** Those of the files that failed in their last run. */
export function filterFailed(files: readonly string[], path = defaultPath): string[] {
  const failed = readLastResults(path).filter(({ failures }) => failures.length > 0)
  return files.filter((file) => failed.some((result) => result.file === file))
}
