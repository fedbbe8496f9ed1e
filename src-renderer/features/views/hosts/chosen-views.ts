/** Which of its views each embedded view spec shows on this device. What is shared shows the same. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { createStoredList } from '../../../ui/stored.ts'
import { hashOf, isPair } from './hashed-keys.ts'

export interface ChoiceKeys {
  /** Frames with the same key start with the view that was chosen last. */
  readonly memoryKey?: string | undefined
  /** The same after a restart, or when the note is opened again. It may change with the source. */
  readonly storageKey?: string | undefined
}

/** For a fence that is not edited where it is shown. */
export function fenceKeys(note: NoteId | null, source: string): ChoiceKeys {
  return { storageKey: `${note} ${source}` }
}

/** `view`: the one that the link names, if any. */
export function fileKeys(note: NoteId | null, path: string, view: string): ChoiceKeys {
  return { memoryKey: `${note} ${path}#${view}`, storageKey: view ? undefined : `${note} ${path}` }
}

const choicesMax = 500

/** The editor drops a view that has scrolled far away. */
const remembered = new Map<string, number>()

/** The most recent comes last. */
const stored = createStoredList('quire.chosen-views', isPair)

export function chosenView({ memoryKey = '', storageKey }: ChoiceKeys): number | undefined {
  const hash = storageKey === undefined ? null : hashOf(storageKey)
  return remembered.get(memoryKey) ?? stored.get().find(([each]) => each === hash)?.[1]
}

export function rememberView(memoryKey: string, index: number): void {
  if (remembered.size >= choicesMax) remembered.clear()
  remembered.set(memoryKey, index)
}

export function storeView(storageKey: string, index: number): void {
  const hash = hashOf(storageKey)
  const others = stored.get().filter(([each]) => each !== hash)
  stored.set([...others.slice(1 - choicesMax), [hash, index]])
}
