/** What one connection has changed in one note, and its stored form. */

import { z } from 'zod'
import { undoResults } from '../../../src-shared/ipc/assistants.ts'
import { someFields } from '../../../src-shared/ipc/schemas.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import {
  type Changes,
  lengthAfter,
  lengthBefore,
  parseChanges,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { assistantsDir } from '../../core/data-dir/layout.ts'
import type { NoteChange } from '../../core/notes/writes/recorder.ts'
import { aspectsBetween, type Content, contentIn } from '../../core/undoing/contents.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'

export interface Step {
  readonly before: Content
  readonly after: Content
}

/** `changes` lead to its text from that of the state before it, and for the first state from the empty text. */
const state = z.object({
  changes: z.custom<Changes>((value) => parseChanges(value) !== null),
  title: z.string().nullable(),
  isRenamed: z.boolean(),
  tags: z.array(z.string()).readonly(),
  trashed: z.boolean(),
  updatedAt: z.string(),
  ...someFields,
})
type State = z.infer<typeof state>

const schema = z.object({
  /** Random. The note remembers it together with the undo. */
  token: z.string(),
  client: z.string(),
  since: z.string(),
  at: z.string(),
  /** The note's committed revision and log index before the first step, in the group of `device`; 0: it had none. */
  rev: z.int().min(0),
  index: z.int().min(0),
  device: z.string(),
  /** The first step is the creation. It has the new note on both sides. */
  isCreated: z.boolean(),
  undo: z.enum(undoResults).nullable(),
  /** `at` is also the time of the step's commands. */
  steps: z.array(z.object({ at: z.string(), before: state, after: state })).min(1),
})

export type NoteRecord = Readonly<z.infer<typeof schema>>

/** Named by the ids of the connection and the note. */
export const recordFile: JsonFile<NoteRecord> = {
  path: `${assistantsDir}/*.json`,
  version: 1,
  schema: schema.refine((record) => isChain(changesIn(record))),
}

/** Null: nothing changes that a person would see. */
export function stepOf(change: NoteChange): Step | null {
  const before = contentIn(change.before ?? change.after)
  const after = contentIn(change.after)
  if (before === null || after === null) return null
  return change.before !== null && areAlike(before, after) ? null : { before, after }
}

function areAlike(one: Content, other: Content): boolean {
  return one.trashed === other.trashed && aspectsBetween(one, other).length === 0
}

export function withStep(record: NoteRecord, { before, after }: Step, at: string): NoteRecord {
  const last = changesIn(record).reduce(splice, '')
  const step = { at, before: stateOf(before, last), after: stateOf(after, before.text) }
  return { ...record, at, steps: [...record.steps, step] }
}

/**
 * The steps, oldest first. Those with no other change between them are joined, so that what the assistant took back itself counts as
 * untouched. A creation stays apart.
 */
export function runsOf(record: NoteRecord): readonly Step[] {
  const runs: Step[] = []
  for (const [index, step] of record.steps.entries()) {
    const last = runs.at(-1)
    const before = contentOfState(step.before, last?.after.text ?? '')
    const after = contentOfState(step.after, before.text)
    const followsCreation = record.isCreated && index === 1
    if (last === undefined || followsCreation || !areAlike(last.after, before))
      runs.push({ before, after })
    else runs[runs.length - 1] = { before: last.before, after }
  }
  return runs
}

/** Without the last step if the note is as it was before that: a kill prevented the step, or a person took it back. */
export function withoutUnmade(record: NoteRecord, now: Content): NoteRecord {
  const last = record.steps.at(-1)
  if (last === undefined || record.steps.length === 1) return record
  const earlier = { ...record, steps: record.steps.slice(0, -1) }
  const before = contentOfState(last.before, changesIn(earlier).reduce(splice, ''))
  return areAlike(before, now) ? earlier : record
}

function stateOf({ text, ...metadata }: Content, previous: string): State {
  return { changes: diff(previous, text), ...metadata }
}

function contentOfState({ changes, ...metadata }: State, previous: string): Content {
  return { ...metadata, ...fieldsWithDefaults(metadata), text: splice(previous, changes) }
}

function changesIn({ steps }: NoteRecord): readonly Changes[] {
  return steps.flatMap(({ before, after }) => [before.changes, after.changes])
}

function isChain(all: readonly Changes[]): boolean {
  return all.every((changes, index) => lengthBefore(changes) === lengthAfter(all[index - 1] ?? []))
}
