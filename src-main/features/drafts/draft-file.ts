import { z } from 'zod'
import { type Draft, draftLengthMax } from '../../../src-shared/ipc/drafts.ts'
import { noteIdSchema } from '../../../src-shared/ipc/schemas.ts'
import { draftsDir } from '../../core/data-dir/layout.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'

const text = z.string().max(draftLengthMax)

const field = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('title'), line: text.nullable() }),
  z.object({ kind: z.literal('tag') }),
  z.object({ kind: z.literal('property-name'), name: text }),
  z.object({
    kind: z.literal('property-value'),
    name: text,
    type: z.enum(['text', 'number', 'local-time']),
  }),
  z.object({ kind: z.literal('property-items'), name: text, replaced: z.array(text).readonly() }),
  z.object({ kind: z.literal('card'), before: text, after: text, notebook: text.nullable() }),
  z.object({ kind: z.literal('other'), label: text }),
])

export const draftSchema = z.object({
  id: noteIdSchema,
  note: noteIdSchema.nullable(),
  field,
  text,
  error: text.nullable(),
})

/** Named by the draft's id. */
export const draftFile: JsonFile<Draft> = {
  path: `${draftsDir}/*.json`,
  version: 1,
  schema: draftSchema,
}
