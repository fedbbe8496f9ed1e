/** Which merges get a conflict record: those of offline edits, and no others. */
import { expect, test } from 'vitest'
import {
  catchingUpMs,
  liveMs,
  sleptMs,
} from '../../../../src-main/core/notes/documents/group-contact.ts'
import type { ConflictRecord } from '../../../../src-shared/notes/replicated/note.ts'
import { Desk, FakeLog, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'

const now = { ms: 0 }

/** Two devices of one log, both in touch for long, with a note of one line. */
async function two(): Promise<{ mine: Desk; theirs: Desk; log: FakeLog; id: string }> {
  const mine = await Desk.open('1')
  const theirs = await Desk.open('2')
  const log = new FakeLog()
  const note = { title: null, body: 'milk', tags: [], fields: {}, origin: null }
  const { id } = value(await mine.writes.create(note, now))
  await turns()
  await mine.commit(log)
  await theirs.learn(log)
  for (const desk of [mine, theirs]) desk.clock.advance(2 * catchingUpMs)
  return { mine, theirs, log, id }
}

async function type(desk: Desk, id: string, body: string): Promise<void> {
  value(await desk.writes.putText(id, { body, baseRev: null }, now))
  await turns()
}

/** Everything of both reaches the log. */
async function settle(desks: readonly Desk[], log: FakeLog): Promise<void> {
  for (let round = 0; round < 6; round++) {
    for (const desk of desks) {
      await desk.commit(log)
      desk.clock.advance(100)
    }
  }
}

function conflictRecordsOf(desk: Desk, id: string): readonly ConflictRecord[] {
  return desk.machine.state.notes.get(id)?.conflicts ?? []
}

test('live typing on one line by two devices records no conflict', async () => {
  const { mine, theirs, log, id } = await two()
  await type(theirs, id, 'milk x2')
  await type(mine, id, 'oat milk')
  await theirs.commit(log)
  await mine.learn(log)
  await settle([mine, theirs], log)
  expect(mine.machine.state.notes.get(id)?.body).toBe('oat milk x2')
  expect(conflictRecordsOf(mine, id)).toEqual([])
})

test('a concurrent edit is recorded as a conflict only if it waited over five seconds', async () => {
  for (const [waited, conflictRecords] of [
    [liveMs, 0],
    [liveMs + 100, 1],
  ] as const) {
    const { mine, theirs, log, id } = await two()
    mine.hasLeader = false
    await type(mine, id, 'oat milk')
    await type(theirs, id, 'milk x2')
    await theirs.commit(log)
    mine.clock.advance(waited)
    mine.hasLeader = true
    await mine.learn(log)
    mine.proposer.setMayPropose(true)
    await settle([mine, theirs], log)
    expect(conflictRecordsOf(theirs, id), `${waited} ms`).toHaveLength(conflictRecords)
    expect(conflictRecordsOf(mine, id)).toEqual(conflictRecordsOf(theirs, id))
  }
})

test('an edit made without a leader or during an unnoticed disconnection is recorded as a conflict, however brief', async () => {
  const { mine, theirs, log, id } = await two()
  await type(mine, id, 'oat milk')
  mine.sent.length = 0
  mine.contact.setHasLeader(false)
  await type(theirs, id, 'milk x2')
  await theirs.commit(log)
  mine.contact.setHasLeader(true)
  await mine.learn(log)
  await settle([mine, theirs], log)
  expect(conflictRecordsOf(mine, id)).toMatchObject([{ kind: 'text', client: '1', over: [2, 2] }])
})

test('a suspended process counts as having been offline', async () => {
  const { mine, theirs, log, id } = await two()
  const ticks = mine.contact.tick
  mine.contact.tick = () => undefined // stopped: no timer rings
  await type(theirs, id, 'milk x2')
  await theirs.commit(log)
  mine.clock.advance(sleptMs + 1)
  mine.contact.tick = ticks
  await type(mine, id, 'oat milk')
  await mine.learn(log)
  await settle([mine, theirs], log)
  expect(conflictRecordsOf(mine, id)).toHaveLength(1)
})

test('a script’s edit of an outdated revision is recorded as a conflict, unless the revision is recent', async () => {
  for (const [later, conflictRecords] of [
    [100, 0],
    [liveMs + 100, 1],
  ] as const) {
    const { mine, theirs, log, id } = await two()
    await type(theirs, id, 'milk x2')
    await theirs.commit(log)
    await mine.learn(log)
    mine.clock.advance(later)
    const request = { baseRev: 1, changes: [[0, 'oat '], 4] as const }
    value(await mine.writes.changeText(id, request, now))
    await turns()
    await settle([mine, theirs], log)
    expect(mine.machine.state.notes.get(id)?.body).toBe('oat milk x2')
    expect(conflictRecordsOf(mine, id), `${later} ms`).toHaveLength(conflictRecords)
  }
})

test('a script that overtakes its own device’s edits records no conflict', async () => {
  const { mine, log, id } = await two()
  await type(mine, id, 'milk x2')
  await mine.commit(log)
  mine.clock.advance(2 * liveMs)
  value(await mine.writes.putText(id, { body: 'oat milk', baseRev: 1 }, now))
  await turns()
  await settle([mine], log)
  expect(mine.machine.state.notes.get(id)?.body).toBe('oat milk x2')
  expect(conflictRecordsOf(mine, id)).toEqual([])
})

test('edits found in the outbox at startup count as offline edits', async () => {
  const { mine, theirs, log, id } = await two()
  await type(mine, id, 'oat milk')
  await type(theirs, id, 'milk x2')
  await theirs.commit(log)
  const again = await Desk.open('1', mine.disk)
  await again.learn(log)
  await settle([again, theirs], log)
  expect(again.machine.state.notes.get(id)?.body).toBe('oat milk x2')
  expect(conflictRecordsOf(again, id)).toHaveLength(1)
})
