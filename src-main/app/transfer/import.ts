import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { ImportReport, ImportRun, WindowId } from '../../../src-shared/ipc/contract.ts'
import type { Disk } from '../../disk/disk.ts'
import { type Access, refusalOf, writesOf } from '../api/access.ts'
import type { ImportedFile, Refused, ZipFrom } from '../api/device-api.ts'
import type { Member } from '../member/member.ts'
import { AttachmentIntake } from './attachment-intake.ts'
import { NoteIntake } from './note-intake.ts'
import { withZip } from './zip-in.ts'

/** Imports into whichever group this device is in. */
export class Importing {
  readonly #access: Access
  readonly #disk: Disk
  #zips = 0
  /** The latest multi-part import. Its parts share one index of the existing notes. */
  #last: { readonly run: string; readonly member: Member; readonly intake: NoteIntake } | null =
    null

  constructor(access: Access, disk: Disk) {
    this.#access = access
    this.#disk = disk
  }

  async zip(
    bytes: AsyncIterable<Uint8Array>,
    { source, isConfirmed }: ZipFrom,
    by?: WindowId,
  ): Promise<Outcome<ImportReport, Refused>> {
    const member = await this.#access.member()
    const refused = refusalOf(member)
    if (refused !== null) return fail(refused)
    const name = `import-${++this.#zips}.zip`
    const intake = this.#intake(member, source, by)
    const taken = await withZip(this.#disk, { name, bytes, source, isConfirmed }, (members) =>
      intake.take(members),
    )
    if (taken.ok) return taken
    const { kind, message } = taken.error
    return fail({ kind: kind === 'not-a-zip' ? 'malformed' : kind, message })
  }

  async files(
    { run, source }: ImportRun,
    files: readonly ImportedFile[],
    by?: WindowId,
  ): Promise<Outcome<ImportReport, Refused>> {
    const intake = await this.#intakeOf({ run, source }, by)
    if (!intake.ok) return intake
    return ok(await intake.value.take(files.map((file) => ({ kind: 'file', file }))))
  }

  /** Streams one attachment of a multi-part import that is too large for a single message. */
  async attachment(
    { run, source, path }: ImportRun & { readonly path: string },
    bytes: AsyncIterable<Uint8Array>,
    by?: WindowId,
  ): Promise<Outcome<ImportReport, Refused>> {
    const intake = await this.#intakeOf({ run, source }, by)
    if (!intake.ok) return intake
    return ok(await intake.value.take([{ kind: 'attachment', file: { path, bytes } }]))
  }

  /** The intake shared by all parts of one import. */
  async #intakeOf(
    { run, source }: ImportRun,
    by?: WindowId,
  ): Promise<Outcome<NoteIntake, Refused>> {
    const member = await this.#access.member()
    const refused = refusalOf(member)
    if (refused !== null) return fail(refused)
    if (this.#last?.run !== run || this.#last.member !== member) {
      this.#last = { run, member, intake: this.#intake(member, source, by) }
    }
    return ok(this.#last.intake)
  }

  #intake(member: Member, source: string, by?: WindowId): NoteIntake {
    const { documents, past, texts, view, attachments, offload } = member
    return new NoteIntake(
      {
        clock: this.#access.clock,
        offload,
        writes: writesOf(member, this.#access.clock, by),
        known: view.files(),
        files: new AttachmentIntake(attachments),
        text: async (id) => documents.get(id)?.text ?? (await texts.note(id))?.body ?? null,
        version: async (id, rev) => {
          const version = await past.version(id, rev)
          return version.ok ? version.value.text : null
        },
      },
      source,
    )
  }
}
