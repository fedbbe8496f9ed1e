import { constants, promises } from 'node:fs'
import { type Disk, type DiskEntry, DiskFailed, type DiskFailure } from '../disk/disk.ts'
import { isBusy, retryWhileBusy } from './busy-retry.ts'
import * as calls from './file-calls.ts'
import { OpenFiles, type Purpose } from './open-files.ts'
import { codeOf } from './system-error.ts'

const privateDirectory = 0o700
/** A sync waits in the same thread pool, and each request takes memory that the process never gives back. */
const statsAtOnce = 32
/** A sync of this many ms is reported, because every save waits for a sync and the user will notice. */
export const slowSyncMs = 500

/** The real disk below one directory. Nothing outside it can be named. */
export class NodeDisk implements Disk {
  readonly #root: string
  readonly #files = new OpenFiles()

  /** Called for syncs that took `slowMs` or more. */
  readonly #slow: (name: string, ms: number) => void
  readonly #slowMs: number
  /** Called in the turn of every change. It prevents the change by throwing or by ending the process. */
  readonly #mayChange: () => void

  constructor(
    root: string,
    slow: (name: string, ms: number) => void = () => undefined,
    slowMs = slowSyncMs,
    mayChange: () => void = () => undefined,
  ) {
    this.#root = root
    this.#slow = slow
    this.#slowMs = slowMs
    this.#mayChange = mayChange
  }

  async read(name: string, from: number, to: number, into?: Uint8Array): Promise<Uint8Array> {
    return this.#withFile(name, 'read', async (fd) => {
      const length = Math.max(0, Math.min(to, calls.sizeOf(fd)) - from)
      const bytes = into?.subarray(0, length) ?? new Uint8Array(length)
      let filled = 0
      while (filled < bytes.length) {
        const { bytesRead } = await calls.read(
          fd,
          bytes,
          filled,
          bytes.length - filled,
          from + filled,
        )
        if (bytesRead === 0) break
        filled += bytesRead
      }
      return bytes.subarray(0, filled)
    })
  }

  async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    this.#mayChange() // opening may create the file
    return this.#withFile(name, 'create', (fd) => {
      this.#mayChange()
      return calls.write(fd, bytes, at)
    })
  }

  async sync(name: string): Promise<void> {
    await this.#withFile(name, 'write', async (fd) => {
      const began = performance.now()
      await calls.datasync(fd)
      const ms = Math.round(performance.now() - began)
      if (ms >= this.#slowMs) this.#slow(name, ms)
    })
  }

  async truncate(name: string, size: number): Promise<void> {
    await this.#withFile(name, 'write', (fd) => {
      this.#mayChange()
      return calls.truncate(fd, size)
    })
  }

  async rename(from: string, to: string): Promise<void> {
    await this.#guard(from, async (path) => {
      const target = this.#path(to)
      await retryWhileBusy(async () => {
        // Windows renames no open file, and a cached handle must not outlive the name it was opened by.
        await this.#files.forget(path)
        await this.#files.forget(target)
        this.#mayChange()
        await promises.rename(path, target)
      })
    })
  }

  async remove(name: string): Promise<void> {
    await this.#guard(name, (path) =>
      retryWhileBusy(async () => {
        await this.#files.forget(path)
        this.#mayChange()
        await promises.unlink(path)
      }),
    )
  }

  async names(dir: string): Promise<readonly string[]> {
    return this.#guard(dir, async (path) => {
      const found = await retryWhileBusy(() =>
        promises.readdir(path, { withFileTypes: true }),
      ).catch(emptyWhenMissing)
      return found.map((each) => (each.isDirectory() ? `${each.name}/` : each.name)).sort()
    })
  }

  async list(dir: string): Promise<readonly DiskEntry[]> {
    const names = await this.names(dir)
    return this.#guard(dir, async (path) => {
      const statEntry = async (name: string): Promise<DiskEntry[]> => {
        if (name.endsWith('/')) return [{ name, size: 0 }]
        // A temporary file may have been renamed since the names were read.
        return retryWhileBusy(() => promises.lstat(`${path}/${name}`)).then(
          ({ size }) => [{ name, size }],
          emptyWhenMissing,
        )
      }
      const entries: DiskEntry[] = []
      for (let at = 0; at < names.length; at += statsAtOnce) {
        const found = await Promise.all(names.slice(at, at + statsAtOnce).map(statEntry))
        entries.push(...found.flat())
      }
      return entries
    })
  }

  async makeDir(dir: string): Promise<void> {
    this.#mayChange()
    await this.#guard(dir, async (path) => {
      await retryWhileBusy(() => promises.mkdir(path, { recursive: true, mode: privateDirectory }))
    })
  }

  async syncDir(dir: string): Promise<void> {
    // Windows cannot fsync a directory; there the file system's own journal protects the names.
    if (process.platform === 'win32') return
    await this.#guard(dir, async (path) => {
      const handle = await retryWhileBusy(() => promises.open(path, constants.O_RDONLY))
      await handle.sync().finally(() => handle.close())
    })
  }

  /** Closes all cached descriptors. The disk stays usable and reopens files on demand. */
  async close(): Promise<void> {
    await this.#files.forgetAll()
  }

  #withFile<T>(name: string, purpose: Purpose, work: (fd: number) => Promise<T>): Promise<T> {
    return this.#guard(name, async (path) => {
      const file = await this.#files.acquire(path, purpose)
      try {
        return await work(file.fd)
      } finally {
        this.#files.release(file)
      }
    })
  }

  async #guard<T>(name: string, work: (path: string) => Promise<T>): Promise<T> {
    const path = this.#path(name)
    try {
      return await work(path)
    } catch (cause) {
      throw cause instanceof DiskFailed ? cause : diskFailure(name, cause)
    }
  }

  #path(name: string): string {
    if (name === '' || name === '.') return this.#root
    const parts = name.split('/')
    const isPlain = parts.every((part) => part !== '' && part !== '.' && part !== '..')
    if (!isPlain || name.includes('\0') || name.includes('\\')) {
      throw new DiskFailed('broken', name, 'not a name inside the data directory')
    }
    return `${this.#root}/${name}`
  }
}

/** Runs `work` on the directory `root`, which is made if it is missing, and closes the files afterwards. */
export async function withDisk(
  root: string,
  work: (disk: NodeDisk) => Promise<void>,
): Promise<void> {
  const disk = new NodeDisk(root)
  try {
    await disk.makeDir('')
    await work(disk)
  } finally {
    await disk.close()
  }
}

function emptyWhenMissing(cause: unknown): [] {
  if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return []
  throw cause
}

const failureByCode: Readonly<Record<string, DiskFailure>> = {
  ENOENT: 'missing',
  ENOSPC: 'full',
  EDQUOT: 'full',
  EROFS: 'read-only',
}

/** Maps an operating system error to a DiskFailed. Unknown codes become `broken`. */
export function diskFailure(name: string, cause: unknown, platform = process.platform): DiskFailed {
  const code = codeOf(cause) ?? 'unknown'
  const syscall = (cause as NodeJS.ErrnoException).syscall ?? 'call'
  // A file that may not be removed harms nothing, so the clean-up is put off on every system.
  const isHeld =
    isBusy(cause, platform) || (syscall === 'unlink' && (code === 'EPERM' || code === 'EACCES'))
  return new DiskFailed(
    isHeld ? 'busy' : (failureByCode[code] ?? 'broken'),
    name,
    `${syscall} failed with ${code}`,
  )
}
