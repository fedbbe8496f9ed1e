/** What a phone's zip says about the past of a note, so that an import finds the last version that both sides hold. */
import { z } from 'zod'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { detailsSchema } from '../../notes/diverged/details.ts'

const count = z.int().min(0)
const short = z.string().max(64)
const versionSchema = z.object({ at: short, length: count, hash: short })

export const lineageSchema = z.object({
  phone: short,
  savedAt: short,
  /** The group whose log the phone followed; "" if unknown. */
  log: short,
  /** Of the committed note; 0 and "" without one. */
  index: count,
  chain: short,
  /** Each author's last command in the committed note. A compacted log still has these. */
  seen: z.record(short, z.object({ seq: count, at: short })),
  /** The time of each author's last unsent command. */
  unsent: z.record(short, short),
  /** Newest first. For a group whose history has other authors, or none in common. */
  versions: z.array(versionSchema),
  /** The `savedAt` of the copies that the committed note has taken in. */
  holds: z.array(short),
  /** What the unsent edits were made on. Their text is the entry's `base`. */
  before: detailsSchema.optional(),
})

export type Lineage = z.infer<typeof lineageSchema>

/** Names a text without holding it. */
export type Fingerprint = z.infer<typeof versionSchema>

export function shortHash(text: string): string {
  return textHash(text).slice(0, 16)
}

export function fingerprintOf(text: string, at: string): Fingerprint {
  return { at, length: text.length, hash: shortHash(text) }
}

/** Of a note that says nothing about its past. Its phone is unknown, so only the same text counts as the same copy. */
export function bareLineage(hash: string, savedAt: string): Lineage {
  const past = { seen: {}, unsent: {}, versions: [], holds: [] }
  return { phone: hash, savedAt, log: '', index: 0, chain: '', ...past }
}
