/** A copied data folder in a group with the previous release. */
import { cpSync } from 'node:fs'
import { expect, test } from 'vitest'
import { create, edit, get, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { atOnce } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')

test.for([[['Desk']], [['Desk', 'NAS']]])(
  'with %j of the previous release, both machines are told why they are out, and come back with their edits',
  async ([names], context) => {
    const program = await releaseOrSkip(context, previousRelease)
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
    await until('the desk to know', async () =>
      (await statusOf(desk)).members.some(({ isCopied }) => isCopied),
    )
    await daily.start()
    await until('the new one to be told', async () => (await statusOf(daily)).copy === 'current')
    await edit(daily, id, (text) => `${text}eggs\n`, atOnce)

    for (const joiner of [daily, old]) {
      const { code, address } = await send(joiner, 'POST', '/v1/pairing')
      // A desk without a majority first has to recover.
      const request = { code, address, notes: 'bring', recover: true }
      const { deviceId } = await send(desk, 'POST', '/v1/devices', request)
      await until('the new id', () => joiner.deviceId === deviceId)
    }
    for (const device of [desk, daily, old]) {
      await until(`${device.name} to have all edits`, async () => {
        return (await get(device, `/v1/notes/${id}`)).body === 'oat milk\n\nrye bread\neggs\n'
      })
    }
    expect(old.deviceId).not.toBe(daily.deviceId)
  },
)
