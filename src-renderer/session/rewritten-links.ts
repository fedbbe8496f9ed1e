/**
 * A rename rewrites links and tags as a remote change, and Undo leaves remote text standing. So undoing the typing of a link would leave
 * pieces of its new path. This file makes each rewrite a part of the undo step that last wrote that link.
 */
import {
  history,
  historyField,
  invertedEffects,
  isolateHistory,
  redo,
  undo,
} from '@codemirror/commands'
import { ChangeSet, EditorState, type Text, Transaction } from '@codemirror/state'
import { linksOf } from '../../src-shared/markdown/links.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { tagsOf } from '../../src-shared/markdown/tags.ts'
import { mapOnce } from './concurrent-steps.ts'
import { dryRun, outsideStepOf } from './outside-steps.ts'

/** A longer line is not parsed at each remote key. In UTF-16 units. */
export const rewrittenLineLengthMax = 10_000

interface Rewrite extends Span {
  readonly insert: Text
  /** The destination, the label or the tag's name that it changes. */
  readonly part: Span
  /** Where the link or the tag begins. */
  readonly start: number
}

/** The state after the rewrites in this remote transaction, with the history that it should have. Null: the history needs no change. */
export function withRewritesAsTyped({
  startState,
  changes,
  newDoc,
}: Transaction): EditorState | null {
  const steps = startState.field(historyField, false)
  const rewrites = steps === undefined ? [] : rewritesIn(changes, startState.doc, newDoc)
  if (rewrites.length === 0) return null
  const inverters = startState.facet(invertedEffects).map((each) => invertedEffects.of(each))
  const extensions = [history(), historyField.init(() => steps), inverters]
  const before = EditorState.create({ doc: startState.doc, extensions })
  let state = fold(before, rewrites)
  if (state === null) return null

  // A new step clears the redo steps, so they are made again and undone.
  let over = before.changes(rewrites)
  let redone = 0
  for (let next = dryRun(redo, before); next !== undefined; next = dryRun(redo, next.state)) {
    state = withStep(state, next, next.changes.map(over))
    over = over.map(next.changes, true)
    redone += 1
  }
  for (; redone > 0; redone -= 1) state = dryRun(undo, state)?.state ?? state
  return state
}

/** A link may also be removed here while its rewrite is on the way. This is `mapOnce`, but leaves nothing of such a link. */
export function mapOverRewrites(
  text: Text,
  local: ChangeSet,
  remote: ChangeSet,
): ReturnType<typeof mapOnce> {
  const both = mapOnce(local, remote)
  const remains = rewritesIn(remote, text, remote.apply(text))
    .filter(
      ({ start, part, insert }) =>
        insert.length > 0 && local.touchesRange(start + 1, part.to - 1) === 'cover',
    )
    .map(({ insert, newFrom }) => ({
      from: both.local.mapPos(newFrom, 1),
      to: both.local.mapPos(newFrom + insert.length, -1),
    }))
  const removal = ChangeSet.of(remains, both.local.newLength)
  return { local: both.local.compose(removal), remote: both.remote.compose(removal) }
}

/** The state after the rewrites. Null: no undo step has written their links. */
function fold(state: EditorState, rewrites: readonly Rewrite[]): EditorState | null {
  const undone = rewrites.length > 0 ? dryRun(undo, state) : undefined
  const step = undone && dryRun(redo, undone.state)
  if (undone === undefined || step === undefined || outsideStepOf(undone)) return null
  const { changes } = undone
  const isOwn = ({ part, start }: Rewrite) =>
    overlaps(changes, part) || overlaps(changes, { from: start, to: start + 1 })
  const own = rewrites.filter(isOwn)
  const others = rewrites.filter((each) => !isOwn(each))
  const earlier = others.map((each) => mapped(each, changes))
  const folded = fold(undone.state, earlier)
  if (folded === null && own.length === 0) return null
  const annotations = Transaction.addToHistory.of(false)
  const base = folded ?? undone.state.update({ changes: earlier, annotations }).state
  const typed = step.changes.map(undone.state.changes(earlier))
  return withStep(base, step, typed.compose(state.changes(own).map(state.changes(others))))
}

function withStep(state: EditorState, { effects }: Transaction, changes: ChangeSet): EditorState {
  return state.update({ changes, effects, annotations: isolateHistory.of('full') }).state
}

function overlaps(changes: ChangeSet, span: Span): boolean {
  let isFound = false
  changes.iterChangedRanges((from, to) => {
    isFound ||= from < span.to && to > span.from
  })
  return isFound
}

/** The changes leave its part whole. */
function mapped(rewrite: Rewrite, changes: ChangeSet): Rewrite {
  const { part, start, insert } = rewrite
  const by = changes.mapPos(part.from, 1) - part.from
  const shift = ({ from, to }: Span) => ({ from: from + by, to: to + by })
  return { ...shift(rewrite), insert, part: shift(part), start: changes.mapPos(start, 1) }
}

/** The changes within a destination or a tag's name, and in the label of such a link. All other words are somebody's own. */
function rewritesIn(changes: ChangeSet, before: Text, after: Text) {
  const all: (Rewrite & { readonly isLabel: boolean; readonly newFrom: number })[] = []
  changes.iterChanges((from, to, newFrom, newTo, insert) => {
    const old = partsNear(before, from).find(({ part }) => part.from <= from && to <= part.to)
    if (old === undefined || old.part.from === old.part.to) return
    const start = changes.mapPos(old.start, 1)
    if (partsNear(after, newFrom).some((now) => now.start === start && newTo <= now.end))
      all.push({ ...old, from, to, insert, newFrom })
  }, true)
  const renamed = new Set(all.filter(({ isLabel }) => !isLabel).map(({ start }) => start))
  return all.filter(({ start }) => renamed.has(start))
}

function partsNear(doc: Text, position: number) {
  const line = doc.lineAt(position)
  // An indented line would be code by itself.
  const text = line.text.trimStart()
  const offset = line.to - text.length
  if (text.length > rewrittenLineLengthMax || !/[#[]/.test(text)) return []
  const partOf = (whole: Span, { from, to }: Span, isLabel = false) => ({
    part: { from: offset + from, to: offset + to },
    start: offset + whole.from,
    end: offset + whole.to,
    isLabel,
  })
  const links = linksOf(text)
  return [
    ...tagsOf(text).map((tag) => partOf(tag, { from: tag.from + 1, to: tag.to })),
    ...links.map((link) => partOf(link, link.destinationSpan)),
    ...links.flatMap((link) => (link.labelSpan ? partOf(link, link.labelSpan, true) : [])),
  ]
}
