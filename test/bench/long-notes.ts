/** How long other calls wait while a note of nearly 8 MiB is written. They should wait 100 ms at most. */
import { longNote } from './editing/long-note.ts'
import { builds, inTurns } from './speed/turns.ts'

export async function benchLongNotes(print: (line: object) => void): Promise<void> {
  print(await inTurns(builds(), async (build) => (await longNote(8_000_000, build)).waits))
}
