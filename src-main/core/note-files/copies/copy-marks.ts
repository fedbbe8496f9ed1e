/**
 * A note records the last copy of itself that it has taken in from each phone, in the same write as the merge. That copy is the base
 * of the next one, although no version of the note may have its text.
 */
import { z } from 'zod'
import { jsonIn } from '../../../../src-shared/basics/json.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { fieldLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { misfit, readChanges, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { type Details, detailsSchema } from '../../notes/diverged/details.ts'
import type { NoteTexts } from '../reading/known-note.ts'
import { type Lineage, shortHash } from './lineage.ts'

const prefix = 'copy'

/** `changes` lead from the note's text at the mark's `rev` to this text. */
const stateSchema = z.object({
  hash: z.string(),
  changes: z.unknown().optional(),
  details: detailsSchema.optional(),
})
const markSchema = z.object({
  version: z.literal(1),
  phone: z.string(),
  savedAt: z.string(),
  log: z.string(),
  index: z.int(),
  rev: z.int(),
  shown: stateSchema,
  /** Without the unsent edits, if there were any. */
  committed: stateSchema.optional(),
})

export type CopyMark = z.infer<typeof markSchema>

interface CopyState {
  readonly text: string
  readonly details: Details
}

export interface MarkedCopy extends Pick<Lineage, 'phone' | 'savedAt' | 'log' | 'index'> {
  readonly shown: CopyState
  readonly committed?: CopyState | undefined
}

export function marksIn(fields: FieldMap): CopyMark[] {
  return Object.entries(fields).flatMap(([field, value]) =>
    field.startsWith(prefix) ? (markSchema.safeParse(jsonIn(String(value))).data ?? []) : [],
  )
}

/** Field names hold letters only. */
export function markField(phone: string): string {
  return prefix + shortHash(phone).replace(/\d/g, (digit) => 'ABCDEFGHIJ'.charAt(Number(digit)))
}

/** `merged`: the note once it has taken the copy in. What does not fit into a field is left out. */
export function markOf(
  { phone, savedAt, log, index, ...copy }: MarkedCopy,
  merged: { readonly rev: number; readonly text: string },
): FieldSetting {
  const toStored = ({ text, details }: CopyState) => ({
    hash: shortHash(text),
    changes: text === merged.text ? undefined : diff(merged.text, text),
    details,
  })
  const shown = toStored(copy.shown)
  const committed = copy.committed && toStored(copy.committed)
  const unknown = committed && { hash: committed.hash }
  const value = [
    { shown, committed },
    { shown, committed: unknown },
    { shown: { ...shown, changes: undefined }, committed: unknown },
    { shown: { hash: shown.hash }, committed: unknown },
  ]
    .map(
      (states): CopyMark => ({
        version: 1,
        phone,
        savedAt,
        log,
        index,
        rev: merged.rev,
        ...states,
      }),
    )
    .map((mark) => JSON.stringify(mark))
    .find(({ length }) => length <= fieldLengthMax)
  return { field: markField(phone), value: value ?? null }
}

/** The text of a marked copy; null if it cannot be rebuilt. */
export async function markedText(
  id: string,
  rev: number,
  state: CopyMark['shown'],
  texts: NoteTexts,
): Promise<string | null> {
  const changes = readChanges(state.changes)
  // A pending merge has no revision yet.
  for (const merged of [await texts.version(id, rev), await texts.text(id)]) {
    if (merged === null) continue
    const text = changes && misfit(changes, merged) === null ? splice(merged, changes) : merged
    if (shortHash(text) === state.hash) return text
  }
  return null
}
