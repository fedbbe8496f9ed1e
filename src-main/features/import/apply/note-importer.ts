/**
 * Decides whether an imported file creates a note or updates one. Trashed notes are ignored, so their files become new notes.
 *
 * For a Quire export, the manifest identifies the notes, and for an app with ids of its own, the note's id is derived from that id.
 * The matcher decides on all other files. Only a file's changes since its last import are applied, merged with the edits made in Quire.
 */

import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import { readField } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { ImportReport } from '../../../../src-shared/ipc/imports.ts'
import { isLeftOut } from '../../../../src-shared/notes/file-names.ts'
import { normalizePath } from '../../../../src-shared/notes/file-path.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import { type Converted, validMetadata } from '../../../core/note-files/reading/note-metadata.ts'
import { displayPath } from '../../../core/note-files/reading/report-lines.ts'
import { type Offload, offloadFor } from '../../../logic/scheduling/offload.ts'
import type { AttachmentItem, NoteItem, ReadItem, TextItem } from '../reader/read-items.ts'
import { turns } from '../turns.ts'
import type { Address, AttachmentImporter } from './attachment-importer.ts'
import { AttachmentNamer } from './attachment-namer.ts'
import { ChangedPaths } from './changed-paths.ts'
import { CopyImporter, type CopyPorts, isCopied } from './copies/copy-importer.ts'
import type { DataNotePlaces } from './data-note-places.ts'
import { FileMatcher, type Matched } from './file-matcher.ts'
import { HeldItems, isInVaults } from './held-items.ts'
import { planHeld } from './held-plan.ts'
import { Report } from './import-report.ts'
import type { ImportedChange } from './import-undo.ts'
import { type Identity, KeyedNotes } from './keyed-notes.ts'
import { type KnownFile, KnownFiles } from './known-files.ts'
import { NoteWriter } from './note-writer.ts'
import { compare } from './same-note.ts'
import type { ImportControl } from './staged-imports.ts'
import { Tasks } from './tasks.ts'
import { TwinPlaces } from './twin-places.ts'
import { unsureTwin } from './twins.ts'
import { type Listing, Vaults } from './vaults.ts'

export interface ImporterPorts extends CopyPorts {
  readonly offload: Offload
  /** The existing notes, without the trash. */
  readonly known: Iterable<KnownNote>
  readonly files: Pick<AttachmentImporter, keyof AttachmentImporter>
  /** Absent if nothing is written. */
  readonly dataNotes?: Pick<DataNotePlaces, 'hasNotes' | 'place'>
  readonly control?: ImportControl
  readonly isUserTyping?: () => boolean
}

/** The state of one import. Without a `listing` its files are no whole folder, and no file counts as gone. */
export class NoteImporter {
  readonly #ports: ImporterPorts
  /** Name of the folder or zip; "" if it has none. */
  readonly #source: string
  readonly #listing: Listing | null
  readonly #control: ImportControl
  readonly #seen = new Set<string>()
  readonly #known: KnownFiles
  readonly #keyed: KeyedNotes
  readonly #matcher: FileMatcher
  readonly #places: TwinPlaces
  readonly #writer: NoteWriter
  readonly #copies: CopyImporter
  readonly #namer: AttachmentNamer
  readonly #held = new HeldItems()
  #hasNotes = false

  constructor(ports: ImporterPorts, source: string, listing: Listing | null = null) {
    const known = new KnownFiles(ports.known)
    this.#ports = ports
    this.#source = source
    this.#listing = listing
    this.#control = ports.control ?? { done: 0, isCancelled: false }
    this.#known = known
    this.#keyed = new KeyedNotes(known, ports)
    this.#matcher = new FileMatcher(known, ports, source, listing)
    this.#places = new TwinPlaces(known, ports.notebook ?? null, new ChangedPaths(ports.offload))
    this.#writer = new NoteWriter(ports, known, listing?.top ?? '')
    this.#copies = new CopyImporter(ports, known, this.#writer)
    this.#namer = new AttachmentNamer(ports, this.#matcher, this.#control)
  }

  /** What was written so far, for undo. */
  get changes(): readonly ImportedChange[] {
    return this.#writer.changes
  }

