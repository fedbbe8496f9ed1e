/**
 * Removes the bytes of purged (permanently deleted) files. If a pending edit on this device adds a link to such a file, or a pending change
 * restores it, the file is rescued instead: its name is added again. Erasing also removes the texts that never got a name.
 */
import { countsOf } from '../../../src-shared/basics/collections.ts'
import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import {
  type FileRecord,
  fileKey,
  type NamedFile,
  toNamedFile,
} from '../../../src-shared/files/file.ts'
import {
  eachTarget,
  FileNames,
  fileLinkOf,
  homeOf,
  type LinkHome,
} from '../../../src-shared/files/links.ts'
import { isCanvas } from '../../../src-shared/files/media.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import { type HeldNote, isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { type Document, shownNoteOf } from '../../logic/edits/document.ts'
import { textAfterParcels } from '../../logic/edits/parcels/parcel-list.ts'
import { createStatusReader } from '../../logic/edits/parcels/slots.ts'
import { hasTextEdits } from '../../logic/edits/queue.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import { nullIfDiskFailed } from '../../storage/disk/disk.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { readCanvasText } from './canvases.ts'
import type { DataFiles } from './data-notes/data-files.ts'
import { isFormerData } from './data-notes/file-versions.ts'
import { isRenameMarker } from './former-paths.ts'
import type { PendingChanges } from './pending/pending-changes.ts'
import type { PendingPorts } from './pending/ports.ts'
import { proposeAgainMs } from './pending/scheduler.ts'

export interface PurgesPorts extends Pick<PendingPorts, 'clock' | 'log' | 'isClosed' | 'applied'> {
  /** True for a second membership that is open during a join. It shares the content store with the current one. */
  readonly isProvisional: boolean
  readonly contents: Contents
  state(): Pick<NotesState, 'notes' | 'purged' | 'files'>
  /** The documents with pending commands. */
  pending(): Iterable<Document>
  /** Index of the last entry in this device's log, committed or not. */
  logged(): number
}

interface Parts {
  readonly dataFiles: DataFiles
  readonly pending: PendingChanges
  /** Hashes of the contents on this device; null until they have been listed. */
  readonly here: ReadonlySet<string> | null
  readonly fetcher: { scheduleScan(): void }
}

/** A text that the group has not committed, and those of its earlier texts that the group knows. */
interface PendingText {
  readonly kind: DataKind | null
  readonly home: LinkHome
  readonly text: string
  readonly known: readonly string[]
}

export class Purges {
  readonly #ports: PurgesPorts
  readonly #parts: Parts
  /** Contents that have lost a name, and are removed unless they have another. */
  readonly #purged = new Set<string>()
  /** The removals of this run that are under way, or have failed. `eraseDeleted` and the next start repeat those. */
  readonly #removals = new Map<string, Promise<void>>()
  /** Purged files that get their names back, by `fileKey`, until that is durable. */
  readonly #rescued = new Map<string, NamedFile>()
  #nextRescueAt = 0 // infinite while names are being written
  /** How many calls of `#rescueForCanvases` are under way. */
  #readings = 0
  /** The keys of the files that the local user is purging. They are not rescued, because that user can see the pending links. */
  readonly #purging = new Set<string>()

  constructor(ports: PurgesPorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
  }

  /** Call when a content has lost a name. */
  add(hash: string): void {
    this.#purged.add(hash)
  }

