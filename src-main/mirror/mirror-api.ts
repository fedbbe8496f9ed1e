import { isAbsolute, resolve } from 'node:path'
import { z } from 'zod'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { MirrorStatus } from '../../src-shared/ipc/backup-calls.ts'
import { type Access, noteSourceOf, writesOf } from '../app/api/access.ts'
import { type DeviceEvent, notNow, type Refused } from '../app/api/device-api.ts'
import type { Disk } from '../disk/disk.ts'
import { makeDurableDir, readSmallFile, removeForGood, replaceFile } from '../disk/durable.ts'
import { isWithin } from '../host/paths.ts'
import { MirrorError, MirrorFolder } from './folder.ts'
import { Mirror, messageOf } from './mirror.ts'
import type { MirroredNotes } from './ports.ts'
import { forgetRecords, mirrorDir, mirrorVersion } from './records.ts'

const settingsFile = `${mirrorDir}/settings.json`
const settingsSchema = z.object({
  version: z.literal(mirrorVersion),
  folder: z.string(),
  fileSystem: z.number(),
})

export interface MirrorApiPorts extends Access {
  readonly dataDir: string
  readonly disk: Disk
  readonly install: string
  subscribe(
    listener: (event: DeviceEvent) => void,
    names: readonly DeviceEvent['name'][],
  ): () => void
  changed(): void
}

/** The API for the mirror: a plain folder that this device keeps up to date. */
export class MirrorApi {
  readonly #ports: MirrorApiPorts
  #mirror: Mirror | null = null
  /** Why a mirror that was asked for at the start does not run. */
  #failed: MirrorStatus | null = null
  #unsubscribe: () => void = () => undefined
  #turn: Promise<unknown> = Promise.resolve()

  constructor(ports: MirrorApiPorts) {
    this.#ports = ports
  }

  /** Null: there is no mirror. */
  get status(): MirrorStatus | null {
    return this.#failed ?? this.#mirror?.status ?? null
  }

  /** Resumes the stored mirror, unless another folder is `wanted`. A folder that cannot be used does not stop the device. */
  async start(wanted: string | undefined): Promise<void> {
    let error: string | null = null
    const resuming = this.#turn.then(() => this.#resume(wanted))
    this.#turn = resuming.catch(() => {
      error = `${settingsFile} can’t be read. Choose the mirror folder again.`
    })
    await this.#turn
    if (wanted !== undefined) {
      const chosen = await this.choose(wanted)
      error = chosen.ok ? null : chosen.error.message
    }
    if (error !== null)
      this.#failed = { folder: wanted ?? '', isUpToDate: false, error, skipped: [] }
  }

  /** Null turns the mirror off. The old folder keeps its files. */
  choose(folder: string | null): Promise<Outcome<MirrorStatus | null, Refused>> {
    const choosing = this.#turn.then(() => this.#choose(folder))
    this.#turn = choosing.catch(() => undefined)
    return choosing.then(
      () => ok(this.status),
      (error: unknown) => fail(notNow(messageOf(error, folder ?? 'The mirror'))),
    )
  }

  async close(): Promise<void> {
    await this.#turn
    await this.#stop()
  }

  async #resume(wanted: string | undefined): Promise<void> {
    const bytes = await readSmallFile(this.#ports.disk, settingsFile)
    // A request may have chosen a folder while the device still read its log.
    if (bytes === null || this.#mirror !== null) return
    const stored = settingsSchema.parse(JSON.parse(Buffer.from(bytes).toString()))
    if ((wanted ?? stored.folder) === stored.folder) this.#run(stored)
  }

  async #choose(given: string | null): Promise<void> {
    const { disk, dataDir, install, changed } = this.#ports
    if (given !== null && !isAbsolute(given))
      throw new MirrorError('Give the full path of the mirror folder.')
    const folder = given === null ? null : resolve(given)
    if (folder !== null && folder === this.#mirror?.status.folder) return
    if (folder !== null && (isWithin(folder, dataDir) || isWithin(dataDir, folder))) {
      throw new MirrorError('Choose a mirror folder that is apart from Quire’s data directory.')
    }
    const settings =
      folder === null
        ? null
        : { folder, fileSystem: await new MirrorFolder(folder, install).claim() }
    await this.#stop()
    this.#failed = null
    // First, so that the records of one folder are never taken for those of another.
    await removeForGood(disk, settingsFile)
    await forgetRecords(disk)
    if (settings !== null) {
      await makeDurableDir(disk, mirrorDir)
      await replaceFile(
        disk,
        settingsFile,
        Buffer.from(JSON.stringify({ version: mirrorVersion, ...settings })),
      )
      this.#run(settings)
    }
    changed()
  }

  #run({ folder, fileSystem }: { readonly folder: string; readonly fileSystem: number }): void {
    const { disk, clock, install, changed, subscribe } = this.#ports
    const notes = () => this.#notes()
    const mirror = new Mirror({
      folder: new MirrorFolder(folder, install),
      fileSystem,
      disk,
      clock,
      notes,
      changed,
    })
    this.#mirror = mirror
    this.#unsubscribe = subscribe(
      ({ name, event }) => {
        if (name === 'notes') mirror.changed([...event.changed.map(({ id }) => id), ...event.gone])
        else if (name === 'files') mirror.changed(null)
        else mirror.reset()
      },
      ['notes', 'files', 'device'],
    )
  }

  async #stop(): Promise<void> {
    this.#unsubscribe()
    await this.#mirror?.stop()
    this.#mirror = null
  }

  async #notes(): Promise<MirroredNotes> {
    const { mirroredNotes } = await import('./mirrored-notes.ts')
    const member = await this.#ports.member()
    const { attachments, offload, view, links } = member
    const { clock } = this.#ports
    const source = noteSourceOf(member)
    return mirroredNotes({
      ...{ source, attachments, offload, clock },
      writes: writesOf(member, clock),
      renames: links.renames,
      isTrashed: (id: NoteId) => view.summary(id)?.trashed ?? null,
    })
  }
}
