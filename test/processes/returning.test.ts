/** The last release knows one ancestor, so its host names the one that it needs. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { expect, test } from 'vitest'
import { create, edit, get, join, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { releaseOrSkip } from '../support/releases.ts'

async function recoverWithout(device: HeadlessDevice, lost: HeadlessDevice): Promise<void> {
  await lost.end('SIGKILL')
  await until('it may recover', async () => (await get(device, '/v1/recover')).allowed)
  await send(device, 'POST', '/v1/recover', { confirm: device.name })
}

test('8b723e2 returns to an updated device that has recovered twice under it, and undoes nothing', async (context) => {
  const program = await releaseOrSkip(context, '8b723e2')
  const group = await startGroup(['Desk', 'Laptop'], undefined, { Desk: program, Laptop: program })
  const folder = mkdtempSync(joinPath(tmpdir(), 'quire-returning-'))
  const spare = new HeadlessDevice('Spare', folder).use(program)
  context.onTestFinished(async () => {
    await Promise.all([group.close(), spare.end('SIGKILL')])
    rmSync(folder, { recursive: true, force: true })
  })
  const [desk, laptop] = group.devices
  const bill = await create(desk, { body: 'Bill', tags: ['unpaid'], pinned: true })
  const secret = await create(desk, { body: 'Secret' })
  await Promise.all([settled(desk, laptop), spare.start()])
  await recoverWithout(desk, laptop)
  await send(desk, 'PATCH', `/v1/notes/${bill}`, { tags: [], pinned: false })
  await send(desk, 'DELETE', `/v1/notes/${secret}?purge=true`)
  await join(desk, spare)
  await settled(desk, spare)
  await recoverWithout(desk, spare)
  const parent = () =>
    JSON.parse(readFileSync(joinPath(desk.dataDir, 'identity/parent.json'), 'utf8'))
  expect(parent().version).toBe(1)

  await desk.end('SIGTERM')
  await Promise.all([desk.use().start(), laptop.start()])
  await get(desk, '/v1/status') // it answers once the notes are open
  expect(parent()).toMatchObject({ version: 2, earlier: [{}] })
  await edit(laptop, bill, (text) => `${text} for May`, '?wait=0')
  await join(desk, laptop)
  await settled(desk, laptop)
  const { notes } = await get(desk, '/v1/notes')
  expect(notes).toMatchObject([{ id: bill, tags: [], pinned: false }])
  expect((await get(desk, `/v1/notes/${bill}`)).body).toBe('Bill for May')
})
