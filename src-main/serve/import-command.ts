import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { type IncomingMessage, request } from 'node:http'
import { basename } from 'node:path'
import { json } from 'node:stream/consumers'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { ImportReport } from '../../src-shared/ipc/contract.ts'
import { readApiFile } from './api-file.ts'

interface ImportOptions {
  readonly source?: string | undefined
  readonly 'code-page'?: string | undefined
  readonly yes?: boolean | undefined
}

/** Streams a file to the device that runs on `dir`, and returns the lines of its report. */
export async function importFile(
  dir: string,
  file: string,
  options: ImportOptions,
): Promise<Outcome<readonly string[], string>> {
  const [found, device] = [await stat(file).catch(() => null), await readApiFile(dir)]
  if (found === null) return fail(`There is no file ${file}.`)
  if (!found.isFile()) return fail(`${file} is not a file. Import a folder as a zip or tar file.`)
  if (device === null) return fail('Quire does not answer any more.')
  const { source = '', 'code-page': codePage = '', yes = false } = options
  const query = new URLSearchParams({
    name: basename(file),
    source,
    codePage,
    confirmed: String(yes),
  })
  const headers = { authorization: `Bearer ${device.token}`, 'content-length': found.size }
  // Not `fetch`, which gives up if the answer takes five minutes.
  const post = request(`${device.api}/v1/import?${query}`, { method: 'POST', headers })
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      createReadStream(file)
        .on('error', reject)
        .pipe(post.on('response', resolve).on('error', reject))
    })
    const body = await json(response)
    if (response.statusCode === 200) return ok(linesOf(body as ImportReport).map(printable))
    const { type, detail } = body as { type: string; detail: string }
    return fail(printable(detail) + (type.endsWith('to-confirm') ? ' Add --yes to import it.' : ''))
  } catch (error) {
    return fail(`The import did not finish: ${error instanceof Error ? error.message : error}`)
  } finally {
    post.destroy()
  }
}

function linesOf({ formats = [], files, refused, warnings = [] }: ImportReport): string[] {
  const counts = {
    new: files.created,
    changed: files.changed,
    unchanged: files.unchanged,
    'to the trash': files.trashed ?? [],
    attachments: files.attached,
  }
  const summary = Object.entries(counts).map(([kind, { length }]) => `${length} ${kind}`)
  return [
    `${formats.map(({ label }) => label).join(', ') || 'No notes'}: ${summary.join(', ')}`,
    ...refused.map(({ path, reason }) => `not imported: ${path}: ${reason}`),
    ...warnings.map(({ path, reason }) => `notice: ${path}: ${reason}`),
  ]
}

/** Names in an export must not control the terminal. */
function printable(line: string): string {
  return line.replace(/[\p{Cc}\p{Bidi_Control}]/gu, '\ufffd')
}
