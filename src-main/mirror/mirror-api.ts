import { isAbsolute, resolve } from 'node:path'
import { z } from 'zod'
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { readJson, writeJson } from '../../src-shared/base/json.ts'
import { ok } from '../../src-shared/base/outcome.ts'
import { causeOf, type Text, textField } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type { MirrorStatus } from '../../src-shared/ipc/backup-calls.ts'
import { mirrorDir } from '../data-dir/layout.ts'
import type { Disk } from '../disk/disk.ts'
import { makeDurableDir, readSmallFile, removeForGood, replaceFile } from '../disk/durable.ts'
import { isWithin } from '../host/paths.ts'
import { failWith, type Result } from '../requests/errors.ts'
import { MirrorError, MirrorFolder } from './folder.ts'
import { Mirror, messageOf } from './mirror.ts'
import type { MirroredNotes, MirrorParts } from './mirrored-notes.ts'
import { forgetRecords, mirrorVersion, Records } from './records.ts'
import { saveStopped } from './stopped.ts'

const settingsFile = `${mirrorDir}/settings.json`
const settingsSchema = z.object({
  version: z.literal(mirrorVersion),
  folder: z.string(),
  fileSystem: z.number(),
})

export interface MirrorApiPorts {
  readonly clock: Clock
  parts(): Promise<MirrorParts>
  readonly dataDir: string
  readonly disk: Disk
  readonly install: string
  /** Returns the function that unsubscribes. */
  subscribe(mirror: Pick<Mirror, 'changed' | 'reset'>): () => void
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

  /** Whether the note's file was in the folder before the mirror wrote one. Known until the mirror stops. */
  hasFoundFile(id: NoteId): boolean {
    return this.#mirror?.found.has(id) ?? false
  }

  /** Resumes the stored mirror, unless another folder is `requested`. A folder that cannot be used does not stop the device. */
  async start(requested: string | undefined): Promise<void> {
    let error: Text | null = null
    const resuming = this.#turn.then(() => this.#resume(requested))
    this.#turn = resuming.catch(() => {
      error = message('mirror.settings', '{file} can’t be read. Choose the mirror folder again.', {
        file: settingsFile,
      })
    })
    await this.#turn
    if (requested !== undefined) {
      const chosen = await this.choose(requested)
      error = chosen.ok ? null : causeOf(chosen.error)
    }
    if (error !== null)
      this.#failed = {
        folder: requested ?? '',
        isUpToDate: false,
        ...textField('error', error),
        skipped: [],
      }
  }

  /** Null turns the mirror off. The old folder keeps its files. */
  choose(folder: string | null): Result<MirrorStatus | null> {
    const choosing = this.#turn.then(() => this.#choose(folder))
    this.#turn = choosing.catch(() => undefined)
    return choosing.then(
      () => ok(this.status),
      (error: unknown) =>
        failWith('not-now', messageOf(error, folder ?? message('mirror.name', 'The mirror'))),
    )
  }

  async close(): Promise<void> {
    await this.#turn
    await this.#stop()
  }

  async #resume(requested: string | undefined): Promise<void> {
    const bytes = await readSmallFile(this.#ports.disk, settingsFile)
    // A request may have chosen a folder while the device still read its log.
    if (bytes === null || this.#mirror !== null) return
    const stored = settingsSchema.parse(readJson(bytes))
    if ((requested ?? stored.folder) === stored.folder) this.#run(stored)
  }

  async #choose(given: string | null): Promise<void> {
    const { disk, dataDir, install, changed } = this.#ports
    if (given !== null && !isAbsolute(given))
      throw new MirrorError(
        message('mirror.full-path', 'Enter the full path of the mirror folder.'),
      )
    const folder = given === null ? null : resolve(given)
    if (folder !== null && folder === this.#mirror?.status.folder) return
    if (folder !== null && (isWithin(folder, dataDir) || isWithin(dataDir, folder))) {
      throw new MirrorError(
        message('mirror.inside-data', 'Choose a mirror folder outside Quire’s data folder.'),
      )
    }
    const settings =
      folder === null
        ? null
        : { folder, fileSystem: await new MirrorFolder(folder, install).claim() }
    await this.#stop()
    this.#failed = null
    // First, so that the records of one folder are never taken for those of another.
    await removeForGood(disk, settingsFile)
    const records = new Records(disk)
    await records.load(async () => true)
    await saveStopped(disk, records.contents)
    await forgetRecords(disk)
    if (settings !== null) {
      await makeDurableDir(disk, mirrorDir)
      await replaceFile(disk, settingsFile, writeJson({ version: mirrorVersion, ...settings }))
      this.#run(settings)
    }
    changed()
  }

  #run({ folder, fileSystem }: { readonly folder: string; readonly fileSystem: number }): void {
    const { install, subscribe } = this.#ports
    const opened = { folder: new MirrorFolder(folder, install), fileSystem }
    this.#mirror = new Mirror({ ...this.#ports, ...opened, notes: () => this.#notes() })
    this.#unsubscribe = subscribe(this.#mirror)
  }

  async #stop(): Promise<void> {
    this.#unsubscribe()
    await this.#mirror?.stop()
    this.#mirror = null
  }

  async #notes(): Promise<MirroredNotes> {
    const { mirroredNotes } = await import('./mirrored-notes.ts')
    const parts = await this.#ports.parts()
    // Erasing the device removes the settings. Its files must not come back as new notes.
    if ((await readSmallFile(this.#ports.disk, settingsFile)) === null) {
      const mirror = this.#mirror
      this.#turn = this.#turn
        .then(() => (this.#mirror === mirror ? this.#choose(null) : undefined))
        .catch(() => undefined)
      throw new MirrorError(message('mirror.off', 'Mirroring is off.'))
    }
    return mirroredNotes(parts, this.#ports.clock)
  }
}
