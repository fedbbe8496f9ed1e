import { closeSync, constants } from 'node:fs'
import { retryWhileBusy } from './busy-retry.ts'
import * as calls from './file-calls.ts'

const privateFile = 0o600
/** Above this number the least recently used file is closed. */
export const openFilesMax = 32

const { O_RDONLY, O_RDWR, O_CREAT } = constants
const flags = { read: O_RDONLY, write: O_RDWR, create: O_RDWR | O_CREAT }

export type Purpose = keyof typeof flags

export interface OpenFile {
  readonly fd: number
  users: number
  isForgotten: boolean
}

/**
 * Files stay open between calls: opening one costs as much as a small write. A file that is in use
 * when it is forgotten is closed by its last user.
 */
export class OpenFiles {
  readonly #files = new Map<string, Promise<OpenFile>>()

  async acquire(path: string, purpose: Purpose): Promise<OpenFile> {
    const writable = this.#files.get(`w:${path}`)
    if (writable !== undefined) return this.#use(`w:${path}`, writable)
    const key = purpose === 'read' ? `r:${path}` : `w:${path}`
    return this.#use(key, this.#files.get(key) ?? openFile(path, purpose))
  }

  release(file: OpenFile): void {
    file.users -= 1
    if (file.isForgotten && file.users === 0) closeQuietly(file)
  }

  async forget(path: string): Promise<void> {
    for (const key of [`r:${path}`, `w:${path}`]) await this.#forgetKey(key)
  }

  async forgetAll(): Promise<void> {
    for (const key of [...this.#files.keys()]) await this.#forgetKey(key)
  }

  async #use(key: string, opening: Promise<OpenFile>): Promise<OpenFile> {
    this.#files.delete(key)
    this.#files.set(key, opening) // to the end: used most recently
    try {
      const file = await opening
      file.users += 1
      await this.#makeRoom(key)
      return file
    } catch (cause) {
      if (this.#files.get(key) === opening) this.#files.delete(key)
      throw cause
    }
  }

  async #makeRoom(exceptKey: string): Promise<void> {
    for (const key of this.#files.keys()) {
      if (this.#files.size <= openFilesMax) return
      if (key !== exceptKey) await this.#forgetKey(key)
    }
  }

  async #forgetKey(key: string): Promise<void> {
    const opening = this.#files.get(key)
    if (opening === undefined) return
    this.#files.delete(key)
    const file = await opening.catch(() => null)
    if (file === null) return
    file.isForgotten = true
    if (file.users === 0) closeQuietly(file)
  }
}

async function openFile(path: string, purpose: Purpose): Promise<OpenFile> {
  const fd = await retryWhileBusy(() => calls.open(path, flags[purpose], privateFile))
  return { fd, users: 0, isForgotten: false }
}

function closeQuietly({ fd }: OpenFile): void {
  try {
    closeSync(fd)
  } catch {
    // Durability depends on the sync, not on the close, so this error does not matter.
  }
}
