/** Views over the notes' properties. All wait until the link index is current, and leave out the trash. */

import { z } from 'zod'
import {
  int,
  object,
  string,
  stringOrNull,
  strings,
} from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema } from '../../../../src-shared/ipc/schemas.ts'
import { rowsPerRequestMax, viewLanguages } from '../../../../src-shared/ipc/views.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import type { NotesDevice } from '../../../app/guest/notes-device.ts'
import { guestRowsOn, route } from '../operation.ts'
import { within } from '../within.ts'

const count = int.min(0)
const language = z.enum(viewLanguages)
const request = z.strictObject({
  // Its limit is reported like any other fault of a view spec.
  source: string,
  language: z.enum([...viewLanguages, 'inline']).optional(),
  view: z.union([string, count]).optional(),
  this: z
    .union([z.strictObject({ note: noteIdSchema }), z.strictObject({ file: string })])
    .optional(),
  search: string.max(queryLengthMax).optional(),
})
const page = request.extend({
  offset: count,
  limit: count.max(rowsPerRequestMax),
  locate: string.optional(),
  // For a view that is printed or shared.
  withoutComments: z.boolean().optional(),
})
const rows = request.extend({ ids: z.array(noteIdSchema).max(rowsPerRequestMax) })
const prefill = request.extend({
  group: z.union([count, string]).optional(),
})

const plainView = object(() => {
  const value = z
    .custom<object | string | number | boolean | null>()
    .meta({ type: ['object', 'array', 'string', 'number', 'boolean', 'null'] })
  const cells = z.record(string, value)
  return {
    view: string,
    columns: strings,
    titles: strings,
    rows: z.array(
      z.union([
        z.object({ path: string, noteId: stringOrNull, cells, task: string.optional() }),
        z.object({ path: z.null(), noteId: z.null(), cells }),
      ]),
    ),
    total: int,
    groups: z.array(z.object({ value, count: int, summaries: cells })),
    summaries: cells,
    problems: z.array(z.object({ message: string, line: int, column: int, path: stringOrNull })),
    cutNotes: strings.optional(),
  }
})

const viewsOf = async (device: NotesDevice) => (await device.member()).views()
const guestViews = guestRowsOn(viewsOf)

export const viewOperations = [
  guestViews.call('views/query', page, (request, all) => {
    const views = request.withoutComments ? all.withoutComments() : all
    return views.page(request, request.offset, request.limit, request.locate)
  }),
  guestViews.call('views/rows', rows, (request, views) => views.rows(request, request.ids)),
  guestViews.call('views/draft', prefill, (request, views) =>
    views.prefill(request, request.group),
  ),
  guestViews.call('views/properties', request.nullable(), (request, views) =>
    views.properties(request),
  ),
  route('POST /v1/views/query', 'Evaluate a view over the properties of the notes', {
    params: { within },
    body: z.strictObject({
      source: string,
      language: language.nullish(),
      view: string.nullish(),
      this: noteIdSchema.nullish(),
    }),
    output: plainView,
    run: async ({ source, language, view, this: note }, device, { within }) =>
      (await viewsOf(device)).within(within).plain({
        source,
        language: language ?? undefined,
        view: view ?? undefined,
        this: note ? { note } : undefined,
      }),
  }),
] as const
