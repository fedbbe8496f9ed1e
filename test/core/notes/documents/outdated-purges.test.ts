import { expect, test } from 'vitest'
import { KeptNotes, keptNotesMax } from '../../../../src-main/core/notes/documents/kept-notes.ts'
import { ProposalGate } from '../../../../src-main/core/notes/documents/proposal-gate.ts'
import { Desk, deskWithNote, turns } from '../../../app/support/desk.ts'
import { errorOf, value } from '../../../app/support/devices.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'

const now = { ms: 0 }

/** Another device has changed the note, and `desk` does not know yet. */
async function behind() {
  const { desk, log, id } = await deskWithNote('Chapter')
  const other = await Desk.open('2', new LyingDisk(), log)
  value(await other.writes.putText(id, { body: 'Chapter one', baseRev: null }, now))
  await turns()
  await other.commit(log)
  return { desk, other, log, id }
}

test('a purge in flight when the note changes is rejected, and the caller is notified', async () => {
  const { desk, log, id } = await behind()
  const purging = desk.writes.editMetadata(id, { kind: 'purge' }, { ms: 1_000 })
  await turns()
  await desk.commit(log)
  desk.clock.advance(1_000)
  expect(errorOf(await purging).kind).toBe('changed-meanwhile')
  await desk.commit(log)
  expect(desk.machine.state.notes.get(id)?.body).toBe('Chapter one')
  expect([desk.notPurged, desk.proposer.sizes.commands]).toEqual([[id], 0])
})

test('a purge is withdrawn when the change arrives in a snapshot', async () => {
  const { desk, other, log, id } = await behind()
  desk.hasLeader = false
  value(await desk.writes.editMetadata(id, { kind: 'purge' }, now))
  const restoring = desk.machine.restoring()
  for (const record of other.machine.freeze().records(0)) restoring.addRecord(await record)
  desk.hasLeader = true
  restoring.finish({ index: log.entries.length, term: 1 })
  await turns()
  await desk.commit(log)
  expect([desk.notPurged, desk.machine.state.notes.has(id), desk.proposer.sizes.commands]).toEqual([
    [id],
    true,
    0,
  ])
})

test('a purge from the outbox is withdrawn when a start finds the note changed', async () => {
  const { desk, log, id } = await behind()
  desk.hasLeader = false
  value(await desk.writes.editMetadata(id, { kind: 'purge' }, now))
  await desk.outbox.close()
  const again = await Desk.open('1', desk.disk, log)
  await turns()
  await again.commit(log)
  expect([again.notPurged, again.machine.state.notes.has(id)]).toEqual([[id], true])
})

test('every proposal of a move waits until the device has caught up', async () => {
  const { desk, id } = await deskWithNote('Chapter')
  const { state } = desk.machine
  state.members = new Map(['1', '2'].map((member) => [member, { id: member, removedAt: null }]))
  const responses = [false, true]
  const gate = new ProposalGate({
    isContactProven: () => true,
    state: () => state,
    catchUp: async () => responses.shift(),
    isRenaming: () => false,
  })
  const move = { kind: 'note.set', field: 'notebook', value: 'Job', replaces: 'Work' }
  const retried = []
  const admits = () =>
    gate.admits({ noteId: id, note: state.notes.get(id) }, [move], () => retried.push(admits()))
  for (const expected of [[], [true], [true]]) {
    expect(admits()).toBe(false)
    await turns()
    expect(retried).toEqual(expected)
  }
})

test('a purge is proposed in format 4, whatever the members have announced', async () => {
  const { desk, log, id } = await deskWithNote('Chapter')
  const { state } = desk.machine
  state.members = new Map([
    ['1', { id: '1', removedAt: null, reads: 1 }],
    ['2', { id: '2', removedAt: null }],
  ])
  value(await desk.writes.editMetadata(id, { kind: 'purge' }, now))
  await turns()
  await desk.commit(log)
  expect([state.format, Object.keys(state.purged.get(id).seqs)]).toEqual([4, ['1']])
})

test('the notice lists the newest notes that were not purged, also after a restart', async () => {
  const ports = { disk: new LyingDisk(), log: console, isClosed: () => false }
  const keptNotes = new KeptNotes(ports, () => undefined)
  await keptNotes.open()
  for (let n = 0; n <= keptNotesMax; n++)
    keptNotes.add({ id: `${n}`, title: `Note ${n}`, body: '', origin: null, trashed: true })
  await keptNotes.settled()
  const again = new KeptNotes(ports, () => undefined)
  await again.open()
  expect([again.all.length, again.all[0].title]).toEqual([keptNotesMax, 'Note 1'])
})
