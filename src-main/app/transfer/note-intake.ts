import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type Offload, offloadFor } from '../../../src-shared/base/offload.ts'
import type { ImportReport } from '../../../src-shared/ipc/contract.ts'
import { keptFields } from '../../../src-shared/notes/fields.ts'
import { isLeftOut, manifestName, notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import type { Writes } from '../writing/writes.ts'
import type { AttachmentIntake, SourceAttachment } from './attachment-intake.ts'
import { withOriginalLinks } from './export-links.ts'
import { datesOf, factsIn } from './front-matter-facts.ts'
import { type KnownFile, KnownFiles, type KnownNote, sameNote } from './known-files.ts'
import { type Manifest, type ManifestEntry, noManifest, readManifest } from './manifest.ts'
import {
  checkedName,
  decodedMarkdown,
  kindOfFile,
  type MarkdownText,
  type SourceFile,
} from './markdown-file.ts'
import { type RefusedFile, refusal, shownPath } from './refusal.ts'
import type { ZipMember } from './zip-in.ts'

/*
 * Decides whether an imported file creates a note or updates one. Trashed notes are ignored, so their files become new notes.
 *
 * A file matches a note if source and path agree and its text resembles the text last imported from there. Then only the file's
 * changes since that import are applied, merged with the edits made in Quire. For a Quire export, the manifest identifies the
 * notes.
 */

export interface IntakePorts {
  readonly clock: Clock
  /** Decodes and hashes long files. */
  readonly offload: Offload
  readonly writes: Pick<Writes, 'create' | 'takeFile'>
  /** The existing notes, without the trash. */
  readonly known: Iterable<KnownNote>
  /** The text including pending edits; null if the note no longer exists. */
  text(id: NoteId): Promise<string | null>
  readonly files: AttachmentIntake
  /** The text at a revision; null if no reachable device has it. */
  version(id: NoteId, rev: number): Promise<string | null>
}

/** Files imported concurrently: enough to share fsyncs, few enough to fit in memory. */
export const intakeAtOnceMax = 256
/** Total time that an import waits for commits, in ms. Later writes are saved locally and replicated afterwards. */
export const intakeWaitMs = 15_000

/** The state of one import, which may arrive in several parts. */
export class NoteIntake {
  readonly #ports: IntakePorts
  /** Name of the folder or zip; "" if it has none. */
  readonly #source: string
  readonly #known: KnownFiles
  readonly #deadline: number
  readonly #seen = new Set<string>()
  #manifest: Manifest = noManifest

  constructor(ports: IntakePorts, source: string) {
    this.#ports = ports
    this.#source = source
    this.#known = new KnownFiles(ports.known)
    this.#deadline = ports.clock.now() + intakeWaitMs
  }

  /** Imports the files through ordinary create and edit commands. */
  async take(members: AsyncIterable<ZipMember> | Iterable<ZipMember>): Promise<ImportReport> {
    const report = new Report()
    const underWay = new Set<Promise<void>>()
    for await (const member of members) {
      if (isLeftOut(member.kind === 'refused' ? member.path : member.file.path)) continue
      // Attachments share one reader, so each must finish before the next starts.
      if (member.kind === 'attachment') await this.#attachment(member.file, report)
      else if (member.kind === 'refused') report.refused.push(member)
      else {
        const taking = this.#file(member.file, report)
        underWay.add(taking)
        void taking.finally(() => underWay.delete(taking))
        if (underWay.size >= intakeAtOnceMax) await Promise.race(underWay)
      }
    }
    await Promise.all(underWay)
    await this.#ports.files.settle()
    return report.told
  }

  async #file({ path: given, bytes, modifiedAt }: SourceFile, report: Report): Promise<void> {
    if (given === manifestName) {
      const manifest = readManifest(bytes)
      if (manifest !== null) {
        this.#manifest = manifest
        return
      }
    }
    const kind = kindOfFile(given)
    if (kind === 'attachment') return this.#attachment({ path: given, bytes: [bytes] }, report)
    const path = this.#checked(given, report)
    if (path === null) return
    if (kind !== 'note') return void report.refused.push(refusal(path, kind.reason))
    const offload = offloadFor(this.#ports.offload, bytes.length)
    const decoded = await offload.run(decodedMarkdown, bytes)
    if (!decoded.ok) return void report.refused.push(refusal(path, decoded.error))
    const entry = this.#manifest.notes.get(path) ?? null
    const written = entry === null ? decoded.value : asExported(decoded.value, entry)
    const hash = await offload.run(textHash, written.text)
    await this.#text({ source: this.#source, path, modifiedAt, ...written, hash, entry }, report)
  }

  /** The normalised path; null if it was refused. */
  #checked(given: string, report: Report): string | null {
    const checked = checkedName(given)
    const fault = !checked.ok
      ? checked.error
      : this.#seen.has(checked.value)
        ? 'It is there twice: the first one was taken.'
        : null
    if (fault !== null) report.refused.push(refusal(given, fault))
    if (!checked.ok || fault !== null) return null
    this.#seen.add(checked.value)
    return checked.value
  }

  async #attachment({ path: given, bytes }: SourceAttachment, report: Report): Promise<void> {
    const path = this.#checked(given, report)
    if (path === null) return
    const named = this.#manifest.files.get(path) ?? { source: this.#source, path }
    const taken = await this.#ports.files.take({ path, bytes }, named)
    if (taken.ok) report.attached.push(shownPath(path))
    else report.refused.push(refusal(path, taken.error))
  }

  async #text(file: KnownFile, report: Report): Promise<void> {
    const { path } = file
    const same = await sameNote(file, this.#known, this.#ports)
    const written = same === null ? await this.#create(file) : await this.#change(file, same)
    if (!written.ok) report.refused.push(refusal(path, written.error.message))
    else if (same === null) report.created.push(shownPath(path))
    else (same.isChanged ? report.changed : report.unchanged).push(shownPath(path))
  }

  #change(file: KnownFile, same: NonNullable<Awaited<ReturnType<typeof sameNote>>>) {
    if (!same.isChanged && same.isRecorded) return Promise.resolve({ ok: true } as const)
    const { text, hash, bom, entry } = file
    // A note that returns from an export keeps its origin, because its links resolve against that.
    const origin = entry?.id === same.id ? entry.origin : null
    const { source, path } = origin ?? { source: file.source, path: same.path }
    const taken = same.isChanged ? { base: same.base, text } : { base: text, text }
    return this.#ports.writes.takeFile(same.id, { ...taken, hash, bom, source, path }, this.#wait())
  }

  #create(file: KnownFile) {
    const { source, path, text, hash, bom, entry } = file
    const taken = { source, text: hash, rev: 1 }
    const from = (at: { readonly source: string; readonly path: string }): Origin => {
      return { path: at.path, bom, taken: { ...taken, source: at.source } }
    }
    if (entry !== null) {
      const { id, title, tags, createdAt, updatedAt } = entry
      // A note that was written in Quire gets no origin, except to record a byte order mark.
      const origin = entry.origin === null && !bom ? null : from(entry.origin ?? { source, path })
      const fields = keptFields(entry)
      const note = { title, body: text, tags, fields, origin, createdAt, updatedAt }
      return this.#ports.writes.create(note, this.#wait(), id)
    }
    const facts = factsIn(text)
    const note = {
      title: null,
      body: text,
      tags: facts.tags,
      fields: keptFields({ notebook: notebookOfPath(path) }),
      origin: from({ source, path }),
      ...datesOf(facts, file, this.#ports.clock.wall()),
    }
    return this.#ports.writes.create(note, this.#wait())
  }

  #wait(): { readonly ms: number } {
    return { ms: Math.max(0, this.#deadline - this.#ports.clock.now()) }
  }
}

/** A note's text may itself begin with U+FEFF. The manifest's hash tells that apart from a byte order mark. */
function asExported({ text: written, bom }: MarkdownText, entry: ManifestEntry): MarkdownText {
  const text = withOriginalLinks(written, entry.links ?? [])
  const whole = `\ufeff${text}`
  return bom && textHash(whole) === entry.text ? { text: whole, bom: false } : { text, bom }
}

class Report {
  readonly created: string[] = []
  readonly changed: string[] = []
  readonly unchanged: string[] = []
  readonly attached: string[] = []
  readonly refused: RefusedFile[] = []

  get told(): ImportReport {
    const { created, changed, unchanged, attached } = this
    return {
      imported: created.length + changed.length,
      unchanged: unchanged.length,
      refused: this.refused.map(({ path, reason }) => ({ path, reason })),
      files: { created, changed, unchanged, attached },
    }
  }
}
