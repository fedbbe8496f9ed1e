import { isSoleUserOfContents } from '../../core/data-dir/copies.ts'
import { Eraser, type NotErased } from '../../core/erasing/eraser.ts'
import { LogScrubber, scrubbedFile } from '../../core/erasing/log-scrubber.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'
import { eraseStores, type StoreParts, stores } from './stores.ts'

export const memberScrubbedFile = scrubbedFile('identity/scrubbed.json')

/** A store that takes longer counts as busy, such as a mirror on a network drive that hangs. */
export const storesMsMax = 120_000

export function createEraser(parts: FeatureParts & GroupParts): Eraser {
  const { clock, disk, log } = parts.options
  const scrubber = new LogScrubber({
    ...parts,
    disk,
    file: memberScrubbedFile,
    journal: parts.files.journal,
    hasSecondCopy: true,
  })
  const blocker = (): NotErased | null => {
    const { failure } = parts.self
    if (failure === null) return null
    return ['full', 'read-only'].includes(failure.kind) ? 'no-room' : 'stopped'
  }
  return new Eraser({ clock, log, scrubber, blocker, eraseStores: () => eraseAll(parts) })
}

/** [ER1] Erases the stores of the membership and of the device, or waits until they have. False: one of them is busy. Rejects as the disk does. */
async function eraseAll(parts: StoreParts): Promise<boolean> {
  const { conditions, options } = parts
  const isSoleUser = () => isSoleUserOfContents(options.disk)
  let isOver = false
  const erasing = Promise.all([
    ...stores.map(({ whenErased }) => whenErased?.(parts, isSoleUser)),
    eraseStores(parts),
    options.events.erasing?.(),
  ]).finally(() => {
    isOver = true
    conditions.check()
  })
  erasing.catch(() => undefined) // nobody may be waiting by then
  // A close ends the wait. It must: in a change of groups, the device's stores wait for that close.
  return (await conditions.until(() => isOver, storesMsMax)) && !(await erasing).includes(false)
}
