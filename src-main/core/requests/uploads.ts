import { PassThrough } from 'node:stream'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { ApiError, Result } from './errors.ts'

export interface UploadChunk {
  /** Id of the upload, chosen by the window. */
  readonly run: string
  /** Byte offset. After a lost connection it keeps the tail of an upload from being taken for a whole file. */
  readonly from: number
  readonly bytes: Uint8Array
  readonly isLast: boolean
}

interface Upload<T> {
  readonly window: WindowId
  readonly stream: PassThrough
  readonly result: Result<T>
  received: number
}

interface UploadsPorts<P extends UploadChunk, T> {
  /** `first`: the first chunk, which carries the metadata. */
  consume(bytes: AsyncIterable<Uint8Array>, first: P, by: WindowId): Result<T>
  /** At this limit, a new upload aborts the oldest one. */
  readonly atOnceMax: number
  /** The error for a chunk of an aborted or unknown upload. */
  readonly aborted: ApiError
}

/** Joins the chunks that windows send into one stream per upload. */
export class Uploads<P extends UploadChunk, T> {
  readonly #ports: UploadsPorts<P, T>
  readonly #uploads = new Map<string, Upload<T>>()

  constructor(ports: UploadsPorts<P, T>) {
    this.#ports = ports
  }

  /** Returns null until the last chunk has arrived or the upload has failed. */
  async add(chunk: P, window: WindowId): Result<T | null> {
    const { run, from, bytes } = chunk
    const before = this.#uploads.get(run)
    if (from !== (before?.received ?? 0)) return fail(this.#ports.aborted)
    const upload = before ?? this.#begin(chunk, window)
    const { stream, result } = upload
    upload.received += bytes.length
    const written = new Promise<null>((resolve) => {
      stream.write(bytes, () => resolve(null))
    })
    if (chunk.isLast) stream.end()
    const response = await (chunk.isLast ? result : Promise.race([result, written]))
    if (response === null) return ok(null)
    if (this.#uploads.get(run)?.stream === stream) this.#uploads.delete(run)
    return response
  }

  windowClosed(window: WindowId): void {
    for (const [run, upload] of this.#uploads) if (upload.window === window) this.#abort(run)
  }

  #begin(first: P, window: WindowId): Upload<T> {
    const { consume, atOnceMax, aborted } = this.#ports
    const [oldest] = this.#uploads.keys()
    if (oldest !== undefined && this.#uploads.size >= atOnceMax) this.#abort(oldest)
    const stream = new PassThrough()
    stream.on('error', () => undefined) // The stream's reader reports the error.
    const result = consume(stream, first, window).catch((cause: unknown) => {
      if (cause instanceof UploadAborted) return fail(aborted)
      throw cause
    })
    const upload = { window, stream, result, received: 0 }
    this.#uploads.set(first.run, upload)
    return upload
  }

  #abort(run: string): void {
    this.#uploads.get(run)?.stream.destroy(new UploadAborted())
    this.#uploads.delete(run)
  }
}

class UploadAborted extends Error {
  override readonly name = 'UploadAborted'
}
