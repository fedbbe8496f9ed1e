import { type Disk, DiskFailed } from '../disk/disk.ts'
import {
  isTransient,
  readIfThere,
  removeForGood,
  removeIfThere,
  replaceFile,
  temporarySuffix,
} from '../disk/durable.ts'
import { reserveBytes, reserveBytesMin } from '../framing/limits.ts'
import { checkPreamble, preambleBytes, putPreamble } from '../framing/preamble.ts'
import { bufferOf } from '../framing/u64.ts'

/**
 * wal/reserve: space that is freed when a start must write to a full disk. The preamble QUIRERSV is followed by
 * pseudo-random bytes, so that a compressing file system allocates the full size.
 */
export const reserveName = 'wal/reserve'

/** Halves the size until the reserve fits on the disk. A later start restores the full size if it can. */
export async function createReserve(disk: Disk): Promise<void> {
  const whole = encodeReserve()
  for (let bytes = reserveBytes; ; bytes /= 2) {
    try {
      return await replaceFile(disk, reserveName, whole.subarray(0, bytes))
    } catch (cause) {
      if (!isTransient(cause) || bytes <= reserveBytesMin) throw cause
    }
  }
}

/** Also one that a crash left half made, which holds the same space. */
async function removeReserve(disk: Disk): Promise<void> {
  await removeIfThere(disk, reserveName)
  await removeForGood(disk, reserveName + temporarySuffix)
}

/**
 * For the small writes at startup, before the log is opened: on a full disk, frees the reserve and retries. The journal can
 * then recreate the reserve, because those writes replace files of the same size.
 */
export async function withRoom<T>(disk: Disk, write: () => Promise<T>): Promise<T> {
  try {
    return await write()
  } catch (cause) {
    if (!(cause instanceof DiskFailed) || cause.failure !== 'full') throw cause
    if ((await readReserve(disk)) === 'newer') throw cause
    await removeReserve(disk)
    return write()
  }
}

/** changed: missing, used or unreadable; it is made anew. newer: made by a version that may need more of it. */
export type ReserveState = 'whole' | 'changed' | 'newer'

export async function readReserve(disk: Disk): Promise<ReserveState> {
  const read = await readIfThere(disk, reserveName, 0, reserveBytes + 1)
  if (read === null) return 'changed'
  const bytes = bufferOf(read)
  const preamble = checkPreamble(bytes, 'QUIRERSV')
  if (!preamble.ok && preamble.error.kind === 'newer-format') return 'newer'
  return bytes.equals(encodeReserve()) ? 'whole' : 'changed'
}

function encodeReserve(): Buffer {
  const into = Buffer.alloc(reserveBytes)
  putPreamble(into, 0, 'QUIRERSV')
  const view = new DataView(into.buffer, into.byteOffset)
  let noise = 0x9e3779b9
  for (let at = preambleBytes; at < reserveBytes; at += 4) {
    // Xorshift (Marsaglia, 2003): the same on every machine.
    noise ^= noise << 13
    noise ^= noise >>> 17
    noise ^= noise << 5
    view.setInt32(at, noise, true)
  }
  return into
}
