import type { Outcome } from '../../../src-shared/base/outcome.ts'
import type {
  FilePiece,
  ImportFile,
  ImportReport,
  Refusal,
} from '../../../src-shared/ipc/contract.ts'
import { isNoteFile, manifestName } from '../../../src-shared/notes/file-names.ts'
import {
  mergedBodyBytesMax,
  mergedBodyMaxInWords,
} from '../../../src-shared/notes/replicated/limits.ts'
import { inWords, type WindowBridge } from '../../bridge.ts'
import { createStore, type Readable } from '../../ui/store.ts'

/** A file that was chosen or dropped. */
export interface ChosenFile {
  /** The name of the folder that was chosen; "" for a file by itself. */
  readonly source: string
  /** Relative to that folder. */
  readonly path: string
  readonly file: Blob
}

export type ImportState =
  | { readonly kind: 'idle' }
  /** In bytes. */
  | { readonly kind: 'running'; readonly done: number; readonly total: number }
  /** A zip unpacks to far more than its size: the person decides. */
  | { readonly kind: 'asking'; readonly question: string; answer(isWanted: boolean): void }
  | { readonly kind: 'done'; readonly report: ImportReport; readonly stopped: string | null }

export interface Imports extends Readable<ImportState> {
  /** Does nothing while another import is running. */
  take(files: readonly ChosenFile[]): Promise<void>
  cancel(): void
  close(): void
}

/** The size limit of a note. A larger note file is refused without being read; other large files are sent in pieces. */
export const importFileBytesMax = mergedBodyBytesMax
/** Batch size per call: small enough to show progress, large enough to be fast. */
export const importBatchBytes = 1024 * 1024
export const importBatchFiles = 200

type Caller = Pick<WindowBridge, 'call'>

/** One step of an import: a batch of files, or a piece of a large file. `run` yields null if there is no report yet. */
interface ImportPart {
  readonly bytes: number
  run(bridge: Caller): Promise<Outcome<ImportReport | null, Refusal>>
  /** The zip that this step belongs to, unless the user has already confirmed it. */
  readonly unasked?: ChosenFile
}

export function createImports(bridge: Caller): Imports {
  const store = createStore<ImportState>({ kind: 'idle' })
  let isCancelled = false

  const isWanted = (question: string): Promise<boolean> =>
    new Promise((answer) => store.set({ kind: 'asking', question, answer }))

  const take = async (files: readonly ChosenFile[]): Promise<void> => {
    const { kind } = store.get()
    if (kind === 'running' || kind === 'asking') return
    isCancelled = false
    let report = nothing
    let done = 0
    const total = files.reduce((sum, { file }) => sum + file.size, 0)
    /** Returns why the import stopped early, or null. */
    const work = async (steps: Iterable<ImportPart>): Promise<string | null> => {
      for (const step of steps) {
        if (isCancelled) return 'Stopped. What was imported so far stays.'
        store.set({ kind: 'running', done: Math.min(done, total), total })
        const told = await step.run(bridge).catch((error: unknown) => inWords(error))
        if (typeof told === 'string') return told
        done += step.bytes
        if (told.ok) report = together(report, told.value ?? nothing)
        else if (told.error.kind !== 'to-confirm' || step.unasked === undefined) {
          return told.error.message
        } else if (await isWanted(told.error.message)) {
          done -= step.unasked.file.size
          const stopped = await work(zipSteps(step.unasked, true))
          if (stopped !== null) return stopped
        } else {
          const refused = [{ path: step.unasked.path, reason: 'It was left out.' }]
          report = together(report, { ...nothing, refused })
        }
      }
      return null
    }
    const stopped = await work(stepsOf(files))
    store.set({ kind: 'done', report, stopped })
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    take,
    cancel: () => {
      isCancelled = true
    },
    close: () => store.set({ kind: 'idle' }),
  }
}

const nothing: ImportReport = {
  imported: 0,
  unchanged: 0,
  refused: [],
  files: { created: [], changed: [], unchanged: [], attached: [] },
}

function together(one: ImportReport, other: ImportReport): ImportReport {
  return {
    imported: one.imported + other.imported,
    unchanged: one.unchanged + other.unchanged,
    refused: [...one.refused, ...other.refused],
    files: {
      created: [...one.files.created, ...other.files.created],
      changed: [...one.files.changed, ...other.files.changed],
      unchanged: [...one.files.unchanged, ...other.files.unchanged],
      attached: [...one.files.attached, ...other.files.attached],
    },
  }
}

