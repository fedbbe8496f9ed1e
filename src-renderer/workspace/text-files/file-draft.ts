/**
 * The changes to one attachment that is edited as text, a base or a canvas. Each replacement of an attachment leaves a copy in the trash, so changes are collected, and saved
 * when the user pauses with no panel open.
 */
import type { Outcome } from '../../../src-shared/base/outcome.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { createStore, type Readable } from '../../ui/store.ts'

/** How long a change waits for the next one, in ms. */
export const pauseMs = 3_000
/** How long it waits while a panel is open, in ms. */
export const heldMs = 30_000
/** Changes that never pause are saved after this long, in ms. */
export const unsavedMsMax = 60_000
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
  readonly canRedo: boolean
}

export interface TextFormat {
  /** Both changes of `base` in one text. Null: they cannot be merged. */
  merge(base: string, theirs: string, ours: string): string | null
  /** Undo and Redo go on after somebody else's change, and keep it. */
  readonly isUndoMerged?: boolean
}

export interface DraftPorts extends TextFormat {
  read(): Promise<FileText>
  replace(text: string, baseHash: string): Promise<Outcome<{ readonly hash: string }, string>>
}

export interface FileDraft extends Readable<DraftState> {
  /** Call when the file may have changed. */
  load(): Promise<void>
  /** `baseHash`: the content that the text was made from, if that is not the one shown now. With it, a file that was deleted meanwhile comes back. */
  write(text: string, baseHash?: string): void
  /** Like `write`. Changes in a row with the same `gesture` are undone together. */
  extend(text: string, gesture: object): void
  undo(): void
  redo(): void
  /** Puts saving off until the returned function is called. */
  hold(): () => void
  /** Saves now. Resolves when that has succeeded or failed. */
  flush(): Promise<void>
  /** Gives up the unsaved changes. */
  discard(): void
}

type Text = Extract<FileText, { kind: 'text' }>

interface Step {
  readonly before: string
  readonly after: string
  readonly gesture?: object | undefined
}

/** The draft on top of the file's new content, or null if that has all of it. After a conflict it stays, and its save keeps both. */
function rebased(
  { merge }: TextFormat,
  draft: Text,
  before: FileText | null,
  now: FileText,
): Text | null {
  if (before?.kind !== 'text' || now.kind !== 'text') return draft
  if (before.hash !== draft.hash || now.hash === draft.hash) return draft
  const text = merge(before.text, now.text, draft.text)
  if (text === null) return draft
  return text === now.text ? null : { ...now, text }
}

export function createFileDraft(ports: DraftPorts): FileDraft {
  const store = createStore<DraftState>({
    file: null,
    isUnsaved: false,
    isBehind: false,
    error: null,
    canUndo: false,
    canRedo: false,
  })
  let stored: FileText | null = null
  /** Its `hash` is that of the content it started from. */
  let draft: Text | null = null
  let done: Step[] = []
  let undone: Step[] = []
  let holds = 0
  let reads = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let deadline: ReturnType<typeof setTimeout> | undefined
  let saving = Promise.resolve()
  let isSaving = false
  let isBehind = false

  const shown = (): Text | null => draft ?? (stored?.kind === 'text' ? stored : null)
  // Somebody else's change is not undone from here.
  const canReverse = (steps: readonly Step[]): boolean =>
    steps.length > 0 && (ports.isUndoMerged === true || steps.at(-1)?.after === shown()?.text)
  const emit = (error = store.get().error): void =>
    store.merge({
      file: draft ?? stored,
      isUnsaved: draft !== null,
      isBehind,
      error: draft === null ? null : error,
      canUndo: canReverse(done),
      canRedo: canReverse(undone),
    })
  const dropDeadline = (): void => {
    clearTimeout(deadline)
    deadline = undefined
  }
  const schedule = (): void => {
    clearTimeout(timer)
    if (draft === null) return dropDeadline()
    timer = setTimeout(flush, holds > 0 ? heldMs : pauseMs)
    deadline ??= setTimeout(flush, unsavedMsMax)
  }
  const load = async (): Promise<void> => {
    const read = ++reads
    const file = await ports.read()
    if (read !== reads) return
    isBehind = file.kind === 'not-here' && stored?.kind === 'text'
    if (!isSaving && draft !== null) draft = rebased(ports, draft, stored, file)
    if (!isBehind && JSON.stringify(file) !== JSON.stringify(stored)) stored = file
    emit()
  }
  const save = async (): Promise<void> => {
    const sent = draft
    dropDeadline()
    if (sent === null) return
    isSaving = true
    const readsBefore = reads
    const saved = await ports.replace(sent.text, sent.hash)
    isSaving = false
    const hasChanged = reads !== readsBefore
    if (saved.ok) {
      reads += 1 // a read that is under way may have the former content
      stored = { ...sent, hash: saved.value.hash }
      isBehind = false
      draft =
        draft === null || draft.text === sent.text ? null : { ...draft, hash: saved.value.hash }
    }
    emit(saved.ok ? null : saved.error)
    schedule()
    // The device may have merged the text with another change. A lost connection loads it when it is back.
    if (hasChanged) await load().catch(() => undefined)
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
  const write = (text: string, baseHash?: string, gesture?: object): void => {
    const before = shown()
    const hash = baseHash ?? before?.hash
    if (hash === undefined || before?.text === text) return
    if (before !== null) {
      const last = done.at(-1)
      const isContinued =
        gesture !== undefined && last?.gesture === gesture && last.after === before.text
      const start = (isContinued ? done.pop()?.before : undefined) ?? before.text
      if (start !== text) done.push({ before: start, after: text, gesture })
      done = done.slice(-undoStepsMax)
    }
    undone = []
    show(text, hash)
  }
  const reverse = (from: Step[], to: Step[]): void => {
    const now = shown()
    const step = canReverse(from) ? from.pop() : undefined
    if (now === null || step === undefined) return
    const text =
      step.after === now.text ? step.before : ports.merge(step.after, now.text, step.before)
    if (text === null) return emit()
    to.push({ before: now.text, after: text })
    show(text, now.hash)
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    load,
    flush,
    write: (text, baseHash) => write(text, baseHash),
    extend: (text, gesture) => write(text, undefined, gesture),
    undo: () => reverse(done, undone),
    redo: () => reverse(undone, done),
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
