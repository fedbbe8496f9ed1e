/**
 * Divides the reading of an export into steps, so that the device knows which file its reader was at when it had to be ended. A
 * reader does one job at a time, so the watcher belongs to the process.
 */
import type { Reason } from '../../core/note-files/reading/report-lines.ts'
import { Unreadable } from './importer.ts'

/** The step would exceed a limit, or did so in an earlier attempt. */
export class StepRefused extends Unreadable {}

/** Resolves to the reason why the step must not be taken, or to null. */
type StepWatcher = (path: string) => Promise<Reason | null>

let watcher: StepWatcher = async () => null

export function watchSteps(next: StepWatcher): void {
  watcher = next
}

/** Call before work whose cost depends on the content of this file or note. Rejects with `StepRefused`. */
export async function beginStep(path: string): Promise<void> {
  const refusal = await watcher(path)
  if (refusal !== null) throw new StepRefused(refusal)
}
