/** The one filter that keeps a user's edit from changing hidden text. It shows that text instead. */
import {
  type ChangeSet,
  EditorState,
  type Extension,
  Prec,
  StateEffect,
  StateField,
  type Text,
  type Transaction,
} from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { editsOf } from '../changes.ts'
import { type Hidden, hiddenIn } from './hidden-text.ts'
import { isAllSelected } from './selecting.ts'

/** Edits without a user event, such as those of other devices, aim elsewhere. */
const guardedEvents = ['input', 'delete', 'move', 'indent', 'comment']

/** These aim elsewhere too, or bring text that a second try would not bring again. */
const passingEvents = [
  'input.replace',
  'input.type.property',
  'input.view',
  'input.size',
  'input.embed',
  'input.type.compose',
  'input.complete',
  'input.paste',
  'input.drop',
  'move.drop',
]

/** A key that takes several transactions. What the first of them shows has not been seen by the last. */
interface Key {
  readonly before: EditorState
  readonly changes: ChangeSet
  /** What it has shown instead of editing. It then edits no further. */
  readonly shown: readonly StateEffect<unknown>[]
}

const setInKey = StateEffect.define<boolean>()
const stopKey = StateEffect.define<readonly StateEffect<unknown>[]>()

const runningKey = StateField.define<Key | null>({
  create: () => null,
  update: (key, { startState, changes, effects }) => {
    const isInKey = effects.find((effect) => effect.is(setInKey))?.value
    if (isInKey !== undefined) return isInKey ? { before: startState, changes, shown: [] } : null
    const shown = effects.find((effect) => effect.is(stopKey))?.value
    return key && { ...key, changes: key.changes.compose(changes), shown: shown ?? key.shown }
  },
})

/** Judges all edits of `run` by what was hidden before it. Vim's operators select their text first, which would show it. */
export function asOneKey<Result>(view: EditorView, run: () => Result): Result {
  view.dispatch({ effects: setInKey.of(true) })
  try {
    return run()
  } finally {
    const key = view.state.field(runningKey)
    const stopped = key?.shown.length
      ? { selection: key.before.selection.map(key.changes), effects: key.shown }
      : {}
    view.dispatch({ effects: setInKey.of(false) }, stopped)
  }
}

function isGuarded(transaction: Transaction): boolean {
  const is = (event: string): boolean => transaction.isUserEvent(event)
  if (!transaction.docChanged || !guardedEvents.some(is)) return false
  // Vim calls all of its edits compositions.
  return transaction.startState.field(runningKey) !== null || !passingEvents.some(is)
}

const guard = EditorState.transactionFilter.of((transaction) => {
  if (!isGuarded(transaction)) return transaction
  const key = transaction.startState.field(runningKey)
  if (key?.shown.length) return []
  const before = key?.before ?? transaction.startState
  if (isAllSelected(before)) return transaction
  const changes = key?.changes.compose(transaction.changes) ?? transaction.changes
  // Typed text can only join what is drawn, and the cursor then shows its source.
  const isTyped = key === null && transaction.isUserEvent('input.type')
  const effects = changedBy(before, changes, transaction)
    .filter(({ kind }) => !isTyped || kind !== 'drawn')
    .map(({ show }) => show)
  if (effects.length === 0) return transaction
  return { effects: key ? stopKey.of(StateEffect.mapEffects(effects, key.changes)) : effects }
})

/** The hidden text that the changes neither leave alone nor carry whole. */
function changedBy(
  state: EditorState,
  changes: ChangeSet,
  { newDoc }: Transaction,
): readonly Hidden[] {
  const { doc } = state
  const edits = editsOf(changes)
  const near = new Map<string, { hidden: Hidden; edits: Edit[] }>()
  for (const edit of edits) {
    for (const hidden of hiddenIn(state, edit.from, edit.to)) {
      const id = `${hidden.from} ${hidden.to}`
      if (!near.has(id)) near.set(id, { hidden, edits: [] })
      near.get(id)?.edits.push(edit)
    }
  }

  /** Every line gets another indentation or other quote marks, the visible first one too. */
  const isShifted = ({ from, to }: Span): boolean => {
    const now = newDoc.sliceString(changes.mapPos(from, 1), changes.mapPos(to, -1))
    if (withoutMargins(now) !== withoutMargins(doc.sliceString(from, to))) return false
    const edited = new Set(edits.map((edit) => doc.lineAt(edit.from).number))
    for (let line = doc.lineAt(from).number; line <= doc.lineAt(to).number; line++)
      if (!edited.has(line) && !isMargin(doc.line(line).text)) return false
    return true
  }

  /** Hidden lines get visible words at their start or their end. */
  const isJoined = ({ from, to }: Span): boolean => {
    if (doc.lineAt(from).to >= to) return false
    const was = wordsBeside(doc, from, to)
    const now = wordsBeside(newDoc, changes.mapPos(from, 1), changes.mapPos(to, -1))
    return (now.before && !was.before) || (now.after && !was.after)
  }

  const isChanged = (hidden: Hidden, nearby: readonly Edit[]): boolean => {
    const { from, to, kind, whole = hidden } = hidden
    const edit = nearby.find((each) => each.from < to && each.to > from)
    if (edit === undefined) return isJoined(hidden)
    if (edit.from > whole.from || edit.to < whole.to) return !isShifted(hidden)
    const source = doc.sliceString(from, to)
    if (edits.some(({ insert }) => insert.includes(source))) return false
    // As many new letters as old ones rewrite the source, as a change of case does.
    return kind !== 'drawn' || edit.insert.length === edit.to - edit.from
  }

  return [...near.values()]
    .filter((each) => isChanged(each.hidden, each.edits))
    .map(({ hidden }) => hidden)
}

function isMargin(text: string): boolean {
  return !/[^\s>]/.test(text)
}

function withoutMargins(text: string): string {
  return text.replace(/^[ \t>]+/gm, '')
}

function wordsBeside(doc: Text, from: number, to: number): { before: boolean; after: boolean } {
  return {
    before: !isMargin(doc.sliceString(doc.lineAt(from).from, from)),
    after: doc.sliceString(to, doc.lineAt(to).to).trim() !== '',
  }
}

/** Runs after the other filters, and so judges the final edit. */
export const editGuard: Extension = [runningKey, Prec.highest(guard)]
