/** The stored form of what the mirror knows about one path. */

import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { commonEnd, commonStart } from '../../../src-shared/merging/common-ends.ts'
import { mirrorDir } from '../../core/data-dir/layout.ts'
import type { ChangedLink } from '../../core/note-files/export-links.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import {
  decodeJsonFile,
  encodeJsonFile,
  type JsonFile,
  NewerFile,
} from '../../storage/disk/json-file.ts'

export interface Content {
  /** SHA-256 of the file's bytes. */
  readonly hash: string
  /** Size and time of the file: while they stay, it is not read. */
  readonly stamp: string
  /** To know a note's file again after a move. */
  readonly inode?: string | null | undefined
  /** Null: an attachment. */
  readonly noteId: NoteId | null
  /** The attachment that stays at this path, because another program put it there. For a note: the attachment that it was here. */
  readonly address?: string | undefined
}

/** The note text that corresponds to a file. It is the base when another program's change is merged. */
export interface Base {
  readonly text: string
  readonly links: readonly ChangedLink[]
}

export interface Entry extends Content {
  /** Null for an attachment, and after the text was deleted from the history. */
  readonly base: Base | null
  /** When it was recorded, in ms since 1970. */
  readonly at: number
  /** Another program wrote it. */
  readonly isRead?: boolean | undefined
  /** The first revision that the note's history had then, if earlier ones were deleted. */
  readonly historyFrom?: number | undefined
}

export interface PastEntry extends Entry {
  /** When it stopped being at the path. */
  readonly until: number
  /** The entries just before it were dropped. */
  readonly hasGap?: boolean | undefined
  /** Quire took the file away. */
  readonly isRemoved?: boolean | undefined
}

export interface MirrorRecord {
  readonly path: string
  /** Null: a former path. */
  readonly now: Entry | null
  /** Oldest first. */
  readonly past: readonly PastEntry[]
  /** [I2] `now` was staged, and may not be in place. A replacement's predecessor is the last of `past`. */
  readonly staged?: 'new' | 'replacement' | undefined
}

const links = z.array(z.tuple([z.string(), z.string()]))
const content = z.object({
  hash: z.string(),
  stamp: z.string(),
  noteId: z.string().refine(isNoteId).nullable(),
})
const entry1 = content.extend({ base: z.object({ text: z.string(), links }).nullable() })
const entry2 = entry1.extend({
  inode: z.string().nullable().optional(),
  address: z.string().optional(),
  at: z.number(),
  isRead: z.boolean().optional(),
  historyFrom: z.number().optional(),
})
const pastEntry = entry2.extend({
  /** The text lacks the start and the end that it shares with the next newer one. These are their lengths. */
  shared: z.tuple([z.number(), z.number()]),
  until: z.number(),
  hasGap: z.boolean().optional(),
  isRemoved: z.boolean().optional(),
})
const record1 = z.object({
  version: z.literal(1),
  path: z.string(),
  now: entry1,
  before: entry1.nullable(),
})
const record2 = z.object({
  version: z.literal(2),
  path: z.string(),
  now: entry2.nullable(),
  past: z.array(pastEntry),
  staged: z.enum(['new', 'replacement']).optional(),
})

export const recordFiles: JsonFile<z.infer<typeof record1 | typeof record2>, object> = {
  path: `${mirrorDir}/*.record`,
  version: 2,
  schema: record2,
  migrations: { 1: record1 },
}

export function encodeRecord({ past, ...record }: MirrorRecord): Uint8Array {
  let newer = record.now?.base?.text ?? ''
  const stored = past.toReversed().map((entry) => {
    if (entry.base === null) return { ...entry, shared: [0, 0] }
    const { text } = entry.base
    // JSON keeps half a surrogate pair, so a cut may fall anywhere.
    const start = commonStart(text, newer)
    const end = commonEnd(text, newer, Math.min(text.length, newer.length) - start)
    newer = text
    const base = { ...entry.base, text: text.slice(start, text.length - end) }
    return { ...entry, base, shared: [start, end] }
  })
  return encodeJsonFile(recordFiles, { ...record, past: stored.reverse() })
}

/** Null: it is missing or damaged. Throws `NewerFile`. `now`: version 1 has no times, and its entries count as recorded then. */
export function decodeRecord(bytes: Uint8Array | null, now: number): MirrorRecord | null {
  const read = decodeJsonFile(recordFiles, bytes ?? new Uint8Array())
  if (!read.ok && read.error.kind === 'newer') throw new NewerFile(read.error)
  if (!read.ok) return null
  const stored = read.value
  const { path } = stored
  if (stored.version === 1) {
    const past = stored.before === null ? [] : [{ ...stored.before, at: now - 1, until: now }]
    return {
      path,
      now: { ...stored.now, at: now },
      past,
      staged: past.length > 0 ? 'replacement' : 'new',
    }
  }
  let newer = stored.now?.base?.text ?? ''
  const past = stored.past.toReversed().map(({ shared: [start, end], ...entry }) => {
    if (entry.base === null) return entry
    newer = newer.slice(0, start) + entry.base.text + newer.slice(newer.length - end)
    return { ...entry, base: { ...entry.base, text: newer } }
  })
  return { path, now: stored.now, past: past.reverse(), staged: stored.staged }
}

/** A key for a path that does not reveal the path. */
export function keyOf(path: string): string {
  return sha256(path).slice(0, 24)
}
