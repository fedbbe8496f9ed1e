/**
 * The changes to one `.base` file. Each replacement of an attachment leaves a copy in the trash, so changes are collected, and saved
 * when the user pauses with no panel open.
 */
import type { Outcome } from '../../../../src-shared/base/outcome.ts'
import type { FileText } from '../../../../src-shared/ipc/files.ts'
import { mergeBase } from '../../../../src-shared/merging/bases/merge-base.ts'
import { createStore, type Readable } from '../../../ui/store.ts'

/** How long a change waits for the next one, in ms. */
export const pauseMs = 3_000
/** How long it waits while a panel is open, in ms. */
export const heldMs = 30_000
export const undoStepsMax = 50

export interface DraftState {
  /** The file with the changes. Null until it has been read. */
  readonly file: FileText | null
  readonly isUnsaved: boolean
  /** Another device has replaced the file, and its bytes are not here yet. `file` has the former content meanwhile. */
  readonly isBehind: boolean
  /** Why the last attempt to save failed. */
  readonly error: string | null
  readonly canUndo: boolean
}

export interface DraftPorts {
  read(): Promise<FileText>
  replace(text: string, baseHash: string): Promise<Outcome<{ readonly hash: string }, string>>
}

export interface FileDraft extends Readable<DraftState> {
  /** Call when the file may have changed. */
  load(): Promise<void>
  /** `baseHash`: the content that the text was made from, if that is not the one shown now. With it, a file that was deleted meanwhile comes back. */
  write(text: string, baseHash?: string): void
  undo(): void
  /** Puts saving off until the returned function is called. */
  hold(): () => void
  /** Saves now. Resolves when that has succeeded or failed. */
  flush(): Promise<void>
  /** Gives up the unsaved changes. */
  discard(): void
}

type Text = Extract<FileText, { kind: 'text' }>

/** The draft on top of the file's new content, or null if that has all of it. After a conflict it stays, and its save keeps both. */
function rebased(draft: Text, before: FileText | null, now: FileText): Text | null {
  if (before?.kind !== 'text' || now.kind !== 'text') return draft
  if (before.hash !== draft.hash || now.hash === draft.hash) return draft
  const asFence = ({ text }: Text): readonly string[] => ['', ...text.split('\n'), '']
  const merged = mergeBase([asFence(before), asFence(now), asFence(draft)])
  if (merged === null || merged.isAmbiguous || merged.conflicts.length > 0) return draft
  const text = merged.lines.slice(1, -1).join('\n')
  return text === now.text ? null : { ...now, text }
}

export function createFileDraft(ports: DraftPorts): FileDraft {
  const store = createStore<DraftState>({
    file: null,
    isUnsaved: false,
    isBehind: false,
    error: null,
    canUndo: false,
  })
  let stored: FileText | null = null
  /** Its `hash` is that of the content it started from. */
  let draft: Text | null = null
  let steps: { readonly before: string; readonly after: string }[] = []
  let holds = 0
  let reads = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let saving = Promise.resolve()
  let isSaving = false
  let isBehind = false

  const shown = (): Text | null => draft ?? (stored?.kind === 'text' ? stored : null)
  const emit = (error = store.get().error): void =>
    store.merge({
      file: draft ?? stored,
      isUnsaved: draft !== null,
      isBehind,
      error: draft === null ? null : error,
      // Somebody else's change is not undone from here.
      canUndo: steps.length > 0 && steps.at(-1)?.after === shown()?.text,
    })
  const schedule = (): void => {
    clearTimeout(timer)
    if (draft !== null) timer = setTimeout(flush, holds > 0 ? heldMs : pauseMs)
  }
  const load = async (): Promise<void> => {
    const read = ++reads
    const file = await ports.read()
    if (read !== reads) return
    isBehind = file.kind === 'not-here' && stored?.kind === 'text'
    if (!isSaving && draft !== null) draft = rebased(draft, stored, file)
    if (!isBehind && JSON.stringify(file) !== JSON.stringify(stored)) stored = file
    emit()
  }
  const save = async (): Promise<void> => {
    const sent = draft
    if (sent === null) return
    isSaving = true
    const saved = await ports.replace(sent.text, sent.hash)
    isSaving = false
    if (saved.ok) {
      reads += 1 // a read that is under way may have the former content
      stored = { ...sent, hash: saved.value.hash }
      isBehind = false
      draft =
        draft === null || draft.text === sent.text ? null : { ...draft, hash: saved.value.hash }
    }
    emit(saved.ok ? null : saved.error)
    schedule()
  }
  const flush = (): Promise<void> => {
    saving = saving.then(save)
    return saving
  }
  const show = (text: string, hash: string): void => {
    const isBack = !isSaving && stored?.kind === 'text' && stored.text === text
    draft = isBack ? null : { kind: 'text', text, hash }
    emit()
    schedule()
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    load,
    flush,
    write: (text, baseHash) => {
      const before = shown()
      const hash = baseHash ?? before?.hash
      if (hash === undefined || before?.text === text) return
      if (before !== null)
        steps = [...steps, { before: before.text, after: text }].slice(-undoStepsMax)
      show(text, hash)
    },
    undo: () => {
      const now = shown()
      const step = store.get().canUndo ? steps.pop() : undefined
      if (now !== null && step !== undefined) show(step.before, now.hash)
    },
    hold: () => {
      holds += 1
      schedule()
      return () => {
        holds -= 1
        schedule()
      }
    },
    discard: () => {
      draft = null
      emit()
    },
  }
}
