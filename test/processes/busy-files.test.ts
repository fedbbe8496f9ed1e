/** Real devices whose files another program holds open, as virus scanners and backup programs do on Windows. */
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { HeadlessDevice, here, pair, until } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-busy-'))
const preload = join(import.meta.dirname, '../support/busy-files.cjs')
const devices = []

afterAll(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  rmSync(folder, { recursive: true, force: true })
})

function deviceWithBusyFiles(name) {
  const rule = join(folder, `${name}.json`)
  const env = { ...process.env, QUIRE_BUSY: rule }
  const device = new HeadlessDevice(name, join(folder, name), [], {
    ...here,
    spawn: (program, args) => spawn(process.execPath, ['-r', preload, program, ...args], { env }),
  })
  devices.push(device)
  return {
    device,
    hold: (calls, path, more = {}) =>
      writeFileSync(rule, JSON.stringify({ calls, path, code: 'EBUSY', ...more })),
    release: () => rmSync(rule),
    failures: () => (existsSync(`${rule}.log`) ? readFileSync(`${rule}.log`, 'utf8') : ''),
    status: async () => (await device.call('GET', '/v1/status')).body,
    write: (body) => device.call('POST', '/v1/notes?wait=60000', { body }),
  }
}

test('every open, rename and unlink fails twice: the device starts, writes, joins a group and restarts', async () => {
  const { device, hold, failures, status, write } = deviceWithBusyFiles('scanned')
  const member = new HeadlessDevice('member', join(folder, 'member'))
  devices.push(member)
  hold(['open', 'rename', 'unlink'], 'scanned', { times: 2 })
  await Promise.all([device.start(), member.start()])
  await pair(member, device)
  const { status: code, body } = await write('kept')
  expect(code).toBe(201)
  await until('its file', () => existsSync(join(device.dataDir, `notes/${body.id}.json`)))
  await device.end('SIGTERM')
  await device.start()
  expect((await write('again')).status).toBe(201)
  expect((await device.call('GET', `/v1/notes/${body.id}`)).body.body).toBe('kept')
  expect(await status()).toMatchObject({ trouble: null, diagnostics: { disk: 'fine' } })
  for (const call of [/^open .*wal/m, /^rename .*outbox/m, /^rename .*identity/m, /^unlink /m])
    expect(failures()).toMatch(call)
})

test('an outbox that stays busy rejects writes without reporting them as saved, and accepts them again later', async () => {
  const { device, hold, release, status, write } = deviceWithBusyFiles('outbox')
  await device.start()
  hold(['rename'], 'outbox/outbox/')
  for (const body of ['first', 'second']) {
    const rejected = await write(body)
    expect(rejected.status).toBe(503)
    expect(rejected.body.detail).toContain('was not saved')
    expect(rejected.body.detail).not.toContain('kept')
  }
  expect((await status()).diagnostics.disk).toBe('busy')
  release()
  await until('it to recover', async () => (await status()).trouble === null)
  expect((await write('third')).status).toBe(201)
})

test('failing note files show in the status while writing goes on, until they are written', async () => {
  const { device, hold, release, status, write } = deviceWithBusyFiles('store')
  await device.start()
  hold(['rename'], 'notes/[0-9a-f]{32}')
  const { body } = await write('first')
  await until('the status to say so', async () => (await status()).diagnostics.disk === 'busy')
  expect((await status()).trouble).toContain('note files')
  expect((await write('second')).status).toBe(201)
  release()
  await until('it to recover', async () => (await status()).trouble === null)
  expect(existsSync(join(device.dataDir, `notes/${body.id}.json`))).toBe(true)

  hold(['rename'], 'notes/[0-9a-f]{32}', { code: 'EIO' })
  await write('third')
  await until('the status to say so', async () => (await status()).diagnostics.disk === 'failed')
  expect((await status()).diagnostics.store.failure).toContain('Restart Quire')
})

test('a failed clean-up is postponed, and the device starts and writes', async () => {
  const { device, hold, failures, status, write } = deviceWithBusyFiles('cleanup')
  await device.start()
  await write('first')
  await device.end('SIGKILL')
  for (const name of ['import-1.zip', 'snap/left.tmp', 'outbox/0000000000.log.tmp'])
    writeFileSync(join(device.dataDir, name), '')
  hold(['unlink'], 'cleanup', { code: 'EPERM' })
  await device.start()
  expect((await write('second')).status).toBe(201)
  expect(failures()).toMatch(/^unlink .*import-1/m)
  expect((await status()).trouble).toBeNull()
})
