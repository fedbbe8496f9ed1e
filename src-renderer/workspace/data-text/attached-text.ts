/** A canvas or a view spec that is an attachment. Each save leaves a copy among the deleted files, so changes wait for a pause. */
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { createStore, type Readable } from '../../ui/store.ts'

/** How long a change waits for the next one, in ms. */
export const pauseMs = 3_000
/** Changes that never pause are saved after this long, in ms. */
export const unsavedMsMax = 60_000

interface AttachedState {
  /** As last read or saved. It stays while the bytes of another device's save are on their way. */
  readonly file: FileText | null
  /** The text with the changes that were made to `file`. */
  readonly unsaved: string | null
  /** Why the last attempt to save failed. */
  readonly error: string | null
}

interface Ports {
  read(): Promise<FileText>
  replace(text: string, baseHash: string): Promise<Outcome<{ readonly hash: string }, string>>
  /** Null: the changes conflict. */
  merge(base: string, theirs: string, ours: string): string | null
}

export interface AttachedText extends Readable<AttachedState> {
  text(): string | null
  write(text: string): void
  /** Call when the file may have changed. */
  load(): Promise<void>
  /** Saves now. Resolves when that has succeeded or failed. */
  flush(): Promise<void>
  discard(): void
}

export function createAttachedText(ports: Ports): AttachedText {
  const store = createStore<AttachedState>({ file: null, unsaved: null, error: null })
  let timer: ReturnType<typeof setTimeout> | undefined
  let deadline: number | null = null
  /** Reads and saves take turns, so that no read brings back an older content. */
  const lock = new Lock()
  const inTurn = (work: () => Promise<void>) => (): Promise<void> => lock.run(work)
  const load = inTurn(async () => {
    const now = await ports.read()
    const { file, unsaved } = store.get()
    if (file?.kind !== 'text') return store.merge({ file: now })
    if (now.kind === 'not-here') return
    if (unsaved === null) return store.merge({ file: now })
    // After a conflict the changes keep their base, so that the device keeps both versions.
    const merged = now.kind === 'text' ? ports.merge(file.text, now.text, unsaved) : null
    if (merged !== null) store.merge({ file: now, unsaved: merged })
  })
  const flush = inTurn(async () => {
    const { file, unsaved: text } = store.get()
    deadline = null
    if (text === null || file?.kind !== 'text') return
    if (text === file.text) return store.merge({ unsaved: null, error: null })
    const saved = await ports.replace(text, file.hash)
    if (!saved.ok) {
      schedule()
      return store.merge({ error: saved.error })
    }
    const { unsaved } = store.get()
    store.set({
      file: { kind: 'text', text, hash: saved.value.hash },
      unsaved: unsaved === text ? null : unsaved,
      error: null,
    })
  })
  const schedule = (): void => {
    deadline ??= performance.now() + unsavedMsMax
    clearTimeout(timer)
    timer = setTimeout(flush, Math.min(pauseMs, deadline - performance.now()))
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    load,
    flush,
    text: () => {
      const { file, unsaved } = store.get()
      return unsaved ?? (file?.kind === 'text' ? file.text : null)
    },
    write: (unsaved) => {
      store.merge({ unsaved })
      schedule()
    },
    discard: () => store.merge({ unsaved: null, error: null }),
  }
}
