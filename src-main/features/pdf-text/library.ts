/** Loads pdf.js into a worker thread, without a canvas, a network or evaluated code. It changes the thread's globals. */
import { readFile } from 'node:fs/promises'
import type { PDFDocumentLoadingTask } from 'pdfjs-dist'
import { listPagesOnce } from '../../../src-shared/files/pdf-page-list.ts'

/** Where pdf.js lies. The addresses are URLs. */
export interface LibraryFiles {
  readonly api: string
  readonly parser: string
  /** A folder. */
  readonly cmaps: string
}

export type OpenPdf = (bytes: Uint8Array) => PDFDocumentLoadingTask

export async function loadLibrary(files: LibraryFiles): Promise<OpenPdf> {
  // pdf.js makes one matrix as it loads, and looks for a native canvas. Only drawing would use them.
  Object.assign(globalThis, { DOMMatrix: class {}, fetch: undefined })
  Object.assign(process, { getBuiltinModule: undefined })
  // Its warnings may quote the file, and standard output belongs to the command line.
  for (const level of ['log', 'info', 'warn', 'error'] as const) console[level] = () => undefined
  // The parser announces itself in a global, and then runs in this thread.
  await import(/* @vite-ignore */ files.parser)
  const { getDocument }: typeof import('pdfjs-dist') = await import(/* @vite-ignore */ files.api)
  listPagesOnce()
  class CharacterMaps {
    async fetch({ kind, filename }: { kind: string; filename: string }): Promise<Uint8Array> {
      if (kind !== 'cMapUrl' || !/^[\w-]+\.bcmap$/.test(filename)) throw new Error('not available')
      return new Uint8Array(await readFile(new URL(filename, files.cmaps)))
    }
  }
  return (data) =>
    getDocument({
      data,
      BinaryDataFactory: CharacterMaps,
      useWorkerFetch: false,
      isEvalSupported: false,
      useWasm: false,
      disableFontFace: true,
      useSystemFonts: false,
      verbosity: 0,
    })
}
