import { randomUUID } from 'node:crypto'
import { isAbsolute, resolve } from 'node:path'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, sentences, type Text, textField } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import { mirrorDir } from '../../core/data-dir/layout.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { readSmallFile } from '../../storage/disk/durable.ts'
import { NewerFile, readJsonFileOrNull, removeJsonFile } from '../../storage/disk/json-file.ts'
import { isWithin } from '../../storage/host/paths.ts'
import { MirrorError, messageOf } from './errors.ts'
import type { FileInMirror } from './file-notes.ts'
import { type FileSystem, nodeFileSystem } from './file-system.ts'
import { MirrorFolder } from './folder.ts'
import { GroupMarks, type OwnGroup } from './group-marks.ts'
import type { Mirror } from './mirror.ts'
import type { MirroredNotes, MirrorParts } from './mirrored-notes.ts'
import type { Newcomers } from './newcomers.ts'
import { loadSettings, type MirrorSettings, saveSettings, settingsFile } from './settings.ts'
import type { StoppedMirror } from './stopped-mirror.ts'

export interface MirrorApiPorts extends HostPorts<'disk' | 'clock'> {
  parts(): Promise<MirrorParts>
  group(): Promise<OwnGroup>
  readonly dataDir: string
  /** Their data folders. */
  otherCollections(): readonly string[]
  readonly install: string
  readonly files?: FileSystem
  /** Returns the function that unsubscribes. */
  subscribe(mirror: Pick<Mirror, 'onChanged' | 'reset'>): () => void
  changed(): void
}

const unreadableSettings = message(
  'mirror.settings',
  '{file} can’t be read. Choose the mirror folder again.',
  { file: settingsFile.path },
)

/** The API for the mirror: a plain folder that this device keeps up to date. */
export class MirrorApi {
  readonly #ports: MirrorApiPorts
  #running: Mirror | StoppedMirror | null = null
  /** Why a mirror that was asked for at the start does not run. */
  #failed: MirrorStatus | null = null
  #unsubscribe: () => void = () => undefined
  /** It outlasts turning the mirror off and on. */
  readonly #found = new Set<NoteId>()
  readonly #lock = new Lock()

  constructor(ports: MirrorApiPorts) {
    this.#ports = ports
  }

