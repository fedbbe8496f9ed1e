/** Replace in all notes. */

import { z } from 'zod'
import {
  boolean,
  int,
  object,
  string,
  stringOrNull,
  strings,
} from '../../../../src-shared/ipc/public-schema.ts'
import {
  hitPlaces,
  previewHitsMax,
  replaceLengthMax,
  titleProblems,
} from '../../../../src-shared/ipc/replace.ts'
import { rowsOn } from '../operation.ts'
import { segment, wait } from '../parameters.ts'
import { isPending, saved, unchangedQueries } from '../shared-schemas.ts'
import { within } from '../within.ts'
import { changedNote } from './assistants.ts'
import { scopeSchema } from './search.ts'

const text = string
  .max(replaceLengthMax)
  .refine((given) => given.isWellFormed(), 'has half a character')
const previewRequest = z.strictObject({
  find: text.min(1),
  replace: text,
  caseSensitive: boolean.optional(),
  wholeWord: boolean.optional(),
  regex: boolean.optional(),
  scope: scopeSchema.optional(),
})
const one = z.strictObject({ replacement: string })
const choice = one.extend({ hits: z.array(int.min(0)).max(previewHitsMax).optional() })

const hit = z.object({
  id: int,
  place: z.enum(hitPlaces),
  checked: boolean,
  line: int,
  offset: int,
  before: string,
  match: string,
  replacement: string,
  after: string,
})
const previewNote = z.object({
  id: string,
  title: string,
  notebook: stringOrNull,
  titleProblem: z.enum(titleProblems).nullable(),
  hits: z.array(hit),
})

const onReplacer = rowsOn((device) => device.replacer())

export const replaceOperations = [
  onReplacer
    .fallible('replace/preview', previewRequest, ({ scope, ...query }, replacer, caller) =>
      replacer.preview(query, scope ?? { kind: 'all' }, caller.within),
    )
    .route('POST /v1/replacements', 'Preview a replacement in all notes; changes nothing', {
      params: { within },
      output: object(() => ({ id: string, notes: z.array(previewNote) })),
    }),
  onReplacer
    .fallible('replace/apply', choice, ({ replacement, hits }, replacer, caller) =>
      replacer.replace(replacement, hits, caller.wait, caller.within),
    )
    .route('POST /v1/replacements/{replacement}/apply', 'Replace the hits of a preview', {
      params: { replacement: segment, wait, within },
      output: object(() => ({
        id: string,
        replaced: int,
        skipped: int,
        notes: strings,
        unchangedQueries,
        state: saved,
      })),
      isPending,
    }),
  onReplacer
    .call('replace/progress', one, ({ replacement }, replacer) => ({
      progress: replacer.progress(replacement),
    }))
    .route('GET /v1/replacements/{replacement}', 'Show how far a replacement has got', {
      params: { replacement: segment },
      output: object(() => ({ progress: z.object({ done: int, total: int }).nullable() })),
    }),
  onReplacer
    .fallible('replace/undo', one, ({ replacement }, replacer, caller) =>
      replacer.undo(replacement, caller.wait),
    )
    .route('POST /v1/replacements/{replacement}/undo', 'Take a replacement back', {
      params: { replacement: segment, wait },
      output: object(() => ({ id: string, notes: z.array(changedNote) })),
    }),
] as const
