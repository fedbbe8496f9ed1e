import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { Attachments } from '../../../src-main/core/attachments/attachments.ts'
import {
  type ExportedNote,
  exportedNote,
  exportPaths,
} from '../../../src-main/core/note-files/export-paths.ts'
import { encodeMarkdown } from '../../../src-main/core/note-files/markdown-file.ts'
import { textAt } from '../../../src-main/core/notes/writes/based-edit.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import { AttachmentImporter } from '../../../src-main/features/import/apply/attachment-importer.ts'
import { NoteImporter } from '../../../src-main/features/import/apply/note-importer.ts'
import type { Listing } from '../../../src-main/features/import/apply/vaults.ts'
import type { InputFile } from '../../../src-main/features/import/importer.ts'
import { loadedNote } from '../../../src-main/logic/replicated/state.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { Contents } from '../../../src-main/storage/contents/contents.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { ImportReport } from '../../../src-shared/ipc/imports.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { withItems } from '../../features/import/items.ts'
import { asRead } from '../../features/import/loose-files.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { roomy } from '../../support/room.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { Desk, FakeLog, turns } from './desk.ts'

const quiet = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
}

export type Files = Readonly<Record<string, string | Uint8Array>>

/** A device in a group of one, for tests of import and export. */
export class ImportBench {
  readonly desk: Desk
  readonly #log = new FakeLog()
  readonly contents = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  readonly attachments: Attachments

  private constructor(desk: Desk) {
    this.desk = desk
    const { clock, machine, conditions, disk } = desk
    this.attachments = new Attachments({
      beforeNaming: async () => undefined,
      disk,
      clock,
      conditions,
      contents: this.contents,
      selfId: '7',
      log: quiet,
      peers: new Peers({ online: () => [], request: async () => fail({ kind: 'unreachable' }) }),
      pipes: { pipeFrom: async () => null, pipeTo: () => null },
      room: roomy,
      shortageOf: () => null,
      state: () => machine.state,
      applied: () => machine.index,
      savedCommit: () => Number.POSITIVE_INFINITY,
      logged: () => machine.index,
      memberIds: () => ['7'],
      mayPropose: () => true,
      catchUp: async () => true,
      isCutOff: () => false,
      propose: (entry) => ok(void desk.sent.push(entry)),
      changed: () => undefined,
      isProvisional: false,
      isClosed: () => false,
      writeBlocker: () => null,
    })
  }

  static async open(): Promise<ImportBench> {
    return new ImportBench(await Desk.open('7'))
  }

  async import(files: Files, source = ''): Promise<ImportReport> {
    return this.importFiles(
      Object.entries(files).map(([path, text]) => ({ path, bytes: bytesOf(text) })),
      source,
    )
  }

  async importFiles(files: readonly InputFile[], source = ''): Promise<ImportReport> {
    const importing = this.#importer(source).import(
      asRead(files.map((file) => ({ kind: 'file', file }))),
    )
    return this.#agreeingTo(importing)
  }

  async importZip(
    bytes: AsyncIterable<Uint8Array>,
    source = '',
    fileName = '',
  ): Promise<ImportReport> {
    // In one piece: the lying disk remembers every write that was not synced.
    const whole = await buffer(bytes)
    const zip = { name: 'import.zip', bytes: Readable.from([whole]), source, fileName }
    const importing = withItems(new WatchedDisk(), zip, (members, { listing }) =>
      this.#importer(source, listing).import(asRead(members)),
    )
    const imported = await this.#agreeingTo(importing)
    if (!imported.ok) throw new Error(imported.error.message)
    return imported.value
  }

  /** What is waited for may wait for the group. */
  settleUntil<T>(done: Promise<T>): Promise<T> {
    return this.#agreeingTo(done)
  }

  /** Everything that is written is agreed to as it comes. */
  async #agreeingTo<T>(importing: Promise<T>): Promise<T> {
    let isOver = false
    const over = importing.finally(() => {
      isOver = true
    })
    while (!isOver) {
      await turns()
      await this.desk.commit(this.#log)
      this.desk.conditions.check()
    }
    await this.settle()
    return over
  }

  async settle(): Promise<void> {
    await turns()
    await this.desk.commit(this.#log)
    await turns()
    await this.desk.commit(this.#log)
    this.attachments.onStateReplaced()
  }

  #importer(source: string, listing: Listing | null = null): NoteImporter {
    const { clock, writes } = this.desk
    const known = exportPaths(this.notes()).map(({ path, note }) => ({
      ...note,
      path,
      fields: this.desk.machine.state.notes.get(note.id)?.fields,
    }))
    return new NoteImporter(
      {
        clock,
        offload: noOffload,
        writes,
        known,
        isIdTaken: (id) => this.desk.documents.isIdTaken(id),
        files: new AttachmentImporter(this.attachments),
        details: (id) => this.desk.machine.state.notes.get(id) ?? null,
        text: async (id) => this.#text(id),
        version: async (id, rev) => {
          const note = loadedNote(this.desk.machine.state, id) ?? null
          return rev > (note?.rev ?? 0) ? null : textAt(note, rev)
        },
        revisionOf: async (id, text) => {
          const note = loadedNote(this.desk.machine.state, id) ?? null
          for (let rev = note?.rev ?? 0; rev > 0; rev--) if (textAt(note, rev) === text) return rev
          return null
        },
      },
      source,
      listing,
    )
  }

  #text(id: NoteId): string | null {
    const { documents, machine } = this.desk
    return documents.get(id)?.text ?? loadedNote(machine.state, id)?.body ?? null
  }

  notes(): ExportedNote[] {
    const { state } = this.desk.machine
    return [...state.notes.keys()].flatMap((id) => {
      const pending = this.desk.documents.get(id)?.pending ?? null
      return exportedNote(id, loadedNote(state, id) ?? null, pending) ?? []
    })
  }

  /** Titles as they are shown, with their texts. */
  get titles(): readonly string[] {
    return this.notes()
      .map(({ title, body, origin }) => title ?? derivedTitle(body, origin?.path))
      .sort()
  }

  note(title: string): ExportedNote {
    const found = this.notes().filter(
      (note) => (note.title ?? derivedTitle(note.body, note.origin?.path)) === title,
    )
    if (found.length !== 1) throw new Error(`${found.length} notes are called ${title}`)
    return found[0] as ExportedNote
  }

  async write(id: NoteId, body: string): Promise<void> {
    await this.desk.writes.putText(id, { body, baseRev: null }, { ms: 0 })
    await this.settle()
  }

  zip(): AsyncGenerator<Uint8Array> {
    return zipOfNotes(this.notes(), this.attachments.forExport)
  }

  files(): Record<string, string> {
    return Object.fromEntries(
      exportPaths(this.notes()).map(({ path, note }) => [
        path,
        Buffer.from(encodeMarkdown(note.body, note.origin?.bom ?? false)).toString('latin1'),
      ]),
    )
  }
}

export function bytesOf(text: string | Uint8Array): Uint8Array {
  return typeof text === 'string' ? new TextEncoder().encode(text) : text
}
