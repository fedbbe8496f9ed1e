/** Permanent deletions of notes that two of four devices edit while they are away from the other two. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { create, edit, get, send } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import {
  type Group,
  type HeadlessDevice,
  leaderOf,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { atOnce, expectOneDigest, reunited, shows, votersOf } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const names = ['A', 'B', 'C', 'D']

/** Both write in each note, and see each other's words. `x` votes, `y` does not. */
async function trip(group: Group, ids: readonly string[]) {
  const voters = await votersOf(group)
  const home = voters.slice(0, 2)
  const x = voters[2]
  const y = group.devices.find((each) => !voters.includes(each))
  await reunited(group)
  await onlyWithin(group, home, [x, y])
  for (const [writer, reader] of [
    [x, y],
    [y, x],
  ]) {
    const line = `Secret of ${writer.name}.\n`
    for (const id of ids) await edit(writer, id, (text) => text + line, atOnce)
    for (const id of ids) await shows(reader, id, line)
  }
  return { home, x, y }
}

async function emptyTrashOnTheTrip(x: HeadlessDevice, y: HeadlessDevice, id: string) {
  await send(y, 'DELETE', `/v1/notes/${id}${atOnce}`)
  await until('the note in the other Trash', async () => (await get(x, `/v1/notes/${id}`)).trashed)
  await send(x, 'DELETE', `/v1/notes/${id}${atOnce}&purge=true`)
}

async function expectNoTrashAndNoNotice({ devices }: Group): Promise<void> {
  for (const device of devices) {
    expect((await get(device, '/v1/notes?trashed=true')).notes).toEqual([])
    expect((await get(device, '/v1/status')).keptNotes).toEqual([])
  }
}

function leavesOutbox({ name, dataDir }: HeadlessDevice, words: string): Promise<void> {
  const dir = join(dataDir, 'outbox')
  return until(`“${words}” to leave the outbox of ${name}`, () => {
    try {
      return readdirSync(dir).every((file) => !readFileSync(join(dir, file)).includes(words))
    } catch (error) {
      if (error.code !== 'ENOENT') throw error
      return error.path === dir // A file may be replaced while it is listed; a device that never wrote has none.
    }
  })
}

/** Writes so much that none of the devices has the log from `index` on any more. */
async function outgrowLog(devices: readonly HeadlessDevice[], index: number): Promise<void> {
  const leader = await leaderOf(devices)
  const body = 'filler\n'.repeat(900_000)
  for (let count = 0; count < 3; count++) {
    const id = await create(leader, { body }, '?wait=60000')
    await send(leader, 'DELETE', `/v1/notes/${id}?purge=true&wait=60000`)
  }
  for (const device of devices) {
    await until(`${device.name} to compact its log`, async () => {
      return (await get(device, '/v1/status')).diagnostics.log.first > index + 1
    })
  }
}

test('deleted notes stay deleted when a device returns by snapshot, and leave every outbox', async (context) => {
  const group = await startGroup(names, separable)
  context.onTestFinished(group.close)
  const note = (body: string) => create(group.device(0), { body, notebook: 'Travel' })
  const brought = await note('Safe 4711\n')
  const emptied = await note('Safe 4712\n')
  const edited = await note('Diary\n')
  const { home, x, y } = await trip(group, [brought, emptied, edited])
  await emptyTrashOnTheTrip(x, y, emptied)

  await reunited(group, [...home, x])
  await edit(y, edited, (text) => `${text}Alone.\n`, atOnce)
  for (const id of [brought, edited]) await send(home[0], 'DELETE', `/v1/notes/${id}?purge=true`)
  await outgrowLog([...home, x], (await get(x, '/v1/status')).cluster.appliedIndex)
  await y.end('SIGKILL')
  await y.start()
  await onlyWithin(group, group.devices)
  await until('the rescued note', async () => (await get(x, '/v1/notes')).notes.length > 0)

  const notes = Object.entries(await reunited(group))
  const whole = `Diary\nSecret of ${x.name}.\nSecret of ${y.name}.\nAlone.\n`
  expect(notes.map(([, body]) => body)).toEqual([whole])
  expect((await get(x, `/v1/notes/${notes[0][0]}`)).notebook).toBe('Travel')
  await expectNoTrashAndNoNotice(group)
  for (const device of group.devices) await leavesOutbox(device, 'Safe 471')
}, 300_000)

test('beside the previous release they stay deleted when a device returns by log, and all have one digest', async (context) => {
  const group = await startGroup(names, separable, {
    A: await releaseOrSkip(context, previousRelease),
  })
  context.onTestFinished(group.close)
  const old = group.device(0)
  const brought = await create(old, { body: 'Safe 4711\n' })
  const emptied = await create(old, { body: 'Safe 4712\n' })
  const { home, x, y } = await trip(group, [brought, emptied])
  await emptyTrashOnTheTrip(x, y, emptied)

  await reunited(group, [...home, x])
  await send(x, 'DELETE', `/v1/notes/${brought}?purge=true`)
  expect(await reunited(group)).toEqual({})
  await expectNoTrashAndNoNotice(group)
  await expectOneDigest(group.devices)
  for (const device of group.devices) await leavesOutbox(device, 'Safe 471')
}, 300_000)
