/** A device reports ready before it has read its log. It must exit cleanly if it is stopped then, or finds the log damaged. */
import { existsSync, mkdtempSync, readdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { HeadlessDevice } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-list-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function used(name: string): Promise<HeadlessDevice> {
  const device = await new HeadlessDevice(name, join(folder, name)).start()
  const created = await device.call('POST', '/v1/notes', { body: 'some words' })
  expect(created.status).toBe(201)
  expect(await device.end('SIGTERM')).toBe(0)
  return device
}

test('a device asked to stop right after it is ready shuts down cleanly', async () => {
  const device = await used('hurried')
  await device.start()
  expect(await device.end('SIGTERM')).toBe(0)
  await device.start()
  const { body } = await device.call<{ notes: { title: string }[] }>('GET', '/v1/notes')
  expect(body.notes).toMatchObject([{ title: 'some words' }])
  expect(await device.end('SIGTERM')).toBe(0)
})

test('a device with a damaged log reports it and exits, though it may be ready already', async () => {
  const device = await used('damaged')
  for (const name of readdirSync(join(device.dataDir, 'wal'))) {
    truncateSync(join(device.dataDir, 'wal', name), 0)
    writeFileSync(join(device.dataDir, 'wal', name), 'no log at all '.repeat(100))
  }
  // It may be ready before it knows.
  await device.start().catch(() => undefined)
  await expect.poll(() => device.errors, { timeout: 60_000 }).not.toBe('')
  expect(await device.end('SIGCONT')).toBe(1)
  expect(device.errors).toContain('wal')
  expect(existsSync(join(device.dataDir, 'api.json'))).toBe(false)
})
