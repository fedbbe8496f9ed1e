/**
 * Three devices, through the local API only: offline edits are all kept, conflicts are reported and can be resolved, and every
 * version keeps its author.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sleptMs } from '../../src-main/core/notes/documents/group-contact.ts'
import {
  type Group,
  type HeadlessDevice,
  leaderOf,
  startGroup,
  until,
} from '../support/headless-device.ts'

interface NoteBody {
  readonly id: string
  readonly rev: number
  readonly body: string
  readonly title: string
}

interface TextConflictRecord {
  readonly id: string
  readonly kind: string
  readonly rev: number
  readonly deviceId: string
  readonly base: number
  readonly over: readonly [number, number]
  readonly others: readonly string[]
  readonly places: readonly { mine: string; theirs: string; now: string }[] | null
}

interface VersionsBody {
  readonly versions: readonly {
    rev: number
    index: number
    term: number
    deviceId: string
    at: string
  }[]
  readonly cursor: string | null
  readonly complete: boolean
}

let group: Group

beforeAll(async () => {
  const program = resolve(import.meta.dirname, '../../dist/serve.js')
  expect(existsSync(program), 'npm run build comes first').toBe(true)
  group = await startGroup(['Laptop', 'Desktop', 'NAS'])
})

afterAll(async () => {
  await group?.close()
})

async function create(device: HeadlessDevice, body: string): Promise<NoteBody> {
  const made = await device.call<NoteBody>('POST', '/v1/notes', { body })
  expect(made.status).toBe(201)
  await everywhere(made.body.id, body)
  return made.body
}

async function read(device: HeadlessDevice, id: string): Promise<NoteBody> {
  return (await device.call<NoteBody>('GET', `/v1/notes/${id}`)).body
}

async function everywhere(id: string, body: string): Promise<void> {
  await until(`“${body}” on every device`, async () => {
    const notes = await Promise.all(group.devices.map((device) => read(device, id)))
    return notes.every((note) => note.body === body)
  })
}

async function conflictRecordsOf(
  device: HeadlessDevice,
  id: string,
): Promise<readonly TextConflictRecord[]> {
  const path = `/v1/notes/${id}/receipts`
  return (await device.call<{ receipts: TextConflictRecord[] }>('GET', path)).body.receipts
}

/** Who is to be stopped, and the others. */
async function parted(
  who: 'leader' | 'follower',
): Promise<{ away: HeadlessDevice; here: readonly HeadlessDevice[] }> {
  const leader = await leaderOf(group.devices)
  const follower = group.devices.find((device) => device !== leader) as HeadlessDevice
  const away = who === 'leader' ? leader : follower
  return { away, here: group.devices.filter((device) => device !== away) }
}

/** Longer than the others take to elect a leader. */
const downtimeMs = 2_500

async function mergeOffline(
  body: string,
  who: 'leader' | 'follower' = 'follower',
  ms = downtimeMs,
): Promise<{ note: NoteBody; away: HeadlessDevice }> {
  const { away, here } = await parted(who)
  const [writer] = here as readonly [HeadlessDevice]
  const note = await create(writer, body)
  away.signal('SIGSTOP')
  try {
    const changes = [body.length - 1, [0, ' x2'], 1]
    // An election takes long on a busy machine.
    const path = `/v1/notes/${note.id}?wait=60000`
    const there = away.call<NoteBody>('PATCH', path, {
      baseRev: 1,
      changes: [[0, 'oat '], body.length],
    })
    const made = await writer.call<NoteBody>('PATCH', path, { baseRev: 1, changes })
    expect(made).toMatchObject({ status: 200, body: { rev: 2 } })
    await wait(ms)
    away.signal('SIGCONT')
    expect(await there).toMatchObject({ status: 200, body: { rev: 3 } })
  } finally {
    away.signal('SIGCONT')
  }
  await everywhere(note.id, 'oat milk x2\n')
  return { note, away }
}

test('editing one line on both sides of a partition keeps both edits and records a conflict on every device', async () => {
  const { note, away } = await mergeOffline('milk\n')
  for (const device of group.devices) {
    const [conflictRecord, ...others] = await conflictRecordsOf(device, note.id)
    expect(others).toEqual([])
    expect(conflictRecord).toMatchObject({ kind: 'text', rev: 3, base: 1, over: [2, 2] })
    expect(conflictRecord?.deviceId).toBe(away.deviceId)
    expect(conflictRecord?.others).toHaveLength(1)
    expect(conflictRecord?.places).toMatchObject([
      { mine: 'oat milk', theirs: 'milk x2', now: 'oat milk x2' },
    ])
  }
})

