import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import type {
  ImportPreview,
  ImportProgress,
  ImportReport,
} from '../../../../src-shared/ipc/imports.ts'
import { type ApiError, failWith, notNow, type Result } from '../../../core/requests/errors.ts'
import type { DiskScratch } from '../containers/scratch.ts'
import type { UnpackOptions } from '../containers/unpacking.ts'
import type { ExportReader } from '../reader/export-reader.ts'
import { type ChosenFile, type Upload, uploadsOf } from '../uploads.ts'
import type { OpenedSource } from './source-encodings.ts'

/** A file, or one chunk of it. */
export interface StagedPart {
  readonly source: string
  readonly path: string
  readonly modifiedAt?: string | undefined
  readonly from: number
  readonly bytes: Uint8Array
  readonly isLast: boolean
}

/** Shared with a running preview or import. */
export interface ImportControl {
  /** Notes and attachments so far. */
  done: number
  isCancelled: boolean
}

/** The exports that were chosen together, and the user's language. */
export interface OpenedImports {
  readonly opened: readonly OpenedSource[]
  /** The notebook that new notes go into. */
  readonly notebook?: string | null
}

export interface StagingPorts {
  newScratch(): DiskScratch
  newReader(scratch: DiskScratch): ExportReader
  open(reader: ExportReader, upload: Upload, options: UnpackOptions): Result<OpenedSource>
  preview(imports: OpenedImports, control: ImportControl): Result<ImportPreview>
  run(imports: OpenedImports, control: ImportControl, by: WindowId): Result<ImportReport>
}

interface Staged extends ImportControl {
  readonly run: string
  readonly scratch: DiskScratch
  reader: ExportReader | null
  readonly files: ChosenFile[]
  /** Where the file that is arriving starts, and where the last chunk ended. */
  start: number
  end: number
  previewed: OpenedImports | null
  total: number
  step: 'adding' | 'previewing' | 'importing' | null
}

/** Limit for the files that a window hands over at once. */
const stagedFilesMax = 500_000

/** What windows have chosen to import. It waits in a scratch file while the user looks at the preview; each window has one. */
export class StagedImports {
  readonly #ports: StagingPorts
  readonly #staged = new Map<WindowId, Staged>()

  constructor(ports: StagingPorts) {
    this.#ports = ports
  }

  /** `isFirst` starts a run. After a lost connection, the rest of a folder is thus never taken for all of it. */
  add(window: WindowId, run: string, isFirst: boolean, parts: readonly StagedPart[]): Result<null> {
    if (isFirst) {
      this.windowClosed(window)
      const scratch = this.#ports.newScratch()
      this.#staged.set(window, {
        run,
        scratch,
        reader: null,
        files: [],
        start: 0,
        end: 0,
        previewed: null,
        done: 0,
        total: 0,
        isCancelled: false,
        step: null,
      })
    }
    return this.#step(window, run, 'adding', async (staged) => {
      if (staged.files.length + parts.length > stagedFilesMax)
        return failWith(
          'too-large',
          message('import.too-many-files', 'You can import at most {max, number} files at once.', {
            max: stagedFilesMax,
          }),
        )
      await staged.reader?.close()
      staged.previewed = null
      for (const { from, bytes, isLast, ...file } of parts) {
        if (from === 0) staged.start = staged.end
        if (from !== staged.end - staged.start) return fail(interrupted)
        staged.end += bytes.length
        if (isLast) staged.files.push({ ...file, start: staged.start, end: staged.end })
      }
      await staged.scratch.append(Buffer.concat(parts.map(({ bytes }) => bytes)))
      return ok(null)
    })
  }

  /** May be repeated with other options. */
  preview(window: WindowId, run: string, options: UnpackOptions): Result<ImportPreview> {
    return this.#step(window, run, 'previewing', async (staged) => {
      await staged.reader?.close()
      const reader = this.#ports.newReader(staged.scratch)
      staged.reader = reader
      staged.previewed = null
      const opened: OpenedSource[] = []
      for (const upload of uploadsOf(staged.files)) {
        const one = await this.#ports.open(reader, upload, options)
        if (!one.ok && upload.kind === 'file') {
          const name = upload.file.path
          const cause = causeOf(one.error)
          return failWith(
            one.error.kind,
            message('import.file-error', '{name}: {cause}', { name, cause }),
          )
        }
        if (!one.ok) return one
        opened.push(one.value)
      }
      const imports = { opened }
      const preview = await this.#ports.preview(imports, staged)
      staged.previewed = imports
      staged.total = staged.done
      return preview
    })
  }

  start(window: WindowId, run: string, notebook: string | null = null): Result<ImportReport> {
    return this.#step(window, run, 'importing', async (staged) => {
      if (staged.previewed === null) return fail(interrupted)
      return this.#ports.run({ ...staged.previewed, notebook }, staged, window)
    })
  }

  progress(window: WindowId): ImportProgress {
    const { done = 0, total = 0 } = this.#staged.get(window) ?? {}
    return { done, total }
  }

  /** Stops the running step after its current note, and discards the files. */
  cancel(window: WindowId): void {
    const staged = this.#staged.get(window)
    if (staged === undefined) return
    staged.isCancelled = true
    this.#staged.delete(window)
    if (staged.step === null) void discard(staged)
  }

  /** An import that has begun goes on. */
  windowClosed(window: WindowId): void {
    if (this.#staged.get(window)?.step === 'importing') this.#staged.delete(window)
    else this.cancel(window)
  }

  async #step<T>(
    window: WindowId,
    run: string,
    step: Staged['step'],
    work: (staged: Staged) => Result<T>,
  ): Result<T> {
    const staged = this.#staged.get(window)
    if (staged?.run !== run || staged.step !== null) return fail(interrupted)
    staged.step = step
    staged.done = 0
    let isOver = true
    try {
      const result = await work(staged)
      isOver = step === 'importing' || (!result.ok && result.error.kind !== 'to-confirm')
      return result
    } finally {
      staged.step = null
      if (isOver && this.#staged.get(window) === staged) this.#staged.delete(window)
      if (isOver || staged.isCancelled) await discard(staged)
    }
  }
}

/** If that fails, the next start removes the file. */
async function discard({ scratch, reader }: Staged): Promise<unknown> {
  await reader?.close()
  return scratch.remove().catch(() => undefined)
}

const interrupted: ApiError = notNow(
  message('import.interrupted', 'The import was interrupted. Choose the files again.'),
)
