/** `npm run test:durations`: writes the last measured durations to durations.json, which orders the files and balances the shards. */
import { writeFileSync } from 'node:fs'
import { suiteOf, testFiles } from './files.ts'
import { readLastResults } from './last-results.ts'
import { durationsFile, expectedSeconds } from './schedule.ts'

/** Shorter files of the quick suite are not listed. */
const secondsMin = 2

const complete = readLastResults().filter(
  ({ passed, failures }) => passed > 0 && failures.length === 0,
)
const measured = new Map(complete.map(({ file, ms }) => [file, ms / 1000]))
const durations: Record<string, number> = {}
for (const file of testFiles()) {
  const seconds = measured.get(file) ?? expectedSeconds(file)
  if (seconds >= secondsMin || suiteOf(file) === 'slow') durations[file] = Math.ceil(seconds)
}
writeFileSync(durationsFile, `${JSON.stringify(durations, null, 2)}\n`)
console.info(`Wrote ${Object.keys(durations).length} durations to ${durationsFile}.`)
