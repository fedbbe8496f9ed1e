/** Connects what edits a card's Markdown, or a label, to the canvas. Each key goes into the canvas's text. */
import { useCallback, useId } from 'react'
import { textOf } from '../../../src-shared/canvas/canvas.ts'
import { setting } from '../../../src-shared/canvas/edits.ts'
import { difference, textOf as docOf } from '../../session/difference.ts'
import { useFieldDrafts } from '../../session/drafts/field-draft.ts'
import { when } from '../../ui/store.ts'
import { only, type Part } from './board.ts'
import { useOpenCanvas } from './board-context.ts'

export interface TextInput {
  read(): string
  /** Shows other text, and keeps the selection on its words. */
  show(text: string): void
  hasOpenComposition(): boolean
  /** What else a key changes about the card. */
  otherFields?(): object | null
}

export interface TypedText {
  /** Saves what was typed since the last call. */
  write(): void
  /** Shows the canvas's text, unless a key is still to be saved. */
  follow(): void
  stop(): void
}

/** `connect` takes an input that shows the stored text. `label` names the draft. */
export function useTypedText({ of, id }: Part, name: 'text' | 'label', label: string) {
  const { board } = useOpenCanvas()
  const drafts = useFieldDrafts()
  const key = useId()
  const readStored = useCallback((): string => {
    const item = board.canvas()[of].find((each) => each.id === id)
    return textOf(item ?? {}, name).replace(/\r\n?/g, '\n')
  }, [board, of, id, name])
  const connect = useCallback(
    (input: TextInput): TypedText => {
      /** The input's text before the current key. */
      let shown = input.read()
      // A new text would end a composition, so another device's change waits for that.
      const follow = (): void => {
        const stored = readStored()
        if (input.hasOpenComposition() || input.read() !== shown || stored === shown) return
        shown = stored
        input.show(stored)
      }
      const write = (): void => {
        const typed = input.read()
        if (typed === shown) return
        const text = withKey(shown, typed, readStored())
        shown = typed
        const value = name === 'label' && text === '' ? undefined : text
        board.change(setting(only({ of, id }), { [name]: value, ...input.otherFields?.() }), input)
        follow()
        keepDraft()
      }
      // An attachment is saved only after a pause.
      const keepDraft = (): void => {
        const { attached } = board.dataText
        if (attached === null) return
        const isFirst = !drafts.get().has(key)
        drafts.type(key, { note: null, field: { kind: 'other', label } }, shown)
        if (isFirst)
          when(
            attached,
            () => attached.get().unsaved === null,
            () => drafts.discard(key),
          )
      }
      return { write, follow, stop: board.dataText.subscribe(follow) }
    },
    [board, of, id, name, drafts, key, label, readStored],
  )
  return { readStored, connect }
}

/** The `stored` text with the change from `shown` to `typed`. */
function withKey(shown: string, typed: string, stored: string): string {
  if (stored === shown) return typed
  const base = docOf(shown)
  const theirs = docOf(stored)
  return difference(base, docOf(typed)).map(difference(base, theirs), true).apply(theirs).toString()
}
