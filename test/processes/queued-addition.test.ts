/** A desktop at work that runs the previous release, a desktop at home, and a laptop that travels between them. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { create, edit, get, join, send, settled, versionsOf } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { hasFile } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

let folder = ''
let devices: HeadlessDevice[] = []
afterEach(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  rmSync(folder, { recursive: true, force: true })
})

const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')

function shows(device: HeadlessDevice, id: string, text: string) {
  return until(`${device.name} to show ${text}`, async () => {
    const { body } = await device.call('GET', `/v1/notes/${id}`)
    return (body.draft ?? body.body) === text
  })
}

async function putFile(device: HeadlessDevice, name: string, body: Buffer): Promise<void> {
  const headers = { authorization: `Bearer ${device.apiFile().token}` }
  const put = await device.call('PUT', `/v1/files/${name}`, undefined, { headers, body })
  expect(put.status).toBe(201)
}

test.for(['Laptop', 'Work'])(
  'the desktop at home is added while it is off, and finishes when it meets %s alone',
  async (met, context) => {
    const program = await releaseOrSkip(context, previousRelease)
    folder = mkdtempSync(joinPath(tmpdir(), 'quire-queued-'))
    devices = ['Work', 'Laptop', 'Home'].map(
      (name) => new HeadlessDevice(name, joinPath(folder, name)),
    )
    const [work, laptop, home] = devices
    await Promise.all([work.use(program).start(), laptop.start(), home.start()])
    await join(work, laptop)
    await settled(work, laptop)
    const plan = await create(work, { body: 'Plan\n' })
    const photo = Buffer.alloc(5_000, 'photo')
    await putFile(home, 'cake.png', photo)
    const recipe = await create(home, { body: 'Cake\n', tags: ['baking'] })
    await edit(home, recipe, (text) => `${text}![](cake.png)\n`)
    await shows(laptop, plan, 'Plan\n')
    await work.end('SIGTERM')
    await until('no leader', async () => (await statusOf(laptop)).cluster.leaderId === null)

    const { code, address } = await send(home, 'POST', '/v1/pairing')
    const request = { code, address, notes: 'bring', queue: true }
    const queued = await laptop.call('POST', '/v1/devices', request)
    expect(queued).toMatchObject({ status: 202, body: { queued: true } })
    const { deviceId: id } = queued.body
    expect(await get(home, '/v1/pairing')).toMatchObject({ state: 'queued' })
    expect((await statusOf(home)).queuedAdditions).toMatchObject([{ id, name: 'Laptop' }])
    expect((await statusOf(laptop)).queuedAdditions).toMatchObject([{ id, state: 'waiting' }])
    expect((await home.call('GET', `/v1/notes/${plan}`)).status).toBe(404)
    await home.end('SIGKILL')

    await work.start()
    await until('the commit on both', async () => {
      const [there, here] = await Promise.all([statusOf(work), statusOf(laptop)])
      const isAdded = here.queuedAdditions[0].state === 'added'
      return isAdded && there.cluster.appliedIndex >= here.cluster.appliedIndex
    })
    const [near, away] = met === 'Laptop' ? [laptop, work] : [work, laptop]
    await away.end('SIGTERM')
    await until('no leader', async () => (await statusOf(near)).cluster.leaderId === null)

    await home.start()
    await until('the desktop to be a member', async () => (await statusOf(home)).device.id === id)
    expect((await statusOf(home)).cluster.leaderId).toBe(null)
    await shows(home, plan, 'Plan\n')
    await edit(home, plan, (text) => `${text}from home\n`, '?wait=0')
    await shows(near, plan, 'Plan\nfrom home\n')
    await shows(near, recipe, 'Cake\n![](cake.png)\n')
    await hasFile(near, 'cake.png', photo)
    await home.end('SIGTERM')

    await away.start()
    await until('the edits to be committed', async () => {
      const { body } = await away.call('GET', `/v1/notes/${recipe}`)
      return body.body === 'Cake\n![](cake.png)\n' && body.tags.includes('baking')
    })
    await shows(away, plan, 'Plan\nfrom home\n')
    await hasFile(away, 'cake.png', photo)
    expect((await versionsOf(away, recipe)).length).toBeGreaterThanOrEqual(2)
  },
)
