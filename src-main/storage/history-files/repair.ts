/** [H21] Repairs a note's file before anything is appended to it. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { encodeFrames } from './frames.ts'
import type { FileState } from './history-file.ts'
import type { HistoryFiles } from './history-files.ts'
import { type LoggedSteps, type Repair, repairedFrames, withLoggedSteps } from './salvage.ts'
import { following } from './waiting-steps.ts'

/** Does nothing to a sound file. Returns whether it was damaged, and now lacks commands. Rejects as the disk does. */
export async function repairFile(
  files: HistoryFiles,
  id: NoteId,
  repair: Repair,
  loggedSteps?: LoggedSteps,
): Promise<boolean> {
  const state = await files.state(id)
  if (!state.isTorn) return false
  if (isInterrupted(state, repair)) {
    await files.dropUnfinished(id)
    return false
  }
  const salvaged = await files.salvage(id)
  // A start is still replaying the log, which will bring the commands.
  if (repair.steps.length === 0 && salvaged.walk.index > repair.goal.index) return false
  // First, so that a full disk costs no reading of the log.
  await files.keepIfDamaged(id)
  let frames = repairedFrames(salvaged, repair)
  const hasGap = (): boolean => frames.some(({ kind }) => kind === 'gap')
  if (hasGap() && loggedSteps !== undefined)
    frames = repairedFrames(salvaged, withLoggedSteps(repair, await loggedSteps(id)))
  await files.replace(id, frames)
  return hasGap()
}

/** Appends the logged commands to a sound file that ends before `goal`, as one does that was cut or removed. */
export async function completeFile(
  files: HistoryFiles,
  id: NoteId,
  goal: Repair['goal'],
  loggedSteps: LoggedSteps,
): Promise<void> {
  const state = await files.state(id)
  if (state.isTorn || state.walk.index >= goal.index) return
  const { steps } = withLoggedSteps({ goal, steps: [] }, await loggedSteps(id))
  const { frames, walk } = following(state.walk, steps, null)
  await files.append(id, state, { bytes: encodeFrames(frames), walk })
}

/**
 * Whether the commands at hand continue the valid prefix. Whatever follows it then holds no other command. A power cut leaves such an
 * end, and a copy of that file would keep versions that the user deletes later.
 */
function isInterrupted({ walk }: FileState, { steps }: Repair): boolean {
  return steps.some(({ before }) => before.chain === walk.chain)
}
