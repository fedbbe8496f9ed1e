/** The notebooks and tags in use, and the tags of one note. */

import { z } from 'zod'
import { int, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { tagsSchema } from '../../../../src-shared/ipc/schemas.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'
import { tagCounts } from '../../../core/link-index/link-queries.ts'
import { allowsNotebook } from '../../../core/requests/notebook-limit.ts'
import { route } from '../operation.ts'
import { flag } from '../parameters.ts'
import { written } from '../shared-schemas.ts'
import { limitedWrite, within } from '../within.ts'

interface CountedName {
  readonly name: string
  readonly notes: number
}

const countedNames = () => z.array(z.object({ name: string, notes: int }))

export const nameOperations = [
  route('GET /v1/notebooks', 'List the notebooks, with the number of their notes', {
    params: { dataNotes: flag, within },
    output: object(() => ({ notebooks: countedNames() })),
    run: async (option, { notes }, { within }) => {
      const all = await notes.all(option)
      const names = all.flatMap(({ trashed, notebook }) => (trashed ? [] : withParents(notebook)))
      return { notebooks: countNames(names.filter((name) => allowsNotebook(within, name))) }
    },
  }),
  route('GET /v1/tags', 'List the tags, with the number of their notes', {
    params: { dataNotes: flag, within },
    output: object(() => ({ tags: countedNames() })),
    run: async (option, device, { within }) => {
      const tags = await tagCounts((await device.member()).links.index, option, within)
      return { tags: tags.map(({ tag, count }) => ({ name: tag, notes: count })) }
    },
  }),
  route('POST /v1/notes/{id}/tags', 'Add and remove tags of a note', {
    params: limitedWrite,
    body: z.strictObject({ add: tagsSchema.optional(), remove: tagsSchema.optional() }),
    ...written,
    run: ({ id, add = [], remove = [] }, { notes }, { wait }) =>
      notes.edit(id, { tags: { add, remove } }, wait),
  }),
] as const

function withParents(notebook: string | null): readonly string[] {
  const parts = notebook?.split('/') ?? []
  return parts.map((_, at) => parts.slice(0, at + 1).join('/'))
}

function countNames(names: readonly string[]): readonly CountedName[] {
  const rows = new Map<string, CountedName>()
  for (const name of names) {
    const row = rows.get(foldName(name)) ?? { name, notes: 0 }
    rows.set(foldName(name), { ...row, notes: row.notes + 1 })
  }
  return [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row)
}
