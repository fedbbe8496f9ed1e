/** Separates what belongs to one occurrence, its *state*, from the wording that all occurrences share. A text begins at its box. */
import { applyEdits } from '../../markdown/edits.ts'
import { fieldsIn, without } from '../../tasks/fields.ts'
import { withReminder } from '../../tasks/writing.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from '../three.ts'

/** The next occurrence has these with other dates. Their times are wording. */
const datedNames = ['due', 'scheduled', 'start', 'alarm'] as const
/** The next occurrence lacks these, and the snooze. */
const trailingNames = ['id', 'dependsOn', 'created', 'done', 'blockId'] as const
const ownNames = ['snooze', ...trailingNames] as const
const names = ['box', ...datedNames, ...ownNames] as const

export type LineState = { [Name in (typeof names)[number]]?: string | undefined }

export function stateOf(text: string): LineState {
  const fields = fieldsIn(text)
  const state: LineState = { box: text.slice(0, text.indexOf(']')) }
  for (const name of datedNames) state[name] = fields[name]?.date ?? undefined
  for (const name of ownNames) {
    const field = fields[name]
    state[name] = field ? text.slice(field.from, field.to) : undefined
  }
  return state
}

export function haveOneState(one: string, other: string): boolean {
  return one === other || JSON.stringify(stateOf(one)) === JSON.stringify(stateOf(other))
}

export function haveSameDates(one: LineState, other: LineState): boolean {
  return datedNames.every((name) => one[name] === other[name])
}

/** Part by part. A part that the sides have set differently stays so, and becomes a conflict in the merge by lines. */
export function mergeLineState(states: Three<LineState>): Three<LineState> {
  return mapThree(states, (own) => {
    const merged: LineState = {}
    for (const name of names) {
      const values = mapThree(states, (each) => each[name])
      const [, committed, ours] = values
      if (!areAllDifferent(values)) merged[name] = pickChanged(values)
      else merged[name] = committed && ours ? own[name] : (committed ?? ours)
    }
    return merged
  })
}

/** Whether a check on another day gives other dates, and leaves no trace by which they could be told from a move by hand. */
export function hasFloatingDates(text: string): boolean {
  const { rule, onCompletion } = fieldsIn(text)
  return /\bwhen\s+done$/i.test(rule?.text ?? '') || onCompletion?.text.toLowerCase() === 'delete'
}

/** Texts with one wording give one result. */
export function withState(text: string, state: LineState): string {
  const fields = fieldsIn(text)
  const dates = datedNames.flatMap((name) => {
    const field = fields[name]
    const insert = state[name]
    if (!field?.date || insert === undefined) return []
    return { from: field.value.from, to: field.value.from + field.date.length, insert }
  })
  const own = ownNames.map((name) => fields[name])
  const bare = state.box + without(applyEdits(text, dates), own).slice(text.indexOf(']'))
  const snoozed = state.snooze === undefined ? bare : withReminder(bare, state.snooze)
  const words = snoozed.trimEnd()
  const trailing = trailingNames.flatMap((name) => state[name] ?? [])
  return [words, ...trailing].join(' ') + snoozed.slice(words.length)
}
