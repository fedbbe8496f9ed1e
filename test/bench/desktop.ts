/** The desktop app on real Electron. `--part NAME` runs one part. */
import { desktopSkipReason } from '../entry/shell/support/runtime.ts'
import { measureActivities, measureImport, measureReplace } from './desktop/activities.ts'
import { measureCollections } from './desktop/collections.ts'
import { measureStarts } from './desktop/start.ts'
import { chosenParts } from './speed/turns.ts'

export async function benchDesktop(print: (line: object) => void): Promise<void> {
  const skipped = desktopSkipReason()
  if (skipped !== null) return print({ skipped })
  const parts = {
    start: measureStarts,
    collections: measureCollections,
    activities: measureActivities,
    import: measureImport,
    replace: measureReplace,
  }
  for (const measure of chosenParts(parts)) await measure(print)
}
