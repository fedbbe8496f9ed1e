import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { liveMs } from '../../src-main/core/notes/documents/group-contact.ts'
import { longTextLength } from '../../src-main/logic/edits/advance.ts'
import { longMerge } from '../bench/editing/long-merge.ts'
import { longNote } from '../bench/editing/long-note.ts'
import { type DeviceHost, here, startGroup, until } from '../support/headless-device.ts'
import { scaled } from '../support/volume.ts'

// The benchmarks ask for the status all the time, which costs more than the work that is tested here.
const pollMs = 200
const longLength = scaled(700_000, 600_000)
const runUnmeasured = (_devices: unknown, step: () => Promise<void>) => step().then(() => 0)

test('a long note that both changed in every line is merged in a thread of its own', {
  timeout: 600_000,
}, async () => {
  const { logs } = await longMerge(scaled(100_000, 2 * longTextLength), pollMs)
  expect(logs).toContain('advance ran in a thread')
  expect(logs).not.toContain('the worker thread failed')
})

test('a long note is compared, merged, encoded, applied and stored in a thread', async () => {
  const { logs } = await longNote(longLength, here, runUnmeasured)
  const works = [
    'rebaseEdit',
    'rebaseFile',
    'writeJson',
    'encodeCommand',
    'assemble',
    'encodeFrames',
    'encodeRecord',
  ]
  for (const work of works) expect(logs).toMatch(new RegExp(`${work}(\\$\\d+)? ran in a thread`))
  expect(logs).not.toContain('the worker thread failed')
})

test('a long note is saved, backed up and mirrored also after an update has replaced the files of the program', async () => {
  const copy = mkdtempSync(join(tmpdir(), 'quire-program-'))
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }))
  const spawn: DeviceHost['spawn'] = (program, args) => {
    cpSync(dirname(program), copy, { recursive: true })
    cpSync(join(dirname(program), '../package.json'), join(copy, 'package.json'))
    return here.spawn(join(copy, 'serve.js'), args)
  }
  const { device, close } = await startGroup(['Laptop'], { ...here, spawn })
  onTestFinished(close)
  rmSync(join(copy, 'headless'), { recursive: true })
  const made = await device(0).call('POST', '/v1/notes?wait=60000', {
    body: 'x'.repeat(longLength),
  })
  expect(made.status).toBe(201)
  const backup = await device(0).call('POST', '/v1/backups', { folder: join(copy, 'backups') })
  expect(backup.body).toMatchObject({ verified: true })
  const mirror = await device(0).call('PUT', '/v1/mirror', { folder: join(copy, 'mirror') })
  expect(mirror.status).toBe(200)
})

test('the conflicts of a long note are found in a thread', async () => {
  const { device, close } = await startGroup(['Laptop', 'Desktop'])
  onTestFinished(close)
  const id = '1'.repeat(32)
  const rest = Array.from({ length: 60_000 }, (_, at) => `\nLine ${at}`).join('')
  const put = (at: number, first: string) =>
    device(at).call('PUT', `/v1/notes/${id}?wait=60000`, { baseRev: 1, body: first + rest })
  const isAt = (at: number, rev: number) => async () =>
    (await device(at).call<{ rev?: number }>('GET', `/v1/notes/${id}`)).body.rev === rev
  await device(0).call('POST', '/v1/notes?wait=60000', { id, body: `Meet on Monday${rest}` })
  await until('the other to have it', isAt(1, 1))
  await put(1, 'Meet on Tuesday')
  await until('its edit to arrive', isAt(0, 2))
  await wait(liveMs + 100)
  await put(0, 'Meet on Friday')
  const { body } = await device(0).call('GET', `/v1/notes/${id}/receipts`)
  expect(JSON.stringify(body)).toContain('"mine":"Meet on Friday","theirs":"Meet on Tuesday"')
  await until('the log to name the thread', async () =>
    readFileSync(join(device(0).dataDir, 'logs/quire.log'), 'utf8').includes('remerge ran in a'),
  )
})
