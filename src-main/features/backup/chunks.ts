/** Reads and writes files in chunks, to bound memory use. */
import type { Disk } from '../../storage/disk/disk.ts'
import { syncOrFail, writeAll, writeChunks } from '../../storage/disk/durable.ts'

export const chunkBytes = 256 * 1024

/** The bytes of a file, in chunks. */
export async function* chunksOf(disk: Disk, name: string): AsyncGenerator<Uint8Array> {
  for (let at = 0; ;) {
    const bytes = await disk.read(name, at, at + chunkBytes)
    if (bytes.length === 0) return
    yield bytes
    at += bytes.length
  }
}

/** Writes the chunks under a temporary name, syncs and renames. The caller syncs the directory. */
export async function writeChunksAtomically(
  disk: Disk,
  name: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const temporary = `${name}.tmp`
  await writeAll(disk, temporary, 0, new Uint8Array(0))
  const size = await writeChunks(disk, temporary, chunks)
  await disk.truncate(temporary, size)
  await syncOrFail(disk, temporary)
  await disk.rename(temporary, name)
}