  /** Adds the purges from before this start, or from a snapshot. A half-fetched content counts too. */
  async addEarlier(): Promise<void> {
    const { state, contents } = this.#ports
    const purged = [...state().files.values()].filter((file) => file.state === 'purged')
    for (const { hash } of purged) if (this.#parts.here?.has(hash)) this.add(hash)
    if (purged.length === 0) return
    const partials = await contents.partials()
    for (const { hash } of purged) if (partials.has(hash)) this.add(hash)
  }

  /**
   * Removes the purged contents without waiting for a tick. False: some must stay for now, not counting those that a pending change needs.
   * If `isSoleUser` finds that nothing outside this membership can name a content, the texts that never got a name go too.
   */
  async eraseDeleted(isSoleUser = async (): Promise<boolean> => false): Promise<boolean> {
    const { pending } = this.#parts
    await this.addEarlier()
    await Promise.allSettled(this.#removals.values())
    const texts = await this.#findNamelessTexts(isSoleUser)
    const nameless = this.#nameless(texts) // One may have got a name meanwhile.
    for (const hash of nameless) this.add(hash)
    for (const hash of this.#removals.keys()) this.add(hash)
    this.#removals.clear()
    for (const { hash } of this.#named()) this.#purged.delete(hash)
    this.#removeUnnamed()
    const isDone = [...this.#purged].every((hash) => pending.needsContent(hash))
    // A later tick must not remove them, because a join may have begun by then.
    for (const hash of nameless) this.#purged.delete(hash)
    await Promise.all(this.#removals.values())
    return isDone
  }

  /** Whether a purged file may be about to get its name back. */
  get isRescuing(): boolean {
    return this.#rescued.size > 0 || this.#readings > 0
  }

  /** Runs a purge that this device's user has requested. That file is not rescued. */
  runUserPurge(record: FileRecord, purge: () => Promise<boolean>): Promise<boolean> {
    this.#purging.add(fileKey(record))
    return purge().finally(() => this.#purging.delete(fileKey(record)))
  }

  tick(): void {
    void this.#nameRescued()
    this.#removeUnnamed()
  }

  /**
   * Gives a purged file its name back if this device holds the bytes and has a pending link to it, or has restored it: whoever deleted the file
   * could not know of that. Call it before the documents learn that their pending edits are committed.
   */
  rescue(records: readonly FileRecord[]): void {
    const here = this.#parts.here
    const purged = records.filter(
      (file) =>
        file.state === 'purged' &&
        here?.has(file.hash) &&
        !this.#purging.has(fileKey(file)) &&
        !this.#livesOn(file),
    )
    const restored = purged.filter((file) => this.#parts.pending.changes.isRestoring(file))
    if (purged.length === 0) return
    this.#keep([...restored, ...this.#findNewlyLinked(purged, this.#pendingTexts())])
    void this.#rescueForCanvases(purged)
  }

  /** The files that are not purged, with all their pending contents. */
  #named(): readonly FileRecord[] {
    const { overlay, replacements } = this.#parts.pending
    return [...overlay.unchanged.namedRecords(), ...replacements.records]
  }

  /** Only saves of canvases and view specs are merged before they get a name, so other contents are left alone. */
  async #findNamelessTexts(isSoleUser: () => Promise<boolean>): Promise<readonly string[]> {
    const { contents, isProvisional } = this.#ports
    const { here, pending } = this.#parts
    if (isProvisional || pending.hasUnreadable) return []
    const nameless = this.#nameless(here ?? [])
    if (nameless.length === 0 || !(await isSoleUser())) return []
    const texts: string[] = []
    for (const hash of nameless) {
      if ((await readCanvasText(contents, hash).catch(nullIfDiskFailed)) !== null) texts.push(hash)
    }
    return (await isSoleUser()) ? texts : [] // A join may have begun meanwhile.
  }

  /** Those that no file has, and that no writer may still name as its base. Purged contents follow their own rules. */
  #nameless(hashes: Iterable<string>): readonly string[] {
    const known = new Set(this.#named().map(({ hash }) => hash))
    for (const { save, result } of this.#parts.pending.replacements.lastMerges.values())
      if (known.has(result)) known.add(save)
    for (const { hash } of this.#ports.state().files.values()) known.add(hash)
    return [...hashes].filter((hash) => !known.has(hash) && !this.#purged.has(hash))
  }

  /** Whether the record has left the table only because its file was renamed or became a note. */
  #livesOn(file: FileRecord): boolean {
    const { pending, dataFiles } = this.#parts
    const key = fileKey(file)
    if (isRenameMarker(file) || dataFiles.at(key) !== null) return true
    return pending.overlay.unchanged.formerlyAt(key) !== null
  }

  #keep(files: Iterable<FileRecord>): void {
    for (const file of files) this.#rescued.set(fileKey(file), toNamedFile(file))
    void this.#nameRescued()
  }

  *#pendingTexts(): Iterable<PendingText> {
    const { pending, state } = this.#ports
    for (const document of pending()) {
      const shown = hasTextEdits(document.pending) ? shownNoteOf(document) : null
      if (shown === null || shown.purged) continue
      const known = [
        // If the group has purged the note, its whole text is about to be rescued as a new one, so every link is new.
        state().purged.has(document.noteId) ? '' : document.pending.baseText,
        textAfterCommittedParcels(document, state().notes.get(document.noteId)),
      ]
      const kind = dataKindOf(shown.fields)
      yield { kind, home: homeOfNote(shown.origin), text: document.text, known }
    }
  }

  /** The pending contents of canvases that are attachments must be read first. No content is removed meanwhile; after a failure, the deletion stands. */
  async #rescueForCanvases(purged: readonly FileRecord[]): Promise<void> {
    const { contents, log } = this.#ports
    const { naming, carried, replacements } = this.#parts.pending
    // The last content of each file counts. The group knows what the first one started from.
    const saves = new Map<string, { readonly file: NamedFile; readonly baseHash: string | null }>()
    const added = [...naming.unshared, ...carried.records].map((file) => ({ file, baseHash: null }))
    for (const save of [...added, ...replacements.pending]) {
      const { file } = save
      if (isCanvas(file) && !isFormerData(file))
        saves.set(fileKey(file), { ...(saves.get(fileKey(file)) ?? save), file })
    }
    if (saves.size === 0) return
    this.#readings++
    try {
      const texts: PendingText[] = []
      for (const { file, baseHash } of saves.values()) {
        const { source, path, hash } = file
        const base = baseHash === null ? null : await readCanvasText(contents, baseHash)
        const text = (await readCanvasText(contents, hash)) ?? ''
        texts.push({ kind: 'canvas', home: homeOf(source, path), text, known: [base ?? ''] })
      }
      this.#keep(this.#findNewlyLinked(purged, texts))
    } catch (error) {
      log.warn(`files: cannot read which files a pending canvas shows: ${String(error)}`)
    } finally {
      this.#readings--
    }
  }

  /** Finds the files to which pending edits add links. A link in the committed text does not count: that file was deleted knowingly. */
  #findNewlyLinked(
    purged: readonly FileRecord[],
    texts: Iterable<PendingText>,
  ): ReadonlySet<FileRecord> {
    const byKey = new Map(purged.map((record) => [fileKey(record), record]))
    const found = new Set<FileRecord>()
    let names: FileNames | null = null
    for (const { kind, home, text, known } of texts) {
      const before = known.map((each) => countLinks(kind, each))
      for (const [link, count] of countLinks(kind, text)) {
        if (before.some((counts) => count <= (counts.get(link) ?? 0))) continue
        names ??= new FileNames([
          ...purged.map((record) => ({ ...record, state: 'active' as const })),
          ...this.#named(),
        ])
        const target = names.find(link, home)
        const record = target === null ? undefined : byKey.get(fileKey(target))
        if (record !== undefined) found.add(record)
      }
    }
    return found
  }

  async #nameRescued(): Promise<void> {
    const { clock, log } = this.#ports
    const { naming } = this.#parts.pending
    if (this.#rescued.size === 0 || clock.now() < this.#nextRescueAt) return
    this.#nextRescueAt = Number.POSITIVE_INFINITY
    const files = [...this.#rescued.values()]
    try {
      await naming.assignAll(files.filter((file) => naming.statusOf(file) !== 'has'))
      for (const file of files) this.#rescued.delete(fileKey(file))
      this.#nextRescueAt = 0
      await this.#nameRescued() // More files may have been rescued during the write.
    } catch (error) {
      log.warn(
        `files: cannot restore a deleted file that a note links to; will retry: ${String(error)}`,
      )
      this.#nextRescueAt = clock.now() + proposeAgainMs
    }
  }

  /**
   * Removes the purged contents that no committed or pending name refers to. Waits until the whole log is applied: a start replays old
   * purges, and a later entry may name the content again. A second membership (`isProvisional`) removes nothing, because the current
   * one may still use the content.
   */
  #removeUnnamed(): void {
    const { contents, applied, logged, isProvisional, isClosed } = this.#ports
    const { pending, here } = this.#parts
    if (this.#purged.size === 0 || isProvisional || here === null || applied() < logged()) return
    if (this.isRescuing || isClosed()) return
    for (const { hash } of this.#named()) this.#purged.delete(hash)
    for (const hash of this.#purged) {
      if (pending.needsContent(hash) || contents.isReceiving(hash)) continue
      this.#purged.delete(hash)
      this.#remove(hash)
    }
  }

  #remove(hash: string): void {
    const { contents, log } = this.#ports
    const removal = Promise.all([contents.remove(hash), contents.discardPartial(hash)]).then(() => {
      this.#removals.delete(hash)
      this.#parts.fetcher.scheduleScan() // The content may have been named again meanwhile.
    })
    this.#removals.set(hash, removal)
    removal.catch((error: unknown) => log.warn(`files: ${String(error)}`))
  }
}

/**
 * The text after the parcels (shared pending edits) that another device has already committed. Right after a snapshot, the document still
 * lists them as pending.
 */
function textAfterCommittedParcels(
  { pending: { carried } }: Document,
  note: HeldNote | undefined,
): string {
  if (carried === undefined || note === undefined || !isLoaded(note)) return ''
  const statusOf = createStatusReader(note, [])
  const firstPending = carried.parcels.findIndex((each) =>
    ['waiting', 'displaced'].includes(statusOf(each)),
  )
  return firstPending === 0
    ? ''
    : textAfterParcels(carried, firstPending < 0 ? carried.parcels.length : firstPending)
}

function countLinks(kind: DataKind | null, text: string): ReadonlyMap<string, number> {
  return countsOf(eachTarget(eachLink(asMarkdown(kind, text))).map(fileLinkOf))
}
