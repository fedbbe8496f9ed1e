import type { Disk } from '../disk/disk.ts'
import { removeIfThere, writeAll } from '../disk/durable.ts'
import type { NewFile } from './new-file.ts'

interface IncomingPorts {
  readonly disk: Disk
  readonly temporary: string
  readonly hash: string
  readonly size: number
  createFile(): NewFile
  commit(): Promise<void>
  release(): void
}

/** A content that is being fetched from another device. The partial file survives a crash. */
export class IncomingContent {
  readonly #ports: IncomingPorts
  #file: NewFile

  constructor(ports: IncomingPorts, file: NewFile) {
    this.#ports = ports
    this.#file = file
  }

  get hash(): string {
    return this.#ports.hash
  }

  get size(): number {
    return this.#ports.size
  }

  /** Bytes received so far. */
  get at(): number {
    return this.#file.size
  }

  get isComplete(): boolean {
    return this.at >= this.#ports.size
  }

  append(bytes: Uint8Array, syncStepBytes?: number): Promise<void> {
    return this.#file.append(bytes, syncStepBytes)
  }

  /** Call after the last `append`, also one that has failed. Rejects if a sync has failed. */
  settled(): Promise<void> {
    return this.#file.settled()
  }

  /** Returns false and discards the bytes if size or hash is wrong. */
  async finish(): Promise<boolean> {
    const { disk, temporary, hash, size, commit } = this.#ports
    await this.settled()
    if (size === 0) await writeAll(disk, temporary, 0, new Uint8Array(0))
    if (this.at !== size || this.#file.hash() !== hash) {
      await this.discard()
      return false
    }
    await commit()
    return true
  }

  /** Deletes the partial file. The transfer may then restart from zero. */
  async discard(): Promise<void> {
    const { disk, temporary, createFile } = this.#ports
    this.#file = createFile()
    await removeIfThere(disk, temporary)
  }

  /** Releases the transfer. The partial file stays for the next attempt. */
  release(): void {
    this.#ports.release()
  }
}
