import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { sealPauseMs } from '../../../../src-main/core/notes/carrying/seal-times.ts'
import { diskRetryMs } from '../../../../src-main/core/notes/documents/disk-retry.ts'
import type { HostDisk } from '../../../../src-main/storage/disk/disk.ts'
import { replacing } from '../../../../src-shared/notes/replicated/splice.ts'
import { Desk, turns } from '../../../app/support/desk.ts'
import { applied, Household, value, wait } from '../../../app/support/devices.ts'
import { type Fault, LyingDisk } from '../../../support/lying-disk.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function withOpenNote(): Promise<{ disk: LyingDisk; device: Device; id: string }> {
  const disk: LyingDisk & HostDisk = Object.assign(new LyingDisk(), {
    close: async () => undefined,
  })
  const device = await house.start('Laptop', undefined, { disk })
  const { id } = applied(await device.notes.create({ body: '' }, wait))
  return { disk, device, id }
}

/** Types one letter into the empty note; tells whether there is an answer yet. */
async function typing(device: Device, id: string) {
  const { version } = value(await device.windows.open(id, 'w'))
  const state = { hasResponded: false }
  const response = device.windows.push(
    { id, version, steps: [{ author: 'w', changes: [[0, 'x']] }] },
    'w',
  )
  const done = response.then((response) => {
    state.hasResponded = true
    return response
  })
  return { state, done }
}

test('a push is acknowledged only once its steps are on disk', async () => {
  const { disk, device, id } = await withOpenNote()
  let free: (fault: Fault | null) => void = () => undefined
  const held = new Promise<Fault | null>((resolve) => {
    free = resolve
  })
  disk.fault = ({ verb, name }) => (verb === 'sync' && name.startsWith('outbox/') ? held : null)
  const { state, done } = await typing(device, id)
  await turns()
  expect(state.hasResponded).toBe(false)
  disk.fault = () => null
  free(null)
  expect((await done).ok).toBe(true)
})

test('a push is not acknowledged until a full disk has space again', async () => {
  const { disk, device, id } = await withOpenNote()
  disk.capacity = 0
  const { state, done } = await typing(device, id)
  await turns()
  expect(state.hasResponded).toBe(false)
  disk.capacity = Number.POSITIVE_INFINITY
  expect((await done).ok).toBe(true)
})

test('a push that can never be written is rejected, so the window keeps its steps', async () => {
  const { disk, device, id } = await withOpenNote()
  disk.fault = ({ verb, name }) =>
    verb === 'sync' && name.startsWith('outbox/') ? { kind: 'fail', failure: 'broken' } : null
  const { done } = await typing(device, id)
  expect(await done).toMatchObject({ ok: false, error: { kind: 'stopped' } })
})

test('closing the proposer on a full disk acknowledges no pending push', async () => {
  const desk = await Desk.open('1')
  const note = { title: null, body: '', tags: [], fields: {}, origin: null }
  const { id } = value(await desk.writes.create(note, { ms: 0 }))
  desk.disk.capacity = 0
  const version = desk.documents.openFor(id, 'w')?.version ?? 0
  const steps = [{ author: 'w', changes: [[0, 'x']] as never }]
  value(desk.documents.push({ id, version, steps }, 'w'))
  const durability = desk.documents.whenDurable(id).then(
    () => 'yes',
    ({ name }: Error) => name,
  )
  desk.clock.advance(diskRetryMs)
  desk.proposer.tick()
  await turns()
  desk.proposer.stop()
  expect(await durability).toBe('Stopped')
})

test('each step of a burst is durable before the burst ends, and is proposed with it', async () => {
  const desk = await Desk.open('1')
  const note = { title: null, body: '', tags: [], fields: {}, origin: null }
  const { id } = value(await desk.writes.create(note, { ms: 0 }))
  let version = desk.documents.openFor(id, 'w')?.version ?? 0
  for (const [at, letter] of [...'abc'].entries()) {
    const steps = [{ author: 'w', changes: replacing(at, at, at, letter) }]
    version = value(desk.documents.push({ id, version, steps }, 'w')).version
    await desk.documents.whenDurable(id)
    const again = await Desk.open(
      '1',
      desk.disk.crash(() => false),
    )
    expect(again.documents.get(id)?.text).toBe(desk.documents.get(id)?.text)
  }
})

test('a repeated write that is still uncommitted is reported as saved, not applied', async () => {
  const [laptop, desktop] = (await house.group('Laptop', 'Desktop')) as [Device, Device]
  const { id } = applied(await laptop.notes.create({ body: 'old' }, wait))
  await house.stop(desktop)
  const put = async () =>
    value(await laptop.notes.putText(id, { body: 'new', baseRev: null }, { ms: 0 }))
  expect([(await put()).state, (await put()).state]).toEqual(['saved', 'saved'])
})

test('the user counts as typing from a push until a pause, and not for a script’s write', async () => {
  const { documents, writes, clock } = await Desk.open('1')
  const note = { title: null, body: '', tags: [], fields: {}, origin: null }
  const { id } = value(await writes.create(note, { ms: 0 }))
  const version = documents.openFor(id, 'w')?.version ?? 0
  expect(documents.isUserTyping).toBe(false)
  value(documents.push({ id, version, steps: [{ author: 'w', changes: [[0, 'x']] }] }, 'w'))
  clock.advance(sealPauseMs - 1)
  expect(documents.isUserTyping).toBe(true)
  clock.advance(1)
  expect(documents.isUserTyping).toBe(false)
})
