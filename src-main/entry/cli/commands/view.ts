import { viewLanguages } from '../../../../src-shared/ipc/views.ts'
import type { ApiResult } from '../../serve/api-client.ts'
import { type Command, type Context, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { alignGrid, csvLine, type GridCell } from '../grid-text.ts'
import { findNote } from '../notes.ts'
import { formatCount, printableField } from '../printable.ts'

type Result = ApiResult<'POST /v1/views/query'>

/** Where a problem is that no note has caused. */
const problemPlaces = { base: 'Summary', dataview: 'Group', tasks: 'Query' }

export const view: Command<{ language?: string; view?: string; this?: string; csv?: boolean }> = {
  usage: 'view <file>',
  summary: 'print a view over the properties of your notes',
  details:
    'FILE is a .base file on this computer or among your attachments, or a note, for its first view; - reads standard input. With --language dataview or tasks, it is a file with a query, or a note, for its first query.',
  examples: [
    'view Books.base',
    'view Books.base --view Author --this "Jane Austen" --csv',
    'view "Reading list" --language dataview',
  ],
  options: {
    '--language <name>': 'base (the default), dataview or tasks',
    '--view <name>': 'which of its views (default: the first)',
    '--this <note>': 'the note that “this” means in its filters',
    '--csv': 'print CSV for a spreadsheet',
  },
  async run(context, [file = ''], options) {
    const { out } = context
    if (options.csv && out.isJson) throw usageError('Choose either --csv or --json.')
    const language = viewLanguages.find((each) => each === (options.language ?? 'base'))
    if (language === undefined) throw usageError('--language is base, dataview or tasks.')
    if (language !== 'base' && options.view !== undefined)
      throw usageError('--view names a view of a base. A query has none.')
    const { findViewSpec, findQuery, readLocal } = await import('../view-source.ts')
    const local = await readLocal(context, file)
    const result = await withDevice(context, async ({ api }) => {
      const find = () =>
        language === 'base' ? findViewSpec(api, file) : findQuery(api, file, language)
      const spec = local === null ? await find() : { source: local }
      const self =
        options.this === undefined ? {} : { this: (await findNote(api, options.this)).id }
      const named = options.view === undefined ? {} : { view: options.view }
      return api.call('POST /v1/views/query', {}, { ...spec, ...self, ...named, language })
    })
    const { columns, titles, rows, problems } = result
    const isRead = out.isTerminal && !options.csv
    const cells = rows.map(({ cells }) => columns.map((key) => gridCell(cells[key], isRead)))
    if (options.csv) out.result(result, [titles, ...cells].map(csvLine))
    else if (isRead) out.result(result, terminalLines(context, result, cells))
    else out.table(result, [titles, ...cells.map((row) => row.map(String))])
    for (const id of out.isJson ? [] : (result.cutNotes ?? []))
      out.notice(
        `The note ${id} has too many tasks, tags or fields, so only its first ones were read.`,
      )
    for (const { message, line, column, path } of out.isJson ? [] : problems)
      out.notice(
        printableField(
          `${path ?? problemPlaces[language]}: ${message} (line ${line}, column ${column})`,
        ),
      )
  },
}

/** `isRead`: by a person, who sees a link's label. */
function gridCell(value: unknown, isRead: boolean): GridCell {
  if (typeof value === 'number')
    return isRead && !Number.isInteger(value) ? Number(value.toPrecision(12)) : value
  if (Array.isArray(value)) return value.map((item) => gridCell(item, isRead)).join(', ')
  const text =
    typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '')
  return isRead ? text.replace(/^\[\[(?:[^|\]]*\|)?([^\]]*)\]\]$/, '$1') : text
}

function terminalLines({ out }: Context, result: Result, cells: readonly GridCell[][]): string[] {
  const { columns, titles, groups, summaries, total } = result
  const sums =
    Object.keys(summaries).length === 0
      ? []
      : [columns.map((key) => gridCell(summaries[key], true))]
  const [head = '', ...lines] = alignGrid(
    [titles, ...cells, ...sums],
    out.streams.stdout.columns ?? 80,
  )
  const grouped = groups.flatMap(({ value, count }) => [
    '',
    `${printableField(String(gridCell(value, true))) || 'No value'} (${count})`,
    ...lines.splice(0, count),
  ])
  const rows = [...grouped, ...lines.splice(0, lines.length - sums.length)]
  const count =
    total > cells.length
      ? `${cells.length} of ${formatCount(total, 'result')}`
      : formatCount(total, 'result')
  return [head, ...rows, '', ...lines, count]
}
