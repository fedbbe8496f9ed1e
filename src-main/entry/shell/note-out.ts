/** Prints or saves what a window shares. The window makes it; this process asks where, and writes. */
import { existsSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { shell, type WebContents } from 'electron'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { isHash } from '../../../src-shared/files/file.ts'
import { paperSizes, usualPaper } from '../../../src-shared/files/paper-size.ts'
import type { CallError } from '../../../src-shared/i18n/fields.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { documentEndings, type Printed } from '../../../src-shared/ipc/desktop.ts'
import type { FileApi } from '../../features/files/file-api.ts'
import { askWhereToSave, type DialogOwner } from './file-dialogs.ts'
import { openCopy, openInProgram, type Saved, writeWhole } from './files-out.ts'

/** A page never names a path, so it can open only what the user has just saved from it. */
const lastSaved = new WeakMap<WebContents, string>()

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
  const path = await askWhereToSave(owner, proposal).finally(() => settled)
  if (path === null) return ok(null)
  const written = await writeWhole(path, bytes())
  if (written.ok) lastSaved.set(owner.contents, path)
  return written
}

export async function saveDocument(
  owner: DialogOwner,
  title: unknown,
  ending: unknown,
  bytes: unknown,
): Promise<Saved> {
  const known = documentEndings.find((each) => each === ending)
  if (known === undefined)
    return fail({ kind: 'malformed', message: 'ending: expected that of a document' })
  if (!(bytes instanceof Uint8Array))
    return fail({ kind: 'malformed', message: 'bytes: expected bytes' })
  return save(owner, title, known, async () => bytes)
}

export function savePdf(owner: DialogOwner, title: unknown, paper: unknown): Promise<Saved> {
  return save(owner, title, 'pdf', () => pdfOf(owner.contents, paper))
}

export async function showSaved(
  contents: WebContents,
  where: unknown,
): Promise<Outcome<null, CallError>> {
  const path = lastSaved.get(contents)
  if (path === undefined || !existsSync(path))
    return fail({ kind: 'no-such-file', message: t('The file was moved or deleted.') })
  if (where === 'program') return openInProgram(path)
  shell.showItemInFolder(path)
  return ok(null)
}

/** Opens the system's print dialog. Where that fails, as on Linux without a printer, opens a PDF in the system's viewer. */
export async function print(
  contents: WebContents,
  title: unknown,
  paper: unknown,
): Promise<Printed> {
  if (typeof title !== 'string')
    return fail({ kind: 'malformed', message: 'title: expected a string' })
  // Without options, and in the page's own `print()`, Electron 41 on Linux opens no dialog and reports nothing.
  const isHandled = await new Promise<boolean>((resolve) =>
    contents.print(paperOptions(paper), (isPrinted, reason) =>
      resolve(isPrinted || /cancel/i.test(reason)),
    ),
  )
  if (isHandled || contents.isDestroyed()) return ok('dialog')
  async function* bytes(): AsyncIterable<Uint8Array> {
    yield await pdfOf(contents, paper)
  }
  const opened = await openCopy(`${title}.pdf`, bytes())
  return opened.ok ? ok('viewer') : opened
}

/** The window's print style sheet shows the note alone. */
function pdfOf(contents: WebContents, paper: unknown): Promise<Uint8Array> {
  return contents.printToPDF({
    ...paperOptions(paper),
    generateTaggedPDF: true,
    generateDocumentOutline: true,
  })
}

function paperOptions(paper: unknown): { pageSize: 'Letter' | 'A4'; printBackground: boolean } {
  const size = paperSizes.find((each) => each === paper) ?? usualPaper(userRegion())
  return {
    pageSize: size === 'letter' ? 'Letter' : 'A4',
    // It would fill the sheet with the window's own color. The note keeps its backgrounds through `print-color-adjust`.
    printBackground: false,
  }
}

/** The page may show a file but not fetch it, and needs its bytes to put it into a file that is shared. */
export async function readFile(files: FileApi, hash: unknown): Promise<Uint8Array | null> {
  const opened = typeof hash === 'string' && isHash(hash) ? await files.content(hash) : null
  return opened === null ? null : new Uint8Array(await buffer(opened.stream(0, opened.info.size)))
}
