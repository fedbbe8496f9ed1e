import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Events, WindowId } from '../../../src-shared/ipc/contract.ts'
import type { Draft, ListedDraft } from '../../../src-shared/ipc/drafts.ts'
import { draftsDir, removeFiles } from '../../core/data-dir/layout.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { Coalesced } from '../../logic/scheduling/coalesce.ts'
import { makeDurableDir, removeForGood, temporarySuffix } from '../../storage/disk/durable.ts'
import {
  isDeclaredBy,
  memberOf,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import { draftFile } from './draft-file.ts'
import { type DraftNotes, isPurged, isSaved } from './settled.ts'

/** While notes keep changing, the drafts are compared with them this often, in ms. */
const sweepGapMs = 500

interface Ports extends HostPorts<'disk' | 'clock' | 'log'> {
  member(): Promise<DraftNotes>
  changed(event: Events['drafts']): void
}

/** The drafts of this device's windows, one file for each. They are never applied here, and never leave the device. */
export class StoredDrafts {
  readonly #ports: Ports
  readonly #drafts = new Map<string, Draft>()
  /** By the draft's id. Not stored, so a start releases all drafts. */
  readonly #holders = new Map<string, WindowId>()
  readonly #sweeps: Coalesced
  readonly #lock = new Lock()
  #isLoaded = false
  #isClosed = false

  constructor(ports: Ports) {
    this.#ports = ports
    this.#sweeps = new Coalesced(ports.clock, sweepGapMs, () => void this.sweep())
  }

  async list(): Promise<readonly ListedDraft[]> {
    await this.sweep()
    return [...this.#drafts.values()].map((draft) => ({
      ...draft,
      isHeld: this.#holders.has(draft.id),
    }))
  }

  /** Removes the drafts that are saved, or whose note is deleted permanently. False: the disk refuses. */
  async sweep(): Promise<boolean> {
    const notes = await this.#ports.member()
    return this.#enqueue(() => this.#sweep(notes))
  }

  /** Resolves when the draft is durable. False: the disk did not take it. */
  put(draft: Draft, window: WindowId): Promise<boolean> {
    const { disk } = this.#ports
    return this.#enqueue(async () => {
      if (this.#drafts.size === 0) await makeDurableDir(disk, draftsDir)
      await writeJsonFile(disk, memberOf(draftFile, draft.id), draft)
      const isNews = this.#holders.get(draft.id) !== window
      this.#drafts.set(draft.id, draft)
      this.#holders.set(draft.id, window)
      // Other windows list the drafts now, and only need to know that this one exists.
      if (isNews) this.#ports.changed({ isErased: false })
      this.check()
    })
  }

  /** False: its file is still there. */
  remove(id: string): Promise<boolean> {
    return this.#enqueue(() => this.#remove(id))
  }

  /** Removes it also from the window that holds it. False: its file is still there. */
  discard(id: string): Promise<boolean> {
    return this.#enqueue(async () => {
      await this.#remove(id)
      this.#ports.changed({ isErased: false, discarded: id })
    })
  }

  /** The window's page has ended, so any window may offer its drafts. */
  async release(window: WindowId): Promise<void> {
    await this.#enqueue(async () => {
      const held = [...this.#holders].filter(([, holder]) => holder === window)
      for (const [id] of held) this.#holders.delete(id)
      if (held.length > 0) this.#ports.changed({ isErased: false })
      this.check()
    })
  }

  /** Call when notes have changed. */
  check(): void {
    if (!this.#isLoaded || this.#drafts.size > 0) this.#sweeps.request()
  }

  /** Erasing has removed the files, except one that was being written. */
  erase(): void {
    void this.#enqueue(async () => {
      this.#drafts.clear()
      this.#holders.clear()
      this.#ports.changed({ isErased: true })
      await removeFiles(this.#ports.disk, draftsDir)
    })
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#sweeps.close()
    await this.#lock.settled()
  }

  /** One at a time, so that a removal never overtakes a write. Resolves to whether the work was done. */
  #enqueue(work: () => Promise<void>): Promise<boolean> {
    if (this.#isClosed) return Promise.resolve(false)
    return this.#lock.run(async () => {
      try {
        if (!this.#isLoaded) await this.#load()
        await work()
        return true
      } catch (error) {
        this.#ports.log.warn(`drafts: ${error}`)
        return false
      }
    })
  }

  /** A damaged or newer file is left alone. */
  async #load(): Promise<void> {
    const { disk } = this.#ports
    for (const name of await disk.names(draftsDir)) {
      const path = `${draftsDir}/${name}`
      if (path.endsWith(temporarySuffix)) await removeForGood(disk, path)
      if (!isDeclaredBy(draftFile, path)) continue
      const draft = await readJsonFileOrNull(disk, { ...draftFile, path })
      if (draft !== null) this.#drafts.set(draft.id, draft)
    }
    this.#isLoaded = true
  }

  async #sweep(notes: DraftNotes): Promise<void> {
    for (const draft of [...this.#drafts.values()]) {
      const isHeld = this.#holders.has(draft.id)
      if (isPurged(notes, draft) || (!isHeld && (await isSaved(notes, draft))))
        await this.#remove(draft.id)
    }
  }

  async #remove(id: string): Promise<void> {
    const { disk } = this.#ports
    const file = memberOf(draftFile, id)
    await removeForGood(disk, file.path + temporarySuffix)
    await removeJsonFile(disk, file)
    this.#holders.delete(id)
    if (this.#drafts.delete(id)) this.#ports.changed({ isErased: false })
  }
}
