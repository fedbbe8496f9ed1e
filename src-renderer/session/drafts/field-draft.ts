/** The React hook for a text field. What is typed is stored as a draft, which survives a crash, until it is saved to its note. */
import { type FocusEvent, type SyntheticEvent, useEffect, useId, useRef } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Draft } from '../../../src-shared/ipc/drafts.ts'
import { createService } from '../../ui/service.ts'
import { type Readable, useSelected } from '../../ui/store.ts'

export interface DraftTarget extends Pick<Draft, 'note' | 'field'> {
  /** The note on whose page the field is. Null: a new note that has no id yet. */
  readonly shownIn?: NoteId | null | undefined
}

/** Why a draft was refused, for the user. Null: it was saved. */
export type SaveResult = string | null | Promise<string | null>

/** The draft that each field shows, by a key that the field chooses. */
export interface FieldDrafts extends Readable<ReadonlyMap<string, Draft>> {
  /** Sets the draft's text. `leave` commits it, as losing the focus does; without `leave`, it is never committed automatically. */
  type(key: string, target: DraftTarget, text: string, leave?: () => void): void
  /**
   * Saves the draft, and clears the field at once. The draft stays stored until the save succeeds. If that fails, it is offered to
   * the user, and returns to the field unless something new was typed there.
   */
  commit(key: string, save: (draft: Draft) => SaveResult): SaveResult
  discard(key: string): void
  /** The field is gone: commits its draft, or else offers it. */
  close(key: string): void
  /** Commits what is being typed on this note's page; by default, anywhere. */
  commitAll(note?: NoteId | null): void
}

export const [useFieldDrafts, provideFieldDrafts] = createService<FieldDrafts>()

interface FieldOptions {
  target(): DraftTarget
  /** A later field with the same key shows a refused draft again. */
  readonly key?: string | undefined
  /** What the field shows while it has no draft. */
  readonly original?: string
  /** Called at the first key of a draft, before `target`. */
  onStart?(): void
  /** Absent if only a dialog's button saves the draft. The button then passes its own function to `commit`. */
  readonly save?: ((draft: Draft) => SaveResult) | undefined
}

type InputHandler = (event: SyntheticEvent<{ readonly value: string }>) => void

export interface FieldDraft {
  /** Null: nothing is typed. */
  readonly text: string | null
  /** For an `input` or a `textarea`. */
  readonly input: {
    readonly value: string
    readonly 'data-draft': '' | undefined
    readonly onChange: InputHandler
    readonly onInput: InputHandler
  }
  /** Unlike `text`, it does not wait for a render. */
  current(): Draft | undefined
  type(text: string): void
  commit(save?: (draft: Draft) => SaveResult): SaveResult
  discard(): void
}

/** The field calls `commit` on Enter and on blur, and `discard` on Escape. Quitting, closing and removing the field commit by themselves. */
export function useFieldDraft(options: FieldOptions): FieldDraft {
  const drafts = useFieldDrafts()
  const ownKey = useId()
  const key = options.key ?? ownKey
  const text = useSelected(drafts, (all) => all.get(key)?.text ?? null)
  const latest = useRef(options)
  latest.current = options
  // A removed field gets no blur.
  useEffect(() => () => drafts.close(key), [drafts, key])
  const commit: FieldDraft['commit'] = (save = latest.current.save) =>
    save === undefined ? null : drafts.commit(key, save)
  const type = (typed: string): void => {
    const { target, original = '', save, onStart } = latest.current
    if (!drafts.get().has(key)) onStart?.()
    if (typed === original) drafts.discard(key)
    else drafts.type(key, target(), typed, save && (() => void commit()))
  }
  const onInput: InputHandler = ({ currentTarget }) => type(currentTarget.value)
  return {
    text,
    input: {
      value: text ?? options.original ?? '',
      'data-draft': text === null ? undefined : '',
      onChange: onInput,
      // React reports no change for a value that a script has set, such as a chosen suggestion.
      onInput,
    },
    current: () => drafts.get().get(key),
    type,
    commit,
    discard: () => drafts.discard(key),
  }
}

/** Whether the blur only means that another window got the focus, perhaps to copy something from. The edit then goes on. */
export function isWindowBlur({ target }: FocusEvent): boolean {
  return document.activeElement === target
}
