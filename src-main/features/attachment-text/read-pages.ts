/** What runs in the process that reads PDFs and pictures: it gets a file from the device, and reports the text of each page. */
import { constants, getPriority, setPriority } from 'node:os'
import type { PDFDocumentProxy, PDFPageProxy } from 'pdfjs-dist'
import { pageTextOf, pictureTextOf, readingsOf } from '../../../src-shared/files/page-text.ts'
import type { UnreadReason } from '../../../src-shared/ipc/files.ts'
import {
  chunkBytesMax,
  onDeviceMessage,
  sendToDevice,
  startWatchdog,
} from '../../core/subprocess/child.ts'
import { signatureOf } from '../../logic/text/signature.ts'
import { limitStreams, loadLibrary, type OpenPdf } from './library.ts'
import type { PdfLimits } from './limits.ts'
import { linesOf, type TextPiece } from './page-lines.ts'
import { picturesOn } from './page-pictures.ts'
import type { Recognizer } from './pictures/recognizer.ts'
import { isScanned, type Print, printOf } from './scan-detection.ts'

/** The device announces a file, and then answers each `chunk-wanted`. */
export type Request =
  | { readonly kind: 'file'; readonly size: number; readonly isPicture: boolean }
  | { readonly kind: 'chunk'; readonly bytes: Uint8Array }

/** Each page is reported at once, so that those before a fatal one are kept. */
export type Report =
  | { readonly kind: 'chunk-wanted'; readonly from: number; readonly to: number }
  | { readonly kind: 'opened'; readonly pages: number }
  | { readonly kind: 'page'; readonly text: string; readonly words: readonly string[] }
  /** A step without a result has ended in time. */
  | { readonly kind: 'progress' }
  | { readonly kind: 'end'; readonly reason: UnreadReason | null; readonly isReusable: boolean }
  /** A bug or a broken install, and not the file's fault. */
  | { readonly kind: 'failed'; readonly cause: string }

/** A process that keeps more than this share of its memory limit gets no further file, against which that memory would count. */
const retainedShareMax = 1 / 4

const report = sendToDevice<Report>
let onChunk: (bytes: Uint8Array) => void = () => undefined

interface Tools {
  readonly open: OpenPdf
  /** Null: this process reads only the text that a PDF has. */
  readonly recognizer: Recognizer | null
  readonly limits: PdfLimits
}

export function serve(limits: PdfLimits, languages: string | undefined): void {
  const fail = (error: unknown) => report({ kind: 'failed', cause: String(error) })
  process.on('uncaughtException', fail)
  // pdf.js reads ahead, and nobody awaits that. Whatever matters fails again when it is asked for.
  process.on('unhandledRejection', () => undefined)
  loadLibrary(languages !== undefined)
    .then(async (open) => {
      const recognizer = languages === undefined ? null : await startRecognizer(languages, open)
      serveFiles({ open, recognizer, limits })
    })
    .catch(fail)
}

async function startRecognizer(languages: string, open: OpenPdf): Promise<Recognizer> {
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL))
  const { loadRecognizer } = await import('./pictures/recognizer.ts')
  return loadRecognizer(languages, open)
}

function serveFiles(tools: Tools): void {
  const { limits, recognizer } = tools
  const reusableBytesMax = process.memoryUsage.rss() + limits.memoryBytesMax * retainedShareMax
  startWatchdog(limits.memoryBytesMax)
  limitStreams(limits.streamBytesMax, () => {
    void report({ kind: 'end', reason: 'too-large', isReusable: false })
  })
  onDeviceMessage(async (request: Request) => {
    if (request.kind === 'chunk') return onChunk(request.bytes)
    const bytes = await receiveFile(request.size)
    const reason = await (request.isPicture && recognizer !== null
      ? readPicture(recognizer, bytes, limits)
      : readPdf(tools, bytes))
    // Tesseract may have failed halfway.
    const isSound = recognizer === null || reason !== 'damaged'
    const isReusable = isSound && process.memoryUsage.rss() <= reusableBytesMax
    await report({ kind: 'end', reason, isReusable })
  })
}

async function receiveFile(size: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(size)
  for (let from = 0; from < size; from += chunkBytesMax) {
    const chunk = await new Promise<Uint8Array>((resolve) => {
      onChunk = resolve
      void report({ kind: 'chunk-wanted', from, to: from + chunkBytesMax })
    })
    bytes.set(chunk, from)
  }
  return bytes
}

function reportPage(text: string): Promise<void> {
  return report({ kind: 'page', text, words: signatureOf(readingsOf(text)) })
}

