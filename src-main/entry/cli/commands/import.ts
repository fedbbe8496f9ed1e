import { Readable } from 'node:stream'
import type { ImportReport } from '../../../../src-shared/ipc/imports.ts'
import { type OpenChoice, openChoicesOf } from '../../../features/import/open-choices.ts'
import { type ApiClient, ApiError } from '../../serve/api-client.ts'
import { type Command, CommandError, type Context, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import type { PackedImport } from '../folder-archive.ts'
import { formatBytes, formatCount, printableField } from '../printable.ts'
import { type Progress, withProgress } from '../progress.ts'

export interface ImportOptions {
  readonly notebook?: string
  readonly source?: string
  readonly encoding?: string
  readonly codePage?: string
  readonly yes?: boolean
}

export const importOptions = {
  '--notebook <name>': 'put the new notes into this notebook, with their folders below it',
  '--source <name>': 'the name by which a later import recognizes these files',
  '--encoding <name>': 'the encoding of texts that are not UTF-8, such as windows-1250',
  '--code-page <name>': 'the encoding of file names in an old zip, such as cp850 or gbk',
  '--yes': 'import an archive even if it unpacks to a very large size',
}

const pollMs = 300

export const importNotes: Command<ImportOptions> = {
  usage: 'import <path>',
  summary: 'import a folder, a file, or another app’s export',
  details: 'Importing the same path again adds only what is new or changed.',
  examples: ['import ~/Documents/Vault', 'import Travel.enex --notebook Evernote'],
  options: importOptions,
  async run(context, [path = ''], options) {
    const from = await packImport(context, path)
    const report = await withDevice(context, ({ api }) => upload(context, api, from, options), {
      mayCreate: true,
    })
    printReport(context, report)
  },
}

export async function packImport({ cwd }: Context, path: string): Promise<PackedImport> {
  return (await import('../import-input.ts')).packImport(cwd, path)
}

export async function upload(
  { out }: Context,
  api: ApiClient,
  from: PackedImport,
  { source = from.source, encoding, codePage = '', yes = false, notebook = '' }: ImportOptions,
): Promise<ImportReport> {
  const query = {
    name: from.name,
    source,
    encoding,
    codePage,
    confirmed: yes,
    notebook: notebook || undefined,
  }
  // Loaded here, because every command pays for what the main bundle holds.
  const { validateNotebook } = await import('../../../../src-shared/notes/fields.ts')
  const error = validateNotebook(notebook || null)
  if (error !== null) throw usageError(`--notebook: ${error}`)
  return withProgress(out.streams.stderr, 'Reading', async (progress) => {
    const before = await countNotes(api)
    let timer: NodeJS.Timeout | undefined
    async function* body(): AsyncGenerator<Uint8Array> {
      let sent = 0
      for await (const chunk of from.read()) {
        sent += chunk.length
        Object.assign(progress, { fraction: sent / from.size, detail: formatBytes(sent) })
        yield chunk
      }
      Object.assign(progress, { label: 'Importing', fraction: null, detail: '' })
      if (!out.streams.stderr.isTTY) return
      timer = setInterval(() => showCount(api, progress, before, from.notes), pollMs).unref()
    }
    try {
      const report = await api.call('POST /v1/import', query, Readable.from(body()))
      return { ...report, refused: [...from.refused, ...report.refused] }
    } catch (error) {
      if (!(error instanceof ApiError && error.kind === 'to-confirm')) throw error
      throw new CommandError(`${error.message} Add --yes to import it.`)
    } finally {
      clearInterval(timer)
    }
  })
}

async function countNotes(api: ApiClient): Promise<number> {
  return (await api.call('GET /v1/status')).notes.total
}

function showCount(api: ApiClient, progress: Progress, before: number, total: number | null): void {
  const show = (now: number): void => {
    if (now <= before) return
    progress.detail = formatCount(now - before, 'note')
    progress.fraction = total ? (now - before) / total : null
  }
  countNotes(api).then(show, () => undefined) // the import reports a lost connection
}

export function printReport({ out }: Context, report: ImportReport): void {
  const { formats = [], files, refused, warnings = [] } = report
  const counts = [
    formatCount(files.created.length, 'new note'),
    `${files.changed.length} updated`,
    `${files.unchanged.length} unchanged`,
    ...(files.trashed?.length ? [`${files.trashed.length} moved to the Trash`] : []),
    formatCount(files.attached.length, 'attachment'),
  ]
  const lines = [
    `${formats.map(({ label }) => label).join(', ') || 'No notes found'}: ${counts.join(', ')}`,
    ...refused.map(({ path, reason }) => `Couldn’t import ${path}: ${reason}`),
    ...warnings.map(({ path, reason }) => `Warning: ${path}: ${reason}`),
    ...openChoicesOf(report).flatMap(choiceLines),
  ]
  out.result(report, lines.map(printableField))
}

function choiceLines({ parameter, choices }: OpenChoice): readonly string[] {
  const option = parameter === 'encoding' ? '--encoding' : '--code-page'
  return [
    `Import it again with ${option} and the name whose sample looks right:`,
    ...choices.map(
      ({ name, label, sample }) => `  ${name} (${label}): ${sample.replaceAll('\n', ' | ')}`,
    ),
  ]
}