test('the conflict is also recorded when the stopped device was the leader, or stopped only briefly', async () => {
  for (const [who, ms] of [
    ['leader', downtimeMs],
    // A shorter stop is live typing, unless the device happens to be catching up.
    ['follower', sleptMs + 100],
  ] as const) {
    const { note } = await mergeOffline('milk\n', who, ms)
    await until('a receipt everywhere', async () => {
      const found = await Promise.all(
        group.devices.map((device) => conflictRecordsOf(device, note.id)),
      )
      return found.every((conflictRecords) => conflictRecords.length === 1)
    })
  }
})

test('a conflict resolved on one device is resolved on all, and a later choice is rejected', async () => {
  const { note } = await mergeOffline('milk\n')
  const [first, second, third] = group.devices as [HeadlessDevice, HeadlessDevice, HeadlessDevice]
  const path = `/v1/notes/${note.id}/receipts/3`
  expect(await first.call('POST', path, { resolve: 'ours' })).toMatchObject({ status: 400 })
  expect(await first.call('POST', path, { resolve: 'mine' })).toMatchObject({
    status: 200,
    body: { id: note.id, rev: 4 },
  })
  await everywhere(note.id, 'oat milk\n')
  for (const device of [second, third]) {
    expect(await conflictRecordsOf(device, note.id)).toEqual([])
    expect(await device.call('POST', path, { resolve: 'theirs' })).toMatchObject({ status: 409 })
  }
  expect((await read(third, note.id)).body).toBe('oat milk\n')
})

test('live concurrent typing records no conflict', async () => {
  const [first, second] = group.devices as [HeadlessDevice, HeadlessDevice]
  const note = await create(first, 'side by side')
  const path = `/v1/notes/${note.id}`
  await wait(downtimeMs / 2)
  await Promise.all([
    first.call('PATCH', path, { baseRev: 1, changes: [12, [0, '!']] }),
    second.call('PATCH', path, { baseRev: 1, changes: [[0, '¡'], 12] }),
  ])
  await everywhere(note.id, '¡side by side!')
  expect(await conflictRecordsOf(first, note.id)).toEqual([])
})

test('a PUT on an old revision merges and never overwrites', async () => {
  const [first, second] = group.devices as [HeadlessDevice, HeadlessDevice]
  const note = await create(first, 'one\ntwo\nthree\n')
  const path = `/v1/notes/${note.id}`
  await first.call('PUT', path, { body: 'ONE\ntwo\nthree\n', baseRev: 1 })
  await everywhere(note.id, 'ONE\ntwo\nthree\n')
  const put = await second.call('PUT', path, { body: 'one\ntwo\nTHREE\n', baseRev: 1 })
  expect(put).toMatchObject({ status: 200, body: { rev: 3 } })
  await everywhere(note.id, 'ONE\ntwo\nTHREE\n')
})

test('while a majority is stopped writes are saved here, and all is there when it returns', async () => {
  const { away, here } = await parted('follower')
  const note = await create(away, 'start')
  const path = `/v1/notes/${note.id}?wait=300`
  for (const device of here) device.signal('SIGSTOP')
  try {
    const patched = await away.call('PATCH', path, { baseRev: 1, changes: [5, [0, ' of it']] })
    expect(patched).toEqual({ status: 202, body: { id: note.id, rev: 1, state: 'saved' } })
    const made = await away.call<NoteBody>('POST', '/v1/notes?wait=0', { body: 'made alone' })
    expect(made.status).toBe(202)
    expect(await away.call('GET', `/v1/notes/${note.id}`)).toMatchObject({
      body: { body: 'start', draft: 'start of it', pending: 1 },
    })
    await wait(downtimeMs)
    for (const device of here) device.signal('SIGCONT')
    await everywhere(note.id, 'start of it')
    await everywhere(made.body.id, 'made alone')
  } finally {
    for (const device of here) device.signal('SIGCONT')
  }
})

