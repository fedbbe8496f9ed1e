/** `npm run test:durations`: records the costs that the last runs have measured. */
import { writeFileSync } from 'node:fs'
import { costsFile, recordedCosts, updateCosts } from './costs.ts'
import { testFiles } from './files.ts'
import { readLastResults } from './last-results.ts'
import { gateTotalSeconds } from './schedule.ts'
import { gateSecondsMax } from './table.ts'

const costs = updateCosts(recordedCosts, readLastResults(), testFiles())
writeFileSync(costsFile, `${JSON.stringify(costs, null, 2)}\n`)
console.info(`Wrote ${costsFile}.`)
console.info(
  `The gate costs ${Math.round(gateTotalSeconds(costs))} of ${gateSecondsMax} processor seconds.`,
)