/** Returns why its text is missing. */
async function readPicture(
  recognizer: Recognizer,
  bytes: Uint8Array,
  limits: PdfLimits,
): Promise<UnreadReason | null> {
  try {
    const lines = await recognizer.readPicture(bytes, limits.pixelsMax)
    if (typeof lines === 'string') return lines
    await report({ kind: 'opened', pages: 1 })
    await reportPage(pictureTextOf(lines).slice(0, limits.pageLengthMax))
    return null
  } catch {
    return 'damaged'
  }
}

/** Returns why some text is missing. */
async function readPdf(
  { open, recognizer, limits }: Tools,
  bytes: Uint8Array,
): Promise<UnreadReason | null> {
  const task = open(bytes, limits.pixelsMax)
  try {
    const document = await task.promise
    await report({ kind: 'opened', pages: document.numPages })
    return await (recognizer === null
      ? readTypedPages(document, limits)
      : recognizePages(document, recognizer, limits))
  } catch (error) {
    const { name, message } = error as Error
    return name === 'PasswordException' || /encrypt/i.test(message) ? 'encrypted' : 'damaged'
  } finally {
    await task.destroy().catch(() => undefined)
  }
}

/** `linesFor` gives the lines of each page, which is reported at once. Returns why some text is missing. */
async function reportPages(
  document: PDFDocumentProxy,
  limits: PdfLimits,
  linesFor: (page: ReadPage, number: number) => string[] | Promise<string[]>,
): Promise<UnreadReason | null> {
  let reason: UnreadReason | null = null
  let room = limits.textLengthMax
  for (let number = 1; number <= document.numPages; number++) {
    if (number > limits.pagesMax || room <= 0) return 'too-large'
    const page = await readPage(document, number, Math.min(room, limits.pageLengthMax))
    const text = pageTextOf([...(await linesFor(page, number)), page.remarks])
    await reportPage(text)
    reason ??= page.reason
    room -= text.length
  }
  return reason
}

/** It looks for a scanned page last, so that no typed word is lost if that exceeds a limit. */
async function readTypedPages(
  document: PDFDocumentProxy,
  limits: PdfLimits,
): Promise<UnreadReason | null> {
  const sparsePages = new Map<number, Print>()
  let hasPrint = false
  let hasRemarks = false
  const reason = await reportPages(document, limits, ({ pieces, print, remarks }, number) => {
    const lines = linesOf(pieces)
    if (print !== null) sparsePages.set(number, print)
    hasPrint ||= lines.length > 0
    hasRemarks ||= remarks !== ''
    return lines
  })
  if (!hasPrint) return reason ?? (hasRemarks ? 'scanned' : null)
  if (reason === 'too-large') return reason
  for (const [number, print] of sparsePages) {
    const page = await document.getPage(number)
    const pictures = await picturesOn(page).catch(() => [])
    page.cleanup()
    if (isScanned(print, pictures)) return 'scanned'
    await report({ kind: 'progress' })
  }
  return reason
}

/** Adds the words in the pictures of each scanned page to its typed ones. */
async function recognizePages(
  document: PDFDocumentProxy,
  recognizer: Recognizer,
  limits: PdfLimits,
): Promise<UnreadReason | null> {
  let scans = 0
  let hasLines = false
  let hasUndecoded = false
  const reason = await reportPages(document, limits, async ({ pieces, print }, number) => {
    const typed = linesOf(pieces)
    hasLines ||= typed.length > 0
    if (print === null || scans > limits.scannedPagesMax) return typed
    const page = await document.getPage(number)
    try {
      const pictures = await picturesOn(page).catch(() => [])
      if (typed.length > 0 && !isScanned(print, pictures)) return typed
      if (++scans > limits.scannedPagesMax || pictures.length === 0) return typed
      const recognized = await recognizer.readScan(page, pictures)
      hasUndecoded ||= recognized === null
      hasLines ||= Boolean(recognized?.length)
      return [...typed, ...(recognized ?? [])]
    } finally {
      page.cleanup()
    }
  })
  if (scans > limits.scannedPagesMax) return 'too-large'
  return reason ?? (hasUndecoded || !hasLines ? 'scanned' : null)
}

interface ReadPage {
  readonly pieces: readonly TextPiece[]
  /** Null: it is no scan, whatever pictures it has. */
  readonly print: Print | null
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
        return { pieces, print: null, remarks: '', reason: 'too-large' }
      }
    }
    const remarks = await remarksOn(page)
    page.cleanup()
    return {
      pieces,
      print: printOf(pieces, page.view),
      remarks: remarks.slice(0, room),
      reason: remarks.length > room ? 'too-large' : null,
    }
  } catch {
    return { pieces, print: null, remarks: '', reason: 'damaged' }
  }
}
