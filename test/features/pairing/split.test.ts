import { expect, test } from 'vitest'
import { findSplit } from '../../../src-main/features/pairing/bringing/split.ts'
import { putMembers } from '../../../src-main/logic/replicated/state.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { change, create, Log, one, two } from '../../logic/replicated/commands.ts'

function member(id: string, addedAt: number) {
  const times = { addedAt, changedAt: addedAt, removedAt: null, removedBy: null }
  return [id, { id, name: id, addresses: [], pin: null, ...times }] as const
}

/** A group that was recovered after `shared`, of which its founder knew only the first entry to be committed. */
function recovered(founder: string, shared: NoteCommand[], later: NoteCommand[]) {
  const log = new Log()
  for (const command of [...shared, ...later]) log.apply(command)
  putMembers(log.state, new Map([member(one, 0), member(founder, shared.length)]))
  const ancestors = [{ clusterId: 'lost', index: 1 }]
  return {
    clusterId: founder,
    ancestors,
    state: log.state,
    committedIndex: log.index,
    isAlone: true,
  }
}

test('[E25] an edit that two recovered groups have each applied at the same index does not join their logs', () => {
  const own = (client: string, digit: string) => create({ client, noteId: digit.repeat(32) })
  const carried = change({ client: two, seq: 1 })
  const ours = recovered('2001', [create()], [own('2001', 'b'), carried])
  const theirs = recovered('2002', [create()], [own('2002', 'c'), carried])
  expect(findSplit(ours, theirs)).toMatchObject({ index: 1, isKnown: true })
})

test('[E10] entries that both founders had count as shared, also if neither knew them to be committed', () => {
  const shared = [create(), change()]
  const split = findSplit(recovered('2001', shared, []), recovered('2002', shared, []))
  expect(split).toMatchObject({ index: 2, isKnown: true })
})
