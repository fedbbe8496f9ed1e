import { expect, test } from 'vitest'
import { type Document, shownNoteOf } from '../../../../src-main/logic/edits/document.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'
import { Desk, FakeLog, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'

test('with an outbox ahead of the applied state, the note keeps its title and merges both devices’ edits', async () => {
  const now = { ms: 0 }
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const other = await Desk.open('2')
  const made = { title: 'Title', body: 'one', tags: ['tag'], fields: {}, origin: null }
  const { id } = value(await desk.writes.create(made, now))
  await turns()
  await desk.commit(log)
  const sure = new FakeLog()
  sure.entries.push(...log.entries)
  await other.learn(log)
  value(await other.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  await other.commit(log)
  await desk.learn(log)
  value(await desk.writes.putText(id, { body: 'one two three', baseRev: null }, now))

  const again = await Desk.open(
    '1',
    desk.disk.crash(() => false),
  )
  await again.learn(sure)
  expect([...again.documents.pendingCreations()]).toEqual([])
  expect(shownNoteOf(again.documents.get(id) as Document)).toMatchObject({
    title: 'Title',
    tags: ['tag'],
    text: 'one two three',
  })
  const changes: Changes = [[0, 'zero '], 3]
  value(await again.writes.changeText(id, { baseRev: 1, changes }, now))
  expect(again.documents.get(id)?.text).toBe('zero one two three')
  value(await again.writes.edit(id, { tags: [] }, now))
  await again.learn(log)
  await turns()
  for (let round = 0; round < 4; round++) await again.commit(log)
  const note = again.machine.state.notes.get(id)
  expect(note).toMatchObject({ title: 'Title', tags: [], body: 'zero one two three' })
})

test('outbox edits for a purged note become a new note at startup, and a pending purge is dropped', async () => {
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const other = await Desk.open('2')
  const made = { title: null, body: 'one', tags: [], fields: {}, origin: null }
  const { id: ours } = value(await desk.writes.create(made, { ms: 0 }))
  const { id: theirs } = value(await desk.writes.create(made, { ms: 0 }))
  await turns()
  await desk.commit(log)
  await other.learn(log)
  value(await desk.writes.editMetadata(ours, { kind: 'purge' }, { ms: 0 }))
  value(await desk.writes.putText(theirs, { body: 'one two', baseRev: null }, { ms: 0 }))
  await turns()
  const [purge = new Uint8Array()] = desk.sent
  log.add(purge)
  value(await other.writes.editMetadata(theirs, { kind: 'purge' }, { ms: 0 }))
  await turns()
  await other.commit(log)
  const image = desk.disk.crash(() => false)
  const again = await Desk.open('1', image, log)
  again.hasLeader = false
  const pending = [...again.documents.pendingCreations()]
  expect(pending.map(({ text }) => text)).toEqual(['one two'])
  expect(again.proposer.sizes.commands).toBe(1)
})

test('a write that reuses a sequence number of an earlier incarnation resolves only when it is applied itself', async () => {
  const earlier = await Desk.open('1')
  const log = new FakeLog()
  const made = { title: null, body: 'one', tags: [], fields: {}, origin: null }
  const { id } = value(await earlier.writes.create(made, { ms: 0 }))
  await turns()
  await earlier.commit(log)
  const sure = new FakeLog()
  sure.entries.push(...log.entries)
  value(await earlier.writes.putText(id, { body: 'one two', baseRev: null }, { ms: 0 }))
  await turns()
  await earlier.commit(log)

  // Neither its outbox nor what it is sure of tells this life of the second edit.
  const desk = await Desk.open('1', new LyingDisk(), sure)
  desk.clock.advance(1_000)
  desk.hasLeader = false
  let reported: unknown = null
  const writing = desk.writes.putText(id, { body: 'zero one', baseRev: null }, { ms: 60_000 })
  void writing.then((written) => {
    reported = written
  })
  await turns()
  await desk.learn(log)
  expect(reported).toBe(null)
  desk.hasLeader = true
  desk.proposer.setMayPropose(true)
  await turns()
  await desk.commit(log)
  expect(reported).toMatchObject({ ok: true, value: { state: 'applied', rev: 3 } })
  expect(desk.machine.state.notes.get(id)?.body).toBe('zero one two')
})
