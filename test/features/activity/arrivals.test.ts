import { expect, test } from 'vitest'
import { Arrivals } from '../../../src-main/features/activity/arrivals.ts'
import { pathsByFileId } from '../../../src-main/features/activity/dropped-changes.ts'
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

function withFiles() {
  const file = (path: string, at: string, changedAt: number) =>
    [path, { source: '', path, state: 'active', at, changedAt }] as const
  const files = new Map([
    file('before.png', 'later', 5),
    file('before (conflict 2026-01-01).png', 'earlier', 5),
    file('since.png', 'later', 12),
    file('since (conflict 2026-01-02).png', 'earlier', 12),
    file('imported.png', 'at once', 13),
    file('imported (conflict 2026-01-03).png', 'at once', 13),
  ])
  const members = new Map([[two, { addedAt: 10 }]])
  const machine = { index: 10, state: { files, members, notes: new Map(), purged: new Map() } }
  const arrivals = new Arrivals({ selfId: two, machine, documents: new Map() })
  machine.index = 14
  return { arrivals, paths: pathsByFileId(files) }
}

test.each(['recallCopies', 'onRestored'] as const)(
  'a conflict copy whose entry was not followed is reported, unless an earlier run has: %s',
  (collect) => {
    const reported = (reportedIndex: number) => {
      const { arrivals, paths } = withFiles()
      arrivals[collect]()
      return arrivals.take(reportedIndex).map(({ fileId }) => paths.get(fileId))
    }
    expect(reported(0)).toEqual(['since (conflict 2026-01-02).png'])
    expect(reported(12)).toEqual([])
  },
)
