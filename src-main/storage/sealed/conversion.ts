/** Turns a closed data folder into a sealed one, or back. After a crash, the same call goes on [LK6]. */
import { folderOf } from '../../../src-shared/basics/paths.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { diskUnder } from '../disk/disk-under.ts'
import {
  makeDurableDir,
  readSmallFile,
  removeForGood,
  removeIfThere,
  replaceFile,
  syncDirOrFail,
  syncOrFail,
  writeAll,
} from '../disk/durable.ts'
import { filesAtOnce, inParallel } from '../disk/in-parallel.ts'
import { removeKeys, storeKeys } from './key-files.ts'
import { type OpenKeys, withState } from './keys.ts'
import { SealedDisk } from './sealed-disk.ts'
import { sealedDir } from './top-names.ts'

const copiedBytes = 1024 * 1024
/** Files are copied until they reach one of these, and then removed together. That saves two syncs for each. */
export const batchFilesMax = 256
export const batchBytesMax = 16 * 1024 * 1024
/** Shorter files are copied several at a time. A whole batch of them stays within its bytes. */
export const shortFileBytes = batchBytesMax / batchFilesMax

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
  const dir = folderOf(stub.name)
  const original = await readSmallFile(disk, stub.name)
  if (original !== null && !isStub(conversion, original)) {
    await makeDurableDir(move.to, dir)
    await removeForGood(move.to, stub.name)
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
  const dir = folderOf(stub.name)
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
  const pathOf = (name: string): string => (dir === '' ? name : `${dir}/${name}`)
  const paths = (await from.names(dir)).filter((name) => dir !== '' || isOwn(name)).map(pathOf)
  const files = paths.filter((path) => !path.endsWith('/') && path !== stub.name)
  // An earlier attempt's copy may be torn, or may lie only in the page cache.
  const earlier = new Set((await to.names(dir)).map(pathOf))
  for (const name of files) if (earlier.has(name)) await removeIfThere(to, name)
  if (files.length > 0) await syncDirOrFail(to, dir)
  await moveLongFiles(move, dir, await moveShortFiles(move, dir, files))
  // Also without files: a killed attempt may have removed them, and a power cut would bring them back.
  await syncDirOrFail(from, dir)
  for (const inner of paths.filter((path) => path.endsWith('/'))) {
    await makeDurableDir(to, inner.slice(0, -1))
    await moveDir(move, inner.slice(0, -1))
  }
}

/** Returns the other files. */
async function moveShortFiles(move: Move, dir: string, files: string[]): Promise<string[]> {
  const long: string[] = []
  for (let first = 0; first < files.length; first += batchFilesMax) {
    const copied: string[] = []
    await inParallel(files.slice(first, first + batchFilesMax), filesAtOnce, async (name) => {
      const bytes = await move.from.read(name, 0, shortFileBytes)
      if (bytes.length === shortFileBytes) return void long.push(name)
      await copyFile(move, name, bytes)
      copied.push(name)
    })
    await removeSources(move, dir, copied)
  }
  return long
}

async function moveLongFiles(move: Move, dir: string, files: string[]): Promise<void> {
  for (let next = 0; next < files.length;) {
    const first = next
    for (let bytes = 0; next < files.length && bytes < batchBytesMax;)
      bytes += await copyFile(move, files[next++] as string)
    await removeSources(move, dir, files.slice(first, next))
  }
}

async function removeSources({ from, to }: Move, dir: string, copied: string[]): Promise<void> {
  await syncDirOrFail(to, dir)
  await inParallel(copied, filesAtOnce, (name) => from.remove(name))
}

/** Returns its size. Its content is durable and verified then, but not its name. `whole`: all its bytes, if they are read already. */
async function copyFile(move: Move, name: string, whole?: Uint8Array): Promise<number> {
  const { from, to, onCopied } = move
  const source = async (at: number) => whole ?? from.read(name, at, at + copiedBytes)
  let size = 0
  for (let isWhole = false; !isWhole;) {
    const bytes = await source(size)
    await writeAll(to, name, size, bytes)
    size += bytes.length
    isWhole = bytes.length < copiedBytes
    onCopied?.(bytes.length)
  }
  await syncOrFail(to, name)
  for (let at = 0; at <= size; at += copiedBytes) {
    const copy = await to.read(name, at, at + copiedBytes)
    if (Buffer.compare(copy, await source(at)) !== 0)
      throw new DiskFailed('broken', name, 'its copy reads back with other bytes')
  }
  return size
}
