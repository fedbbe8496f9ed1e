import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { fileBytesMax } from '../../../src-shared/files/file.ts'
import { type CallError, causeOf, errorText, readField } from '../../../src-shared/i18n/fields.ts'
import { type ManualSection, remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  ImportPreview,
  ImportReport,
  ImportUndone,
  ReportLine,
} from '../../../src-shared/ipc/imports.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { pathLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import type { Bytes } from '../../bridge/upload.ts'
import { createService } from '../../ui/service.ts'
import { createStore, type Readable, type Store } from '../../ui/store.ts'
import { backupFolderOf, type ChosenFile, chosenFolderOf } from './chosen-files.ts'
import { batchesOf } from './sending.ts'

export type ImportState =
  | { readonly kind: 'idle' }
  /** `sending` counts bytes, the others notes and attachments. `total` is 0 while it is unknown. */
  | {
      readonly kind: 'running'
      readonly step: 'sending' | 'reading' | 'importing' | 'undoing'
      readonly done: number
      readonly total: number
    }
  /** A zip unpacks to far more than its size: the person decides. */
  | { readonly kind: 'asking'; readonly question: string }
  | { readonly kind: 'preview'; readonly preview: ImportPreview }
  | { readonly kind: 'done'; readonly report: ImportReport }
  /** `isRest`: an earlier undo has left only what the mirror kept. */
  | { readonly kind: 'asking-undo'; readonly report: ImportReport; readonly isRest: boolean }
  | { readonly kind: 'undone'; readonly undone: ImportUndone }
  | {
      readonly kind: 'failed'
      readonly title: string
      readonly message: string
      readonly remedy: ManualSection | null
    }

interface ReadOptions {
  readonly encoding?: string
  readonly codePage?: string
  readonly confirmed?: true
}

export interface Imports extends Readable<ImportState> {
  /** The notebook as typed in the preview. It outlasts reading the files again. */
  readonly destination: Store<string>
  /** Whether the user wants to keep using the imported folder, through the mirror. */
  readonly keepsFolder: Store<boolean>
  /** The full path of the folder that is being imported, if it holds Markdown that a mirror would recognize. */
  folder(): string | null
  /** Sends the files to the device and shows what they hold. Does nothing while another import is under way. */
  import(files: readonly ChosenFile[], how?: 'dropped' | 'chosen' | 'opened'): Promise<void>
  /** Like `import` for chosen files, but they wait until the dialog of another import has closed. */
  offer(files: readonly ChosenFile[]): void
  /** Reads the files again: with an encoding, or after the user has accepted their size. */
  reread(options: ReadOptions): Promise<void>
  /** `notebook`: where the new notes go. */
  start(notebook?: string): Promise<void>
  /** A running import stops and shows its report. At any other step, the dialog closes. */
  cancel(): void
  canUndo(): boolean
  /** Asks whether to undo this window's last import. */
  confirmUndo(): void
  undo(): Promise<void>
}

/** In ms. */
const progressInterval = 250

interface Run {
  readonly run: string
  /** Files that were not sent. */
  readonly refused: ReportLine[]
  /** The names of the chosen files and folders. */
  readonly names?: string
  isPreviewed?: boolean
  folder?: string | null
  options: ReadOptions
}

