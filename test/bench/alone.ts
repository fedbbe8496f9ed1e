/** A device whose peer is off: at rest, typing, starting, meeting the others again, importing, and changing files. Beside the previous release, or `--against`. */
import { previousRelease } from '../support/releases.ts'
import { measureBacklogs } from './alone/backlogs.ts'
import { measureFileChanges } from './alone/file-changes.ts'
import { measureImport } from './alone/import.ts'
import { measureRest } from './alone/rest.ts'
import { measureKey, measureReunion, measureStart } from './alone/versions.ts'
import { buildsBeside, chosenParts } from './speed/turns.ts'

const parts = {
  rest: measureRest,
  key: measureKey,
  start: measureStart,
  reunion: measureReunion,
  backlogs: measureBacklogs,
  import: measureImport,
  files: measureFileChanges,
}

export async function benchAlone(print: (line: object) => void): Promise<void> {
  for (const measure of chosenParts(parts))
    print(await measure(await buildsBeside(previousRelease)))
}
