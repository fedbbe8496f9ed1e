import { Lock } from '../../../src-shared/basics/lock.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { isPdf } from '../../../src-shared/files/media.ts'
import {
  isReadablePicture,
  type PictureLanguage,
  type PictureText,
  type PictureTextStatus,
} from '../../../src-shared/files/picture-text.ts'
import type { FileInfo, Searchability } from '../../../src-shared/ipc/files.ts'
import type { LinkPorts } from '../../core/attachments/linked-files.ts'
import type { SearchedFiles } from '../../core/search/file-matches.ts'
import type { StartProcess } from '../../core/subprocess/parent.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import { type PdfLimits, pdfLimits } from './limits.ts'
import type { CachePorts, Pdf, TextCache } from './text-cache.ts'
import { keepOnly } from './text-dir.ts'

/** Call `filesChanged` when it changes. */
export interface PictureChoice {
  /** None: pictures are not read. */
  readonly languages: readonly PictureLanguage[]
  readonly isPaused: boolean
}

export interface AttachmentTextsPorts
  extends LinkPorts,
    Pick<CachePorts, 'disk' | 'clock' | 'changed'> {
  readonly attachments: LinkPorts['attachments'] & { isSkipped?(hash: string): boolean }
  readonly contents: Pick<Contents, 'read' | 'stream' | 'hashes'>
  readonly log: { warn(line: string): void }
  /** Undefined: no PDFs are read, as for a membership that is made ready beside the current one. */
  readonly startProcess: StartProcess | undefined
  /** Undefined: pictures are never read. */
  readonly pictures?: PictureChoice | undefined
  /** Lowered only in tests. */
  readonly limits?: PdfLimits
}

/** In ms: nothing is done this soon after a start, or after a change of the files. */
export const startDelayMs = 3_000
export const changeDelayMs = 500
/** Reading begins when no note has changed for `idleMs`, or when they have been changing for `busyMsMax`. */
export const idleMs = 1_000
export const busyMsMax = 30_000
/** A removal that the disk refused is tried again after this long. */
export const retryMs = 30_000

/** The text of a device's PDFs and pictures. The code that reads and searches them is loaded when there is one. */
export class AttachmentTexts {
  readonly #ports: AttachmentTextsPorts
  #pdfs: ReadonlyMap<string, Pdf> | null = null
  #cache: Promise<TextCache> | null = null
  readonly #lock = new Lock()
  #stopTimer: (() => void) | null = null
  #isRunning = false
  #isClosed = false
  #busy = { from: 0, to: 0 }

  constructor(ports: AttachmentTextsPorts) {
    this.#ports = ports
  }

  start(): void {
    this.#isRunning = this.#ports.startProcess !== undefined && !this.#isClosed
    this.#followSoon(startDelayMs)
  }

  /** Call when names have changed, or bytes have arrived. */
  filesChanged(): void {
    this.#pdfs = null
    this.#followSoon(changeDelayMs)
  }