/** `restore` gets the files that turn out to be backups, as their folder. */
export function createImports(
  bridge: Pick<WindowBridge, 'call' | 'locate'>,
  restore: (folder: string) => void,
): Imports {
  const store = createStore<ImportState>({ kind: 'idle' })
  const destination = createStore('')
  const keepsFolder = createStore(false)
  let current: Run | null = null
  let undoable: { readonly report: ImportReport; readonly isRest: boolean } | null = null
  /** The last import, until it has run to its end. It may have stopped before a note could show its notebook. */
  let unfinished: { readonly names: Run['names']; readonly notebook: string } | null = null

  /** Null if the call failed, which is then shown, or if the run was canceled meanwhile. */
  async function responseOf<T>(
    run: Run,
    call: Promise<Outcome<T, CallError>>,
    title = t('Nothing was imported'),
  ): Promise<{ value: T } | null> {
    const response = await call.catch((error: unknown) =>
      fail({ kind: null, message: errorMessage(error) }),
    )
    if (current !== run) return null
    if (response.ok) return response
    const message = errorText(response.error)
    if (response.error.kind === 'to-confirm') store.set({ kind: 'asking', question: message })
    else store.set({ kind: 'failed', title, message, remedy: remedyOf(causeOf(response.error)) })
    return null
  }

  function withProgress<T>(step: 'reading' | 'importing', call: Promise<T>): Promise<T> {
    const run = current
    let isRunning = true
    store.set({ kind: 'running', step, done: 0, total: 0 })
    const timer = setInterval(async () => {
      const progress = await bridge.call('imports/progress', null).catch(() => null)
      if (progress === null || progress.done === 0 || !isRunning || current !== run) return
      const total = step === 'importing' ? progress.total : 0
      store.set({ kind: 'running', step, done: progress.done, total })
    }, progressInterval)
    return call.finally(() => {
      isRunning = false
      clearInterval(timer)
    })
  }

  async function send(run: Run, chosen: readonly ChosenFile[]): Promise<boolean> {
    const files = chosen.filter((each) => {
      const reason = validateFile(each)
      if (reason !== null) run.refused.push({ path: each.path.slice(0, pathLengthMax), reason })
      return reason === null
    })
    const total = files.reduce((sum, { file }) => sum + file.size, 0)
    let done = 0
    let isFirst = true
    store.set({ kind: 'running', step: 'sending', done, total })
    const unreadable = (path: string) =>
      void run.refused.push({ path, reason: t('This file couldn’t be read.') })
    for await (const { parts, bytes } of batchesOf(files, unreadable)) {
      if (current !== run) return false
      const added = bridge.call('imports/add', { run: run.run, isFirst, parts })
      if ((await responseOf(run, added)) === null) return false
      isFirst = false
      done += bytes
      store.set({ kind: 'running', step: 'sending', done, total })
    }
    return true
  }

  async function read(run: Run): Promise<ImportPreview | null> {
    const result = bridge.call('imports/preview', {
      run: run.run,
      language: globalThis.navigator?.language ?? 'en',
      ...run.options,
    })
    const response = await responseOf(run, withProgress('reading', result))
    if (response !== null && !run.isPreviewed) {
      const resumed = unfinished?.names === run.names ? unfinished?.notebook : undefined
      destination.set(resumed ?? response.value.destination ?? '')
      if (!isMarkdownFolder(response.value)) run.folder = null
      run.isPreviewed = true
    }
    return response && { ...response.value, refused: [...run.refused, ...response.value.refused] }
  }

  async function start(notebook = ''): Promise<void> {
    const run = current
    if (run === null) return
    unfinished = { names: run.names, notebook }
    const response = await responseOf(
      run,
      withProgress(
        'importing',
        bridge.call('imports/start', { run: run.run, ...(notebook === '' ? {} : { notebook }) }),
      ),
      t('Import stopped'),
    )
    if (response === null) return
    const report = { ...response.value, refused: [...run.refused, ...response.value.refused] }
    if (!report.isCancelled) unfinished = null
    if (isUndoable(report)) undoable = { report, isRest: false }
    store.set({ kind: 'done', report })
  }

  const isBusy = (): boolean => ['running', 'asking', 'preview'].includes(store.get().kind)
  const waiting: ChosenFile[] = []
  const offerWaiting = (): void => {
    if (waiting.length > 0 && store.get().kind === 'idle')
      void imports.import(waiting.splice(0), 'chosen')
  }
  store.subscribe(() => queueMicrotask(offerWaiting))
  const imports: Imports = {
    get: store.get,
    subscribe: store.subscribe,
    destination,
    keepsFolder,
    folder: () => current?.folder ?? null,
    start,
    async import(files, how = 'dropped') {
      if (isBusy()) return
      const locate = (file: Bytes) => bridge.locate?.(file)
      const backups = backupFolderOf(files, locate)
      if (backups !== null) return restore(backups)
      const names = [...new Set(files.map(({ source, path }) => source || path))].sort().join('\n')
      const folder = chosenFolderOf(files, locate)
      const run: Run = { run: crypto.randomUUID(), names, folder, refused: [], options: {} }
      keepsFolder.set(how === 'opened')
      current = run
      const preview = (await send(run, files)) ? await read(run) : null
      if (preview === null) return
      // Whoever drops one plain file wants it at once. Whoever chose it is asked for a notebook.
      const isPlain =
        how === 'dropped' &&
        files.length === 1 &&
        isNoteFile(files[0]?.path ?? '') &&
        preview.formats[0]?.format === 'markdown'
      if (isPlain && preview.refused.length + preview.warnings.length === 0) return start()
      store.set({ kind: 'preview', preview })
    },
    offer(files) {
      waiting.push(...files)
      offerWaiting()
    },
    async reread(options) {
      if (current === null) return
      current.options = { ...current.options, ...options }
      const preview = await read(current)
      if (preview !== null) store.set({ kind: 'preview', preview })
    },
    cancel() {
      const state = store.get()
      const step = state.kind === 'running' ? state.step : null
      if (step === 'undoing') return
      // Without a connection, the device has discarded the files already.
      if (isBusy()) void bridge.call('imports/cancel', null).catch(() => undefined)
      if (step === 'importing') return
      current = null
      store.set({ kind: 'idle' })
    },
    canUndo: () => undoable !== null,
    confirmUndo() {
      if (undoable !== null && !isBusy()) store.set({ kind: 'asking-undo', ...undoable })
    },
    async undo() {
      const report = undoable?.report
      if (report?.id === undefined) return
      const { id } = report
      const run: Run = { run: id, refused: [], options: {} }
      current = run
      store.set({ kind: 'running', step: 'undoing', done: 0, total: 0 })
      const response = await responseOf(
        run,
        bridge.call('imports/undo', { id }),
        t('Couldn’t undo the import'),
      )
      if (response === null) return
      undoable = isKeptByMirror(response.value) ? { report, isRest: true } : null
      store.set({ kind: 'undone', undone: response.value })
    },
  }
  return imports
}

/** The notes of another app's export are converted, so the mirror would take in their files again. A vault may hold a few web pages. */
function isMarkdownFolder({ formats }: ImportPreview): boolean {
  const others = formats.filter(({ format }) => format !== 'html')
  return others.length === 1 && others[0]?.format === 'markdown'
}

function validateFile({ path, file }: ChosenFile): string | null {
  if (path.length > pathLengthMax)
    return t('Its path is longer than {max} characters.', { max: pathLengthMax })
  return file.size > fileBytesMax
    ? t('It is larger than {max} GiB.', { max: fileBytesMax / 2 ** 30 })
    : null
}

export const [useImports, provideImports] = createService<Imports>()

/** The device can undo the rest once the mirror has stopped. */
export function isKeptByMirror({ kept }: ImportUndone): boolean {
  return kept.some((line) => {
    const reason = readField(line, 'reason')
    return typeof reason !== 'string' && reason.code === 'import.mirrored'
  })
}

export function isUndoable({
  imported,
  newDataNotes = 0,
  changedDataNotes = 0,
}: ImportReport): boolean {
  return imported + newDataNotes + changedDataNotes > 0
}
