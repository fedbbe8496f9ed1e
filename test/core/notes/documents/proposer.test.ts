import { expect, test } from 'vitest'
import { diskRetryMs } from '../../../../src-main/core/notes/documents/disk-retry.ts'
import { burstMs } from '../../../../src-main/core/notes/documents/documents.ts'
import { inFlightNotesMax } from '../../../../src-main/core/notes/documents/in-flight.ts'
import {
  resendBytesPerMs,
  resendMs,
  resendMsMax,
  typingPauseMs,
} from '../../../../src-main/core/notes/documents/proposer.ts'
import { Desk, deskWithNote, FakeLog, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'

const now = { ms: 0 }
const note = (body: string) => ({ title: null, body, tags: [], fields: {}, origin: null })

test('nothing is proposed before it is durable locally', async () => {
  const desk = await Desk.open('1')
  let free: () => void = () => undefined
  const held = new Promise<null>((resolve) => {
    free = () => resolve(null)
  })
  desk.disk.fault = ({ verb }) => (verb === 'sync' ? held : null)
  const writing = desk.writes.create(note('words'), now)
  await turns()
  expect(desk.sent).toEqual([])
  free()
  value(await writing)
  await turns()
  expect(desk.drainSent()).toMatchObject([{ kind: 'note.create', body: 'words', seq: 1 }])
})

test('resending a longer text with the revision from a 202 does not duplicate it', async () => {
  const { desk, id } = await deskWithNote('one')
  desk.hasLeader = false
  for (const body of ['one two', 'one two three']) {
    value(await desk.writes.putText(id, { body, baseRev: 1 }, now))
  }
  expect(desk.documents.openFor(id, 'w')?.text).toBe('one two three')
  const fresh = value(await desk.writes.create(note('new'), now))
  value(await desk.writes.putText(fresh.id, { body: 'brand new', baseRev: 0 }, now))
  expect(desk.documents.openFor(fresh.id, 'w')?.text).toBe('brand new')
})

test.each([
  ['a word that grows', 'Log\nThe cat sa\n', 'Log\nThe cat sat down\n'],
  ['a word within the line', 'Log\n- buy milk\n', 'Log\n- buy oat milk\n'],
  ['a line between two', 'Log\n- tea\n- figs\n', 'Log\n- tea\n- milk\n- figs\n'],
  ['an old word that grows', 'Log\none two', 'myLog\none two three'],
])('a text that is resent with %s does not duplicate it', async (_, first, second) => {
  const { desk, id } = await deskWithNote('Log\n')
  desk.hasLeader = false
  for (const body of [first, second])
    value(await desk.writes.putText(id, { body, baseRev: 1 }, now))
  expect(desk.documents.openFor(id, 'w')?.text).toBe(second)
})

test.each([
  ['- pay 5', '- pay 15'],
  ['- buy milk', '- buy eggs\n- sell milk'],
  ['- ran on 2027-03-02', '- ran on 2027-03-03\n- ran 2 miles'],
])('a text that has only the letters of the pending line %j keeps it', async (one, other) => {
  const { desk, id } = await deskWithNote('Log\n')
  desk.hasLeader = false
  for (const lines of [one, other])
    value(await desk.writes.putText(id, { body: `Log\n${lines}\n`, baseRev: 1 }, now))
  expect(desk.documents.openFor(id, 'w')?.text).toBe(`Log\n${one}\n${other}\n`)
})

test('a text that lacks the pending edits is merged with them and never replaces them', async () => {
  const { desk, id } = await deskWithNote('one')
  desk.hasLeader = false
  value(await desk.writes.putText(id, { body: 'one, typed here', baseRev: null }, now))
  value(await desk.writes.putText(id, { body: 'one!', baseRev: 1 }, now))
  expect(desk.documents.openFor(id, 'w')?.text).toBe('one, typed here!')
  const other = await deskWithNote('one two')
  other.desk.hasLeader = false
  value(await other.desk.writes.putText(other.id, { body: 'one', baseRev: null }, now))
  value(await other.desk.writes.putText(other.id, { body: 'one two three', baseRev: 1 }, now))
  expect(other.desk.documents.openFor(other.id, 'w')?.text).toBe('one three')
})

test('neither a tick nor a new leader proposes a command that is still being written', async () => {
  const { desk, log, id } = await deskWithNote('one')
  desk.documents.openFor(id, 'w')
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  await desk.commit(log)
  let free: () => void = () => undefined
  const held = new Promise<null>((resolve) => {
    free = () => resolve(null)
  })
  desk.disk.fault = ({ verb }) => (verb === 'sync' ? held : null)
  const writing = desk.writes.putText(id, { body: 'one two three', baseRev: null }, now)
  await turns()
  desk.clock.advance(resendMs)
  desk.proposer.tick()
  desk.proposer.setMayPropose(true)
  expect(desk.sent).toEqual([])
  free()
  value(await writing)
  await turns()
  expect(desk.drainSent()).toMatchObject([{ kind: 'note.change', seq: 3 }])
})

test('the first keystroke is proposed at once, and those of the next 50 ms as one command', async () => {
  const { desk, log, id } = await deskWithNote('')
  desk.clock.advance(1_000)
  const document = desk.documents.openFor(id, 'w')
  let version = document?.version ?? 0
  const type = (text: string, at: number): void => {
    const changes = at === 0 ? [[0, text]] : [at, [0, text]]
    const steps = [{ author: 'w', changes: changes as never }]
    version = value(desk.documents.push({ id, version, steps }, 'w')).version
  }
  type('a', 0)
  await turns()
  expect(desk.drainSent()).toMatchObject([{ kind: 'note.change', changes: [[0, 'a']] }])
  for (const [at, letter] of [...'bcd'].entries()) {
    desk.clock.advance(10)
    type(letter, at + 1)
    await turns()
  }
  expect(desk.sent).toEqual([])
  desk.clock.advance(burstMs)
  await turns()
  // The first command of a document travels alone until the group has counted it.
  expect(desk.sent).toEqual([])
  log.add(desk.sent[0] ?? new Uint8Array())
  expect(desk.steps).toHaveLength(4)
})

test('a burst is made durable before it may be proposed', async () => {
  const { desk, id } = await deskWithNote('')
  const version = desk.documents.openFor(id, 'w')?.version ?? 0
  const push = (at: number, from: number) =>
    value(
      desk.documents.push(
        { id, version: from, steps: [{ author: 'w', changes: [...retain(at), [0, 'x']] }] },
        'w',
      ),
    ).version
  const second = push(0, version)
  push(1, second)
  desk.clock.advance(burstMs)
  await turns()
  const again = await Desk.open(
    '1',
    desk.disk.crash(() => false),
  )
  await again.learn(new FakeLog())
  expect(again.documents.get(id)?.text).toBe('xx')
})

function retain(length: number): number[] {
  return length === 0 ? [] : [length]
}

test('an unanswered command is proposed again and applied once', async () => {
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const { id } = value(await desk.writes.create(note('once'), now))
  await turns()
  const first = desk.sent.splice(0)
  desk.clock.advance(resendMs)
  desk.proposer.tick()
  for (const entry of first) log.add(entry)
  await desk.commit(log)
  expect(log.entries).toHaveLength(2)
  expect(desk.machine.state.notes.get(id)).toMatchObject({ rev: 1, body: 'once' })
  expect(desk.proposer.sizes.commands).toBe(0)
})

test('a command waits for a leader and is then proposed', async () => {
  const desk = await Desk.open('1')
  desk.proposer.setMayPropose(false)
  value(await desk.writes.create(note('patient'), now))
  await turns()
  desk.proposer.tick()
  expect(desk.sent).toEqual([])
  expect(desk.proposer.sizes).toMatchObject({ commands: 1 })
  desk.proposer.setMayPropose(true)
  expect(desk.drainSent()).toHaveLength(1)
})

test('a dropped proposal is retried at the next tick', async () => {
  const desk = await Desk.open('1')
  desk.hasLeader = false
  value(await desk.writes.create(note('refused'), now))
  await turns()
  expect(desk.sent).toEqual([])
  desk.hasLeader = true
  desk.proposer.tick()
  expect(desk.drainSent()).toHaveLength(1)
})

test('a change overtaken by another is rebased and proposed again', async () => {
  const { desk, log, id } = await deskWithNote('middle')
  const other = await Desk.open('2')
  await other.learn(log)
  value(await desk.writes.putText(id, { body: 'middle end', baseRev: 1 }, now))
  value(await other.writes.putText(id, { body: 'start middle', baseRev: 1 }, now))
  await turns()
  await other.commit(log)
  await desk.commit(log)
  await desk.commit(log)
  await other.learn(log)
  for (const each of [desk, other]) {
    expect(each.machine.state.notes.get(id)).toMatchObject({ rev: 3, body: 'start middle end' })
  }
  expect(desk.proposer.sizes.commands).toBe(0)
})

test('a full disk stops proposals, is reported, and they resume when there is space', async () => {
  const { desk, log, id } = await deskWithNote('before')
  desk.disk.capacity = 0
  const rejected = await desk.writes.putText(id, { body: 'after', baseRev: null }, now)
  expect(rejected).toMatchObject({ ok: false, error: { kind: 'stopped' } })
  expect(desk.blocked).toEqual(['full'])
  expect(desk.sent).toEqual([])
  desk.clock.advance(diskRetryMs)
  desk.proposer.tick()
  await turns()
  expect(desk.sent).toEqual([])
  desk.disk.capacity = Number.POSITIVE_INFINITY
  desk.clock.advance(diskRetryMs)
  desk.proposer.tick()
  await turns()
  expect(desk.blocked).toEqual(['full', null])
  await desk.commit(log)
  expect(desk.machine.state.notes.get(id)?.body).toBe('after')
  expect(desk.failures).toEqual([])
})

test('a failed fsync is reported once and stops all proposals', async () => {
  const { desk, id } = await deskWithNote('before')
  desk.disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'broken' } : null)
  const rejected = await desk.writes.putText(id, { body: 'after', baseRev: null }, now)
  expect(rejected.ok).toBe(false)
  expect(desk.failures.length).toBeGreaterThan(0)
  desk.disk.fault = () => null
  desk.clock.advance(diskRetryMs)
  desk.proposer.tick()
  await turns()
  expect(desk.sent).toEqual([])
})

