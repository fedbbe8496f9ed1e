/**
 * Cleans the records of a mirror that is switched off. They stay so that it can resume, but permanently deleted and expired texts are
 * removed.
 */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { removeDeletedAttachments, removeDeletedTexts } from './deleted-texts.ts'
import { KeptFiles } from './kept-files.ts'
import type { MirrorPorts } from './mirror.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { Records } from './records.ts'

const delayMs = 1_000
const expiryMs = 60 * 60_000

type Ports = Pick<MirrorPorts, 'folder' | 'disk' | 'notes'> & { readonly clock: Clock }

export class StoppedMirror {
  readonly #ports: Ports
  #open: { readonly records: Records; readonly notes: MirroredNotes } | null = null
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

  async #clean(): Promise<void> {
    const { disk, clock, folder } = this.#ports
    const isFirst = this.#open === null
    const open = this.#open ?? {
      notes: await this.#ports.notes(),
      records: await new Records(disk, clock).load(),
    }
    this.#open = open
    const ports = { ...open, kept: new KeptFiles(folder, clock) }
    const ids = [...(isFirst ? open.records.noteIds() : this.#changed)]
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
