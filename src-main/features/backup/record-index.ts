/** The index of a backup: a second copy of its manifest, and the offset and hash of each record, so that only damaged records are lost. */
import { join } from 'node:path'
import { z } from 'zod'
import type { ShownNote } from '../../logic/edits/shown-note.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import type { Cipher } from './age.ts'
import { count, hash, type Manifest, manifestSchema, readChecked } from './manifest.ts'
import { recordKinds } from './records.ts'
import { inSlices } from './slices.ts'

const entrySchema = z.object({
  kind: z.enum(recordKinds),
  /** Of the record's payload. */
  from: count,
  length: count,
  hash,
  /** The note that the record belongs to. */
  id: z.string().optional(),
  title: z.string().optional(),
  /** Proves a note that is rebuilt from its history. */
  contentHash: hash.optional(),
  /** The payload again, if it belongs to no note: the names of the attachments, for example. */
  copy: z.base64().optional(),
})
const schema = z.object({ manifest: manifestSchema, records: z.array(z.unknown()) })

export type IndexEntry = z.infer<typeof entrySchema>

export interface RecordIndex {
  readonly manifest: Manifest
  readonly records: readonly IndexEntry[]
}

export function contentHashOf(note: Omit<ShownNote, 'purged'>): string {
  const { title, text, tags, fields, trashed } = note
  return sha256(JSON.stringify([title, text, tags, Object.entries(fields).sort(), trashed]))
}

export function indexFileOf(isEncrypted: boolean): string {
  return isEncrypted ? 'index.age' : 'index.json'
}

/** Null: it is missing or damaged. */
export async function readIndex(path: string, cipher: Cipher | null): Promise<RecordIndex | null> {
  const content = await readChecked(join(path, indexFileOf(cipher !== null)), cipher)
  const index = schema.safeParse(content).data
  if (index === undefined) return null
  const records: IndexEntry[] = []
  for await (const record of inSlices(index.records)) {
    const entry = entrySchema.safeParse(record).data
    if (entry === undefined) return null
    records.push(entry)
  }
  return { manifest: index.manifest, records }
}
