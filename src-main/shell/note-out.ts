/** Saves one note as PDF or HTML. The window renders it; this process asks where, and writes. */
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { app, type WebContents } from 'electron'
import { fail } from '../../src-shared/base/outcome.ts'
import { portableFileName } from '../../src-shared/files/choosing.ts'
import { isHash } from '../../src-shared/files/file.ts'
import type { FileApi } from '../attachments/file-api.ts'
import { type Saved, saveAs } from './files-out.ts'

/** Elsewhere paper is A4. */
const letterCountries = ['US', 'CA', 'MX', 'PH', 'CL', 'CO']

async function save(
  title: unknown,
  ending: string,
  make: () => Promise<Uint8Array>,
): Promise<Saved> {
  if (typeof title !== 'string')
    return fail({ kind: 'malformed', message: 'title: expected a string' })
  async function* bytes(): AsyncIterable<Uint8Array> {
    yield await make()
  }
  const defaultPath = join(app.getPath('documents'), portableFileName(`${title}.${ending}`))
  const filters = [{ name: ending.toUpperCase(), extensions: [ending] }]
  return saveAs({ defaultPath, filters }, bytes())
}

export async function saveHtml(title: unknown, html: unknown): Promise<Saved> {
  if (typeof html !== 'string')
    return fail({ kind: 'malformed', message: 'html: expected a string' })
  return save(title, 'html', async () => Buffer.from(html))
}

/** The window's print style sheet shows the note alone. */
export function savePdf(contents: WebContents, title: unknown): Promise<Saved> {
  const pageSize = letterCountries.includes(app.getLocaleCountryCode()) ? 'Letter' : 'A4'
  const options = {
    pageSize,
    printBackground: true,
    generateTaggedPDF: true,
    generateDocumentOutline: true,
  } as const
  return save(title, 'pdf', () => contents.printToPDF(options))
}

/** The page may show a file but not fetch it, and needs its bytes to put a picture into an HTML file. */
export async function readFile(files: FileApi, hash: unknown): Promise<Uint8Array | null> {
  const opened = typeof hash === 'string' && isHash(hash) ? await files.content(hash) : null
  return opened === null ? null : new Uint8Array(await buffer(opened.stream(0, opened.info.size)))
}
