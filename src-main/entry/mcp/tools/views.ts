/** Views and queries, stored in a note or given in the call. */
import { z } from 'zod'
import { baseLengthMax, viewLanguages } from '../../../../src-shared/ipc/views.ts'
import { viewFencesIn } from '../../../../src-shared/markdown/view-fences.ts'
import type { ApiResult } from '../../serve/api-client.ts'
import type { DeviceAccess } from '../device-access.ts'
import { fetchNote, findNote } from '../notes.ts'
import { pageOf, paging } from '../pages.ts'
import { nameArgument, noteArgument, tool } from '../tool.ts'

interface StoredView {
  readonly source: string
  readonly language: (typeof viewLanguages)[number]
  readonly view?: string | null
}

const viewArgument = nameArgument
  .optional()
  .describe('The name of one of a base’s views. Default: the first')

export const runView = tool({
  name: 'run_view',
  title: 'Show a saved view',
  description:
    'Returns the rows of a base, such as "Books.base", or of the first view or query that a note holds or embeds. For a later one, pass its source to run_query.',
  effect: 'reads',
  input: { note: noteArgument, view: viewArgument, ...paging },
  async run({ note, view, ...page }, device) {
    const { id } = await findNote(device, note)
    const stored = await firstView(device, id)
    const result = await device.read(
      'POST /v1/views/query',
      {},
      { ...stored, view: view ?? stored.view, this: id },
    )
    return pageOf(rowsOf(result), page, summaryOf(result))
  },
})

export const runQuery = tool({
  name: 'run_query',
  title: 'Run a query',
  description:
    'Filters, sorts and groups notes by their properties, or tasks. "dataview" is Dataview’s query language, such as: TABLE author, rating FROM "Books" WHERE rating >= 6 SORT rating DESC. "tasks" is that of Obsidian Tasks, one instruction on each line, such as: "done\\npath includes Work\\ndescription includes roof". "base" is the YAML of an Obsidian base. JavaScript is not run. Read one of the notes to learn its property names. Tasks have keys for check_task, except with GROUP BY.',
  effect: 'reads',
  input: {
    query: z.string().min(1).max(baseLengthMax).describe('Without a code fence'),
    language: z
      .enum(viewLanguages)
      .default('dataview')
      .describe('Must be given for a tasks query or a base'),
    note: nameArgument
      .optional()
      .describe('The title or id of the note that `this` means in the query'),
    view: viewArgument,
    ...paging,
  },
  async run({ query, language, note, view, ...page }, device) {
    const self = note === undefined ? null : (await findNote(device, note)).id
    const result = await device.read(
      'POST /v1/views/query',
      {},
      { source: query, language, view, this: self },
    )
    return pageOf(rowsOf(result), page, summaryOf(result))
  },
})

async function firstView(device: DeviceAccess, id: string): Promise<StoredView> {
  const { body, dataKind } = await fetchNote(device, id)
  if (dataKind === 'base') return { source: body, language: 'base' }
  const [fence] = viewFencesIn(body)
  const before = body.slice(0, fence?.from)
  const { links } = await device.read('GET /v1/notes/{id}/links', {
    id,
    backlinks: false,
    dataNotes: true,
  })
  const embed = links.find(
    (link) => link.embed && link.dataKind === 'base' && before.includes(link.text),
  )
  if (embed?.noteId) return { ...(await firstView(device, embed.noteId)), view: embed.heading }
  if (fence === undefined)
    throw new Error(
      'That note has no view or query that these tools can read. Write one for run_query.',
    )
  return { source: fence.yaml, language: fence.language }
}

type Result = ApiResult<'POST /v1/views/query'>

/** A column that has the name of a row's own field gives way. */
function rowsOf({ rows, groups }: Result): readonly object[] {
  const groupOfRow = groups.flatMap(({ value, count }) =>
    Array.from({ length: count }, () => value),
  )
  return rows.map((row, at) => {
    const own = {
      note: row.noteId,
      path: row.path,
      task: 'task' in row ? row.task : null,
      group: groupOfRow[at],
    }
    const cells = Object.entries(row.cells).map(([key, value]) => [
      Object.hasOwn(own, key) ? `${key} (column)` : key,
      value,
    ])
    return { ...own, ...Object.fromEntries(cells) }
  })
}

function summaryOf({ view, rows, columns, summaries, problems, cutNotes }: Result): object {
  const hasSummaries = Object.keys(summaries).length > 0
  return {
    view: view || null,
    total: rows.length,
    columns,
    summaries: hasSummaries ? summaries : null,
    problems,
    partlyReadNotes: cutNotes,
  }
}
