/**
 * The stored form of a rename that was made on this device. A job says what is renamed, which edits that takes (its plan), and how
 * far it has got, so that a restart can finish it. The property names are part of the file format.
 */
import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/basics/ids.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { connectionIdPattern } from '../../../../src-shared/ipc/assistants.ts'
import { notNow } from '../../requests/errors.ts'

/** Limit on the renames that wait for their plan, and on those that wait for the group. */
export const renameJobsMax = 64

export const tooManyRenames = notNow(
  message(
    'rename.too-many',
    '{count} renames are already waiting to sync. Try again when your other devices are online.',
    { count: renameJobsMax },
  ),
)

export const rewritesAttachments = notNow(
  'This would rewrite a canvas or a base that is an attachment, which could not be taken back. Ask the user to do it in Quire.',
)

export const notStored = userError(
  'stopped',
  message('rename.disk', 'Couldn’t write to the disk. Nothing was renamed.'),
)

const id = z.string().refine(isNoteId)
const names = z.object({ from: z.string(), to: z.string() })
const path = z.object({ folder: z.string(), name: z.string() })
const written = z
  .tuple([z.enum(['wiki', 'markdown', 'tag']), z.string(), z.string().nullable()])
  .readonly()
const rewrites = z
  .array(z.object({ before: written, after: written, target: id.nullable(), around: z.string() }))
  .readonly()
const replacements = z.array(z.tuple([z.string(), z.string()]).readonly()).readonly()
const heading = z.object({ words: z.string(), twins: z.number() })
const value = z.union([z.string(), z.number(), z.boolean(), z.null()])
const nameEdit = z.union([
  z.object({ kind: z.literal('title'), title: z.string().nullable() }),
  z.object({ kind: z.literal('set'), field: z.string(), value }),
])

/** The subject of a job from a file of version 1 or 2. `witness`: one note that the rename moves, with its former notebook and tags. */
const earlier = z.object({
  tag: names.optional(),
  witness: z.object({ id, filing: z.string() }).optional(),
})

/** What is renamed. The kind `earlier` is for a job from a file of version 1 or 2. */
const subject = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('notes') }),
  z.object({ kind: z.literal('heading'), id, heading, words: z.string() }),
  z.object({ kind: z.literal('file'), address: z.string(), path: z.string() }),
  names.extend({ kind: z.enum(['notebook', 'tag']) }),
  earlier.extend({ kind: z.literal('earlier') }),
])

/** A note's new path. `wishes`: the edits that give it. `rivals`: the other notes that have it. Version 3 requires them, and nothing reads them. */
const pathChange = z.object({
  id,
  from: path,
  to: path,
  wishes: z.array(nameEdit),
  rivals: z.array(id),
})

/** What changes in a note's text. It holds no offsets, so it still fits after an edit. A plan has at most one of each kind for a note. */
const repair = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['links', 'tag-undo']), id, rewrites }),
  z.object({ kind: z.enum(['heading', 'bases', 'files', 'cards']), id, replacements }),
  names.extend({ kind: z.literal('tag'), id }),
  names.extend({ kind: z.literal('earlier-tag'), id, rewrites }),
])

const plan = z.object({
  changes: z.array(pathChange).readonly(),
  repairs: z.array(repair).readonly(),
  /** The new contents of the view specs and canvases that are attachments. */
  files: z.array(z.object({ path: z.string(), baseHash: z.string(), text: z.string() })).readonly(),
})

export const earlierPlanSchema = earlier.extend({
  changes: z.array(pathChange),
  repairs: z.array(z.object({ id, rewrites })),
})

/** The part of a job that renames a notebook or a tag in the notes' fields (bulk-renames.ts). It has its job's id. */
export const renameEntrySchema = z.object({
  id: z.string(),
  what: z.enum(['notebook', 'tag']),
  from: z.string(),
  to: z.string(),
  at: z.string(),
  /** The log index of the newest rename that this device knew. */
  seen: z.number(),
  /**
   * `moving`: the moves are being queued. `waiting`: they are durable, and held back until the group is reached. `committed`: the
   * replicated state has the entry. `watching`, `moved`: a release up to 0.8.0 has left the rename to the moves, so it has no entry.
   */
  stage: z.enum(['moving', 'waiting', 'watching', 'moved', 'committed']),
  /** The log index up to which this device had the notes. */
  checked: z.number(),
  /** The new name was in use here already. Absent: a release up to 0.8.0 has stored the entry. */
  isMerge: z.boolean().optional(),
})

export const renameJobSchema = plan.extend({
  id: z.string(),
  subject,
  /** `requested`: nothing has changed. `planned`: the edits are being made. `saved`: they are in the outbox. `done`: the group has them. */
  stage: z.enum(['requested', 'planned', 'saved', 'done']),
  entry: renameEntrySchema.optional(),
  /** The assistant's connection for which the job's writes are recorded. */
  by: z.object({ id: z.string().regex(connectionIdPattern), client: z.string() }).optional(),
})

export type RenameJob = Readonly<z.infer<typeof renameJobSchema>>
export type RenameEntry = Readonly<z.infer<typeof renameEntrySchema>>
export type RenamePlan = Readonly<z.infer<typeof plan>>
export type Subject = Readonly<z.infer<typeof subject>>
export type PathChange = Readonly<z.infer<typeof pathChange>>
export type Replacements = z.infer<typeof replacements>
export type Repair = Readonly<z.infer<typeof repair>>

export const emptyPlan: RenamePlan = { changes: [], repairs: [], files: [] }

/** A job without a plan. */
export function jobOf(
  { id, what, from, to }: Pick<RenameEntry, 'id' | 'what' | 'from' | 'to'>,
  stage: RenameJob['stage'],
): RenameJob {
  return { id, subject: { kind: what, from, to }, stage, ...emptyPlan }
}
