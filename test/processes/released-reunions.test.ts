/** Waiting versions beside a release that sends each of them as a command of its own, and after an update from it. */
import { expect, test } from 'vitest'
import { create, edit, get, observe, versionsOf } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { atOnce, isCarried, reunited, textOn, votersOf } from '../support/meetings.ts'
import { releaseOrSkip } from '../support/releases.ts'

const release = '39c0134'
const meeting = 'We meet at the harbor before breakfast tomorrow.'
const noEntry = 'Nothing worth reporting has happened anywhere so far.'
const plan = `# Trip\n\n${meeting}\n\n- socks\n- socks\n\n${noEntry}\n`
const slip = 'Somebody’s kitten wandered across this keyboard.'

const withEntry = (entry: string) => plan.replace(noEntry, entry)
const withMeeting = (other: string) => plan.replace(meeting, other)
const lastEntry = 'It rained all day in the old town.'
const lastMeeting = 'Everybody gathers on the beach instead.'

/** Each text replaces enough of the one before it to start a version. */
const diary = [withEntry('Our ferry was late again.'), slip, plan, withEntry(lastEntry)]
const meetings = [
  withMeeting('Please question our guide about better places.'),
  withMeeting(lastMeeting),
]
const merged = withEntry(lastEntry).replace(meeting, lastMeeting)
/** More than the release has in flight at once. */
const longDiary = [...Array.from({ length: 35 }, () => [slip, plan]).flat(), withEntry(lastEntry)]

interface Waiting {
  readonly id: string
  readonly versions: readonly { readonly at: string; readonly body: string }[]
}

async function start(context, names: string[], released: string[]) {
  const program = await releaseOrSkip(context, release)
  const programs = Object.fromEntries(released.map((name) => [name, program]))
  const group = await startGroup(names, separable, programs)
  context.onTestFinished(group.close)
  return group
}

const noLeader = (device: HeadlessDevice) =>
  until('no leader', async () => (await get(device, '/v1/status')).cluster.leaderId === null)

/** Oldest first. */
async function pendingVersions(device: HeadlessDevice, id: string): Promise<Waiting> {
  const history = `/v1/notes/${id}/history`
  const listed = (await get(device, `${history}?pending=true&limit=100`)).versions
  const versions = []
  for (const { rev, at } of listed.filter(({ pending }) => pending).toReversed())
    versions.push({ at, body: (await get(device, `${history}/${rev}?pending=true`)).body })
  return { id, versions }
}

async function write(device: HeadlessDevice, id: string, texts: string[]): Promise<Waiting> {
  for (const text of texts) await edit(device, id, () => text, atOnce)
  const waiting = await pendingVersions(device, id)
  expect(waiting.versions.map(({ body }) => body).slice(-texts.length)).toEqual(texts)
  return waiting
}

const wordsOf = (text: string) => text.match(/\w+/g) ?? []

/** History has each version under its time. A merge may have changed its text, but not the words that it adds to the plan. */
async function expectVersions(device: HeadlessDevice, written: readonly Waiting[]): Promise<void> {
  const known = wordsOf(plan)
  for (const { id, versions } of written) {
    const missing = async () => {
      const history = await versionsOf(device, id)
      return versions.filter(({ at, body }) => {
        const added = wordsOf(body).filter((word) => !known.includes(word))
        const hasWords = (text: string) => added.every((word) => wordsOf(text).includes(word))
        return !history.some((each) => each.at === at && hasWords(each.body))
      })
    }
    await expect.poll(missing, { timeout: 120_000, interval: 500 }).toEqual([])
  }
}

/** Beside the release a merge may double a line, so only losses count. */
function expectWords(text: string, expected: string): void {
  const left = wordsOf(text)
  const lost = wordsOf(expected).filter((word) => {
    const at = left.indexOf(word)
    if (at >= 0) left.splice(at, 1)
    return at < 0
  })
  expect(lost, text).toEqual([])
}

test.for([
  ['is updated too', true],
  ['still runs the release', false],
] as const)(
  'an outbox of 39c0134 opens with all its waiting versions, and they reach a device that %s',
  async ([, isUpdated], context) => {
    const group = await start(context, ['Laptop', 'Desktop'], ['Laptop', 'Desktop'])
    const [laptop, desktop] = group.devices
    const shared = await create(laptop, { body: plan })
    const long = await create(laptop, { body: plan })
    await reunited(group)
    await onlyWithin(group)
    await Promise.all(group.devices.map(noLeader))
    const fresh = await create(laptop, { body: plan }, atOnce)
    const written = [
      await write(laptop, shared, diary),
      await write(laptop, long, longDiary),
      await write(laptop, fresh, diary),
    ]
    const onDesktop = await write(desktop, shared, meetings)
    const shown = await observe(laptop)
    for (const device of isUpdated ? group.devices : [laptop]) {
      await device.end('SIGKILL')
      await device.use().start()
    }

    expect(await observe(laptop)).toEqual(shown)
    for (const each of written) expect(await pendingVersions(laptop, each.id)).toEqual(each)
    const notes = await reunited(group)
    expect([notes[long], notes[fresh]]).toEqual([longDiary.at(-1), diary.at(-1)])
    expectWords(notes[shared], merged)
    for (const device of group.devices) await expectVersions(device, [...written, onDesktop])
  },
)

test.for([
  ['both at once', null],
  ['the release first', 'Old'],
  ['this build first', 'New'],
] as const)(
  'a reunion with 39c0134 loses no word and no version: %s',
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
    await Promise.all([current, old].map(noLeader))
    const written: Waiting[] = []
    for (const { id, texts, slipping, other } of roles)
      written.push(await write(slipping, id, texts), await write(other, id, meetings))

    if (first) await reunited(group, [first === 'Old' ? old : current, server])
    const notes = await reunited(group)
    for (const { id } of roles) expectWords(notes[id], merged)
    for (const device of [current, old]) await expectVersions(device, written)
  },
)

test.for([
  ['39c0134 carries the versions of this build', ['Carrier'], false],
  ['this build carries the versions of 39c0134', ['Laptop'], false],
  ['versions that 39c0134 carries outlast its update', ['Laptop', 'Carrier'], true],
] as const)('%s, and none is lost with their author', async ([, released, isUpdated], context) => {
  const group = await start(context, ['Desktop', 'Server', 'Laptop', 'Carrier'], [...released])
  const [desktop, server, laptop, carrier] = group.devices
  const home = [desktop, server]
  expect(await votersOf(group)).toEqual([...home, laptop])
  const id = await create(desktop, { body: plan })
  await reunited(group)
  await onlyWithin(group, home)
  await noLeader(laptop)
  const written = await write(laptop, id, diary)
  await edit(desktop, id, () => withMeeting(lastMeeting))
  await onlyWithin(group, home, [laptop, carrier])
  await isCarried(laptop, id, carrier)
  await Promise.all([laptop.end('SIGKILL'), carrier.end('SIGKILL')])
  if (isUpdated) carrier.use()
  await carrier.start()

  expect(await textOn(carrier, id)).toBe(diary.at(-1))
  expectWords((await reunited(group, [...home, carrier]))[id], merged)
  await expectVersions(desktop, [written])
})