/** Each folder is a separate import run, and so is each directly chosen zip. */
function* stepsOf(files: readonly ChosenFile[]): Generator<ImportPart> {
  const zips = files.filter(isZip)
  const others = files.filter((file) => !isZip(file))
  for (const source of new Set(others.map((file) => file.source))) {
    const inside = others.filter((file) => file.source === source)
    const run = crypto.randomUUID()
    // The manifest goes first, because it describes the other files.
    const sorted = inside.toSorted((a, b) => Number(isManifest(b)) - Number(isManifest(a)))
    const isLarge = ({ path, file }: ChosenFile) =>
      file.size > importFileBytesMax && !isNoteFile(path)
    const small = sorted.filter((file) => !isLarge(file))
    for (const batch of batches(small)) yield filesStep({ run, source }, batch)
    for (const large of sorted.filter(isLarge)) {
      const piece = { run, source, path: large.path }
      yield* inPieces(large, (bridge, bytes) => bridge.call('files/attach', { ...piece, ...bytes }))
    }
  }
  for (const zip of zips) yield* zipSteps(zip)
}

function isZip({ source, path }: ChosenFile): boolean {
  return source === '' && /\.zip$/i.test(path)
}

function isManifest({ path }: ChosenFile): boolean {
  return path === manifestName
}

interface Run {
  readonly run: string
  readonly source: string
}

function filesStep(run: Run, batch: readonly ChosenFile[]): ImportPart {
  return {
    bytes: batch.reduce((sum, { file }) => sum + file.size, 0),
    run: async (bridge) => {
      const files: ImportFile[] = []
      const refused: { path: string; reason: string }[] = []
      for (const { path, file } of batch) {
        const bytes = file.size > importFileBytesMax ? null : await base64Of(file)
        if (bytes !== null) files.push({ path, bytes, ...timeOf(file) })
        else refused.push({ path, reason: refusalOf(file) })
      }
      const answer =
        files.length === 0 ? null : await bridge.call('files/import', { ...run, files })
      if (answer?.ok === false) return answer
      const told = answer?.value ?? nothing
      return { ok: true, value: { ...told, refused: [...refused, ...told.refused] } }
    },
  }
}

function* zipSteps(zip: ChosenFile, confirmed = false): Generator<ImportPart> {
  // A second download of a zip is called `notes (1).zip`.
  const source = zip.path.replace(/(?: \(\d+\))?\.zip$/i, '')
  const run = crypto.randomUUID()
  const steps = inPieces(zip, (bridge, bytes) =>
    bridge.call('files/zip', { run, source, ...bytes, confirmed }),
  )
  for (const step of steps) yield confirmed ? step : { ...step, unasked: zip }
}

function* inPieces(
  { path, file }: ChosenFile,
  send: (bridge: Caller, piece: FilePiece) => Promise<Outcome<ImportReport | null, Refusal>>,
): Generator<ImportPart> {
  // A report before the last piece means that the device does not need the rest.
  let isOver = false
  for (let from = 0; from === 0 || from < file.size; from += importBatchBytes) {
    const piece = file.slice(from, from + importBatchBytes)
    const isLast = from + importBatchBytes >= file.size
    yield {
      bytes: piece.size,
      run: async (bridge) => {
        if (isOver) return { ok: true, value: null }
        const bytes = await base64Of(piece)
        if (bytes !== null) {
          const answer = await send(bridge, { from, bytes, isLast })
          isOver = answer.ok && answer.value !== null
          return answer
        }
        return { ok: false, error: { kind: 'not-found', message: `${path} could not be read.` } }
      },
    }
  }
}

function refusalOf(file: Blob): string {
  return file.size > importFileBytesMax
    ? `It is longer than ${mergedBodyMaxInWords}.`
    : 'It could not be read.'
}

/** The file's modification time is used for a note that has no dates of its own. */
function timeOf(file: Blob): Pick<ImportFile, 'modifiedAt'> {
  return file instanceof File ? { modifiedAt: new Date(file.lastModified).toISOString() } : {}
}

export function batches(files: readonly ChosenFile[]): readonly (readonly ChosenFile[])[] {
  const all: ChosenFile[][] = []
  let bytes = Number.POSITIVE_INFINITY
  for (const chosen of files) {
    const last = all.at(-1)
    if (
      last === undefined ||
      bytes + chosen.file.size > importBatchBytes ||
      last.length >= importBatchFiles
    ) {
      all.push([chosen])
      bytes = chosen.file.size
    } else {
      last.push(chosen)
      bytes += chosen.file.size
    }
  }
  return all
}

/** Null: the file is gone, or may not be read. */
export async function base64Of(file: Blob): Promise<string | null> {
  try {
    const bytes = new Uint8Array(await file.arrayBuffer())
    let binary = ''
    for (let at = 0; at < bytes.length; at += 0x8000) {
      binary += String.fromCharCode(...bytes.subarray(at, at + 0x8000))
    }
    return btoa(binary)
  } catch (error) {
    if (error instanceof DOMException) return null
    throw error
  }
}
