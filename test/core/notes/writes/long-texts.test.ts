/** How a device behaves while another thread works on a long text. */

import { expect, onTestFinished, test } from 'vitest'
import { threadTriesMax } from '../../../../src-main/core/notes/writes/planned-edit.ts'
import { rebaseEdit } from '../../../../src-main/logic/edits/rebase.ts'
import { noOffload, type Offload } from '../../../../src-main/logic/scheduling/offload.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { Desk, deskWithNote, turns } from '../../../app/support/desk.ts'
import { applied, Household, value, wait } from '../../../app/support/devices.ts'
import { slowOffload } from '../../../support/slow-offload.ts'

const page = Array.from({ length: 9_000 }, (_, at) => `Line ${at} of a long page\n`).join('')
const now = { ms: 0 }

/** Lets the thread finish what it has. */
async function finish({ clock }: Desk): Promise<void> {
  await turns()
  clock.advance(100)
  await turns()
}

test('an edit after a long one waits until that is encoded, and both arrive in order', async () => {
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

test('a long command that a thread decodes gives the same state as on members without a thread', async () => {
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

/** A long note on a device whose thread is slow, and a way to type at its start meanwhile. */
async function typedInto() {
  const { desk, log, id } = await deskWithNote(page)
  desk.offload = slowOffload(desk.clock)
  const text = () => desk.documents.get(id)?.text ?? page
  const type = async () => {
    await turns()
    const { document } = desk.documents.find(id) ?? {}
    const steps = [{ author: 'window', changes: [[0, 'x'], text().length] as const }]
    value(desk.documents.push({ id, version: document?.version ?? 0, steps }, 'window'))
  }
  return { desk, log, id, text, type }
}

const edited = page.replace('Line 7 ', 'Row 7 ')

test('a diff from a thread is not used for a text that changed meanwhile', async () => {
  const { desk, id, text, type } = await typedInto()
  const putting = desk.writes.putText(id, { baseRev: null, body: edited }, now)
  await type()
  await finish(desk)
  expect(text()).toBe(`x${page}`)
  await finish(desk)
  await putting
  expect(text()).toBe(edited)
})

test('a text for an older revision keeps edits typed while the thread works, and gives up after `threadTriesMax` tries', async () => {
  const { desk, id, text, type } = await typedInto()
  const putting = desk.writes.putText(id, { baseRev: 1, body: edited }, now)
  for (let tries = 1; tries <= threadTriesMax; tries++) {
    await type()
    expect(text()).toBe('x'.repeat(tries) + page)
    await finish(desk)
  }
  await putting
  expect(text()).toBe('x'.repeat(threadTriesMax) + edited)
})

test('a long file is merged in a thread, and its note can give the text of the file again', async () => {
  const { desk, log, id, text, type } = await typedInto()
  const file = { source: 'Vault', path: 'Long.md', bom: false, base: page, text: edited }
  const importing = desk.writes.importFile(id, { ...file, hash: textHash(edited) }, now)
  await type()
  await finish(desk)
  expect(text()).toBe(`x${page}`)
  await finish(desk)
  await importing
  expect(text()).toBe(`x${edited}`)
  for (let round = 0; round < 3; round++) await desk.commit(log)
  const { rev, changes } = desk.machine.state.notes.get(id)?.origin?.imported ?? {}
  expect([rev, splice(page, changes ?? [page.length])]).toEqual([1, edited])
})

test('writes to a long note take effect in the order of their arrival, also the quick ones', async () => {
  const { desk, id, text } = await typedInto()
  const put = (text: string) => desk.writes.putText(id, { baseRev: null, body: page + text }, now)
  const isTrashed = () =>
    desk.documents.get(id)?.pending.commands.some(({ kind }) => kind === 'note.trash')
  const writes = [put('one'), put('one two')]
  await finish(desk)
  writes.push(put('one two three'), desk.writes.editMetadata(id, { kind: 'trash' }, now))
  await finish(desk)
  expect([text().slice(page.length), isTrashed()]).toEqual(['one two', false])
  await finish(desk)
  await Promise.all(writes)
  expect([text().slice(page.length), isTrashed()]).toEqual(['one two three', true])
})

test('a note purged elsewhere while a thread compares its text is not written to', async () => {
  const { desk, log, id } = await typedInto()
  const other = await Desk.open('2', undefined, log)
  const putting = desk.writes.putText(id, { baseRev: null, body: edited }, now)
  value(await other.writes.editMetadata(id, { kind: 'purge' }, now))
  await other.commit(log)
  await desk.learn(log)
  await finish(desk)
  expect(await putting).toMatchObject({ ok: false, error: { kind: 'not-found' } })
})

test('a write whose thread returns after the device has closed is not reported as saved', async () => {
  const house = new Household()
  onTestFinished(() => house.close())
  let whileWorking = async (): Promise<void> => undefined
  const run: Offload['run'] = async (work, ...args) => {
    if (Object.is(work, rebaseEdit)) await whileWorking()
    return work(...args)
  }
  const device = await house.start('Laptop', undefined, {
    offload: { ...noOffload, lengthMin: 60_000, run },
  })
  const { id } = applied(await device.notes.create({ body: page }, wait))
  whileWorking = () => house.stop(device)
  const put = await device.notes.putText(id, { baseRev: null, body: edited }, now)
  expect(put).toMatchObject({ ok: false, error: { kind: 'stopped' } })
})
