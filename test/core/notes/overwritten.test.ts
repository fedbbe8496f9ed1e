import { expect, test } from 'vitest'
import { decodeParcels } from '../../../src-main/core/notes/carrying/parcel-codec.ts'
import { sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import { lackingEdits } from '../../../src-main/core/notes/overwritten/lacking-edits.ts'
import { editsIn } from '../../../src-main/core/notes/overwritten/tail-edits.ts'
import { templateMark } from '../../../src-main/logic/edits/template-creation.ts'
import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { copyState, newState } from '../../../src-main/logic/replicated/state.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { Entries } from '../../logic/replicated/entries.ts'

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

/** More versions than the note itself remembers. The logs share `sharedCount` of the bundle's entries. */
async function overwriteBundle(sharedCount: number) {
  const commands = Array.from({ length: 2 * recentChangesMax }, (_, at) =>
    change('1', at + 2, at + 10, at + 1),
  )
  const { entries } = encodeBundle(commands, '1')
  const group = new Entries()
  group.apply([...encodeCommand(first).value, ...entries.slice(0, sharedCount)])
  const tail = group.following(entries.slice(sharedCount))
  const [item] = await editsIn({
    state: copyState(group.state),
    entries: tail,
    first: tail[0].index,
  })
  const lackingNow = () => {
    const side = sideOf(group.state.notes.get(noteId), group.frames)
    const { list } = lackingEdits(decodeParcels(item, item.start), side, item.index)
    return list.parcels.map(({ command }) => command)
  }
  return { commands, rest: entries.slice(sharedCount), group, lackingNow }
}

test.each([0, 10])(
  '[E38] a bundle that is overwritten after %i entries is kept whole, until the group has it',
  async (sharedCount) => {
    const { commands, rest, group, lackingNow } = await overwriteBundle(sharedCount)
    expect(lackingNow()).toEqual(commands)
    const ofNewLeader = new Uint8Array(0)
    group.apply([ofNewLeader, ...rest])
    expect(lackingNow()).toEqual([])
  },
)
