/**
 * Loads Tesseract's WebAssembly core into the reader's process. The library tesseract.js is not used: it would add a thread, which
 * is not needed here, and the code that downloads languages.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { tesseractFiles } from './tesseract-files.ts'

/** A picture that Leptonica has decoded. Its methods have the names of its fields in C. */
export type Pix = Record<`get_${'w' | 'h' | 'd' | 'spp' | 'wpl' | 'data'}`, () => number> & {
  get_colormap(): Record<`get_${'n' | 'array'}`, () => number>
}

interface BaseApi {
  Init(folder: null, languages: string, engine: number): number
  SetVariable(name: string, value: string): boolean
  SetImage(pixels: number, width: number, height: number, depth: number, row: number): void
  Recognize(monitor: null): number
  GetTSVText(page: number): string
  Clear(): void
}

/** The part of the core that is used. Numbers that are no sizes are addresses in its memory. */
interface Core {
  readonly FS: { writeFile(name: string, bytes: Uint8Array): void }
  readonly TessBaseAPI: new () => BaseApi
  readonly Pix: unknown
  wrapPointer(address: number, type: unknown): Pix
  getPointer(object: object): number
  _malloc(bytes: number): number
  _free(address: number): void
  _pixReadHeaderMem(file: number, size: number, ...results: number[]): number
  _pixReadMem(file: number, size: number): number
  _pixDestroy(addressOfAddress: number): void
}

export interface Tesseract {
  readonly core: Core
  readonly api: BaseApi
  /** Any call of the core may replace it with a larger one. */
  heap(): ArrayBuffer
  /** Copies the bytes into the core's memory for the time of `work`. */
  withBytes<T>(bytes: Uint8Array, work: (address: number) => T): T
}

interface Memory {
  readonly buffer: ArrayBuffer
}

/** Node's types leave it out. */
declare const WebAssembly: {
  compile(bytes: Uint8Array): Promise<object>
  Instance: new (compiled: object, imports: object) => { exports: Record<string, unknown> }
  Memory: new () => Memory
}

const neuralEngine = 1

/** `languages`: such as `eng+deu`. */
export async function loadTesseract(languages: string): Promise<Tesseract> {
  const compiled = await WebAssembly.compile(readFileSync(pathOf('core.wasm')))
  let memory: Memory | undefined
  const core: Core = await createRequire(import.meta.url)(pathOf('core.cjs'))({
    printErr: () => undefined,
    // The core does not give its memory away otherwise.
    instantiateWasm: (imports: object, done: (instance: object) => void) => {
      const instance = new WebAssembly.Instance(compiled, imports)
      memory = Object.values(instance.exports).find((each) => each instanceof WebAssembly.Memory)
      done(instance)
    },
  })
  for (const language of languages.split('+')) {
    const name = `${language}.traineddata`
    core.FS.writeFile(name, gunzipSync(readFileSync(pathOf(`${name}.gz`))))
  }
  const api = new core.TessBaseAPI()
  if (api.Init(null, languages, neuralEngine) !== 0) throw new Error(`cannot load ${languages}`)
  const heap = (): ArrayBuffer => (memory as Memory).buffer
  const withBytes: Tesseract['withBytes'] = (bytes, work) => {
    const address = core._malloc(bytes.length)
    new Uint8Array(heap()).set(bytes, address)
    const result = work(address)
    core._free(address)
    return result
  }
  return { core, api, heap, withBytes }
}

/** Every built program lies one folder below `dist`. */
function pathOf(name: string): string {
  const url = import.meta.url
  if (url.endsWith('.ts')) return createRequire(url).resolve(tesseractFiles[name] ?? name)
  return fileURLToPath(new URL(/* @vite-ignore */ `../ocr/${name}`, url))
}
