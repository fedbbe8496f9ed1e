/** The rule for repeating tasks [M6]: their merged lines are written into all three texts, so the merge by lines sees no check. */

import { pushTo } from '../../basics/collections.ts'
import { lineBreakOf } from '../../basics/line-break.ts'
import { mayRepeat } from '../../tasks/fields.ts'
import { diffLines } from '../diff.ts'
import { joinConflicts, type MergedText } from '../merged-text.ts'
import { applyReplacements, inOriginals, type Replacement } from '../replacements.ts'
import { mapThree, type Three } from '../three.ts'
import { doubledTasks } from './doubled-tasks.ts'
import { haveOneState, stateOf, withState } from './line-state.ts'
import { type Occurrence, occurrencesIn, wholeLine } from './occurrences.ts'
import { type Slot, slotOfDone, slotsOfOpen } from './series.ts'
import { type Successors, successorsOf } from './successors.ts'

export function withRepeatingTasks(
  texts: Three<string>,
  mergeRest: (texts: Three<string>) => MergedText,
): MergedText {
  if (!texts.some(mayRepeat)) return mergeRest(texts)
  const settled = settle(texts)
  const rest = mapThree(settled, ({ text }) => text)
  const merged = mergeRest(rest)
  const listed = joinConflicts(merged.conflicts, doubledTasks(merged, rest))
  const conflicts = listed.map((each) => inOriginals(each, settled))
  // Settling may itself have doubled a task, whose next line it did not recognize.
  return { text: merged.text, conflicts: joinConflicts(conflicts, doubledTasks(merged, texts)) }
}

/** The texts as the merge by lines gets them. A review shows these, so that choosing a wording brings back no old date. */
export function withSettledTasks(texts: Three<string>): Three<string> {
  return mapThree(settle(texts), ({ text }) => text)
}

function settle(texts: Three<string>) {
  const base = occurrencesIn(texts[0])
  if (base.length === 0) return mapThree(texts, (text) => applyReplacements(text, []))
  const read = (text: string) => successorsOf(base, occurrencesIn(text), diffLines(texts[0], text))
  const committed = read(texts[1])
  const ours = read(texts[2])
  const tasks = base.map((old) => slotsOf(old, committed, ours))
  const lineBreak = lineBreakOf(texts.join(''))
  const added = [[], committed.added, ours.added] as const
  return mapThree(texts, (text, side) => {
    const breakAt = (at: number) => /^\r?\n/.exec(text.slice(at, at + 2))?.[0] ?? lineBreak
    const written = tasks.flatMap((slots) => replacementsFor(slots, side, breakAt))
    const copies = copiesAmong(added[side], tasks.flat(), side)
    return applyReplacements(text, [...written, ...copies.map((line) => removalOf(line, text))])
  })
}

/** None if the task is left to the merge by lines: it was only reworded, or one side has deleted it. */
function slotsOf(old: Occurrence, committed: Successors, ours: Successors): readonly Slot[] {
  const theirs = committed.of.get(old) ?? []
  const mine = ours.of.get(old) ?? []
  const lines = [...theirs, ...mine]
  if (theirs.length === 0 || mine.length === 0) {
    const { open } = theirs.length === 0 ? ours : committed
    if (old.isOpen || !lines.some((line) => yieldsToRemoval(line, old, open))) return []
  } else if (lines.every(({ text }) => haveOneState(text, old.text))) return []
  if (!old.isOpen) return [slotOfDone(old, [theirs[0], mine[0]])]
  return slotsOfOpen(old, [theirs, mine], [...committed.reopened, ...ours.reopened])
}

/** A check can be taken back although its line has got an earlier done date, or a wording that an open line has too. */
function yieldsToRemoval(line: Occurrence, old: Occurrence, open: readonly Occurrence[]): boolean {
  const state = stateOf(old.text)
  const wording = withState(line.text, state)
  if (withState(line.text, { ...stateOf(line.text), done: state.done }) !== wording) return false
  return [old, ...open].some(
    ({ words, text }) => words === line.words && withState(text, state) === wording,
  )
}

/** A version's lines stay where they are. One that it lacks goes beside the next newer one, so subtasks keep their parent. */
function replacementsFor(
  slots: readonly Slot[],
  side: 0 | 1 | 2,
  breakAt: (position: number) => string,
): readonly Replacement[] {
  let neighbor = slots.find(({ lines }) => lines[side])?.lines[side]
  if (neighbor === undefined) return []
  const groups = new Map<Occurrence, string[]>()
  for (const { lines, texts } of slots) {
    neighbor = lines[side] ?? neighbor
    pushTo(groups, neighbor, texts[side])
  }
  const isReversed = addsBelow(slots, side) ?? addsBelow(slots, 1) ?? addsBelow(slots, 2)
  return [...groups].map(([{ from, to, prefix }, group]) => {
    return { from, to, text: (isReversed ? group.reverse() : group).join(breakAt(to) + prefix) }
  })
}

/** Whether the version has newer lines below older ones. Null: it has only one. */
function addsBelow(slots: readonly Slot[], side: 0 | 1 | 2): boolean | null {
  const [newer, older] = slots.flatMap(({ lines }) => lines[side] ?? [])
  return newer && older ? newer.from > older.from : null
}

/** Unchecking in the plug-in leaves a second open line. These are the ones that the other side has brought too. */
function copiesAmong(
  added: readonly Occurrence[],
  slots: readonly Slot[],
  side: 0 | 1 | 2,
): readonly Occurrence[] {
  return added.filter((line) =>
    slots.some(({ lines }) => {
      const other = lines[side === 1 ? 2 : 1]
      if (other?.day !== line.day || other.place !== line.place || other.day === lines[0]?.day)
        return false
      const state = { ...stateOf(other.text), box: '[ ', done: undefined }
      return withState(other.text, state) === line.text
    }),
  )
}

function removalOf(line: Occurrence, text: string): Replacement {
  const { from, to } = wholeLine(line)
  const before = /\r?\n$/.exec(text.slice(Math.max(0, from - 2), from))?.[0]
  if (before !== undefined) return { from: from - before.length, to, text: '' }
  return { from, to: text.indexOf('\n', to) + 1 || to, text: '' }
}
