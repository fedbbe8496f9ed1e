/** A note without its text, as a JSON array: a start parses tens of thousands, and names of fields would be a third of them. */
import { type EvictedNote, shared } from '../../../src-shared/notes/evicted-text.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import type { LastSeq, Origin } from '../../../src-shared/notes/replicated/note.ts'

export type Row = ReturnType<typeof rowOf>

/** A time that equals `createdAt` is stored as 0, and shares its string in memory. */
export function rowOf(note: EvictedNote) {
  const { id, rev, index, chain, title, tags, fields, trashed, createdAt, body, origin } = note
  const time = (at: string) => (at === createdAt ? 0 : at)
  const seqs = Object.entries(note.seqs).map(
    ([client, last]) => [client, last.seq, time(last.at), last.rev, last.index] as const,
  )
  return [
    ...([id, rev, index, chain, title, tags, fields, trashed, createdAt] as const),
    ...([time(note.updatedAt), origin && originRow(origin), seqs, note.conflicts] as const),
    ...([note.historyStart ?? null, note.recent.length, body.length] as const),
    ...([body.head.title, body.head.preview, body.propertyTags, body.fileLinks] as const),
    body.isEditedInTrash ? 1 : 0,
  ] as const
}

function originRow({ path, bom, imported: { source, text, rev, changes } }: Origin) {
  return [path, bom, source, text, rev, changes === undefined ? 0 : changes] as const
}

/** Reads by position, because destructuring an array takes several times as long until it is compiled. */
export function noteOfRow(row: Row, knownFields = new Map<string, FieldMap>()): EvictedNote {
  const createdAt = row[8]
  const updatedAt = row[9] || createdAt
  const seqs: Record<string, LastSeq> = {}
  for (const last of row[11]) {
    const at = last[2] === updatedAt ? updatedAt : last[2] || createdAt
    seqs[last[0]] = { seq: last[1], at, rev: last[3], index: last[4] }
  }
  const note: EvictedNote = {
    id: row[0],
    rev: row[1],
    index: row[2],
    chain: row[3],
    title: row[4],
    tags: shared.list(row[5]),
    fields: internFields(row[6], knownFields),
    trashed: row[7],
    createdAt,
    updatedAt,
    origin: row[10] && originOfRow(row[10]),
    seqs,
    conflicts: shared.list(row[12]),
    recent: shared.count(row[14]),
    body: {
      length: row[15],
      head: { title: row[16], preview: row[17] },
      propertyTags: shared.list(row[18]),
      fileLinks: shared.list(row[19]),
      ...(row[20] === 1 && { isEditedInTrash: true }),
    },
  }
  return row[13] === null ? note : { ...note, historyStart: row[13] }
}

/** Most notes of a notebook have equal fields. One object for them also shares what is cached for it, as by `fieldsWithDefaults`. */
function internFields(fields: FieldMap, known: Map<string, FieldMap>): FieldMap {
  const key = JSON.stringify(fields)
  const found = known.get(key)
  if (found === undefined) known.set(key, fields)
  return found ?? fields
}

function originOfRow(row: ReturnType<typeof originRow>): Origin {
  const imported = { source: row[2], text: row[3], rev: row[4] }
  return {
    path: row[0],
    bom: row[1],
    imported: row[5] === 0 ? imported : { ...imported, changes: row[5] },
  }
}
