/** Two processes and one data directory: containers on one volume, a network share without locks, an owner that was stopped. */

import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect } from 'vitest'
import { type DeviceHost, HeadlessDevice, until } from '../support/headless-device.ts'
import { testIf } from '../support/skipping.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-owner-'))
const started: HeadlessDevice[] = []

afterAll(async () => {
  await Promise.all(started.map((device) => device.end('SIGKILL')))
  rmSync(folder, { recursive: true, force: true })
})

function at(dir: string, host?: DeviceHost): HeadlessDevice {
  const device = new HeadlessDevice('Laptop', join(folder, dir), [], host)
  started.push(device)
  return device
}

const args = ['--peer-host', '127.0.0.1', '--no-discovery']
const reach: DeviceHost['reach'] = (url, init) => fetch(url, init)
const stdio: ['ignore', 'pipe', 'pipe'] = ['ignore', 'pipe', 'pipe']

/** As in a container of its own: other processes, the same file system. */
const contained = ['-p', '-f', '--mount-proc', '--kill-child', process.execPath]
const unshare = '/usr/bin/unshare'
const hasContainers = spawnSync(unshare, [...contained, '--version']).status === 0
const testInContainers = testIf(hasContainers, '`unshare` cannot make a container here')
const container: DeviceHost = {
  args,
  reach,
  spawn: (program, args) => spawn(unshare, [...contained, program, ...args], { stdio }),
}

/** As on a share that knows no locks: there is no command that could take one. */
const env = { ...process.env, PATH: '' }
const lockless: DeviceHost = {
  args,
  reach,
  spawn: (program, args) => spawn(process.execPath, [program, ...args], { stdio, env }),
}
const locklessContainer: DeviceHost = {
  args,
  reach,
  spawn: (program, args) => spawn(unshare, [...contained, program, ...args], { stdio, env }),
}

testInContainers(
  'a second container on the same volume is refused, and the first one goes on',
  async () => {
    const first = await at('volume').start()
    first.signal('SIGSTOP') // no heartbeat: the file lock alone refuses the second
    await expect(at('volume', container).start()).rejects.toThrow(/in use/)
    first.signal('SIGCONT')
    expect((await first.call('POST', '/v1/notes', { body: 'mine' })).status).toBe(201)
    await first.end('SIGKILL')
    const next = await at('volume').start()
    expect((await next.call<{ notes: unknown[] }>('GET', '/v1/notes')).body.notes).toHaveLength(1)
  },
)

testInContainers(
  'without file locks a second start waits for the owner’s heartbeat and is rejected',
  async () => {
    const first = await at('share', lockless).start()
    await expect(at('share', locklessContainer).start()).rejects.toThrow(/in use/)
    expect((await first.call('POST', '/v1/notes', { body: 'mine' })).status).toBe(201)
    // Nor does one that could take a lock get in beside it.
    await expect(at('share', container).start()).rejects.toThrow(/in use/)
  },
)

testInContainers(
  'an owner that was stopped and taken for dead ends before it writes or answers anything',
  async () => {
    const first = await at('stopped', lockless).start()
    const { api, token } = first.apiFile()
    const note = await first.call<{ id: string }>('POST', '/v1/notes', { body: 'from the first' })
    expect(note.status).toBe(201)
    first.signal('SIGSTOP')
    const second = await at('stopped', locklessContainer).start()
    const write = (body: string) => second.call('POST', '/v1/notes', { body })
    expect((await write('from the second')).status).toBe(201)
    // It waits in the first one's socket, and is the first thing that it finds.
    const late = fetch(`${api}/v1/notes`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ body: 'too late' }),
    }).then(
      ({ status }) => status,
      () => 'no answer',
    )
    first.signal('SIGCONT')
    expect(await late).toBe('no answer')
    await until('the first to end', () => first.errors.includes('is now using its data directory'))
    expect((await write('and again')).status).toBe(201)
    await second.end('SIGKILL')
    const third = await at('stopped').start()
    const { body } = await third.call<{ notes: { title: string }[] }>('GET', '/v1/notes')
    const titles = body.notes.map(({ title }) => title).sort()
    expect(titles).toEqual(['and again', 'from the first', 'from the second'])
  },
)
