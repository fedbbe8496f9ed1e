/** A headless device that runs on the desktop app's data directory. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { openDevice } from '../../src-main/app/device/open-device.ts'
import { exitCodes } from '../../src-main/entry/cli/command.ts'
import { addFromTerminal } from '../../src-main/entry/serve/inbox.ts'
import { quire } from '../entry/cli/support.ts'
import { HeadlessDevice } from '../support/headless-device.ts'

let folder: string
let device: HeadlessDevice
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quire-desktop-notes-'))
  device = new HeadlessDevice('Laptop', join(folder, 'data'))
})
afterEach(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

async function titles(): Promise<readonly string[]> {
  const { body } = await device.call<{ notes: { title: string }[] }>('GET', '/v1/notes')
  return body.notes.map(({ title }) => title).sort()
}

test('a text from a terminal is a note at once where a device runs, and else at its next start', async () => {
  const add = (text: string) => addFromTerminal(device.dataDir, text, () => false)
  await device.start()
  expect(await add('buy milk')).toEqual({ ok: true, value: 'Added.' })
  expect(await titles()).toEqual(['buy milk'])
  await device.end('SIGTERM')
  expect(await add('and eggs')).toMatchObject({ value: expect.stringContaining('starts next') })
  await device.start()
  await expect.poll(titles, { timeout: 60_000 }).toEqual(['and eggs', 'buy milk'])
  const inbox = () => readdirSync(join(device.dataDir, 'inbox'))
  await expect.poll(inbox, { timeout: 60_000 }).toEqual([])
})

test('a key sealed by the desktop app gives an error with advice, and following it keeps all notes', async () => {
  const { dataDir } = device
  const ring = { name: 'ring', seal: async () => new Uint8Array(8), open: async () => null }
  const listen = { host: '127.0.0.1', port: 0 }
  const opened = await openDevice({ dataDir, vault: ring, listen, discovery: false })
  if (!opened.ok) throw new Error(opened.error.message)
  await opened.value.notes.create({ body: 'written in a window' }, { ms: 5_000 })
  await opened.value.close()

  await expect(device.start()).rejects.toThrow(/desktop app.*quire device.* recover/)
  const recover = async (...confirm: string[]) => {
    const { code, text } = await quire(['device', '--data-dir', dataDir, 'recover', ...confirm])
    return [code, text.trimEnd()]
  }
  expect(await recover()).toEqual([
    exitCodes.failed,
    expect.stringContaining('--confirm "new key"'),
  ])
  expect(await recover('--confirm', 'new key')).toEqual([exitCodes.done, 'Done.'])
  await device.start()
  expect(await titles()).toEqual(['written in a window'])
})
