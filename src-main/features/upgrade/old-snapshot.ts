/** Reads the snapshot records of release 7101224. They are framed as today's; a note's header differs. */

import { z } from 'zod'
import { parseJson } from '../../../src-shared/basics/json.ts'
import { fromUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import type { Note, Purged, Series } from '../../../src-shared/notes/replicated/note.ts'
import type { StateRecord } from '../../consensus/replica/ports.ts'
import { originToTuple } from '../../logic/replicated/command-tuple.ts'
import {
  readMember,
  readNote,
  readPurged,
  readSeries,
} from '../../logic/replicated/record-fields.ts'
import { fieldsFrom, originFrom } from './old-commands.ts'

export interface OldSnapshot {
  /** With their old chains. */
  readonly notes: Note[]
  readonly members: MemberEntry[]
  readonly purged: Purged[]
  readonly series: Series[]
}

const headerSchema = z.record(z.string(), z.unknown())
type Header = z.infer<typeof headerSchema>

/** The properties of a note that differ from today's; `readNote` checks the others. */
const oldNoteSchema = z.object({
  pinned: z.boolean(),
  rev: z.int().min(0),
  origin: z
    .object({ path: z.string(), bom: z.boolean().catch(false) })
    .nullable()
    .catch(null),
})

const kinds = ['head', 'members', 'purged', 'note', 'series'] as const
const prefixBytes = 6

/** Null if a record is unreadable or missing. Without records the snapshot is empty. */
export async function readOldSnapshot(
  records: AsyncIterable<StateRecord>,
): Promise<OldSnapshot | null> {
  const snapshot: OldSnapshot = { notes: [], members: [], purged: [], series: [] }
  let head: Header = { notes: 0, purged: 0 }
  for await (const { bytes } of records) {
    if (bytes === null) continue
    if (bytes.length < prefixBytes) return null
    const end = prefixBytes + new DataView(bytes.buffer, bytes.byteOffset).getUint32(2)
    const header = parseJson(bytes.subarray(prefixBytes, end), headerSchema)
    const kind = kinds[(bytes[1] as number) - 1]
    if (header === null || kind === undefined) return null
    if (kind === 'head') head = header
    else if (!addRecord(snapshot, kind, header, Uint8Array.from(bytes.subarray(end)))) return null
  }
  const isWhole = snapshot.notes.length === head.notes && snapshot.purged.length === head.purged
  return isWhole ? snapshot : null
}

function addRecord(
  snapshot: OldSnapshot,
  kind: Exclude<(typeof kinds)[number], 'head'>,
  header: Header,
  raw: Uint8Array,
): boolean {
  const { members, purged } = header
  switch (kind) {
    case 'members':
      return Array.isArray(members) && addAll(snapshot.members, members.map(readMember))
    case 'purged':
      return Array.isArray(purged) && addAll(snapshot.purged, purged.map(readPurged))
    case 'note':
      return addAll(snapshot.notes, [noteFrom(header, fromUtf8(raw))])
    case 'series':
      return addAll(snapshot.series, [readSeries(header, raw)])
  }
}

function addAll<T>(list: T[], items: readonly (T | null)[]): boolean {
  for (const item of items) {
    if (item === null) return false
    list.push(item)
  }
  return true
}

function noteFrom(header: Header, body: string | null): Note | null {
  const old = oldNoteSchema.safeParse(header).data
  if (body === null || old === undefined) return null
  const { notebook, receipts = [] } = header
  // The conversion of the note's history replaces this origin, if it has the imported text.
  const origin = old.origin && originToTuple(originFrom(old.origin, body, old.rev))
  return readNote({ ...header, fields: fieldsFrom(old.pinned, notebook), origin, receipts }, body)
}
