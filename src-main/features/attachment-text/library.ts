/** Loads pdf.js into the reader's process, without a canvas or a network. It changes that process's globals. */
import { readdir, readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { inflateSync } from 'node:zlib'
import type { PDFDocumentLoadingTask } from 'pdfjs-dist'
import { exposeClasses, listPagesOnce } from '../../../src-shared/files/pdf-page-list.ts'
import { undecodedPicture } from './page-pictures.ts'

/** Where pdf.js lies. The addresses are URLs. */
interface LibraryFiles {
  readonly api: string
  readonly parser: string
  /** A folder. */
  readonly cmaps: string
  /** The folder with the decoders for JPEG 2000, JBIG2 and faxes. */
  readonly decoders: string
}

/** `pixelsMax`: a larger picture is not decoded. */
export type OpenPdf = (bytes: Uint8Array, pixelsMax?: number) => PDFDocumentLoadingTask

/**
 * Replaces Node's `DecompressionStream` with one that stops at `bytesMax`, long before the watchdog would. For another format or a
 * damaged stream, pdf.js decompresses in JavaScript. It would do so after any error, so a stream that is too long never ends instead.
 */
export function limitStreams(bytesMax: number, onTooLong: () => void): void {
  class Inflater extends TransformStream<Uint8Array, Uint8Array> {
    constructor(format: string) {
      if (format !== 'deflate') throw new TypeError(`cannot decompress ${format}`)
      const chunks: Uint8Array[] = []
      super({
        transform: (chunk) => void chunks.push(chunk),
        flush: async (output) => {
          try {
            output.enqueue(inflateSync(Buffer.concat(chunks), { maxOutputLength: bytesMax }))
          } catch (error) {
            if (!(error instanceof RangeError)) throw error
            await new Promise<never>(() => onTooLong())
          }
        },
      })
    }
  }
  Object.assign(globalThis, { DecompressionStream: Inflater })
}

/** What is used of pdf.js's internal `PartialEvaluator`, which lists the steps of a page. */
interface Evaluator {
  readonly options: { readonly maxImageSize: number }
  readonly parsingType3Font: boolean
  buildPaintImageXObject(step: {
    readonly image: { readonly dict: { get(short: string, long: string): number } }
    readonly operatorList: { addOp(operator: number, args: unknown[]): void }
  }): Promise<void>
}

declare const pdfjsWorker: { readonly PartialEvaluator: { readonly prototype: Evaluator } }

/** pdf.js decodes each picture that it lists, and leaves out one that is too large. This lists a picture without its pixels. */
function listUndecodedPictures(decodesPictures: boolean): void {
  const { prototype } = pdfjsWorker.PartialEvaluator
  const { buildPaintImageXObject } = prototype
  prototype.buildPaintImageXObject = async function (step) {
    const { dict } = step.image
    const { maxImageSize } = this.options
    const pixels = dict.get('W', 'Width') * dict.get('H', 'Height')
    const isTooLarge = maxImageSize >= 0 && pixels > maxImageSize
    if (this.parsingType3Font || (decodesPictures && !isTooLarge))
      return buildPaintImageXObject.call(this, step)
    step.operatorList.addOp(undecodedPicture, [])
  }
}

export async function loadLibrary(decodesPictures = true): Promise<OpenPdf> {
  const files = await (import.meta.url.endsWith('.ts') ? findInPackage() : findInBuild())
  // pdf.js makes one matrix as it loads, and looks for a native canvas. Only drawing would use them.
  Object.assign(globalThis, { DOMMatrix: class {}, fetch: undefined })
  Object.assign(process, { getBuiltinModule: undefined })
  // The parser announces itself in a global, and then runs in this thread.
  await import(/* @vite-ignore */ files.parser)
  const { getDocument }: typeof import('pdfjs-dist') = await import(/* @vite-ignore */ files.api)
  listPagesOnce()
  listUndecodedPictures(decodesPictures)
  class CharacterMaps {
    async fetch({ kind, filename }: { kind: string; filename: string }): Promise<Uint8Array> {
      if (kind !== 'cMapUrl' || !/^[\w-]+\.bcmap$/.test(filename)) throw new Error('not available')
      return new Uint8Array(await readFile(new URL(filename, files.cmaps)))
    }
  }
  return (data, maxImageSize = -1) =>
    getDocument({
      data,
      maxImageSize,
      wasmUrl: files.decoders,
      BinaryDataFactory: CharacterMaps,
      useWorkerFetch: false,
      useWasm: false,
      // pdf.js takes Electron's utility process for a browser.
      isOffscreenCanvasSupported: false,
      isImageDecoderSupported: false,
      disableFontFace: true,
      useSystemFonts: false,
      verbosity: 0,
    })
}

/** The window's copy, whose scripts lie in a folder that is named by their version. Every built program lies one folder below `dist`. */
async function findInBuild(): Promise<LibraryFiles> {
  const root = new URL(/* @vite-ignore */ '../renderer/pdfjs/', import.meta.url)
  const version = (await readdir(root)).find((name) => /^\d/.test(name))
  return {
    api: `${root}${version}/pdf.js`,
    parser: `${root}${version}/patched-pdf-worker.js`,
    cmaps: `${root}cmaps/`,
    decoders: `${root}${version}/`,
  }
}

/** For running from the source. The parser gets the patch that the build would give it. */
async function findInPackage(): Promise<LibraryFiles> {
  const manifest = createRequire(import.meta.url).resolve('pdfjs-dist/package.json')
  const root = new URL('.', pathToFileURL(manifest))
  const parser = await readFile(new URL('legacy/build/pdf.worker.min.mjs', root), 'utf8')
  // Without a name, each line of a stack trace would hold the whole script.
  const script = `${exposeClasses(parser)}//# sourceURL=patched-pdf-worker.js`
  return {
    api: `${root}legacy/build/pdf.min.mjs`,
    parser: `data:text/javascript;base64,${Buffer.from(script).toString('base64')}`,
    cmaps: `${root}cmaps/`,
    decoders: `${root}wasm/`,
  }
}
