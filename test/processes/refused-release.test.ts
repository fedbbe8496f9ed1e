/** A device of the newest release that is refused, beside this build: in a group, and in each direction of pairing [N19]. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { redialMsMax } from '../../src-main/network/transport/limits.ts'
import { create, edit, get, join, send, settled, versionsOf } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { refusedRelease, releaseOrSkip } from '../support/releases.ts'

let folder = ''
let devices: HeadlessDevice[] = []
beforeEach(() => {
  folder = mkdtempSync(joinPath(tmpdir(), 'quire-refused-'))
})
afterEach(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  devices = []
  rmSync(folder, { recursive: true, force: true })
})

function start(name: string, program?: string) {
  const device = new HeadlessDevice(name, joinPath(folder, name)).use(program)
  devices.push(device)
  return device.start()
}

async function update(device: HeadlessDevice): Promise<void> {
  await device.end('SIGTERM')
  await device.use().start()
}

const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 100 })
const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')
const sentenceOf = async (device: HeadlessDevice) => (await statusOf(device)).sentence

async function textsOf(device: HeadlessDevice): Promise<string[]> {
  const { notes } = await get(device, '/v1/notes')
  const whole = await Promise.all(notes.map(({ id }) => get(device, `/v1/notes/${id}`)))
  return whole.map(({ draft, body }) => draft ?? body).sort()
}

async function namesOn(device: HeadlessDevice): Promise<string[]> {
  const { members } = await statusOf(device)
  return members.flatMap(({ name, removed }) => (removed ? [] : name)).sort()
}

/** How often Activity says that another device has come or gone. */
async function countLinkEvents(device: HeadlessDevice): Promise<number> {
  const { events } = await get(device, '/v1/activity')
  const links = events.filter(({ kind }) => kind === 'online' || kind === 'offline')
  return links.reduce((sum, { count }) => sum + (count ?? 1), 0)
}

async function statusCommand({ dataDir }: HeadlessDevice): Promise<string> {
  const command = joinPath(import.meta.dirname, '../../dist/quire.cjs')
  const args = [command, '--data-dir', dataDir, 'status']
  return (await promisify(execFile)(process.execPath, args)).stdout
}

const updateDesktop = 'Update Quire on Desktop to sync with it again.'

test('the device that costs the majority is refused, goes on editing, and arrives whole after its update', async (context) => {
  const program = await releaseOrSkip(context, refusedRelease)
  const [laptop, desktop] = await Promise.all([start('Laptop', program), start('Desktop', program)])
  await join(laptop, desktop)
  const list = await create(laptop, { body: 'Shopping\n\n- milk\n- tea\n- bread\n' })
  await settled(laptop, desktop)
  const { deviceId } = desktop

  await update(laptop)
  await soon(() => sentenceOf(laptop)).toBe(`${updateDesktop} Your edits are saved here.`)
  const { members } = await statusOf(laptop)
  expect(members.find(({ id }) => id === deviceId)).toMatchObject({ needsUpdate: true })
  expect((await get(laptop, '/v1/doctor')).findings).toContainEqual(
    expect.objectContaining({ detail: expect.stringContaining('Update Quire on Desktop.') }),
  )
  expect(await statusCommand(laptop)).toContain(updateDesktop)

  await edit(laptop, list, (text) => text.replace('milk', 'oat milk'), '?wait=0')
  await edit(desktop, list, (text) => text.replace('bread', 'rye bread'), '?wait=0')
  await edit(desktop, list, (text) => `${text}- eggs\n`, '?wait=0')
  const photo = Buffer.alloc(5_000, 'photo')
  const put = await desktop.call('PUT', '/v1/files/cake.png', undefined, { body: photo })
  expect(put.status).toBe(202)
  const cake = `Cake\n\n![](${put.body.path})\n`
  await create(desktop, { body: cake }, '?wait=0')

  const countBoth = () => Promise.all([laptop, desktop].map(countLinkEvents))
  await soon(() => countLinkEvents(laptop)).toBe(2) // It came, and is gone.
  const counts = await countBoth()
  // Each would have dialed the other several times by then.
  await wait(3 * redialMsMax)
  expect(await countBoth()).toEqual(counts)
  expect(await statusOf(desktop)).toMatchObject({ trouble: null, device: { id: deviceId } })
  expect(await textsOf(laptop)).toEqual(['Shopping\n\n- oat milk\n- tea\n- bread\n'])

  await desktop.end('SIGKILL')
  await update(laptop)
  expect(await sentenceOf(laptop)).toContain(updateDesktop)

  await desktop.use().start()
  await settled(laptop, desktop)
  expect(desktop.deviceId).toBe(deviceId)
  for (const device of [laptop, desktop]) {
    await soon(() => textsOf(device)).toEqual([
      cake,
      'Shopping\n\n- oat milk\n- tea\n- rye bread\n- eggs\n',
    ])
  }
  await soon(() => laptop.bytes(`/v1/files/${put.body.path}`).catch(String)).toEqual(photo)
  expect(await versionsOf(laptop, list)).toEqual(await versionsOf(desktop, list))
  await soon(() => sentenceOf(laptop)).toBe('All notes are on both devices.')
  await desktop.end('SIGTERM')
  await soon(() => sentenceOf(laptop)).toMatch(/^Desktop is offline\./)
})

