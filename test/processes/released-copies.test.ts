/** A copied data folder in a group with release 0.6.0, which removes the id without saying why. */
import { cpSync } from 'node:fs'
import { expect, test } from 'vitest'
import { create, edit, get, join, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { atOnce } from '../support/meetings.ts'
import { releaseOrSkip } from '../support/releases.ts'

const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')

test.for([[['Desk']], [['Desk', 'NAS']]])(
  'with %j of 0.6.0, the id is removed as by a user, and both machines come back with their edits',
  async ([names], context) => {
    const program = await releaseOrSkip(context, '8b723e2')
    const programs = Object.fromEntries(names.map((name) => [name, program]))
    const group = await startGroup([...names, 'Laptop'], undefined, programs)
    const desk = group.device(0)
    const old = group.device(names.length)
    const daily = new HeadlessDevice('Laptop', `${old.dataDir}-copy`)
    context.onTestFinished(async () => {
      await daily.end('SIGKILL')
      await group.close()
    })
    const others = group.devices.filter((each) => each !== old)
    const id = await create(old, { body: 'milk\n\nbread\n' })
    await old.end('SIGTERM')
    cpSync(old.dataDir, daily.dataDir, { recursive: true })
    await daily.start()
    await edit(daily, id, (text) => text.replace('milk', 'oat milk'))
    await settled(...others, daily)
    for (const other of others) await other.end('SIGTERM')
    await edit(daily, id, (text) => text.replace('bread', 'rye bread'), atOnce)
    await daily.end('SIGTERM')

    for (const other of others) await other.start()
    await old.start()
    await until('the old laptop to be refused', async () => (await statusOf(old)).copy === 'older')
    await until('the desk to give up the id', async () => {
      const { members, sentence } = await statusOf(desk)
      return members.some(({ removed }) => removed) || sentence.includes('older copy')
    })
    await daily.start()
    await until(
      'the new one to be told',
      async () => (await statusOf(daily)).device.role === 'removed',
    )
    expect((await statusOf(daily)).copy).toBeUndefined()
    expect((await daily.call('POST', '/v1/notes', { body: 'eggs' })).status).toBe(410)

    await join(desk, daily)
    await join(desk, old)
    for (const device of [desk, daily, old]) {
      await until(`${device.name} to have all edits`, async () => {
        return (await get(device, `/v1/notes/${id}`)).body === 'oat milk\n\nrye bread\n'
      })
    }
    expect(old.deviceId).not.toBe(daily.deviceId)
  },
)
