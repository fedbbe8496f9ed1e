/** Turns a closed data folder into a sealed one, or back. After a crash, the same call goes on [LK6]. */
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { diskUnder } from '../disk/disk-under.ts'
import {
  directoryOf,
  makeDurableDir,
  readSmallFile,
  removeForGood,
  removeIfThere,
  replaceFile,
  syncDirOrFail,
  syncOrFail,
  writeAll,
} from '../disk/durable.ts'
import { removeKeys, storeKeys } from './key-files.ts'
import { type OpenKeys, withState } from './keys.ts'
import { SealedDisk } from './sealed-disk.ts'
import { sealedDir } from './top-names.ts'

const copiedBytes = 1024 * 1024
/** Files are copied until they reach one of these, and then removed together. That saves two syncs for each. */
export const batchFilesMax = 256
export const batchBytesMax = 16 * 1024 * 1024

export interface Conversion {
  /** The data folder. */
  readonly disk: Disk
  readonly random: Random
  /** Whether Quire wrote this file or directory at the top of the folder. A directory's name ends in `/`. All else stays as it is. */
  isOwn(name: string): boolean
  /** Stands in for a small file, one directory down, without which no release starts. Its bytes make earlier ones refuse the folder. */
  readonly stub: { readonly name: string; readonly bytes: Uint8Array }
  onCopied?(bytes: number): void
}

export function openSealed(
  { disk, random }: Pick<Conversion, 'disk' | 'random'>,
  { dataKey }: Pick<OpenKeys, 'dataKey'>,
): Disk {
  return new SealedDisk(diskUnder(disk, sealedDir), dataKey, random)
}

/** For keys in the state `sealing`. Returns them in the state `sealed`. */
export async function sealFolder(conversion: Conversion, open: OpenKeys): Promise<OpenKeys> {
  const { disk, stub } = conversion
  await storeKeys(disk, open.keys)
  await makeDurableDir(disk, sealedDir)
  const move = { ...conversion, from: disk, to: openSealed(conversion, open) }
  const dir = directoryOf(stub.name)
  const original = await readSmallFile(disk, stub.name)
  if (original !== null && !isStub(conversion, original)) {
    await makeDurableDir(move.to, dir)
    await copyFile(move, stub.name)
    await syncDirOrFail(move.to, dir)
  }
  await makeDurableDir(disk, dir)
  await replaceFile(disk, stub.name, stub.bytes)
  await moveDir(move, '')
  const sealed = withState(open, 'sealed')
  await storeKeys(disk, sealed.keys)
  return sealed
}

/** For keys in any state. They are removed last. */
export async function unsealFolder(conversion: Conversion, open: OpenKeys): Promise<void> {
  const { disk, stub } = conversion
  // Half a copy must not be moved over its source.
  const sealed = open.keys.state === 'sealing' ? await sealFolder(conversion, open) : open
  await storeKeys(disk, withState(sealed, 'unsealing').keys)
  const from = openSealed(conversion, open)
  await moveDir({ ...conversion, isOwn: () => true, from, to: disk }, '')
  const dir = directoryOf(stub.name)
  const original = await readSmallFile(from, stub.name)
  const present = await readSmallFile(disk, stub.name)
  await makeDurableDir(disk, dir)
  // Once the stub is gone, an earlier release may have changed the file.
  if (present === null || isStub(conversion, present)) {
    if (original === null) await removeIfThere(disk, stub.name)
    else await replaceFile(disk, stub.name, original)
  }
  await syncDirOrFail(disk, dir)
  await makeDurableDir(from, dir)
  await removeIfThere(from, stub.name)
  await syncDirOrFail(from, dir)
  await removeKeys(disk)
}

function isStub({ stub }: Conversion, bytes: Uint8Array): boolean {
  return Buffer.compare(bytes, stub.bytes) === 0
}

interface Move extends Conversion {
  readonly from: Disk
  readonly to: Disk
}

/** Leaves the directories, since a `Disk` removes none. */
async function moveDir(move: Move, dir: string): Promise<void> {
  const { from, to, isOwn, stub } = move
  const paths = (await from.names(dir))
    .filter((name) => dir !== '' || isOwn(name))
    .map((name) => (dir === '' ? name : `${dir}/${name}`))
  const files = paths.filter((path) => !path.endsWith('/') && path !== stub.name)
  for (let next = 0; next < files.length;) {
    const first = next
    for (
      let bytes = 0;
      next < files.length && next - first < batchFilesMax && bytes < batchBytesMax;
    )
      bytes += await copyFile(move, files[next++] as string)
    await syncDirOrFail(to, dir)
    for (const name of files.slice(first, next)) await from.remove(name)
  }
  // Also without files: a killed attempt may have removed them, and a power cut would bring them back.
  await syncDirOrFail(from, dir)
  for (const inner of paths.filter((path) => path.endsWith('/'))) {
    await makeDurableDir(to, inner.slice(0, -1))
    await moveDir(move, inner.slice(0, -1))
  }
}

/** Returns its size. Its content is durable and verified then, but not its name. */
async function copyFile({ from, to, onCopied }: Move, name: string): Promise<number> {
  // An earlier attempt's copy may be torn, or may lie only in the page cache.
  await removeForGood(to, name)
  let size = 0
  for (let isWhole = false; !isWhole;) {
    const bytes = await from.read(name, size, size + copiedBytes)
    await writeAll(to, name, size, bytes)
    size += bytes.length
    isWhole = bytes.length < copiedBytes
    onCopied?.(bytes.length)
  }
  await syncOrFail(to, name)
  for (let at = 0; at <= size; at += copiedBytes) {
    const copy = await to.read(name, at, at + copiedBytes)
    if (Buffer.compare(copy, await from.read(name, at, at + copiedBytes)) !== 0)
      throw new DiskFailed('broken', name, 'its copy reads back with other bytes')
  }
  return size
}
