/** [ER1] The stores beside the log and the history that may hold deleted text. Most erase by themselves, and this waits for them. */
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'

/** A store that takes longer counts as busy, such as a mirror on a network drive that hangs. */
export const storesMsMax = 120_000

/** False: one of them is busy. Rejects as the disk does. */
export async function eraseStores(parts: FeatureParts & GroupParts): Promise<boolean> {
  const { conditions } = parts
  let isOver = false
  const erasing = eraseEach(parts).finally(() => {
    isOver = true
    conditions.check()
  })
  erasing.catch(() => undefined) // nobody may be waiting by then
  // A close ends the wait. It must: in a change of groups, the device's stores wait for that close.
  return (await conditions.until(() => isOver, storesMsMax)) && erasing
}

async function eraseEach(parts: FeatureParts & GroupParts): Promise<boolean> {
  const { documents, files, saver, derived, attachments, pdfs, overwritten, options } = parts
  const results = await Promise.all([
    documents.flush().then(() => files.outbox.scrubNow()),
    files.store.flush(),
    saver.whenErased(),
    derived.eraseDeleted(),
    attachments.purges.eraseDeleted(),
    pdfs.eraseDeleted(),
    overwritten.eraseDeleted(),
    parts.keptNotes.eraseDeleted(parts.machine.state),
    parts.links.keeper.eraseDeleted(),
    options.events.erasing?.(),
  ])
  return !results.includes(false)
}
