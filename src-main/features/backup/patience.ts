/** [K10] A sync client holds new files open while it uploads them, and Windows then neither renames nor removes them or their folder. */
import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import { isBusy } from '../../storage/host/busy-retry.ts'
import { NodeDisk } from '../../storage/host/node-disk.ts'
import { BackupError, heldReason } from './errors.ts'

/** For each file or folder of a new backup. */
export const writingMsMax = 5 * 60_000
/** For each that is cleaned up. The backup is done by then, and what stays is tried again later. */
export const cleaningMsMax = 60_000
export const pauseMs = 500

export interface PatiencePorts {
  readonly clock: Pick<Clock, 'now' | 'after'>
  readonly signal: AbortSignal
  /** Node's name of the system. */
  readonly platform: string
}

/** Waits up to `msMax` for each path that another program holds. Once that was in vain, it tries the others only once. */
export class Patience {
  readonly #ports: PatiencePorts
  #msMax: number

  constructor(ports: PatiencePorts, msMax: number) {
    this.#ports = ports
    this.#msMax = msMax
  }

  rename(from: string, to: string): Promise<void> {
    return this.#retry(from, () => rename(from, to))
  }

  /** With all that is in it. It need not exist. */
  remove(path: string): Promise<void> {
    return this.#retry(path, () => rm(path, { recursive: true, force: true }))
  }

  /** Runs `work` on a disk at `set` whose renames wait. */
  async withDisk(set: string, work: (disk: NodeDisk) => Promise<void>): Promise<void> {
    const disk = new PatientDisk(set, this)
    await work(disk).finally(() => disk.close())
  }

  async #retry(path: string, call: () => Promise<void>): Promise<void> {
    const { clock, signal, platform } = this.#ports
    const began = clock.now()
    for (;;) {
      try {
        return await call()
      } catch (error) {
        const { code, syscall } = error as NodeJS.ErrnoException
        // A removed file stays in its folder until its last holder closes it.
        const isEmptying = code === 'ENOTEMPTY' && syscall !== 'rename'
        if (!isBusy(error, platform) && !isEmptying) throw error
        if (clock.now() - began >= this.#msMax) {
          this.#msMax = 0
          throw new BackupError(heldReason(path))
        }
      }
      await sleep(clock, pauseMs)
      signal.throwIfAborted()
    }
  }
}

class PatientDisk extends NodeDisk {
  readonly #set: string
  readonly #patience: Patience

  constructor(set: string, patience: Patience) {
    super(set)
    this.#set = set
    this.#patience = patience
  }

  override async rename(from: string, to: string): Promise<void> {
    await this.close() // Quire's own handles would hold the file too
    await this.#patience.rename(join(this.#set, from), join(this.#set, to))
  }
}
