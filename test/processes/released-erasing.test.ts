/** [ER2] The previous release was away while the others erased, and gets a snapshot from a device that has no older log. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { quire } from '../entry/cli/support.ts'
import { create, edit, get, observe, send, settled } from '../features/upgrade/observe.ts'
import { type HeadlessDevice, leaderOf, startGroup, until } from '../support/headless-device.ts'
import { atOnce } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

function logOf({ dataDir }: HeadlessDevice): Buffer {
  const filesIn = (dir: string) =>
    readdirSync(join(dataDir, dir)).map((name) => readFileSync(join(dataDir, dir, name)))
  return Buffer.concat(['wal', 'snap'].flatMap(filesIn))
}

test('the previous release catches up with all versions, and merges what it wrote meanwhile', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const group = await startGroup(['Laptop', 'Desktop', 'Old'], undefined, { Old: program })
  context.onTestFinished(group.close)
  const [laptop, desktop, old] = group.devices
  const plan = await create(laptop, { body: 'Plan\n\nPack.\n\nEnd.\n' })
  const slip = await create(laptop, { body: 'The password is xyzzy.' })
  await settled(...group.devices)
  for (const device of [laptop, desktop]) await device.end('SIGTERM')
  await send(old, 'POST', `/v1/notes/${plan}/append${atOnce}`, { text: 'From afar.' })
  await old.end('SIGTERM')

  await Promise.all([laptop.start(), desktop.start()])
  await leaderOf([laptop, desktop])
  for (const line of ['Book.', 'Leave.'])
    await edit(laptop, plan, (text) => text.replace('Pack.', `${line}\nPack.`))
  await send(laptop, 'DELETE', `/v1/notes/${slip}?purge=true`)
  for (const device of [desktop, laptop]) {
    await until('the deletion', async () => (await get(device, '/v1/deleted-data')).isDue)
    await send(device, 'POST', '/v1/deleted-data/erase')
    await device.end('SIGTERM')
    expect(logOf(device).includes('xyzzy')).toBe(false)
  }

  await Promise.all(group.devices.map((device) => device.start()))
  await settled(...group.devices)
  const notes = await observe(laptop)
  await until('the history', async () => {
    expect(await observe(old)).toEqual(notes)
    return true
  })
  expect(notes).toHaveLength(1)
  expect(readdirSync(join(old.dataDir, 'snap'))).not.toEqual([])
  expect((await get(old, `/v1/notes/${plan}`)).body).toMatch(
    /^Plan\n\nBook.\nLeave.\nPack.\n\nEnd.\n+From afar.\n?$/,
  )
  expect((await get(old, `/v1/notes/${plan}/history`)).versions).toHaveLength(4)
})

test('the previous release applies the erasing of a former name, with the same digest', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const group = await startGroup(['Laptop', 'Desktop', 'Old'], undefined, { Old: program })
  context.onTestFinished(group.close)
  const [laptop, , old] = group.devices
  const id = await create(laptop, { title: 'xyzzy', body: 'Call them.\n' })
  await send(laptop, 'POST', `/v1/notes/${id}/rename`, { name: 'Bank' })
  await settled(...group.devices)
  await send(laptop, 'DELETE', `/v1/notes/${id}/history?before=1`)
  await settled(...group.devices)
  await until('equal digests', async () => {
    const statuses = await Promise.all(group.devices.map((device) => get(device, '/v1/status')))
    const digests = statuses.map(({ diagnostics }) => diagnostics.stateHash)
    const isLatest = digests.every(({ index }) => index === statuses[0].cluster.appliedIndex)
    return isLatest && new Set(digests.map(({ hash }) => hash)).size === 1
  })
  for (const device of [laptop, old]) {
    expect((await get(device, `/v1/notes/${id}/history`)).versions).toMatchObject([{ rev: 2 }])
    expect(await get(device, `/v1/notes/${id}`)).toMatchObject({
      title: 'Bank',
      body: 'Call them.\n',
    })
    await send(device, 'POST', '/v1/deleted-data/erase')
    const files = readdirSync(device.dataDir, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
    expect(files.filter((path) => readFileSync(path).includes('xyzzy'))).toEqual([])
  }
  const folder = mkdtempSync(join(tmpdir(), 'quire-export-'))
  context.onTestFinished(() => rmSync(folder, { recursive: true }))
  expect((await quire(['export', folder, '--data-dir', laptop.dataDir])).code).toBe(0)
  const manifest = readFileSync(join(folder, 'quire.json'), 'utf8')
  expect(manifest).toContain('Bank')
  expect(manifest).not.toContain('xyzzy')
})
