/** What a device does while another thread works on a long text. */
import { expect, test } from 'vitest'
import { slowOffload } from '../../support/slow-offload.ts'
import { Desk, deskWithNote, turns } from '../support/desk.ts'

const page = Array.from({ length: 9_000 }, (_, at) => `Line ${at} of a long page\n`).join('')
const now = { ms: 0 }

/** Lets the thread finish what it has. */
async function finish({ clock }: Desk): Promise<void> {
  await turns()
  clock.advance(100)
  await turns()
}

test('an edit behind a long one waits until that is encoded, and both arrive in order', async () => {
  const { desk, log, id } = await deskWithNote('start\n')
  await desk.writes.putText(id, { baseRev: null, body: 'begin\n' }, now)
  await desk.commit(log)
  desk.offload = slowOffload(desk.clock)
  const changes = [6, [0, page]] as const
  await desk.writes.changeText(id, { baseRev: 2, changes }, now)
  await desk.writes.edit(id, { title: 'Long' }, now)
  expect(desk.sent).toEqual([])
  await finish(desk)
  await Promise.all([desk.commit(log), finish(desk)])
  await desk.commit(log)
  expect(desk.machine.state.notes.get(id)).toMatchObject({ body: `begin\n${page}`, title: 'Long' })
})

test('a long command that a thread decodes gives the state that others reach without one', async () => {
  const { desk, log, id } = await deskWithNote('start\n')
  const other = await Desk.open('2', undefined, log)
  other.offload = slowOffload(other.clock)
  await desk.writes.putText(id, { baseRev: null, body: page }, now)
  await desk.commit(log)
  const learning = other.learn(log)
  await turns()
  expect(other.machine.index).toBe(log.entries.length - 1)
  expect(other.machine.state.notes.get(id)?.body).toBe('start\n')
  await finish(other)
  await learning
  expect(other.machine.state).toEqual(desk.machine.state)
})

test('a diff from a thread is not used for a text that changed meanwhile', async () => {
  const { desk, id } = await deskWithNote(page)
  desk.offload = slowOffload(desk.clock)
  const body = page.replace('Line 7 ', 'Row 7 ')
  const putting = desk.writes.putText(id, { baseRev: null, body }, now)
  await turns()
  const changes = [[4, 'Word'], page.length - 4] as const
  await desk.writes.changeText(id, { baseRev: 1, changes }, now)
  await finish(desk)
  await putting
  expect(desk.documents.get(id)?.text).toBe(body)
})
