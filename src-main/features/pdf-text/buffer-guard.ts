import { constants } from 'node:buffer'
import { getHeapStatistics } from 'node:v8'
import { inflateSync } from 'node:zlib'

const typedArrays = [
  'Uint8Array',
  'Uint8ClampedArray',
  'Int8Array',
  'Uint16Array',
  'Int16Array',
  'Uint32Array',
  'Int32Array',
  'Float32Array',
  'Float64Array',
] as const

/** The memory in use is looked up after allocations of this many bytes. */
const checkBytes = 1024 * 1024

/**
 * Limits this thread's typed arrays, which a thread's heap limit does not cover: a few kilobytes of a PDF can decompress to
 * gigabytes. `exceeded` is called before the allocation, and must end the thread, because the parser would catch an error.
 * Returns a function that allows so many bytes beyond those in use.
 */
export function guardBuffers(exceeded: () => never): (bytes: number) => void {
  const inUse = (): number => getHeapStatistics().external_memory
  let bytesMax = Number.POSITIVE_INFINITY
  let unchecked = 0
  for (const name of typedArrays) {
    const original = globalThis[name]
    const guarded: typeof original = new Proxy(original, {
      construct: (target, args, newTarget) => {
        const [source] = args
        const length =
          ArrayBuffer.isView(source) || Array.isArray(source) ? lengthOf(source) : source
        const bytes = typeof length === 'number' ? length * target.BYTES_PER_ELEMENT : 0
        if (bytes > 0) unchecked += bytes
        if (unchecked >= checkBytes) {
          unchecked = 0
          if (inUse() + bytes > bytesMax) exceeded()
        }
        return Reflect.construct(target, args, newTarget === guarded ? target : newTarget)
      },
    })
    Object.assign(globalThis, { [name]: guarded })
  }
  // Half, because the pieces are then copied into one.
  const room = (): number =>
    Math.min(constants.MAX_LENGTH, Math.max(1, Math.floor((bytesMax - inUse()) / 2)))
  Object.assign(globalThis, { DecompressionStream: limitedDecompression(room, exceeded) })
  return (bytes) => {
    bytesMax = inUse() + bytes
  }
}

/** Node's own allocates out of sight. For another format or a damaged stream, pdf.js decompresses in JavaScript. */
function limitedDecompression(room: () => number, exceeded: () => never) {
  return class extends TransformStream<Uint8Array, Uint8Array> {
    constructor(format: string) {
      if (format !== 'deflate') throw new TypeError(`cannot decompress ${format}`)
      const chunks: Uint8Array[] = []
      super({
        transform: (chunk) => void chunks.push(chunk),
        flush: (output) => {
          try {
            output.enqueue(inflateSync(Buffer.concat(chunks), { maxOutputLength: room() }))
          } catch (error) {
            if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') exceeded()
            throw error
          }
        },
      })
    }
  }
}

function lengthOf(source: object): unknown {
  return 'length' in source ? source.length : 0
}