test('every version has its author and time, and restoring it makes a new version', async () => {
  const [first, second, third] = group.devices as [HeadlessDevice, HeadlessDevice, HeadlessDevice]
  const note = await create(first, 'v1')
  const path = `/v1/notes/${note.id}`
  await second.call('PUT', path, { body: 'v1 v2' })
  await everywhere(note.id, 'v1 v2')
  await third.call('PUT', path, { body: 'v3' })
  await everywhere(note.id, 'v3')
  for (const device of group.devices) {
    const { status, body } = await device.call<VersionsBody>('GET', `${path}/history`)
    expect(status).toBe(200)
    expect(body.versions.map(({ rev, deviceId }) => [rev, deviceId])).toEqual([
      [3, third.deviceId],
      [2, second.deviceId],
      [1, first.deviceId],
    ])
    expect(body).toMatchObject({ complete: true, cursor: null })
    expect(body.versions.every(({ at }) => /^\d{4}-.*Z$/.test(at))).toBe(true)
    const texts = await Promise.all(
      [1, 2, 3].map((rev) => device.call<NoteBody>('GET', `${path}/history/${rev}`)),
    )
    expect(texts.map((text) => text.body.body)).toEqual(['v1', 'v1 v2', 'v3'])
  }
  const page = await first.call<VersionsBody>('GET', `${path}/history?limit=2`)
  const next = await first.call<VersionsBody>(
    'GET',
    `${path}/history?limit=2&cursor=${page.body.cursor}`,
  )
  expect([...page.body.versions, ...next.body.versions].map(({ rev }) => rev)).toEqual([3, 2, 1])
  const restored = await second.call('POST', `${path}/history/1/restore`)
  expect(restored).toMatchObject({ status: 200, body: { rev: 4 } })
  await everywhere(note.id, 'v1')
  expect(await first.call('GET', `${path}/history/9`)).toMatchObject({ status: 404 })
  expect(await first.call('GET', `${path}/history/x`)).toMatchObject({ status: 400 })
})

test('older versions are deleted only on request, on every device, and stay deleted after a kill', async () => {
  const [first, second] = group.devices as [HeadlessDevice, HeadlessDevice]
  const note = await create(first, '1')
  const path = `/v1/notes/${note.id}`
  for (let n = 2; n <= 6; n++) await first.call('PUT', path, { body: String(n) })
  await everywhere(note.id, '6')
  const everything = { from: 1, policy: 'everything' }
  expect(await second.call('GET', `${path}/history`)).toMatchObject({ body: { kept: everything } })
  for (const before of ['', '?before=', '?before=x', '?before=-1', '?before=4&wait=x']) {
    expect(await first.call('DELETE', `${path}/history${before}`), before).toMatchObject({
      status: 400,
    })
  }
  for (const before of [0, 7]) {
    expect(await first.call('DELETE', `${path}/history?before=${before}`)).toMatchObject({
      status: 422,
    })
  }
  const forgotten = await second.call('DELETE', `${path}/history?before=4`)
  expect(forgotten).toMatchObject({ status: 200, body: { id: note.id, rev: 6 } })
  for (const device of group.devices) {
    await until('it is forgotten', async () => {
      const { body } = await device.call<VersionsBody>('GET', `${path}/history`)
      return body.versions.length === 3
    })
    expect(await device.call('GET', `${path}/history`)).toMatchObject({
      status: 200,
      body: {
        complete: true,
        retention: 'every version since revision 4 is kept',
        kept: { from: 4, policy: 'since' },
      },
    })
    expect(await device.call('GET', `${path}/history/3`)).toMatchObject({ status: 404 })
    expect(await device.call('GET', `${path}/history/4`)).toMatchObject({ body: { body: '4' } })
  }
  await second.end('SIGKILL')
  await second.start()
  // The kill may come before the commit index is on the disk. The leader then tells it again.
  await until(
    'it has caught up',
    async () => (await second.call('GET', `${path}?read=linearizable`)).status === 200,
  )
  const { body } = await second.call<VersionsBody>('GET', `${path}/history`)
  expect(body.versions.map(({ rev }) => rev)).toEqual([6, 5, 4])
})

test('versions needed by an unreviewed conflict are kept until it is reviewed', async () => {
  const { note } = await mergeOffline('milk\n')
  const [first] = group.devices as readonly [HeadlessDevice]
  const path = `/v1/notes/${note.id}`
  expect(await first.call('DELETE', `${path}/history?before=2`)).toMatchObject({ status: 409 })
  expect(await conflictRecordsOf(first, note.id)).toMatchObject([
    { places: [{ mine: 'oat milk' }] },
  ])
  await first.call('POST', `${path}/receipts/3`, { resolve: 'both' })
  expect(await first.call('DELETE', `${path}/history?before=2`)).toMatchObject({ status: 200 })
})

test('versions survive a kill, far beyond the note’s ring of recent changes', async () => {
  const [first, second] = group.devices as [HeadlessDevice, HeadlessDevice]
  const note = await create(first, '0')
  const path = `/v1/notes/${note.id}`
  for (let n = 1; n <= 80; n++) await first.call('PUT', path, { body: String(n) })
  await everywhere(note.id, '80')
  await second.end('SIGKILL')
  await second.start()
  await everywhere(note.id, '80')
  const { body } = await second.call<VersionsBody>('GET', `${path}/history`)
  expect(body.versions).toHaveLength(81)
  expect(body.complete).toBe(true)
  expect((await second.call<NoteBody>('GET', `${path}/history/3`)).body.body).toBe('2')
})
