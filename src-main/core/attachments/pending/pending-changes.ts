/**
 * Owns all that this device has done to attachments and the group has not committed: a store for each kind, the scheduler that proposes
 * them, and the overlay that shows them.
 */
import { type FileRecord, fileKey, type NamedFile } from '../../../../src-shared/files/file.ts'
import type { Replacement } from '../../../../src-shared/files/replacing.ts'
import { syncFound } from '../../../storage/disk/durable.ts'
import { namesDir } from '../../notes/stored-list.ts'
import type { Addition } from '../carried/addition.ts'
import type { FileChange } from '../changes/change.ts'
import { isFormerData } from '../data-notes/file-versions.ts'
import { CarriedNames } from './carried-names.ts'
import { ChangeQueue } from './change-queue.ts'
import { FileLookup } from './file-lookup.ts'
import { Naming } from './naming.ts'
import { Overlay } from './overlay.ts'
import { PendingTrash } from './pending-trash.ts'
import type { PendingParts, PendingPorts, Store, StorePorts } from './ports.ts'
import { type PendingFile, Replacements } from './replacements.ts'
import { Scheduler } from './scheduler.ts'

/** The pending changes as plain data, for the membership that takes over after a join or a recovery. */
export interface PendingItems {
  /** New files that no other device knows of. */
  readonly pendingFiles: readonly NamedFile[]
  /** New files that other devices may hold too. */
  readonly carriedFiles: readonly Addition[]
  readonly replacements: readonly Replacement[]
  /** Renames, trashings and restorings. */
  readonly fileChanges: readonly FileChange[]
}

export class PendingChanges {
  readonly naming: Naming
  readonly carried: CarriedNames
  readonly replacements: Replacements
  readonly trash: PendingTrash
  readonly changes: ChangeQueue
  readonly scheduler: Scheduler
  readonly overlay: Overlay
  /** Whether a stored item cannot be read. It may name any content. */
  hasUnreadable = false
  readonly #ports: PendingPorts
  /** `naming` is last, because it consults the others when it opens. */
  readonly #stores: readonly Store[]

  constructor(ports: PendingPorts, parts: PendingParts) {
    this.#ports = ports
    this.scheduler = new Scheduler(ports)
    const storePorts: StorePorts = {
      ...ports,
      parts,
      scheduler: this.scheduler,
      isNamePending: (key) => this.naming.recordAt(key) !== null,
      formerlyAt: (key) => this.overlay.unchanged.formerlyAt(key),
      changedAt: (key) => this.overlay.changedAt(key),
      onUnreadable: () => {
        this.hasUnreadable = true
      },
      updated: (update) => {
        this.overlay.update(update)
        ports.changed()
      },
    }
    this.replacements = new Replacements(storePorts)
    this.trash = new PendingTrash(storePorts)
    this.carried = new CarriedNames(storePorts)
    this.changes = new ChangeQueue(storePorts)
    this.naming = new Naming(storePorts, this.carried, this.replacements)
    this.#stores = [this.replacements, this.trash, this.carried, this.changes, this.naming]
    this.overlay = new Overlay(new FileLookup(ports, this, parts.dataFiles), this.changes)
  }

  /** Loads what an earlier run has left. */
  async open(): Promise<void> {
    const { disk } = this.#ports
    await syncFound(disk, namesDir)
    const listing = await disk.names(namesDir)
    for (const store of this.#stores) await store.open(listing)
  }

  tick(): void {
    for (const store of this.#stores) store.tick?.()
    this.scheduler.tick()
  }

  onApplied(changed: readonly FileRecord[]): void {
    this.overlay.onTableChanged()
    for (const store of this.#stores) store.onApplied?.(changed)
  }

  onStateReplaced(): void {
    this.overlay.onTableChanged()
    for (const store of this.#stores) store.onStateReplaced?.()
  }

  get hasAny(): boolean {
    return this.#stores.some(({ size }) => size > 0)
  }

  /** While this is true, the device does not go idle. */
  get needsTicks(): boolean {
    return this.#stores.some((store) => store.size > 0 && !store.isStalled)
  }

  needsContent(hash: string): boolean {
    return this.#stores.some((store) => store.needsContent?.(hash))
  }

  /** The keys of the files whose renames, trashings and restorings must wait, because another store has something for them. */
  get keysAhead(): Set<string> {
    const ahead = [...this.naming.pending, ...this.replacements.latest, ...this.trash.files]
    return new Set(ahead.map(fileKey))
  }

  /** Every pending content under a name of its own, for a backup. */
  get asNewFiles(): readonly PendingFile[] {
    return [...this.naming.pending, ...this.replacements.copies]
  }

  get items(): PendingItems {
    return {
      pendingFiles: this.naming.unshared,
      carriedFiles: this.carried.additions,
      replacements: this.replacements.pending,
      fileChanges: this.changes.pending,
    }
  }

  /** Takes over the items of a former membership with the same file table. Resolves when they are durable. */
  async adopt(items: PendingItems): Promise<void> {
    await this.carried.adopt(items.carriedFiles)
    await this.naming.assignAll(items.pendingFiles)
    await this.trash.add(items.pendingFiles.filter(isFormerData))
    await this.replacements.adopt(items.replacements)
    await this.changes.adopt(items.fileChanges)
  }
}