test('after a crash at any disk call, acknowledged commands are proposed again with the same seq', async () => {
  let done = false
  for (let calls = 1; !done; calls += 1) {
    const desk = await Desk.open('1')
    const base = desk.disk.calls
    desk.disk.fault = ({ number }) => (number - base >= calls ? { kind: 'cut' } : null)
    const written = await desk.writes.create(note('kept'), now)
    const again = await Desk.open(
      '1',
      desk.disk.crash(() => false),
    )
    await turns()
    const sent = again.drainSent()
    if (written.ok) {
      expect(sent).toMatchObject([{ kind: 'note.create', noteId: written.value.id, seq: 1 }])
      done = true
    } else expect(sent.length).toBeLessThanOrEqual(1)
  }
})

test('the retry timeout grows with a command’s size, up to 20 s, unless it is known to be lost', async () => {
  const waited = async (bytes: number, isLost: boolean): Promise<number> => {
    const desk = await Desk.open('1')
    value(await desk.writes.create(note('x'.repeat(bytes)), now))
    await turns()
    expect(desk.drainSent()).not.toEqual([])
    if (isLost) desk.proposer.onMessageLost()
    for (let ms = 0; ms < 2 * resendMsMax; ms += 100) {
      if (desk.sent.length > 0) return ms
      desk.clock.advance(100)
      desk.proposer.tick()
    }
    return Number.POSITIVE_INFINITY
  }
  const seconds = 10
  expect(await waited(1_000, false)).toBe(resendMs)
  expect(await waited(seconds * 1_000 * resendBytesPerMs, false)).toBe(seconds * 1_000 + 100)
  expect(await waited(seconds * 1_000 * resendBytesPerMs, true)).toBe(resendMs)
  expect(await waited(4_000_000, false)).toBe(resendMsMax)
})

