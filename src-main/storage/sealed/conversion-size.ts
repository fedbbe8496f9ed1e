/** How much a conversion has to copy, and how much room that takes. */
import type { Disk } from '../disk/disk.ts'
import { diskUnder } from '../disk/disk-under.ts'
import { batchBytesMax, type Conversion } from './conversion.ts'
import { frameContentBytesMax, overheadBytes } from './frame.ts'
import { sealedDir } from './key-files.ts'

/** What a file system rounds a file or a directory up to. */
const blockBytes = 4_096
/** For the keys, and for the file system's own records. */
const spareBytes = 256 * 1024

export interface ConversionSize {
  /** Of the files that are not converted yet. */
  readonly totalBytes: number
  /** The free space that is needed: a batch exists twice for a while, and encrypted files are a little larger. */
  readonly roomBytes: number
}

export async function measureConversion(
  { disk, isOwn }: Pick<Conversion, 'disk' | 'isOwn'>,
  isEncrypting: boolean,
): Promise<ConversionSize> {
  const sizes = isEncrypting
    ? sizesBelow(disk, '', isOwn)
    : sizesBelow(diskUnder(disk, sealedDir), '')
  let totalBytes = 0
  let largestBytes = 0
  let copiesBytes = 0
  let growthBytes = 0
  for await (const size of sizes) {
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

/** A directory has the size 0. */
async function* sizesBelow(
  disk: Disk,
  dir: string,
  isWanted: (name: string) => boolean = () => true,
): AsyncIterable<number> {
  for (const { name, size } of await disk.list(dir)) {
    if (!isWanted(name)) continue
    yield size
    if (name.endsWith('/'))
      yield* sizesBelow(disk, (dir === '' ? '' : `${dir}/`) + name.slice(0, -1))
  }
}
