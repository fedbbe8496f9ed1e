import { pipeline, Readable } from 'node:stream'
import { constants, createGunzip } from 'node:zlib'
import { extract } from 'tar-stream'
import { message } from '../../../../src-shared/i18n/message.ts'
import { asDamage, Unreadable } from '../importer.ts'
import { type ListedEntry, notAFile, storedEntry } from './listing.ts'
import { type ByteRange, chunksOf } from './scratch.ts'

const cutOff = message(
  'import.archive-cut-off',
  'It is incomplete or damaged, so only the first part was imported. Export it again for the rest.',
)

/** Lists a tar file. Rejects with `Unreadable` at the place where it is cut off or damaged. */
export async function* listTar(range: ByteRange): AsyncGenerator<ListedEntry> {
  const entries: ListedEntry[] = []
  const tar = extract()
  let end = 0
  let failure: unknown = null
  const closed = new Promise<void>((resolve) => tar.on('close', () => resolve()))
  tar.on('error', (error) => {
    failure = error
  })
  tar.on('entry', (header, data, next) => {
    const { name, type, size = 0, mtime } = header
    const start = (header as unknown as { byteOffset: number }).byteOffset
    end = start + size
    const time = mtime && !Number.isNaN(mtime.getTime()) ? mtime.toISOString() : undefined
    const isFile = type === 'file' || type === 'contiguous-file'
    const error = !isFile
      ? notAFile
      : end > range.size
        ? message('import.cut-off', 'It is incomplete.')
        : undefined
    const path = name.replace(/^\.\//, '') + (type === 'directory' ? '/' : '')
    entries.push({ ...storedEntry(path, range.slice(start, end), time), error })
    data.on('error', () => undefined) // `tar` reports it too
    data.on('end', () => next()).resume()
  })
  for await (const chunk of chunksOf(range)) {
    if (!tar.write(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length))) {
      await new Promise<void>((resolve) => {
        const resume = (): void => void resolve(void tar.off('drain', resume).off('close', resume))
        if (failure === null) tar.on('drain', resume).on('close', resume)
        else resolve()
      })
    }
    yield* entries.splice(0)
    if (failure !== null) break
  }
  tar.end(undefined)
  await closed
  yield* entries
  // A whole tar file ends in blocks of zeros, so one that was cut between two entries is noticed too.
  if (failure !== null || range.size < end + 512) throw new Unreadable(cutOff)
}

/** Yields what can be unpacked of a gzip file that is cut off, so that the format inside can name the loss. */
export async function* gunzip(range: ByteRange): AsyncGenerator<Uint8Array> {
  const stream = createGunzip({ chunkSize: 128 * 1024, finishFlush: constants.Z_SYNC_FLUSH })
  try {
    yield* pipeline(Readable.from(chunksOf(range), { objectMode: false }), stream, () => {})
  } catch (cause) {
    asDamage(cause)
  }
}
