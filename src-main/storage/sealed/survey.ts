/** Looks at a folder before its conversion: how much there is to copy, how much room that takes, and what is in the way. */
import type { Disk, DiskEntry } from '../disk/disk.ts'
import { diskUnder } from '../disk/disk-under.ts'
import { isMissing } from '../disk/durable.ts'
import { filesAtOnce, inParallel } from '../disk/in-parallel.ts'
import { batchBytesMax, type Conversion } from './conversion.ts'
import { frameContentBytesMax, overheadBytes } from './frame.ts'
import { sealedDir } from './top-names.ts'

/** What a file system rounds a file or a directory up to. */
const blockBytes = 4_096
/** For the keys, and for the file system's own records. */
const spareBytes = 256 * 1024

type Folder = Pick<Conversion, 'disk' | 'isOwn'>

export interface ConversionSize {
  /** Of the files that are not converted yet. */
  readonly totalBytes: number
  /** The free space that is needed: a batch exists twice for a while, and encrypted files are a little larger. */
  readonly roomBytes: number
}

export async function measureConversion(
  { disk, isOwn }: Folder,
  isEncrypting: boolean,
): Promise<ConversionSize> {
  const entries = isEncrypting
    ? entriesBelow(disk, '', isOwn)
    : entriesBelow(diskUnder(disk, sealedDir), '')
  let totalBytes = 0
  let largestBytes = 0
  let copiesBytes = 0
  let growthBytes = 0
  for await (const { size } of entries) {
    const frames = Math.ceil(size / frameContentBytesMax)
    const copyBytes = inBlocks(isEncrypting ? size + frames * overheadBytes : size)
    totalBytes += size
    largestBytes = Math.max(largestBytes, copyBytes)
    copiesBytes += copyBytes
    growthBytes += size === 0 ? blockBytes : copyBytes - inBlocks(size)
  }
  const batchBytes = Math.min(copiesBytes, batchBytesMax + largestBytes)
  return { totalBytes, roomBytes: batchBytes + growthBytes + spareBytes }
}

function inBlocks(bytes: number): number {
  return Math.ceil(bytes / blockBytes) * blockBytes
}

/**
 * The name of something that encrypting would stop at or leave behind: a file that cannot be read, or a link that stands for one of
 * Quire's directories. Null: there is none.
 */
export async function findObstacle({ disk, isOwn }: Folder): Promise<string | null> {
  const link = (await disk.names('')).find((name) => isOwn(`${name}/`))
  if (link !== undefined) return link
  const entries = await Array.fromAsync(entriesBelow(disk, '', isOwn))
  let obstacle: string | null = null
  await inParallel(entries, filesAtOnce, async ({ name }) => {
    if (name.endsWith('/') || obstacle !== null) return
    const isRead = await disk.read(name, 0, 1).then(() => true, isMissing)
    if (!isRead) obstacle ??= name
  })
  return obstacle
}

/** With their whole names. */
async function* entriesBelow(
  disk: Disk,
  dir: string,
  isWanted: (name: string) => boolean = () => true,
): AsyncIterable<DiskEntry> {
  for (const { name, size } of await disk.list(dir)) {
    if (!isWanted(name)) continue
    const path = dir === '' ? name : `${dir}/${name}`
    yield { name: path, size }
    if (name.endsWith('/')) yield* entriesBelow(disk, path.slice(0, -1))
  }
}