  /** Call when a note has changed. */
  postpone(): void {
    const now = this.#ports.clock.now()
    if (now > this.#busy.to) this.#busy.from = now
    this.#busy.to = now + idleMs
  }

  /** Waits up to `waitMs` for the files that are not read yet. Null: there are none to search. */
  async forSearch(waitMs: number, withPictures = false): Promise<SearchedFiles | null> {
    const cache = await this.#current()
    if (cache === null) return null
    if (waitMs > 0) await cache.finish(waitMs, { kind: withPictures ? 'all' : 'pdfs' })
    const { searchedPdfs } = await import('./searched-pdfs.ts')
    return searchedPdfs(this.#ports, cache, this.#all(), withPictures)
  }

  async pictureStatus(): Promise<PictureTextStatus> {
    const { languages, isPaused } = this.#choice()
    const cache = await this.#current()
    const files = languages.length > 0 ? this.#all() : this.#among(true)
    const { progressOf } = await import('./picture-requests.ts')
    return { languages, ...progressOf(files.values(), cache), isPaused }
  }

  /** Waits up to `waitMs` for a picture that is not read yet. */
  async textOfPicture(hash: string, waitMs: number): Promise<PictureText> {
    if (this.#choice().languages.length === 0) return { kind: 'off' }
    const { textOf } = await import('./picture-requests.ts')
    return textOf(this.#all().get(hash), await this.#current(), waitMs)
  }

  /** Adds `search` to the PDFs outside the trash, and on request to the pictures that are read. */
  async addSearchability<File extends FileInfo>(
    files: readonly File[],
    withPictures = false,
  ): Promise<(File & { readonly search?: Searchability })[]> {
    const cache = await this.#current()
    return files.map((file) => {
      const isRead = isPdf(file) || (withPictures && this.#all().has(file.hash))
      if (cache === null || file.isTrashed || file.isSkipped || !isRead) return file
      const head = cache.get(file.hash)?.head
      if (head === undefined) return { ...file, search: { state: 'pending' } }
      if (head.reason === null) return { ...file, search: { state: 'searchable' } }
      const state = head.index === null ? 'not-searchable' : 'partial'
      return { ...file, search: { state, reason: head.reason } }
    })
  }

  /** [P13] without the wait. Rejects as the disk does. */
  async eraseDeleted(): Promise<void> {
    if (this.#isRunning) await this.#lock.run(() => this.#follow())
  }

  /** A command may purge a file and end at once, so the texts of deleted files are removed here too [P13]. */
  async close(): Promise<void> {
    const wasRunning = this.#isRunning
    this.#isRunning = false
    this.#isClosed = true
    this.#stopTimer?.()
    await this.#lock.settled()
    await (await this.#cache?.catch(() => null))?.close()
    if (wasRunning) await keepOnly(this.#ports.disk, () => this.#all())
  }

  #all(): ReadonlyMap<string, Pdf> {
    this.#pdfs ??= this.#among(this.#choice().languages.length > 0)
    return this.#pdfs
  }

  #among(withPictures: boolean): ReadonlyMap<string, Pdf> {
    return pdfsAmong(this.#ports.attachments, withPictures)
  }

  #choice(): PictureChoice {
    return this.#ports.pictures ?? { languages: [], isPaused: false }
  }

  #followSoon(delayMs: number): void {
    if (!this.#isRunning) return
    this.#stopTimer ??= this.#ports.clock.after(delayMs, () => {
      this.#stopTimer = null
      this.#lock
        .run(() => this.#follow())
        .catch((error: unknown) => {
          this.#warn(String(error))
          this.#followSoon(retryMs)
        })
    })
  }

  async #follow(): Promise<void> {
    await this.#current()
    await keepOnly(this.#ports.disk, () => this.#all())
  }

  /** Null: it is not needed, or its code cannot be loaded, as after an update. Notes are searched all the same. */
  async #current(): Promise<TextCache | null> {
    const { startProcess } = this.#ports
    if (startProcess === undefined || this.#isClosed) return null
    if (this.#cache === null && this.#all().size === 0) return null
    this.#cache ??= this.#load(startProcess)
    const cache = await this.#cache.catch(() => null)
    await cache?.refresh()
    return cache
  }

  async #load(startProcess: StartProcess): Promise<TextCache> {
    const { clock, contents, limits = pdfLimits } = this.#ports
    const loading = Promise.all([import('./text-cache.ts'), contents.hashes()])
    loading.catch((error: unknown) => this.#warn(String(error)))
    const [{ TextCache }, here] = await loading
    return new TextCache({
      ...this.#ports,
      limits,
      startProcess,
      warn: (line) => this.#warn(line),
      pdfs: () => this.#all(),
      isHere: (hash) => here.has(hash),
      languages: () => this.#choice().languages.join('+') || undefined,
      isPaused: () => this.#choice().isPaused,
      busyMs: () => Math.min(this.#busy.to, this.#busy.from + busyMsMax) - clock.now(),
    })
  }

  #warn(line: string): void {
    this.#ports.log.warn(`app: the text of PDFs: ${line}`)
  }
}

function pdfsAmong(
  attachments: AttachmentTextsPorts['attachments'],
  withPictures: boolean,
): ReadonlyMap<string, Pdf> {
  const pdfs = new Map<string, Pdf & { readonly paths: string[] }>()
  for (const record of attachments.records()) {
    const isPicture = withPictures && isReadablePicture(record)
    if (!isPicture && !isPdf(record)) continue
    const { hash, size, at } = record
    const { paths = [], addedAt = at } = pdfs.get(hash) ?? {}
    if (record.state === 'active') paths.push(addressOf(record))
    const isSkipped = attachments.isSkipped?.(hash) ?? false
    pdfs.set(hash, {
      hash,
      size,
      isPicture,
      isSkipped,
      paths,
      addedAt: at > addedAt ? at : addedAt,
    })
  }
  return pdfs
}