test('three devices are updated one at a time, with edits on each at every stage', async (context) => {
  const program = await releaseOrSkip(context, refusedRelease)
  const all = await Promise.all(['Laptop', 'NAS', 'Desktop'].map((name) => start(name, program)))
  const [laptop, nas, desktop] = all
  await join(laptop, nas)
  await join(laptop, desktop)
  const headings = all.map(({ name }) => `## ${name}\n\nstart`)
  const diary = await create(laptop, { body: `Diary\n\n${headings.join('\n\n')}\n` })
  await settled(...all)
  // A write replaces the whole text, so each waits for the last one of the devices that it syncs with.
  const writeOn = async (word: string, ...connected: HeadlessDevice[]) => {
    for (const device of connected) {
      const line = new RegExp(`## ${device.name}\n\n.*`)
      await edit(device, diary, (text) => text.replace(line, `$& ${word}`), '?wait=0')
      for (const each of connected)
        await soon(async () => (await textsOf(each))[0].match(line)[0]).toContain(word)
    }
  }

  await update(laptop)
  await soon(() => sentenceOf(laptop)).toMatch(/^Update Quire on Desktop and NAS to sync with them/)
  await writeOn('one', laptop)
  await writeOn('one', nas, desktop)
  await update(nas)
  for (const device of [laptop, nas])
    await soon(() => sentenceOf(device)).toBe(`${updateDesktop} All notes are safe (2 of 3).`)
  await writeOn('two', laptop, nas)
  await writeOn('two', desktop)
  await update(desktop)
  await settled(...all)
  const expected = `Diary\n\n${headings.map((each) => `${each} one two`).join('\n\n')}\n`
  for (const device of all) {
    await soon(() => textsOf(device)).toEqual([expected])
    await soon(() => sentenceOf(device)).toBe('All notes are on all 3 devices.')
  }
})

const updateFirst = expect.stringContaining('Update Quire on Old first')

test.for([
  { host: 'New', shows: 'Old' },
  { host: 'New', shows: 'New' },
  { host: 'Old', shows: 'Old' },
  { host: 'Old', shows: 'New' },
])(
  'a pairing in which $host adds the other, and $shows shows the code, changes neither',
  async ({ host, shows }, context) => {
    const program = await releaseOrSkip(context, refusedRelease)
    const both = await Promise.all([start('Old', program), start('New')])
    const [old, current] = both
    const ids = both.map(({ deviceId }) => deviceId)
    for (const device of both) await create(device, { body: `Written on ${device.name}\n` })
    const [showing, typing] = shows === 'Old' ? both : both.toReversed()
    const path = shows === host ? '/v1/pairing/host' : '/v1/pairing'
    const { code, address } = await send(showing, 'POST', path)

    const typed = await typing.call('POST', '/v1/devices', { code, address, notes: 'bring' })
    expect(typed).toMatchObject({ status: 409, body: { detail: updateFirst } })
    if (showing === current)
      await soon(() => get(current, '/v1/pairing')).toMatchObject({ detail: updateFirst })
    for (const device of both) {
      await soon(() => namesOn(device)).toEqual([device.name])
      await create(device, { body: `Later on ${device.name}\n` })
    }
    expect(both.map(({ deviceId }) => deviceId)).toEqual(ids)

    await update(old)
    await (host === 'Old' ? join(old, current) : join(current, old))
    await settled(old, current)
    await soon(() => textsOf(old)).toEqual([
      'Later on New\n',
      'Later on Old\n',
      'Written on New\n',
      'Written on Old\n',
    ])
  },
)

test('an addition that an old host has queued ends when the two connect, and is taken back', async (context) => {
  const program = await releaseOrSkip(context, refusedRelease)
  const [old, work, current] = await Promise.all([
    start('Old', program),
    start('Work', program),
    start('New'),
  ])
  await join(old, work)
  await settled(old, work)
  await create(current, { body: 'Cake\n' })
  await work.end('SIGTERM')
  await until('no leader', async () => (await statusOf(old)).cluster.leaderId === null)
  const { code, address } = await send(current, 'POST', '/v1/pairing')
  await send(old, 'POST', '/v1/devices', { code, address, notes: 'bring', queue: true })

  await work.start()
  await soon(() => get(current, '/v1/pairing')).toMatchObject({
    state: 'failed',
    detail: updateFirst,
  })
  await soon(() => namesOn(old)).toEqual(['Old', 'Work'])
  expect(await namesOn(current)).toEqual(['New'])
  await create(current, { body: 'Icing\n' })
  expect(await textsOf(current)).toEqual(['Cake\n', 'Icing\n'])
})
