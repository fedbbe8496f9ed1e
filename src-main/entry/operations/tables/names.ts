/** The notebooks and tags in use, and the tags of one note. */

import { z } from 'zod'
import { type DataNotesOption, isIncluded } from '../../../../src-shared/basics/data-kind.ts'
import { int, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { tagsSchema } from '../../../../src-shared/ipc/schemas.ts'
import { byAge } from '../../../../src-shared/notes/list-order.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'
import { tagCounts } from '../../../core/link-index/tag-counts.ts'
import { type ListKey, notesByNotebook } from '../../../core/notes/reading/note-lists.ts'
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
    run: async (option, device, { within }) => {
      const { view, links } = await device.member()
      const notebooks = await notesByNotebook(view).prepare(links.slices())
      const counted = countNotebooks(notebooks.groups().values(), option)
      return { notebooks: counted.filter(({ name }) => allowsNotebook(within, name)) }
    },
  }),
  route('GET /v1/tags', 'List the tags, with the number of their notes', {
    params: { dataNotes: flag, within },
    output: object(() => ({ tags: countedNames() })),
    run: async (option, device, { within }) => {
      const tags = await tagCounts((await device.member()).links, option, within)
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

/** A notebook is spelled as its newest note spells it. */
function countNotebooks(
  groups: Iterable<readonly ListKey[]>,
  option: DataNotesOption,
): readonly CountedName[] {
  const newest = Array.from(groups, (group) => ({ ...(group[0] as ListKey), count: group.length }))
  const rows = new Map<string, CountedName>()
  for (const { notebook, dataKind, count } of newest.sort(byAge)) {
    for (const name of isIncluded(dataKind, option) ? withParents(notebook) : []) {
      const row = rows.get(foldName(name)) ?? { name, notes: 0 }
      rows.set(foldName(name), { ...row, notes: row.notes + count })
    }
  }
  return [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row)
}
