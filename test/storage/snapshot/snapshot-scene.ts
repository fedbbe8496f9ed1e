/** Journals with snapshots, and snapshots as they arrive from another member. */
import type {
  Journal,
  SnapshotReader,
  StateRecord,
} from '../../../src-main/consensus/replica/ports.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { contentOf, metadata, opened, state } from '../wal/support/opening.ts'

export const small = { segmentBytesMax: 1024 }

export async function contentIn(journal: Journal): Promise<Record<string, string> | null> {
  const reader = await journal.openSnapshot()
  if (reader === null) return null
  const content = await contentOf(reader.records())
  await reader.close()
  return content
}

export async function bytesOf(reader: SnapshotReader, chunk = 7): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  for (let at = 0; at < reader.size; at += chunk) chunks.push(await reader.chunk(at, chunk))
  return Buffer.concat(chunks)
}

/** The bytes of a snapshot as another member would send them. */
export async function donated(
  index: number,
  records: Record<string, string>,
  term = 1,
): Promise<Buffer> {
  const { journal } = await opened(new LyingDisk())
  await journal.saveSnapshot(metadata(index, term), state(records), 0)
  const reader = await journal.openSnapshot()
  if (reader === null) throw new Error('there is a snapshot')
  return bytesOf(reader, 1000)
}

export async function receive(
  journal: Journal,
  index: number,
  bytes: Buffer,
  term = 1,
): Promise<void> {
  const receiver = await journal.receiveSnapshot(metadata(index, term))
  for (let at = 0; at < bytes.length; at += 50) {
    await receiver.write(at, bytes.subarray(at, at + 50))
  }
  const reader = await journal.installSnapshot(await receiver.finish())
  await reader.close()
}

/** Opens the journal with a restore callback. Returns the restored state, and how often the restore began. */
export async function restored(disk: LyingDisk) {
  let begun = 0
  let content: Record<string, string> = {}
  const restore = () => {
    begun += 1
    content = {}
    return ({ key, bytes }: StateRecord) => {
      if (key in content) throw new Error(`${key} comes twice`)
      content[key] = Buffer.from(bytes ?? []).toString()
    }
  }
  const { recovered } = await opened(disk, { restore })
  return { index: recovered.snapshot?.index ?? 0, content, begun }
}