test(`at most ${inFlightNotesMax} notes are in flight, and the next follows when one is applied`, async () => {
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const all = Array.from({ length: inFlightNotesMax + 1 }, (_, n) =>
    desk.writes.create(note(String(n)), now),
  )
  await Promise.all(all)
  await turns()
  expect(desk.sent).toHaveLength(inFlightNotesMax)
  const [first] = desk.sent.splice(0, 1)
  log.add(first ?? new Uint8Array())
  await desk.learn(log)
  expect(desk.sent).toHaveLength(inFlightNotesMax)
})

test('edits to a note that another device purged become a new note', async () => {
  const { desk, log, id } = await deskWithNote('shared')
  const other = await Desk.open('2')
  await other.learn(log)
  desk.documents.openFor(id, 'w')
  value(await desk.writes.putText(id, { body: 'shared and mine', baseRev: 1 }, now))
  value(await other.writes.editMetadata(id, { kind: 'purge' }, now))
  await turns()
  await other.commit(log)
  await desk.commit(log)
  await desk.commit(log)
  expect(desk.gaveUp).toHaveLength(1)
  const notes = [...desk.machine.state.notes.values()]
  expect(notes.map(({ body }) => body)).toEqual(['shared and mine'])
  expect(desk.proposer.sizes.commands).toBe(0)
})

test('a waiting caller is resolved when its command is applied, or times out', async () => {
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const waiting = desk.writes.create(note('soon'), { ms: 5_000 })
  await turns()
  await desk.commit(log)
  expect(value(await waiting)).toMatchObject({ state: 'applied', rev: 1, index: 1 })
  const late = desk.writes.create(note('late'), { ms: 100 })
  await turns()
  desk.clock.advance(100)
  expect(value(await late)).toMatchObject({ state: 'saved', rev: 0 })
})

test('a push that is rejected does not keep its note open', async () => {
  const { desk, id } = await deskWithNote('shared')
  expect(desk.documents.push({ id, version: 0, steps: [] }, 'w').ok).toBe(false)
  expect(desk.documents.get(id)).toBeUndefined()
})

test('a committed command leaves the outbox in a pause of typing, not between two keystrokes', async () => {
  const { desk, log, id } = await deskWithNote('one')
  value(await desk.writes.putText(id, { body: 'one two', baseRev: null }, now))
  await turns()
  await desk.commit(log)
  const loggedAfter = async (ms: number) => {
    desk.clock.advance(ms)
    desk.proposer.tick()
    await turns()
    return desk.outbox.sizes().commands
  }
  expect([await loggedAfter(typingPauseMs - 1), await loggedAfter(1)]).toEqual([1, 0])
})
