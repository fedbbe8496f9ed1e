import { expect, test } from 'vitest'
import { ReplicationStatus } from '../../../../src-main/core/cluster/replication/replication-status.ts'
import { NotesView } from '../../../../src-main/core/notes/reading/notes-view.ts'
import { encodeBundle } from '../../../../src-main/logic/replicated/bundle-codec.ts'
import { deskWithNote } from '../../../app/support/desk.ts'
import { change, setting } from '../../../logic/replicated/commands.ts'

test('a device with half of a bundle does not count, also if the rest changes nothing', async () => {
  const { desk, log, id } = await deskWithNote('hello')
  const pins = [2, 3].map((seq) => setting('pinned', true, { seq }))
  const commands = [change({ seq: 1 }), ...pins].map((each) => ({
    ...each,
    noteId: id,
    client: '2',
  }))
  for (const entry of encodeBundle(commands, '2').entries) log.add(entry)
  await desk.learn(log)
  const { machine, documents, clock } = desk
  const replication = new ReplicationStatus('1')
  const view = new NotesView({
    state: () => machine.state,
    documents,
    clock,
    replication,
    group: () => ({ members: ['1', '2', '3'], applied: machine.index }),
    derived: { subscribe: () => undefined },
    hasFiles: () => null,
    inlineTags: () => [],
    cut: () => [],
  })
  replication.confirm('2', machine.index)
  replication.confirm('3', machine.index - 1)
  expect(view.summary(id)).toMatchObject({ rev: 2, pinned: true, durability: { state: 'safe' } })
  replication.confirm('3', machine.index)
  expect(view.summary(id).durability.state).toBe('all')
})
