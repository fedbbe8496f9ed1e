/** Waiting versions beside the previous release. */
import { expect, test } from 'vitest'
import { create, edit, get } from '../features/upgrade/observe.ts'
import {
  diary,
  expectVersions,
  longDiary,
  meetings,
  merged,
  plan,
  type Waiting,
  write,
} from '../features/upgrade/stories/diary.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { startGroup } from '../support/headless-device.ts'
import {
  expectOneDigest,
  hasNoLeader,
  isCarried,
  reunited,
  textOn,
  votersOf,
} from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

async function start(context, names: string[], released: string[]) {
  const program = await releaseOrSkip(context, previousRelease)
  const programs = Object.fromEntries(released.map((name) => [name, program]))
  const group = await startGroup(names, separable, programs)
  context.onTestFinished(group.close)
  return group
}

test.for([
  ['both at once', null],
  ['the release first', 'Old'],
  ['this build first', 'New'],
] as const)(
  'a reunion with the previous release loses no version and doubles no line: %s',
  async ([, first], context) => {
    const group = await start(context, ['New', 'Old', ...(first ? ['Server'] : [])], ['Old'])
    const [current, old, server] = group.devices
    const roles = []
    for (const texts of [diary, longDiary]) {
      for (const [slipping, other] of [
        [current, old],
        [old, current],
      ])
        roles.push({ id: await create(current, { body: plan }), texts, slipping, other })
    }
    await reunited(group)
    await onlyWithin(group)
    await Promise.all([current, old].map(hasNoLeader))
    const written: Waiting[] = []
    for (const { id, texts, slipping, other } of roles)
      written.push(await write(slipping, id, texts), await write(other, id, meetings))

    if (first) await reunited(group, [first === 'Old' ? old : current, server])
    const notes = await reunited(group)
    for (const { id } of roles) expect(notes[id]).toBe(merged)
    await expectOneDigest(group.devices)
    for (const device of [current, old]) await expectVersions(device, written)
  },
)

test.for([
  ['the previous release carries the versions of this build', 'Carrier'],
  ['this build carries the versions of the previous release', 'Laptop'],
] as const)('%s, and none is lost with their author', async ([, released], context) => {
  const group = await start(context, ['Desktop', 'Server', 'Laptop', 'Carrier'], [released])
  const [desktop, server, laptop, carrier] = group.devices
  const home = [desktop, server]
  expect(await votersOf(group)).toEqual([...home, laptop])
  const id = await create(desktop, { body: plan })
  await reunited(group)
  await onlyWithin(group, home)
  await hasNoLeader(laptop)
  const written = await write(laptop, id, diary)
  await edit(desktop, id, () => meetings.at(-1))
  await onlyWithin(group, home, [laptop, carrier])
  await isCarried(laptop, id, carrier)
  await Promise.all([laptop.end('SIGKILL'), carrier.end('SIGKILL')])
  await carrier.start()

  expect(await textOn(carrier, id)).toBe(diary.at(-1))
  expect((await reunited(group, [...home, carrier]))[id]).toBe(merged)
  await expectVersions(desktop, [written])
})

test('an older edit that syncs last leaves the later date, on the previous release too', async (context) => {
  const group = await start(context, ['New', 'Old', 'Server'], ['Old'])
  const [current, old, server] = group.devices
  const id = await create(current, { body: plan })
  await reunited(group)
  await onlyWithin(group, [old, server])
  await hasNoLeader(current)
  const written = [await write(current, id, diary), await write(old, id, meetings)]
  await reunited(group, [old, server])
  const { updatedAt } = await get(old, `/v1/notes/${id}`)

  expect((await reunited(group))[id]).toBe(merged)
  for (const device of group.devices) {
    expect(await get(device, `/v1/notes/${id}`)).toMatchObject({ updatedAt })
    await expectVersions(device, written)
  }
  await expectOneDigest(group.devices)
})
