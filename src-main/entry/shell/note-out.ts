/** Prints one note, or saves it as PDF, Word or HTML. The window renders it; this process asks where, and writes. */
import { buffer } from 'node:stream/consumers'
import { app, type WebContents } from 'electron'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { isHash } from '../../../src-shared/files/file.ts'
import { letterCountries } from '../../../src-shared/files/paper-size.ts'
import type { Printed } from '../../../src-shared/ipc/desktop.ts'
import type { FileApi } from '../../features/files/file-api.ts'
import type { DialogOwner } from './file-dialogs.ts'
import { openCopy, type Saved, saveAs } from './files-out.ts'

async function save(
  owner: DialogOwner,
  title: unknown,
  ending: string,
  make: () => Promise<Uint8Array>,
): Promise<Saved> {
  if (typeof title !== 'string')
    return fail({ kind: 'malformed', message: 'title: expected a string' })
  // Started before the dialog opens: by the time that it closes, the page may show something else.
  const made = make()
  const settled = made.catch(() => undefined) // a failure is reported when the bytes are read
  async function* bytes(): AsyncIterable<Uint8Array> {
    yield await made
  }
  const format = { name: ending.toUpperCase(), ending }
  const proposal = { use: 'export', name: `${title}.${ending}`, format } as const
  return saveAs(owner, proposal, bytes()).finally(() => settled)
}

export async function saveHtml(owner: DialogOwner, title: unknown, html: unknown): Promise<Saved> {
  if (typeof html !== 'string')
    return fail({ kind: 'malformed', message: 'html: expected a string' })
  return save(owner, title, 'html', async () => Buffer.from(html))
}

export async function saveWord(owner: DialogOwner, title: unknown, bytes: unknown): Promise<Saved> {
  if (!(bytes instanceof Uint8Array))
    return fail({ kind: 'malformed', message: 'bytes: expected bytes' })
  return save(owner, title, 'docx', async () => bytes)
}

export function savePdf(owner: DialogOwner, title: unknown): Promise<Saved> {
  return save(owner, title, 'pdf', () => pdfOf(owner.contents))
}

/** Opens the system's print dialog. Where that fails, as on Linux without a printer, opens a PDF in the system's viewer. */
export async function print(contents: WebContents, title: unknown): Promise<Printed> {
  if (typeof title !== 'string')
    return fail({ kind: 'malformed', message: 'title: expected a string' })
  // Without options, and in the page's own `print()`, Electron 41 on Linux opens no dialog and reports nothing.
  const isHandled = await new Promise<boolean>((resolve) =>
    contents.print(paperOptions(), (isPrinted, reason) =>
      resolve(isPrinted || /cancel/i.test(reason)),
    ),
  )
  if (isHandled || contents.isDestroyed()) return ok('dialog')
  async function* bytes(): AsyncIterable<Uint8Array> {
    yield await pdfOf(contents)
  }
  const opened = await openCopy(`${title}.pdf`, bytes())
  return opened.ok ? ok('viewer') : opened
}

/** The window's print style sheet shows the note alone. */
function pdfOf(contents: WebContents): Promise<Uint8Array> {
  return contents.printToPDF({
    ...paperOptions(),
    generateTaggedPDF: true,
    generateDocumentOutline: true,
  })
}

function paperOptions(): { pageSize: 'Letter' | 'A4'; printBackground: boolean } {
  return {
    pageSize: letterCountries.includes(app.getLocaleCountryCode()) ? 'Letter' : 'A4',
    // It would fill the sheet with the window's own color. The note keeps its backgrounds through `print-color-adjust`.
    printBackground: false,
  }
}

/** The page may show a file but not fetch it, and needs its bytes to put a picture into an HTML file. */
export async function readFile(files: FileApi, hash: unknown): Promise<Uint8Array | null> {
  const opened = typeof hash === 'string' && isHash(hash) ? await files.content(hash) : null
  return opened === null ? null : new Uint8Array(await buffer(opened.stream(0, opened.info.size)))
}
