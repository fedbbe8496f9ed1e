import { expect, test } from 'vitest'
import { Arrivals } from '../../../src-main/features/activity/arrivals.ts'
import { conflictWithoutSides } from '../../../src-main/logic/edits/queue.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { create, noteId, one, two, versions } from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'

test('a conflict in a bundle is reported, although an earlier run ended between its entries', () => {
  const [first, ...later] = versions('hallo', 'hallo you', 'hallo you two')
  const { entries } = encodeBundle([{ ...first, receipt: conflictWithoutSides(1) }, ...later], one)
  const machine = new Entries()
  machine.apply([...encodeCommand(create()).value, ...entries.slice(0, -1)])
  const reportedIndex = machine.index
  const arrivals = new Arrivals({ selfId: two, machine, documents: new Map() })
  machine.onApplied = (applied, index) => arrivals.onApplied(applied, index)
  machine.apply(entries.slice(-1))
  expect(arrivals.take(reportedIndex)).toMatchObject([
    { kind: 'arrived', notes: [noteId] },
    { kind: 'conflict', notes: [noteId] },
  ])
})
