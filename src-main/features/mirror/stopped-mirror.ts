/**
 * Cleans the records of a mirror that is switched off. They stay so that it can resume, but permanently deleted and expired texts are
 * removed.
 */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { blankDeletedTexts, removeDeletedAttachments, removeDeletedTexts } from './deleted-texts.ts'
import { KeptFiles } from './kept-files.ts'
import type { MirrorPorts } from './mirror.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { Records } from './records.ts'

const delayMs = 1_000
const expiryMs = 60 * 60_000

type Ports = Pick<MirrorPorts, 'folder' | 'disk' | 'notes'> & { readonly clock: Clock }

interface Open {
  readonly records: Records
  readonly notes: MirroredNotes
}

export class StoppedMirror {
  readonly #ports: Ports
  #open: Open | null = null
  readonly #changed = new Set<NoteId>()
  #haveFilesChanged = true
  #expireAt = 0
  readonly #lock = new Lock()
  #cancel: (() => void) | null = null
  readonly #cancelExpiry: () => void

  constructor(ports: Ports) {
    this.#ports = ports
    this.#cancelExpiry = ports.clock.every(expiryMs, () => this.#schedule())
    this.#schedule()
  }

  onChanged(ids: readonly NoteId[] | null): void {
    this.#haveFilesChanged ||= ids === null
    for (const id of ids ?? []) this.#changed.add(id)
    this.#schedule()
  }

  reset(): void {
    // After a cleaning that is under way, which may still open the notes of the former group.
    void this.#lock.run(() => this.#close())
    this.#schedule()
  }

  /** Resolves when the records hold no deleted text, even if the folder is out of reach. Rejects as the disk does. */
  eraseDeleted(): Promise<void> {
    return this.#lock.run(async () => {
      const open = await this.#opened()
      for (const id of open.records.noteIds()) this.#changed.add(id)
      await this.#clean().catch(() => void this.#close())
      await blankDeletedTexts(await this.#opened())
    })
  }

  async stop(): Promise<void> {
    this.#cancelExpiry()
    this.#cancel?.()
    await this.#lock.settled()
  }

  #schedule(): void {
    this.#cancel ??= this.#ports.clock.after(delayMs, () => {
      this.#cancel = null
      // After an error, such as an unplugged disk, the next time starts anew.
      void this.#lock.run(() => this.#clean()).catch(() => void this.#close())
    })
  }

  #close(): void {
    this.#open = null
    this.#haveFilesChanged = true
  }

  async #opened(): Promise<Open> {
    if (this.#open !== null) return this.#open
    const { disk, clock, notes } = this.#ports
    this.#open = { notes: await notes(), records: await new Records(disk, clock).load() }
    for (const id of this.#open.records.noteIds()) this.#changed.add(id)
    return this.#open
  }

  async #clean(): Promise<void> {
    const { clock, folder } = this.#ports
    const open = await this.#opened()
    const ports = { ...open, kept: new KeptFiles(folder, clock) }
    const ids = [...this.#changed]
    const haveFilesChanged = this.#haveFilesChanged
    this.#changed.clear()
    this.#haveFilesChanged = false
    await removeDeletedTexts(ports, ids)
    if (haveFilesChanged) await removeDeletedAttachments(ports)
    if (clock.now() < this.#expireAt) return
    this.#expireAt = clock.now() + expiryMs / 2
    await open.records.expire()
    await ports.kept.expire()
  }
}