  /** The former names of the attachments that have moved. */
  get movedFiles(): readonly FileRecord[] {
    const { vaults } = this.#matcher
    if (vaults.length === 0 || this.#control.isCancelled) return []
    return this.#ports.files.findMoved((record) => isInVaults(vaults, record))
  }

  /** Imports the files through ordinary create and edit commands. */
  async import(items: AsyncIterable<ReadItem>): Promise<ImportReport> {
    const report = new Report()
    const tasks = new Tasks(this.#ports.isUserTyping)
    try {
      for await (const item of items) {
        if (this.#ports.batches?.isFull) await this.#storeBatch(tasks)
        if (this.#control.isCancelled) break
        if (item.kind === 'refused') report.reject(item.path, readField(item, 'reason'))
        else if (item.kind === 'warning') report.warn(item.path, [readField(item, 'reason')])
        else if (item.kind === 'note') await tasks.add(this.#note(item, report))
        else if (item.kind === 'text') await tasks.add(this.#file(item, report))
        else if (isLeftOut(item.file.path)) continue
        // Attachments share one reader, so each must finish before the next starts.
        else await this.#attachment(item, report)
      }
      await tasks.end()
      if (!this.#control.isCancelled) await this.#importHeld(tasks, report)
    } finally {
      await tasks.end().catch(() => undefined)
      for (const { content } of this.#held.attachments.splice(0)) this.#ports.files.drop(content)
      await this.#ports.files.settle()
    }
    return report.summary
  }

  async #storeBatch(tasks: Tasks): Promise<void> {
    await tasks.end()
    await this.#ports.batches?.store()
  }

  async #importHeld(tasks: Tasks, report: Report): Promise<void> {
    for (const taking of this.#copies.takeHeld(report)) await tasks.add(taking)
    const rejected = report.refused.map(({ path }) => path)
    const ports = {
      source: this.#source,
      known: this.#known,
      texts: this.#ports,
      keyed: this.#keyed,
      matcher: this.#matcher,
      places: this.#places,
      vaults: new Vaults(this.#source, this.#listing ?? { top: '' }),
      records: this.#ports.files.records(),
      offload: this.#ports.offload,
    }
    const { notes, attachmentPaths } = await planHeld(ports, this.#held, rejected)
    const { hasFoundAny } = this.#matcher
    // Two folders may have one name.
    const hasKeyed = notes.some(({ identity }) => identity?.kind === 'known')
    const mayReplace = hasFoundAny || hasKeyed || (!this.#hasNotes && this.#source !== '')
    await this.#namer.nameHeld(this.#held.attachments, attachmentPaths, mayReplace, report)
    await this.#relinkUnchanged(attachmentPaths, report)
    const slice = turns()
    for (const { held, identity, match, place } of notes) {
      if (this.#ports.batches?.isFull) await this.#storeBatch(tasks)
      if (this.#control.isCancelled) break
      const { converted, ...file } = await this.#places.paths.relink(held)
      const write = (text: string) =>
        identity
          ? this.#keyedNote({ ...file, text }, identity, report, converted, place)
          : this.#write({ ...file, text }, match, report, converted, place)
      await tasks.add(file.text().then(write))
      await slice()
    }
    await tasks.end()
  }

  async #relinkUnchanged(attachments: ChangedPaths, report: Report): Promise<void> {
    const twins = this.#places.paths
    const slice = turns()
    for (const held of attachments.isEmpty && twins.isEmpty ? [] : this.#held.unchanged) {
      await slice()
      const { hash, text } = await twins.relink(await attachments.relink(held))
      if (hash === held.hash) continue
      const same = { note: held.note, isChanged: true, base: await held.text() } as const
      report.retractUnchanged(held.path)
      await this.#writer.update({ ...held, hash, text: await text() }, same, report)
    }
  }

  async #file(given: TextItem, report: Report): Promise<void> {
    const { modifiedAt, entry, decoded, metadata, reread } = given
    const path = this.#checkPath(given.path, report)
    if (path === null) return
    if (!decoded.ok) return void report.reject(path, decoded.error)
    const { warnings, ...text } = decoded.value
    report.warn(path, warnings)
    const file = { source: this.#source, path, modifiedAt, ...text, entry, metadata }
    this.#places.paths.addNote({ source: this.#source, path })
    await this.#text(file, report, undefined, reread)
  }

  async #note(item: NoteItem, report: Report): Promise<void> {
    const { note, source = this.#source } = item
    const { path, text: _text, ...rest } = note
    const claim = note.key === undefined ? null : this.#keyed.claim(source, note)
    const { title, tags, text, warnings } = validMetadata(note)
    const hash = await offloadFor(this.#ports.offload, text.length).run(textHash, text)
    const file = {
      source,
      path,
      text,
      bom: false,
      hash,
      entry: null,
    }
    const converted = { ...rest, title, tags, warnings }
    if (claim === null) return this.#text(file, report, converted)
    this.#hasNotes = true
    let identity = claim.kind === 'claim' ? (this.#keyed.identify(claim, hash) ?? claim) : claim
    if (identity.kind === 'claim') {
      if (this.#held.hold({ ...file, claim: identity }, converted, undefined)) return
      identity = this.#keyed.identifyNow(identity)
    }
    if (this.#places.dependsOnRest(file, identity)) {
      const known = identity.kind === 'known' ? this.#known.get(identity.id) : undefined
      const isUnchanged = known?.origin?.imported.text === hash
      if (this.#held.hold({ ...file, identity }, converted, undefined, isUnchanged)) return
    }
    const place = this.#places.ofKeyed(file, identity, title)
    await this.#keyedNote(file, identity, report, converted, place)
  }

  async #keyedNote(
    file: KnownFile,
    identity: Identity,
    report: Report,
    converted: Converted | undefined,
    place: Address,
  ): Promise<void> {
    this.#held.hasAllLinks = false
    if (identity.kind === 'deleted') {
      this.#control.done++
      return void report.unchanged.push(displayPath(file.path))
    }
    const keyed = { ...file, keyedId: identity.id, keyedPath: place.path }
    if (identity.kind === 'known') await this.#text(keyed, report, converted)
    else await this.#write(keyed, identity.isUnsure ? 'unsure' : null, report, converted, place)
  }

  /** The normalized path; null if it was rejected. */
  #checkPath(given: string, report: Report): string | null {
    const checked = normalizePath(given)
    const error = !checked.ok
      ? checked.error
      : this.#seen.has(checked.value)
        ? message('import.duplicate', 'It appears twice. Only the first was imported.')
        : null
    if (error !== null) report.reject(given, error)
    if (!checked.ok || error !== null) return null
    this.#seen.add(checked.value)
    return checked.value
  }

  async #attachment(item: AttachmentItem, report: Report): Promise<void> {
    const { file: given, source, exported } = item
    const { files } = this.#ports
    const path = this.#checkPath(given.path, report)
    if (path === null) return
    const named = exported ?? { source: source ?? this.#source, path }
    const stored = await files.store({ ...given, path }, named)
    if (!stored.ok) return report.reject(path, stored.error)
    if (exported?.entry?.copy) {
      const { entry, source } = exported
      const note = await files.asDataNote(stored.value, exported)
      if (note !== null) {
        files.drop(stored.value)
        const file = { ...note, source, path, hash: stored.value.hash, bom: false, entry }
        return this.#text(file, report, undefined)
      }
    }
    const isFixed = (exported ?? source) !== undefined
    const held = { path, content: stored.value, modifiedAt: given.modifiedAt, named, isFixed }
    const isData = dataKindOfPath(path) !== null && this.#ports.dataNotes?.hasNotes === true
    const mayHaveMoved = isData || (!isFixed && this.#matcher.mayHaveMoves)
    if (this.#listing !== null && (mayHaveMoved || files.isTaken(stored.value, named)))
      this.#held.attachments.push(held)
    else await this.#namer.name(held, [named], named.source !== '', report)
  }

  async #text(
    file: KnownFile,
    report: Report,
    converted: Converted | undefined,
    reread?: () => Promise<string>,
  ): Promise<void> {
    const matcher = this.#matcher
    this.#hasNotes = true
    if (isCopied(file)) {
      this.#control.done++
      return this.#copies.take(file, report)
    }
    const mayWait =
      file.keyedId === undefined && file.entry === null && file.source === this.#source
    if (mayWait && matcher.dependsOnAttachments(file) && this.#held.hold(file, converted, reread))
      return matcher.countUnidentified()
    const same = await matcher.identify(file)
    if (same !== null) {
      this.#control.done++
      if (mayWait && this.#listing !== null)
        this.#held.holdUnchanged(file, same.note, converted, reread)
      return this.#writer.update(file, same, report, converted)
    }
    if (file.keyedId !== undefined) return this.#write(file, null, report, converted)
    if (mayWait && matcher.dependsOnRest(file) && this.#held.hold(file, converted, reread)) return
    const match = await matcher.matchAtPath({ ...file, text: async () => file.text })
    await this.#write(file, match, report, converted)
  }

  async #write(
    file: KnownFile,
    matched: Matched,
    report: Report,
    converted: Converted | undefined,
    place: Address = file,
  ): Promise<void> {
    this.#control.done++
    this.#held.hasAllLinks = false
    if (matched === 'unsure') report.warn(file.path, [unsureTwin])
    const match = matched === 'unsure' ? null : matched
    const same = match && (await compare(file, match.note, this.#ports))
    if (same === null) await this.#writer.create(file, report, converted, place)
    else await this.#writer.update(file, same, report, converted, match?.movedTo)
  }
}
