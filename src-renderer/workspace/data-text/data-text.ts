/** The text of a canvas or a view spec, as its editor sees it. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { createStore, type Readable } from '../../ui/store.ts'
import type { AttachedText } from './attached-text.ts'

export const undoStepsMax = 50

/** Null: the text is not loaded, or cannot be read. */
export interface TextStorage extends Readable<string | null> {
  write(text: string): void
}

export interface DataText extends Readable<string | null> {
  /** Null for a note, whose session does the saving. */
  readonly attached: AttachedText | null
  readonly history: Readable<{ readonly canUndo: boolean; readonly canRedo: boolean }>
  /** Changes in a row with the same `gesture` are undone together. */
  write(text: string, gesture?: object): void
  /** Makes a step of Undo from a change that was saved in another way. */
  record(before: string, after: string): void
  /** False: nothing was taken back. */
  undo(): boolean
  redo(): boolean
}

interface Step {
  readonly before: string
  readonly after: string
  readonly gesture?: object | undefined
}

/** Null: the two changes conflict. */
export function mergeCleanly(
  kind: DataKind,
  base: string,
  theirs: string,
  ours: string,
): string | null {
  if (base === theirs) return ours
  const { text, conflicts } = merge(base, theirs, ours, kind)
  return conflicts.length === 0 ? text : null
}

export function createDataText(kind: DataKind, storage: TextStorage): DataText {
  const history = createStore({ canUndo: false, canRedo: false })
  const done: Step[] = []
  const undone: Step[] = []
  const emit = (): void => history.merge({ canUndo: done.length > 0, canRedo: undone.length > 0 })
  const record = (before: string, after: string, gesture?: object): void => {
    const last = done.at(-1)
    const isContinued = gesture !== undefined && last?.gesture === gesture && last.after === before
    if (isContinued) done.pop()
    const start = isContinued ? last.before : before
    if (start !== after) done.push({ before: start, after, gesture })
    if (done.length > undoStepsMax) done.shift()
    undone.length = 0
    emit()
  }
  const reverse = (from: Step[], to: Step[]): boolean => {
    const now = storage.get()
    const step = now === null ? undefined : from.pop()
    if (now === null || step === undefined) return false
    const text = mergeCleanly(kind, step.after, now, step.before)
    if (text !== null) {
      to.push({ before: now, after: text })
      storage.write(text)
    }
    emit()
    return text !== null
  }
  return {
    attached: null,
    get: storage.get,
    subscribe: storage.subscribe,
    history,
    record,
    write: (text, gesture) => {
      const before = storage.get()
      if (before === null || before === text) return
      record(before, text, gesture)
      storage.write(text)
    },
    undo: () => reverse(done, undone),
    redo: () => reverse(undone, done),
  }
}
