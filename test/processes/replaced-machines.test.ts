/** Real devices whose laptop is replaced, whose partner dies, or whose disk is too small; with the previous release in each role. */
import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { expect, onTestFinished, type TestContext, test } from 'vitest'
import { create, get, join, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { atOnce, hasNoLeader } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { cannotMount, mountPrivateDisk } from '../support/small-disks.ts'

const nobody = 'nobody'
const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')

/** `released` names the one that runs the previous release. */
async function machines(context: TestContext, released: string) {
  const program = released === nobody ? undefined : await releaseOrSkip(context, previousRelease)
  const folder = mkdtempSync(joinPath(tmpdir(), 'quire-replaced-'))
  const all: HeadlessDevice[] = []
  onTestFinished(async () => {
    await Promise.all(all.map((device) => device.end('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  })
  const start = (name: string, device = new HeadlessDevice(name, joinPath(folder, name))) => {
    all.push(device)
    return device.use(name === released ? program : undefined).start()
  }
  return { folder, start }
}

async function enterCode(typist: HeadlessDevice, shower: HeadlessDevice, more = {}) {
  const { code, address } = await send(shower, 'POST', '/v1/pairing')
  return typist.call('POST', '/v1/devices', { code, address, ...more })
}

function shows(device: HeadlessDevice, id: string): Promise<void> {
  return until(`a note on ${device.name}`, async () => {
    return (await device.call('GET', `/v1/notes/${id}`)).status === 200
  })
}

function says(device: HeadlessDevice, words: string): Promise<void> {
  return until(`${device.name} to say “${words}”`, async () =>
    (await statusOf(device)).sentence.includes(words),
  )
}

test.for([nobody, 'Work', 'Home', 'Laptop'])(
  '[E35] the laptop is replaced while Home is off, and %s runs the previous release',
  async (released, context) => {
    const { start } = await machines(context, released)
    const [work, old, home, laptop] = await Promise.all(
      ['Work', 'Old', 'Home', 'Laptop'].map((name) => start(name)),
    )
    await join(work, old)
    await join(work, home)
    await settled(work, old, home)
    await home.end('SIGKILL')
    await join(work, laptop)
    await until(
      'the old laptop to be removed',
      async () => {
        return (await work.call('DELETE', `/v1/devices/${old.deviceId}`)).status < 300
      },
      30_000,
    )
    await old.end('SIGKILL')
    const minutes = await create(work, { body: 'Minutes\n' })
    await settled(work, laptop)
    await work.end('SIGTERM')
    await home.start()
    const recipe = await create(home, { body: 'Cake\n' }, atOnce)
    await hasNoLeader(laptop)
    const ids = [home.deviceId, laptop.deviceId]
    await says(laptop, 'Home hasn’t met this device yet')
    await says(home, 'An unknown device is trying to connect')

    const [typist, shower] = released === 'Work' ? [home, laptop] : [laptop, home]
    expect((await enterCode(typist, shower)).status).toBe(201)
    await home.end('SIGKILL')
    await home.start()
    await shows(home, minutes)
    await shows(laptop, recipe)
    expect([home.deviceId, laptop.deviceId]).toEqual(ids)
    await home.end('SIGKILL')
    await work.start()
    await shows(work, recipe)
  },
)

test.for([nobody, 'Dead', 'Successor', 'Laptop'])(
  '[E37] a successor’s code is typed before the recovery, and %s runs the previous release',
  async (released, context) => {
    const { start } = await machines(context, released)
    const [dead, laptop, successor] = await Promise.all(
      ['Dead', 'Laptop', 'Successor'].map((name) => start(name)),
    )
    await join(dead, laptop)
    const plan = await create(dead, { body: 'Plan\n' })
    await settled(dead, laptop)
    await dead.end('SIGKILL')
    await hasNoLeader(laptop)
    const own = await create(successor, { body: 'Setup\n' })
    const queued = await enterCode(laptop, successor, { notes: 'bring', queue: true })
    expect(queued.status).toBe(202)
    await successor.end('SIGKILL')
    await send(laptop, 'POST', '/v1/recover', { confirm: 'Laptop' })
    await laptop.end('SIGKILL')
    await Promise.all([laptop.start(), successor.start()])
    await until('the addition', () => successor.deviceId === queued.body.deviceId)
    await shows(successor, plan)
    await shows(laptop, own)
    for (const device of [laptop, successor]) {
      await until(
        `no notice on ${device.name}`,
        async () => !(await statusOf(device)).queuedAdditions,
      )
    }
  },
)

test.for([nobody, 'Desktop'])(
  '[E36] the group’s texts do not fit on a new device, and %s runs the previous release',
  async (released, context) => {
    const { folder, start } = await machines(context, released)
    mkdirSync(joinPath(folder, 'small'))
    const disk = await mountPrivateDisk(joinPath(folder, 'small'), 4e6)
    if (disk === null) return context.skip(cannotMount)
    onTestFinished(() => disk.close())
    const desktop = await start('Desktop')
    const pi = await start(
      'Pi',
      new HeadlessDevice('Pi', joinPath(disk.folder, 'Pi'), [], disk.host),
    )
    const own = await create(pi, { body: 'Sensors\n' })
    const before = pi.deviceId
    // First only the log would fit, and then not even that.
    for (const notes of [4, 6]) {
      for (let left = notes; left > 0; left--)
        await create(desktop, { body: randomBytes(200_000).toString('hex').replace(/0/g, ' ') })
      const refused = await enterCode(desktop, pi, { notes: 'bring' })
      expect(refused.status).toBe(409)
      expect(refused.body.detail).toContain('its disk has no room')
      expect(existsSync(joinPath(pi.dataDir, 'joining/invitation.json'))).toBe(false)
      await until('an edit', async () => {
        return (await pi.call('POST', '/v1/notes', { body: 'More\n' })).status === 201
      })
      await until('the result', async () => (await get(pi, '/v1/pairing')).state === 'failed')
      await pi.end('SIGKILL')
      await pi.start()
      expect(pi.deviceId).toBe(before)
      expect((await get(pi, `/v1/notes/${own}`)).body).toBe('Sensors\n')
      expect((await statusOf(desktop)).members.filter(({ removed }) => !removed)).toHaveLength(1)
    }
  },
)
