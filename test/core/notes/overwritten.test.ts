import { expect, test } from 'vitest'
import { sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import { lackingEdits } from '../../../src-main/core/notes/overwritten/lacking-edits.ts'
import { templateMark } from '../../../src-main/logic/edits/template-creation.ts'
import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { newState } from '../../../src-main/logic/replicated/state.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'

const noteId = 'a'.repeat(32)
const timeOf = (second: number) => new Date(second * 1_000).toISOString()
const headerOf = (client: string, seq: number, second: number) => {
  return { noteId, client, seq, at: timeOf(second) }
}
const create = (client: string, body: string, second: number, fields = {}) => {
  const rest = { title: null, body, tags: [], fields, origin: null }
  return { kind: 'note.create', ...headerOf(client, 1, second), ...rest }
}
/** Adds a letter to a text that has `base` of them. */
const change = (client: string, seq: number, second: number, base: number) => {
  return { kind: 'note.change', ...headerOf(client, seq, second), base, changes: [base, [0, 'x']] }
}
const first = create('1', 'x', 0)

/** The logs share the first of the group's commands. */
function lacking(overwritten, inGroup, { hasHistory = true } = {}) {
  const state = newState()
  const frames = [first, ...inGroup].map((command, at) => {
    const position = { index: at + 1, term: 1 }
    expect(applyNote(state, command, position).result.kind).toBe('applied')
    return { kind: 'step', ...position, command }
  })
  const group = sideOf(state.notes.get(noteId), hasHistory ? frames : [])
  const parcels = overwritten.map((command) => ({ command, clock: 1 }))
  const { list, ...rest } = lackingEdits({ start: 'x', parcels }, group, 1)
  const slots = list.parcels.map((each) => (each.isDisplaced ? 'alias' : each.command.seq))
  return { slots, ...rest }
}

const two = [change('1', 2, 5, 1), change('1', 3, 6, 2)]

test.each([
  ['has neither', [], [2, 3]],
  ['has the first', [two[0]], [3]],
  ['has both', two, []],
  ['has used the first seq again', [change('1', 2, 9, 1)], ['alias', 3]],
  ['has both under a later id', [change('2', 1, 5, 1), change('2', 2, 6, 2)], []],
])('[E38] of two overwritten edits, the group %s', (_, inGroup, slots) => {
  expect(lacking(two, inGroup)).toEqual({ slots, isCertain: true, isRecognizable: true })
})

test('[E38] one edit in the group stands for only one of two with its time', () => {
  const both = [two[0], change('1', 3, 5, 2)]
  expect(lacking(both, [two[0]]).slots).toEqual([3])
})

test('[E38] an edit behind a missing seq gets an alias, which its author would not recognize', () => {
  expect(lacking([change('1', 3, 5, 1)], [])).toMatchObject({
    slots: ['alias'],
    isRecognizable: false,
  })
})

test('[E38] a seq that was used long ago is judged only with the history', () => {
  const many = Array.from({ length: recentChangesMax + 1 }, (_, at) =>
    change('1', at + 2, at + 10, at + 1),
  )
  expect(lacking([two[0]], many)).toMatchObject({ slots: ['alias'], isCertain: true })
  expect(lacking([two[0]], many, { hasHistory: false }).isCertain).toBe(false)
})

test('[E38] a second creation is dropped unless it has words of its own', () => {
  expect(lacking([create('2', 'x', 5)], []).slots).toEqual([])
  expect(lacking([create('2', 'Today', 5, templateMark('Today'))], []).slots).toEqual([])
  expect(lacking([create('2', 'Soup', 5)], [])).toMatchObject({ slots: [1], isRecognizable: false })
})