  get #mirror(): Mirror | null {
    return this.#running !== null && 'status' in this.#running ? this.#running : null
  }

  /** Null: there is no mirror. */
  get status(): MirrorStatus | null {
    return this.#failed ?? this.#mirror?.status ?? null
  }

  /** A mirror that is turned off has left its files there too. Null: there never was one. */
  async lastFolder(): Promise<string | null> {
    const stored = await readJsonFileOrNull(this.#ports.disk, settingsFile).catch(() => null)
    return stored?.folder ?? this.#mirror?.status.folder ?? null
  }

  /** Tells whether a note's file was in the folder before the mirror wrote one. That is known until the device stops. */
  async foundFiles(): Promise<(id: NoteId) => boolean> {
    return (await this.#mirror?.foundFiles()) ?? (() => false)
  }

  /** Resumes the stored mirror, unless another folder is `requested`. A folder that cannot be used does not stop the device. */
  async start(requested: string | undefined): Promise<void> {
    let error: Text | null = null
    const resuming = this.#lock.run(() => this.#resume(requested))
    await resuming.catch((cause: unknown) => {
      error = cause instanceof NewerFile ? messageOf(cause, '') : unreadableSettings
    })
    if (requested !== undefined)
      error = await this.#chooseAtStart(requested).catch((cause) => messageOf(cause, requested))
    if (error !== null)
      this.#failed = {
        folder: requested ?? '',
        isUpToDate: false,
        ...textField('error', error),
        skipped: [],
      }
  }

  /** Returns why the folder is not used. Nobody can be asked at a start, so a folder of another group is refused. */
  async #chooseAtStart(folder: string): Promise<Text | null> {
    const warning = await this.warningFor(folder)
    if (warning !== null) return sentences(warning, notStarted)
    const chosen = await this.choose(folder)
    return chosen.ok ? null : causeOf(chosen.error)
  }

  /** Null turns the mirror off. The old folder keeps its files. `confirm`: take in the changes that the mirror has stopped at. `encoding`: of the files that are not UTF-8. */
  async choose(
    folder: string | null,
    confirm = false,
    encoding?: string,
  ): Result<MirrorStatus | null> {
    const checked = encoding === undefined ? null : await checkedEncoding(encoding)
    if (checked?.ok === false) return failWith('malformed', checked.error)
    const choosing = this.#lock.run(async () => {
      await this.#choose(folder)
      await this.#mirror?.checkGroups()
      if (checked !== null) await this.#mirror?.chooseEncoding(checked.value)
      if (confirm) this.#mirror?.confirm()
      this.#ports.changed()
    })
    return choosing.then(
      () => ok(this.status),
      (error: unknown) =>
        failWith('not-now', messageOf(error, folder ?? message('mirror.name', 'The mirror'))),
    )
  }

  /** What the user must confirm before the folder is chosen; null: nothing, or it is the mirror's already. Changes nothing. */
  async warningFor(folder: string): Promise<Text | null> {
    if (!isAbsolute(folder) || resolve(folder) === this.#mirror?.status.folder) return null
    return this.#marks(folder).warning(await this.#ports.group())
  }

  /** What the mirror would add to the notes that the folder has, and how many notes it would hold. Changes nothing. */
  async newcomersFor(folder: string): Promise<Newcomers> {
    const { disk, parts, clock, install } = this.#ports
    const { newcomersIn } = await import('./newcomers.ts')
    const { mirroredNotes } = await import('./mirrored-notes.ts')
    const token = (await readJsonFileOrNull(disk, settingsFile))?.token
    return newcomersIn(this.#open(folder), mirroredNotes(await parts(), clock, install), token)
  }

  /** The note of the file at this full path. A file that the mirror is about to take in is waited for. */
  async noteOfFile(file: string): Promise<FileInMirror> {
    const { collectionMirroring } = await import('./other-collections.ts')
    const dataDir = await collectionMirroring(file, this.#ports.otherCollections())
    if (dataDir !== null) return { kind: 'other-collection', dataDir }
    await this.#lock.settled()
    const mirror = this.#mirror
    if (mirror === null) return { kind: 'outside' }
    return (await import('./file-notes.ts')).noteOfFile(mirror, file, this.#ports.clock)
  }

  /** The user keeps the notes of these deleted files, so they are no longer listed. */
  async keep(paths: readonly string[]): Promise<void> {
    await this.#mirror?.keep(new Set(paths))
    this.#ports.changed()
  }

  /** [I9] Resolves when `mirror/` holds no deleted text. Records of a newer version stay. Rejects as the disk does. */
  eraseDeleted(): Promise<void> {
    const { disk, clock, parts, install } = this.#ports
    const erase = async (): Promise<void> => {
      if (this.#running !== null) return this.#running.eraseDeleted()
      // The mirror has not started yet, or its settings cannot be read.
      if ((await disk.names(mirrorDir)).length === 0) return
      const { blankDeletedTexts } = await import('./deleted-texts.ts')
      const { mirroredNotes } = await import('./mirrored-notes.ts')
      const { Records } = await import('./records.ts')
      const notes = mirroredNotes(await parts(), clock, install)
      await blankDeletedTexts({ notes, records: await new Records(disk, clock).load() })
    }
    return this.#lock.run(erase).catch((cause: unknown) => {
      if (!(cause instanceof NewerFile)) throw cause
    })
  }

  async close(): Promise<void> {
    await this.#lock.settled()
    await this.#stop()
  }

  async #resume(requested: string | undefined): Promise<void> {
    // A request may have chosen a folder while the device still read its log.
    const stored = this.#running === null ? await loadSettings(this.#ports.disk) : null
    if (stored !== null && (requested ?? stored.folder) === stored.folder) await this.#run(stored)
  }

  async #choose(given: string | null): Promise<void> {
    const { disk, dataDir, changed } = this.#ports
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
    if (folder !== null) {
      const { refuseOverlap } = await import('./other-collections.ts')
      const isMarked = async (dir: string): Promise<boolean> =>
        (await this.#marks(dir).ofOtherGroups((await this.#ports.group()).id)).length > 0
      await refuseOverlap(this.#open(folder), this.#ports.otherCollections(), isMarked)
    }
    const before = await loadSettings(disk).catch((cause: unknown) => {
      if (cause instanceof NewerFile) throw cause
      return null
    })
    const settings =
      folder === null
        ? before && { ...before, state: 'off' as const }
        : await this.#claim(folder, before)
    const left = before?.folder ?? this.#mirror?.status.folder
    await this.#stop()
    if (left !== undefined) await this.#marks(left).remove()
    this.#failed = null
    if (settings === null) await removeJsonFile(disk, settingsFile)
    else {
      if (settings.token !== before?.token) await this.#leave(before)
      await saveSettings(disk, settings)
      await this.#run(settings)
    }
    changed()
  }

  /** A folder with the token that the records belong to is the same one, even if it was moved. */
  async #claim(folder: string, before: MirrorSettings | null): Promise<MirrorSettings> {
    const opened = this.#open(folder)
    const isSame = before !== null && (await opened.token()) === before.token
    const token = isSame ? before.token : randomUUID()
    return {
      folder,
      token,
      fileSystem: await opened.claim(token),
      state: isSame ? 'on' : 'adopting',
    }
  }

  /** The settings go first, so that the records of one folder are never taken for those of another. */
  async #leave(before: MirrorSettings | null): Promise<void> {
    const { disk, clock } = this.#ports
    const { Records } = await import('./records.ts')
    const records = await new Records(disk, clock).load()
    this.#found.clear()
    await removeJsonFile(disk, settingsFile)
    await records.leaveFolder()
    if (before !== null) await this.#removeKept(before.folder)
  }

  /** Its disk may be gone. */
  async #removeKept(folder: string): Promise<void> {
    const { KeptFiles } = await import('./kept-files.ts')
    await new KeptFiles(this.#open(folder), this.#ports.clock)
      .remove(() => true)
      .catch(() => undefined)
  }

  #open(folder: string): MirrorFolder {
    const { files = nodeFileSystem, install } = this.#ports
    return new MirrorFolder(files, folder, install)
  }

  #marks(folder: string): GroupMarks {
    const { install, clock } = this.#ports
    return new GroupMarks(this.#open(folder), install, clock)
  }

  async #run(settings: MirrorSettings): Promise<void> {
    const { Mirror } = await import('./mirror.ts')
    const { StoppedMirror } = await import('./stopped-mirror.ts')
    const { subscribe, files = nodeFileSystem } = this.#ports
    const ports = {
      ...this.#ports,
      files,
      settings,
      folder: this.#open(settings.folder),
      marks: this.#marks(settings.folder),
      notes: () => this.#notes(settings.folder),
      found: this.#found,
      adopted: () => this.#onAdopted(settings),
    }
    this.#running = settings.state === 'off' ? new StoppedMirror(ports) : new Mirror(ports)
    this.#unsubscribe = subscribe(this.#running)
  }

  /** Does not bring back the settings of a device that was erased meanwhile. */
  async #onAdopted(settings: MirrorSettings): Promise<void> {
    const { disk, parts } = this.#ports
    await parts()
    if ((await readSmallFile(disk, settingsFile.path)) !== null)
      await saveSettings(disk, { ...settings, state: 'on' })
  }

  async #stop(): Promise<void> {
    this.#unsubscribe()
    await this.#running?.stop()
    this.#running = null
  }

  async #notes(folder: string): Promise<MirroredNotes> {
    const { mirroredNotes } = await import('./mirrored-notes.ts')
    const parts = await this.#ports.parts()
    // Erasing the device removes the settings. Its files must not come back as new notes.
    if ((await readSmallFile(this.#ports.disk, settingsFile.path)) === null) {
      const running = this.#running
      await this.#removeKept(folder)
      void this.#lock.run(() => (this.#running === running ? this.#choose(null) : undefined))
      throw new MirrorError(message('mirror.off', 'Mirroring is off.'))
    }
    return mirroredNotes(parts, this.#ports.clock, this.#ports.install)
  }
}

/** The decoders are large, and this file is loaded at every start. */
async function checkedEncoding(label: string): Promise<Outcome<string, string>> {
  return (await import('../../core/note-files/reading/encoding-choices.ts')).checkEncoding(label)
}

const notStarted = message(
  'mirror.not-started',
  'Pair the two devices and restart Quire. To share the folder without pairing, turn the mirror off and on in Settings.',
)
