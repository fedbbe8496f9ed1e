/** Parses one PDF in a worker of its own, which ends with the document, whatever it is busy with. */
import {
  getDocument,
  PasswordResponses,
  type PDFDocumentProxy,
  PDFWorker,
  VerbosityLevel,
  version,
} from 'pdfjs-dist/legacy/build/pdf.mjs'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { createStore } from '../../ui/store.ts'
import { createDocuments, type DocumentState, type OpenDocument, pdfBytesMax } from './documents.ts'
import { makeStreamsIterable } from './iterable-streams.ts'
import { measurePages } from './page-widths.ts'
import type { PdfPorts } from './pdf-ports.ts'

makeStreamsIterable()

/** See pdf-assets.config.ts. */
export const assetsAt = new URL('pdfjs/', document.baseURI).href
const scriptsAt = `${assetsAt}${version.replaceAll('.', '-')}/`
const closingMsMax = 2_000

const options = {
  useWasm: false,
  enableXfa: false,
  // The desktop app's page may fetch nothing.
  useWorkerFetch: true,
  cMapUrl: `${assetsAt}cmaps/`,
  standardFontDataUrl: `${assetsAt}fonts/`,
  wasmUrl: scriptsAt,
  verbosity: VerbosityLevel.ERRORS,
} as const

function openDocument({ readFile }: PdfPorts, file: FileInfo): OpenDocument<PDFDocumentProxy> {
  const state = createStore<DocumentState<PDFDocumentProxy>>({ kind: 'loading' })
  const closing = new AbortController()
  const open = async (): Promise<void> => {
    if (file.size > pdfBytesMax) return state.set({ kind: 'failed', reason: 'too-large' })
    const data = await readFile(file.hash).catch(() => null)
    if (closing.signal.aborted) return
    if (data === null) return state.set({ kind: 'failed', reason: 'unreadable' })
    const port = new Worker(new URL('./pdf-worker.ts', import.meta.url), { type: 'module' })
    port.addEventListener('error', () => {
      if (state.get().kind === 'loading') state.set({ kind: 'failed', reason: 'unreadable' })
    })
    const worker = PDFWorker.create({ port, verbosity: options.verbosity })
    const task = getDocument({ ...options, data, worker })
    closing.signal.addEventListener('abort', () => {
      // The task removes its fonts from the page once the worker has answered. A busy one never does.
      const late = new Promise((resolve) => setTimeout(resolve, closingMsMax))
      void Promise.race([task.destroy().catch(() => undefined), late]).then(() => port.terminate())
    })
    task.onPassword = (unlock: (password: string) => void, reason: number) =>
      state.set({
        kind: 'locked',
        wasWrong: reason === PasswordResponses.INCORRECT_PASSWORD,
        unlock,
      })
    const pdf = await task.promise
    await measurePages(pdf) // a broken tree of pages shows only now
    state.set({ kind: 'open', pdf })
  }
  open().catch(() => state.set({ kind: 'failed', reason: 'damaged' }))
  return { ...state, close: () => closing.abort() }
}

const documents = createDocuments<PDFDocumentProxy>()

/** The caller closes the result. */
export function openShared(ports: PdfPorts, file: FileInfo): OpenDocument<PDFDocumentProxy> {
  return documents.use(file.hash, () => openDocument(ports, file))
}
