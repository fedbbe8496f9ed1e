/** An undo gives a rewritten link its former spelling, which another note may have taken since. Such a link keeps its target. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { rewritesIn } from '../../logic/edits/rewrites/records.ts'
import { pairLinks } from './anchors.ts'
import { pinsOfAllLinks, readSites } from './inference.ts'
import type { Memory } from './memory.ts'
import { NameView } from './name-view.ts'
import type { Pin } from './pins.ts'
import { opens } from './targets.ts'

/** Call before the undo. Only for the notes in which Quire has rewritten something. */
export async function targetsBeforeUndo(
  memory: Memory,
  ids: readonly NoteId[],
): Promise<ReadonlyMap<NoteId, readonly Pin[]>> {
  const { index, notes, slices } = memory.ports
  await index.waitForNames()
  const targets = new Map<NoteId, readonly Pin[]>()
  const slice = slices()
  for (const id of ids) {
    if (rewritesIn(notes.note(id)?.fields).length > 0)
      targets.set(id, await pinsOfAllLinks(memory, id))
    await slice()
  }
  return targets
}

/** Call after it. Pins each link whose rewrite was taken back, if it misses its target now. */
export async function pinUndoneRewrites(
  memory: Memory,
  targets: ReadonlyMap<NoteId, readonly Pin[]>,
): Promise<void> {
  const { ports } = memory
  await ports.index.waitForNames()
  const slice = ports.slices()
  for (const [id, earlier] of targets) {
    const { sites } = await readSites(ports, id)
    const { isRewrite, nextRank: rank } = memory.pinsOf(id)
    const view = new NameView(ports)
    const pairs = pairLinks(earlier, sites, (rewritten, former) => isRewrite(former, rewritten))
    const missing = [...pairs].flatMap(([{ link, mark, around }, { mark: rewritten, target }]) => {
      if (mark === rewritten || target === null) return []
      return opens(ports, view.meaningWithTrash(id, link), target)
        ? []
        : { mark, around, target, rank }
    })
    if (missing.length > 0) memory.addPins(id, missing)
    await slice()
  }
}
