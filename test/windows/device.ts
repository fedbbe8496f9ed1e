/** The built headless device on Windows' own Node, under Wine. Each step builds on the one before. */
import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { setTimeout as wait } from 'node:timers/promises'
import { ZipFile } from 'yazl'
import {
  HeadlessDevice,
  leaderOf,
  pair,
  type StatusBody,
  until,
} from '../support/headless-device.ts'
import { folder, holdOpen, onWindows } from './wine.ts'

const windows = new HeadlessDevice('Windows', join(folder, 'Jürgen’s notes'), [], onWindows)
const linux = new HeadlessDevice('Linux', join(folder, 'linux'))
/** The text of every note that a device acknowledged, by id. */
const written = new Map<string, string>()
const image = Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), Buffer.alloc(300_000, 7)])

async function write(device: HeadlessDevice, body: string, init?: RequestInit): Promise<string> {
  const response = await device.call<{ id: string }>('POST', '/v1/notes?wait=60000', { body }, init)
  assert.equal(response.status, 201, JSON.stringify(response.body))
  written.set(response.body.id, body)
  return response.body.id
}

async function expectAllNotes(device: HeadlessDevice): Promise<void> {
  for (const [id, body] of written) {
    await until(`${JSON.stringify(body)} on ${device.name}`, async () => {
      return (await device.call('GET', `/v1/notes/${id}`)).body.body === body
    })
  }
}

async function importFiles(files: Readonly<Record<string, string | Buffer>>): Promise<unknown> {
  const zip = new ZipFile()
  for (const [name, content] of Object.entries(files)) zip.addBuffer(Buffer.from(content), name)
  zip.end()
  const init = { body: await buffer(zip.outputStream) }
  const { body } = await windows.call('POST', '/v1/import?name=vault.zip', undefined, init)
  assert.deepEqual(body.refused, [], JSON.stringify(body))
  return body.imported
}

const status = async () =>
  (await windows.call<StatusBody & { trouble: unknown }>('GET', '/v1/status')).body
const filesIn = (dir: string) =>
  readdirSync(join(windows.dataDir, dir), { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => join(windows.dataDir, dir, name))

/** Wine's server takes a moment to close the handles of a killed process. */
async function restartAfterKill(): Promise<void> {
  for (let tries = 1; ; tries++) {
    windows.errors = ''
    try {
      await windows.start()
      return
    } catch (error) {
      if (tries === 5 || !/in use/.test(windows.errors)) throw error
      await wait(1_000)
    }
  }
}

const steps: Readonly<Record<string, () => Promise<void>>> = {
  async 'writes notes and finds them after a clean restart'() {
    await windows.start()
    for (const body of ['Milk\nEggs', 'Grüße, 会议记录 🙂']) await write(windows, body)
    assert.equal(await windows.end('SIGINT'), 0)
    assert.equal(existsSync(join(windows.dataDir, 'api.json')), false)
    await windows.start()
    await expectAllNotes(windows)
  },

  async 'refuses a second device on the same folder'() {
    const second = new HeadlessDevice('Second', windows.dataDir, [], onWindows)
    await assert.rejects(second.start(), /ended \(1\).*in use/s)
  },

  async 'imports a zip with names that Windows forbids, and exports it'() {
    const files = { 'CON.md': 'Reserved', 'What? Why.md': 'Question', 'Покупки/a.md': '![](b.png)' }
    assert.equal(await importFiles({ ...files, 'Покупки/b.png': image }), 3)
    assert.ok((await windows.bytes('/v1/export')).includes(image))
  },

  async 'joins a Linux device with its notes, and both write'() {
    await linux.start()
    await write(linux, 'From Linux, before')
    const { body: pairing } = await windows.call('POST', '/v1/pairing')
    const added = await linux.call('POST', '/v1/devices', {
      address: pairing.address,
      code: pairing.code,
      notes: 'bring',
    })
    assert.equal(added.status, 201, JSON.stringify(added.body))
    await until(
      'two voters',
      async () => (await status()).members.filter(({ role }) => role === 'voter').length === 2,
    )
    for (const device of [windows, linux]) await write(device, `From ${device.name}, after`)
    for (const device of [windows, linux]) await expectAllNotes(device)
    const { body } = await linux.call<{ files: { path: string }[] }>('GET', '/v1/files')
    const address = `/v1/files/${encodeURI(body.files[0]?.path ?? '')}`
    await until('the image on Linux', async () => (await linux.bytes(address)).equals(image))
  },

  async 'adds a third device'() {
    const third = new HeadlessDevice('Third', join(folder, 'third'))
    try {
      await pair(windows, await third.start())
      await expectAllNotes(third)
      const removed = await windows.call('DELETE', `/v1/devices/${third.deviceId}`)
      assert.ok(removed.status < 300, JSON.stringify(removed.body))
    } finally {
      await third.end('SIGTERM')
    }
  },

  async 'loses nothing when it is killed while writing'() {
    for (let round = 1; round <= 3; round++) {
      const requests = new AbortController()
      const writes = Array.from({ length: 20 }, (_, at) =>
        write(windows, `Round ${round}, note ${at}`, { signal: requests.signal }),
      )
      const settled = Promise.allSettled(writes)
      await writes[round]
      await windows.end('SIGKILL')
      await restartAfterKill()
      // Wine's server may keep a connection of the killed process open for good.
      requests.abort()
      await settled
      await leaderOf([windows, linux])
      for (const device of [windows, linux]) await expectAllNotes(device)
    }
  },

  async 'writes a note’s file once another program has closed it'() {
    const id = await write(windows, 'First version')
    const file = join(windows.dataDir, `notes/${id}.json`)
    await until('the note’s file', () => existsSync(file))
    const release = await holdOpen([file])
    const body = 'Second version'
    assert.equal((await windows.call('PUT', `/v1/notes/${id}?wait=60000`, { body })).status, 200)
    written.set(id, body)
    await until('the status to report the busy file', async () => (await status()).trouble !== null)
    await write(windows, 'Written meanwhile')
    await release()
    await until('the new text in the file', () => readFileSync(file, 'utf8').includes(body))
    await until('the status to clear', async () => (await status()).trouble === null)
  },

  async 'starts and writes while another program briefly holds its files'() {
    assert.equal(await windows.end('SIGINT'), 0)
    const settings = join(windows.dataDir, 'settings.json')
    const release = await holdOpen([settings, ...['identity', 'outbox', 'wal'].flatMap(filesIn)])
    const before = readdirSync(windows.dataDir)
    const starting = windows.start()
    const isReplacing = (name: string) =>
      name.startsWith('settings.json.') && !before.includes(name)
    await Promise.race([
      starting,
      until('the start to meet a held file', () => readdirSync(windows.dataDir).some(isReplacing)),
    ])
    await wait(1_000)
    await release()
    await starting
    await write(windows, 'After the scan')
    for (const device of [windows, linux]) await expectAllNotes(device)
    assert.equal((await status()).trouble, null)
  },
}

/** Throws at the first step that fails. */
export async function testDevice(): Promise<void> {
  try {
    for (const [title, step] of Object.entries(steps)) {
      await step()
      console.log(`ok  the device on Windows ${title}`)
    }
    console.log(
      `${Object.keys(steps).length} steps passed; ${written.size} notes acknowledged, none lost`,
    )
  } catch (error) {
    console.error(windows.errors, `\nThe devices’ folders are in ${folder}`)
    throw error
  } finally {
    await Promise.all([windows.end('SIGKILL'), linux.end('SIGKILL')])
  }
}
