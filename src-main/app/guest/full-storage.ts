/**
 * Lets a guest with a full storage send its saved edits [V26]. To send, it must seal them and apply the host's log, and both are writes.
 * These may wait in memory if they follow from the stored files alone: from a start on, and while it takes no edit.
 */

import { carriersOf } from '../../core/notes/carrying/carrier-rules.ts'
import { diskRetryMs } from '../../core/notes/documents/disk-retry.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { authoredCommands } from '../../logic/edits/parcels/handover.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { DeferringDisk } from '../../storage/disk/deferring-disk.ts'
import type { Guest } from './guest.ts'
import { otherDir, type StoredGuest } from './guest-file.ts'

/** After a restart, new edits leave the last space to the saved ones for at most this long. */
export const sendFirstMsMax = 20_000

/** The log, the outbox, the names of attachments, and a snapshot that is being received. */
const neededToSend = /^group-.\/(wal\/\d|outbox\/|names\/|snap\/\d+-\d+-\d)/

export interface FullStoragePorts extends HostPorts<'disk' | 'clock'> {
  /** Ends this engine as a crash would, and starts another with `wasFull`. The page keeps the keys that are not saved. */
  restart(): void
  readonly wasFull: boolean
}

export class FullStorage {
  /** For the guest. */
  readonly disk: DeferringDisk
  readonly #ports: FullStoragePorts
  #wasRefused = false
  #isDeferring = true
  #sendFirstUntil = Number.NEGATIVE_INFINITY
  #checking: Promise<void> | null = null
  #stopClock: () => void = () => undefined

  constructor(ports: FullStoragePorts) {
    this.#ports = ports
    this.disk = new DeferringDisk(ports.disk, (name) => {
      this.#wasRefused ||= neededToSend.test(name)
    })
  }

  /** Call before a stored guest is opened. A move to the other directory seals the edits anew, so it waits until all is stored. */
  prepare(stored: StoredGuest): void {
    this.disk.defer(stored.dir, otherDir(stored))
  }

  /** Await this before the guest connects or takes an edit. */
  async watch(guest: Guest): Promise<void> {
    const { clock, wasFull } = this.#ports
    if (wasFull) this.#sendFirstUntil = clock.now() + sendFirstMsMax
    if (!(await this.#recover(guest))) guest.current.blocked('deferred', 'full')
    this.#stopClock = clock.every(diskRetryMs, () => {
      this.#checking ??= this.#check(guest)
        .catch((error: unknown) => guest.current.lifecycle.halt(error))
        .finally(() => {
          this.#checking = null
        })
    })
  }

  async close(): Promise<void> {
    this.#stopClock()
    await this.#checking
  }

  async #check(guest: Guest): Promise<void> {
    const wasRefused = this.#wasRefused
    this.#wasRefused = false
    if (this.#isDeferring) {
      if (await this.#recover(guest)) guest.current.blocked('deferred', null)
    } else if (wasRefused && guest.isFollowing && hasSavedUnsent(guest)) {
      this.#stopClock()
      this.#ports.restart()
    }
  }

  /** True: all is stored, and the guest may take edits. */
  async #recover(guest: Guest): Promise<boolean> {
    await this.disk.flush()
    if (this.#ports.clock.now() < this.#sendFirstUntil && hasSavedUnsent(guest)) return false
    this.#isDeferring = !(await this.disk.stopDeferring())
    return !this.#isDeferring
  }
}

function hasSavedUnsent(guest: Guest): boolean {
  const { proposer, attachments, hostId } = guest.current
  const isUnsent = (saved: PendingNote): boolean =>
    authoredCommands(saved).some(({ client }) => client === guest.id) &&
    carriersOf(saved, [hostId]).length === 0
  return (
    [...proposer.pending].some(({ durable }) => durable !== null && isUnsent(durable)) ||
    attachments.naming.records.some((file) => attachments.whereabouts.isUnconfirmedBy(hostId, file))
  )
}
