/** The last results of each test file, from whichever run included it. Playwright empties `test-results`, so they are in `.data`. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from './programs.ts'
import type { FileResult } from './results.ts'
import type { Settings } from './settings.ts'

export interface StoredResult extends FileResult {
  readonly settings?: Settings
}

export function resultsPath(checkout = root): string {
  return join(checkout, '.data/test-results.json')
}

/** Oldest first. Empty before the first run, and if the file is damaged. */
export function readLastResults(path = resultsPath()): StoredResult[] {
  try {
    return JSON.parse(readFileSync(path, 'utf8'))
  } catch {
    return []
  }
}

/** A pass replaces a failure only if it had the same settings: other seeds say nothing about it. */
export function saveResults(results: readonly StoredResult[], path = resultsPath()): void {
  const keyOf = ({ file, settings = {} }: StoredResult) => JSON.stringify([file, settings])
  const sizeOf = ({ file, settings }: StoredResult) => JSON.stringify([file, settings?.QUIRE_SCALE])
  const repeated = new Set(results.map(keyOf))
  const measured = new Set(results.map(sizeOf))
  const kept = readLastResults(path).filter((old) =>
    old.failures.length > 0 ? !repeated.has(keyOf(old)) : !measured.has(sizeOf(old)),
  )
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, JSON.stringify([...kept, ...results], null, 2))
}

/** The runs that repeat the failures of these files: one for each set of settings. */
export function failedRuns(
  files: readonly string[],
  path = resultsPath(),
): { files: string[]; settings: Settings }[] {
  const runs = new Map<string, { files: string[]; settings: Settings }>()
  for (const { file, failures, settings = {} } of readLastResults(path)) {
    if (failures.length === 0 || !files.includes(file)) continue
    const key = JSON.stringify(settings)
    runs.set(key, { files: [...(runs.get(key)?.files ?? []), file], settings })
  }
  return [...runs.values()]
}
