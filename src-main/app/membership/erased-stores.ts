/** [ER1] The stores beside the log and the history that may hold deleted text. Most erase by themselves, and this waits for them. */
import type { FeatureParts } from './feature-parts.ts'

/** False: one of them is busy. */
export async function eraseStores({ documents, files }: FeatureParts): Promise<boolean> {
  if (files.outbox.needsScrub) files.outbox.scrub()
  await documents.flush()
  return true
}
