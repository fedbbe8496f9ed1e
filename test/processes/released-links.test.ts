/** [E39] Clashing names beside the previous release. */
import { expect, type TestContext, test } from 'vitest'
import { create, get, send } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import {
  type Group,
  type HeadlessDevice,
  leaderOf,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { atOnce, hasNoLeader, reunited, shows } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

async function start(context: TestContext): Promise<Group> {
  const program = await releaseOrSkip(context, previousRelease)
  const group = await startGroup(['New', 'Old'], separable, { Old: program })
  context.onTestFinished(group.close)
  return group
}

async function part(group: Group): Promise<void> {
  await reunited(group)
  await onlyWithin(group)
  await Promise.all(group.devices.map(hasNoLeader))
}

function lead({ devices }: Group, device: HeadlessDevice): Promise<void> {
  return until(`${device.name} to lead`, async () => {
    if ((await leaderOf(devices)) === device) return true
    await device.call('POST', '/v1/leader', { deviceId: device.deviceId })
    return false
  })
}

const make = (on: HeadlessDevice, title: string, body = '', notebook?: string) =>
  create(on, { title, body, notebook }, atOnce)

const rename = (on: HeadlessDevice, id: string, name: string) =>
  send(on, 'POST', `/v1/notes/${id}/rename${atOnce}`, { name })

async function openedBy(on: HeadlessDevice, id: string): Promise<string[]> {
  return (await get(on, `/v1/notes/${id}/links`)).links.map(({ noteId }) => noteId)
}

async function reportsOn(device: HeadlessDevice): Promise<string[][]> {
  const { events } = await get(device, '/v1/activity')
  return events
    .filter(({ kind }) => kind === 'link-changed')
    .flatMap(({ notes, link }) => notes.map(({ id }) => [id, link]))
}

/** Each device repairs a link of its own, in turn with all else that it has to repair, and the other sees that. */
async function takeTurns(group: Group): Promise<void> {
  const [current, old] = group.devices
  const name = `Turn ${Object.keys(await reunited(group)).length}`
  const target = await make(current, name, '', 'Turns')
  const linking = await make(current, `Before ${name}`, `[[${name}]]`)
  await make(current, name)
  await reunited(group)
  await shows(old, linking, `[[Turns/${name}]]`)
  await rename(old, target, `Last ${name}`)
  await shows(current, linking, `Last ${name}]]`)
  await reunited(group)
}

/** Neither further repairs nor a restart of both devices write these notes again. */
async function expectLeftAlone(group: Group, ids: readonly string[]): Promise<void> {
  const [current] = group.devices
  const revs = () => Promise.all(ids.map(async (id) => (await get(current, `/v1/notes/${id}`)).rev))
  await takeTurns(group)
  await takeTurns(group)
  const before = await revs()
  for (const device of group.devices) {
    await device.end('SIGKILL')
    await device.start()
  }
  await takeTurns(group)
  expect(await revs()).toEqual(before)
}

test.for([
  ['the previous release', 1],
  ['this build', 0],
] as const)(
  'with %s as the leader, a clash is repaired, whichever build makes it',
  async ([, at], context) => {
    const group = await start(context)
    const [current, old] = group.devices
    await lead(group, group.devices[at])
    const plan = await make(old, 'Plan', '', 'Work')
    const trip = await make(current, 'Trip', '', 'Work')
    await reunited(group)
    const agenda = await make(old, 'Agenda', 'See [[Plan]].')
    const diary = await make(current, 'Diary', 'See [[Trip]].')
    await takeTurns(group)

    await make(current, 'Plan')
    await make(old, 'Trip')
    await shows(old, agenda, 'See [[Work/Plan]].')
    await shows(current, diary, 'See [[Work/Trip]].')
    await expectLeftAlone(group, [agenda, diary])
    expect(await openedBy(old, agenda)).toEqual([plan])
    expect(await openedBy(current, diary)).toEqual([trip])
    for (const on of group.devices) expect(await reportsOn(on)).toEqual([])
  },
)

test('after a time apart with namesakes, each link opens its own note', async (context) => {
  const group = await start(context)
  const [current, old] = group.devices
  await part(group)
  // Each device is the first with one of the names.
  const trip = await make(current, 'Trip')
  const oldIdeas = await make(old, 'Ideas')
  const oldTrip = await make(old, 'Trip')
  const ideas = await make(current, 'Ideas')
  const week = await make(current, 'Week', '[[Trip]] and [[Ideas]]')
  const oldWeek = await make(old, 'Old week', '[[Trip]] and [[Ideas]]')

  await expectLeftAlone(group, [week, oldWeek])
  for (const on of group.devices) expect(await openedBy(on, week)).toEqual([trip, ideas])
  for (const on of group.devices) expect(await openedBy(on, oldWeek)).toEqual([oldTrip, oldIdeas])
})

test.for([
  ['the previous release', 1],
  ['this build', 0],
] as const)(
  'links are not rewritten back and forth when %s gives a name to another note while apart',
  async ([, at], context) => {
    const group = await start(context)
    const [current] = group.devices
    const renaming = group.devices[at]
    const linking = group.devices[1 - at]
    const trip = await make(renaming, 'Trip')
    const agenda = await make(renaming, 'Agenda', 'See [[Trip]].')
    await part(group)
    await rename(renaming, trip, 'Journey')
    const namesake = await make(renaming, 'Trip')
    const week = await make(renaming, 'Week', 'Book [[Trip]].')
    const diary = await make(linking, 'Diary', 'Loved [[Trip]].')

    await expectLeftAlone(group, [agenda, week, diary])
    expect(await openedBy(current, agenda)).toEqual([trip])
    expect(await openedBy(current, week)).toEqual([namesake])
    expect(await openedBy(current, diary)).toEqual([trip])
  },
)

test('a link that the previous release has committed keeps its target against a namesake made apart', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const group = await startGroup(['New', 'Old', 'Other'], separable, {
    Old: program,
    Other: program,
  })
  context.onTestFinished(group.close)
  const [current, old, other] = group.devices
  const plan = await make(old, 'Plan', '', 'Work')
  await reunited(group)
  await onlyWithin(group, [old, other])
  await hasNoLeader(current)
  await make(current, 'Plan')
  const agenda = await create(old, { title: 'Agenda', body: 'See [[Plan]].' })

  await reunited(group)
  await shows(old, agenda, 'See [[Work/Plan]].')
  for (const on of group.devices) await expect.poll(() => openedBy(on, agenda)).toEqual([plan])
})

test('a link that is deleted and typed again on the previous release does not get the old pin', async (context) => {
  const group = await start(context)
  const [current, old] = group.devices
  const first = await make(current, 'Plan')
  const agenda = await make(current, 'Agenda', 'See [[Plan]].')
  await send(current, 'DELETE', `/v1/notes/${first}`)
  const second = await make(current, 'Plan')
  await takeTurns(group)
  for (const body of ['See .', 'See [[Plan]].'])
    await send(old, 'PUT', `/v1/notes/${agenda}`, { body })
  await takeTurns(group)
  await send(current, 'POST', `/v1/notes/${first}/restore`, {})

  await expectLeftAlone(group, [agenda])
  for (const on of group.devices) expect(await openedBy(on, agenda)).toEqual([second])
})
