/** The program of a thread that reads PDFs. It starts from this module's URL, so the build keeps the module in a separate file. */
import { isMainThread, parentPort, workerData } from 'node:worker_threads'
import type { PDFDocumentProxy, PDFPageProxy } from 'pdfjs-dist'
import type { UnreadReason } from '../../../src-shared/ipc/files.ts'
import { signatureOf } from '../../logic/text/signature.ts'
import { guardBuffers } from './buffer-guard.ts'
import { type LibraryFiles, loadLibrary, type OpenPdf } from './library.ts'
import type { PdfLimits } from './limits.ts'
import { linesOf, type TextPiece } from './page-lines.ts'
import { pageTextOf, readingsOf } from './page-text.ts'

export const program = import.meta.url
export const purpose = 'quire: PDFs'

export interface WorkerSetup {
  readonly purpose: typeof purpose
  readonly limits: PdfLimits
  readonly library: LibraryFiles
}

/** The thread gets the bytes of a file, and reports each page at once, so that those before a fatal one are kept. */
export type Report =
  | { readonly kind: 'opened'; readonly pages: number }
  | { readonly kind: 'page'; readonly text: string; readonly words: readonly string[] }
  /** `isLast`: the thread ends. */
  | { readonly kind: 'end'; readonly reason: UnreadReason | null; readonly isLast?: true }

function report(message: Report): void {
  parentPort?.postMessage(message)
}

async function serve({ limits, library }: WorkerSetup): Promise<void> {
  const allowBuffers = guardBuffers(() => {
    report({ kind: 'end', reason: 'too-large', isLast: true })
    process.exit() // ends only this thread
  })
  const open = await loadLibrary(library)
  // pdf.js reads ahead, and nobody awaits that. Whatever matters fails again when it is asked for.
  process.on('unhandledRejection', () => undefined)
  parentPort?.on('message', async (bytes: Uint8Array) => {
    allowBuffers(limits.bufferBytesMax)
    report({ kind: 'end', reason: await readFile(open, bytes, limits) })
  })
}

/** Returns why some text is missing. */
async function readFile(
  open: OpenPdf,
  bytes: Uint8Array,
  limits: PdfLimits,
): Promise<UnreadReason | null> {
  const task = open(bytes)
  try {
    const document = await task.promise
    report({ kind: 'opened', pages: document.numPages })
    let reason: UnreadReason | null = null
    let room = limits.textLengthMax
    let hasPrint = false
    let hasRemarks = false
    for (let number = 1; number <= document.numPages; number++) {
      if (number > limits.pagesMax || room <= 0) return 'too-large'
      const page = await readPage(document, number, Math.min(room, limits.pageLengthMax))
      const lines = linesOf(page.pieces)
      hasPrint ||= lines.length > 0
      hasRemarks ||= page.remarks !== ''
      const text = pageTextOf([...lines, page.remarks])
      report({ kind: 'page', text, words: signatureOf(readingsOf(text)) })
      reason ??= page.reason
      room -= text.length
    }
    return reason ?? (hasRemarks && !hasPrint ? 'scanned' : null)
  } catch (error) {
    const { name, message } = error as Error
    return name === 'PasswordException' || /encrypt/i.test(message) ? 'encrypted' : 'damaged'
  } finally {
    await task.destroy().catch(() => undefined)
  }
}

interface ReadPage {
  readonly pieces: readonly TextPiece[]
  readonly remarks: string
  readonly reason: UnreadReason | null
}

/** What was filled into a page's form, and its comments, from the top down. */
async function remarksOn(page: PDFPageProxy): Promise<string> {
  const annotations = await page.getAnnotations().catch(() => [])
  return annotations
    .filter(({ subtype, hidden, password }) => subtype !== 'Popup' && !hidden && !password)
    .sort((a, b) => b.rect[3] - a.rect[3] || a.rect[0] - b.rect[0])
    .flatMap(({ subtype, fieldType, fieldValue, contentsObj }) =>
      subtype === 'Link' || fieldType === 'Btn' ? [] : (fieldValue ?? contentsObj?.str),
    )
    .filter((text) => typeof text === 'string' && text !== '')
    .join(' ')
}

async function readPage(
  document: PDFDocumentProxy,
  number: number,
  lengthMax: number,
): Promise<ReadPage> {
  const pieces: TextPiece[] = []
  try {
    const page = await document.getPage(number)
    const reader = page.streamTextContent({ disableNormalization: true }).getReader()
    let room = lengthMax
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      for (const piece of chunk.value.items as TextPiece[]) {
        pieces.push({ ...piece, str: piece.str.slice(0, room) })
        room -= piece.str.length
        if (room >= 0) continue
        await reader.cancel(new Error('the page is too long'))
        return { pieces, remarks: '', reason: 'too-large' }
      }
    }
    const remarks = await remarksOn(page)
    page.cleanup()
    return {
      pieces,
      remarks: remarks.slice(0, room),
      reason: remarks.length > room ? 'too-large' : null,
    }
  } catch {
    return { pieces, remarks: '', reason: 'damaged' }
  }
}

if (!isMainThread && workerData?.purpose === purpose) void serve(workerData)
