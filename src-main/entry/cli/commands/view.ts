import { createReadStream, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fromUtf8 } from '../../../../src-shared/base/utf8.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import type { ApiClient, ApiResult } from '../../serve/api-client.ts'
import { type Command, CommandError, type Context, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { alignedLines, csvLine, type GridCell } from '../grid-text.ts'
import { findNote } from '../notes.ts'
import { counted, printableField, quoted } from '../printable.ts'

type Result = ApiResult<'POST /v1/views/query'>

export const view: Command<{ view?: string; this?: string; csv?: boolean }> = {
  usage: 'view <file>',
  summary: 'print a view over the properties of your notes',
  details:
    'FILE is a .base file on this computer or among your attachments; - reads standard input.',
  examples: ['view Books.base', 'view Books.base --view Author --this "Jane Austen" --csv'],
  options: {
    '--view <name>': 'which of its views (default: the first)',
    '--this <note>': 'the note that “this” means in its filters',
    '--csv': 'print CSV for a spreadsheet',
  },
  async run(context, [file = ''], options) {
    const { out } = context
    if (options.csv && out.isJson) throw usageError('Choose either --csv or --json.')
    const local = await readLocal(context, file)
    const result = await withDevice(context, async ({ api }) => {
      const source = local ?? (await readAttachment(api, file))
      const self = options.this === undefined ? undefined : (await findNote(api, options.this)).id
      return api.call('POST /v1/views/query', {}, { source, view: options.view, this: self })
    })
    const { columns, titles, rows, problems } = result
    const isRead = out.isTerminal && !options.csv
    const cells = rows.map(({ cells }) => columns.map((key) => gridCell(cells[key], isRead)))
    if (options.csv) out.result(result, [titles, ...cells].map(csvLine))
    else if (isRead) out.result(result, terminalLines(context, result, cells))
    else out.table(result, [titles, ...cells.map((row) => row.map(String))])
    for (const { message, line, column } of out.isJson ? [] : problems)
      out.notice(`Line ${line}, column ${column}: ${printableField(message)}`)
  },
}

/** Null: there is no such file on this computer. */
async function readLocal(context: Context, file: string): Promise<string | null> {
  if (file === '-') return readBase(context.stdin(), 'The input')
  const path = resolve(context.cwd, file)
  const found = statSync(path, { throwIfNoEntry: false })
  if (found?.isDirectory()) throw new CommandError(`${quoted(file)} is a folder, not a .base file.`)
  return found === undefined ? null : readBase(createReadStream(path), quoted(file))
}

async function readAttachment(api: ApiClient, name: string): Promise<string> {
  const { files } = await api.call('GET /v1/files')
  const fold = (path: string) => `/${path.normalize().toLowerCase()}`
  const found = files.filter(({ path, trashed }) => !trashed && fold(path).endsWith(fold(name)))
  const exact = found.filter(({ path }) => fold(path) === fold(name))
  const [file, other] = exact.length > 0 ? exact : found
  if (file === undefined) throw new CommandError(`There is no file or attachment ${quoted(name)}.`)
  if (other !== undefined) {
    const paths = found.slice(0, 10).map(({ path }) => `\n  ${printableField(path)}`)
    throw new CommandError(`${found.length} attachments match ${quoted(name)}:${paths.join('')}`)
  }
  return readBase(
    await api.stream('GET', `/v1/files/${encodeURIComponent(file.path)}`),
    quoted(name),
  )
}

async function readBase(bytes: AsyncIterable<Uint8Array>, name: string): Promise<string> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of bytes) {
    size += chunk.length
    // No text within the limit has more bytes.
    if (size > 3 * baseLengthMax)
      throw new CommandError(`${name} has more than ${counted(baseLengthMax, 'character')}.`)
    chunks.push(chunk)
  }
  const text = fromUtf8(Buffer.concat(chunks))
  if (text === null) throw new CommandError(`${name} isn’t UTF-8 text.`)
  return text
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
  const [head = '', ...lines] = alignedLines(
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
      ? `${cells.length} of ${counted(total, 'result')}`
      : counted(total, 'result')
  return [head, ...rows, '', ...lines, count]
}
