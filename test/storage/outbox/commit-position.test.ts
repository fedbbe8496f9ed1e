/** When the outbox drops commands, and what a start shows afterwards. */
import { expect, test } from 'vitest'
import { shownNoteOf } from '../../../src-main/logic/edits/document.ts'
import { asLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { Desk, deskWithNote, FakeLog, turns } from '../../app/support/desk.ts'
import { value } from '../../app/support/devices.ts'

const now = { ms: 0 }
const note = (body: string) => ({ title: null, body, tags: [], fields: {}, origin: null })

/** The power goes now, and the log on this disk knows of nothing that it is agreed. */
async function restarted(desk: Desk, log: FakeLog): Promise<Desk> {
  const image = desk.disk.crash(() => false)
  return Desk.open('1', image, log, 0)
}

function visibleText(desk: Desk, id: string): string | undefined {
  const committed = desk.machine.state.notes.get(id)
  return desk.documents.get(id)?.text ?? (committed && asLoaded(committed).body)
}

async function settled({ outbox }: Desk): Promise<void> {
  outbox.flushDeferred()
  await turns()
}

test('a command dropped from the outbox is known to be committed before the log records that', async () => {
  const { desk, log, id } = await deskWithNote('one')
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  await desk.commit(log)
  await settled(desk)
  expect(desk.outbox.sizes().notes).toBe(0)
  const again = await restarted(desk, log)
  expect([again.machine.index, visibleText(again, id)]).toEqual([2, 'one two'])
  // Also when it has been written anew since, and nothing was agreed to in that run.
  const { id: other } = value(await again.writes.create(note('other'), now))
  const third = await restarted(again, log)
  expect([third.machine.index, visibleText(third, id), visibleText(third, other)]).toEqual([
    2,
    'one two',
    'other',
  ])
})

test('the next edit of the note keeps the recorded commit position', async () => {
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const made = { ...note('one'), title: 'Title', tags: ['tag'] }
  const { id } = value(await desk.writes.create(made, now))
  await turns()
  await desk.commit(log)
  desk.hasLeader = false
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  const document = (await restarted(desk, log)).documents.get(id)
  expect(document?.pending.commands).toMatchObject([{ kind: 'note.change', seq: 2 }])
  expect(document && shownNoteOf(document)).toMatchObject({
    title: 'Title',
    tags: ['tag'],
    text: 'one two',
  })
})

test.each([
  { what: 'a typo', undone: 'one twoo', versions: 0 },
  // [D15] The word stays in History, so it takes a command to add it and one to remove it.
  { what: 'a word', undone: 'one two three', versions: 2 },
])('$what that is undone before it was sent does not come back', async ({ undone, versions }) => {
  const { desk, log, id } = await deskWithNote('one')
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  // The first command after a start travels alone, and this one waits behind it.
  value(await desk.writes.putText(id, { body: undone, baseRev: null }, now))
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  await desk.commit(log)
  expect(desk.proposer.sizes.commands).toBe(versions)
  expect(visibleText(await restarted(desk, log), id)).toBe('one two')
})

test('a purge is not undone by a restart, and a remote purge leaves nothing behind', async () => {
  const { desk, log, id } = await deskWithNote('mine')
  const { id: theirs } = value(await desk.writes.create(note('theirs'), now))
  await turns()
  await desk.commit(log)
  value(await desk.writes.editMetadata(id, { kind: 'purge' }, now))
  value(await desk.writes.putText(theirs, { body: 'theirs now', baseRev: null }, now))
  await turns()
  await desk.commit(log)
  const other = await Desk.open('2')
  await other.learn(log)
  value(await other.writes.editMetadata(theirs, { kind: 'purge' }, now))
  await turns()
  await other.commit(log)
  await desk.learn(log)
  await settled(desk)
  const again = await restarted(desk, log)
  expect([visibleText(again, id), again.outbox.sizes().notes]).toEqual([undefined, 0])
})

test('a drop that hits a full disk is written with the next write, without an error', async () => {
  const { desk, log, id } = await deskWithNote('one')
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  desk.disk.capacity = 0
  await desk.commit(log)
  await settled(desk)
  expect(desk.outbox.sizes().notes).toBe(1)
  desk.disk.capacity = Number.POSITIVE_INFINITY
  const { id: other } = value(await desk.writes.create(note('other'), now))
  const { documents } = await restarted(desk, log)
  expect(Array.from(documents.withPending(), ({ noteId }) => noteId)).toEqual([other])
  expect([desk.blocked, desk.failures]).toEqual([[], []])
})

test('a pending command that shares its number with a forgotten purge is dropped with the note', async () => {
  const { desk, log, id } = await deskWithNote('one')
  const known = new FakeLog()
  known.entries.push(...log.entries)
  const backup = desk.disk.copy()
  value(await desk.writes.edit(id, { pinned: true }, now))
  await turns()
  await desk.commit(log)
  value(await desk.writes.editMetadata(id, { kind: 'purge' }, now))
  await turns()
  await desk.commit(log)
  // A disk from before: the group has two more commands of this device than the device knows of.
  const again = await Desk.open('1', backup, known)
  value(await again.writes.putText(id, { body: 'one two', baseRev: null }, now))
  value(await again.writes.edit(id, { title: 'Title' }, now))
  await turns()
  expect(again.documents.get(id)?.pending).toMatchObject({
    sentCount: 1,
    commands: [{ seq: 2 }, { seq: 3 }],
  })
  await again.learn(log)
  await settled(again)
  expect((await restarted(again, log)).documents.get(id)).toBeUndefined()
})
