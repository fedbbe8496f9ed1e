/** A desktop at work, one at home and a laptop that travels. The desktops are never on together, and one of the three may run the previous release. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { expect, onTestFinished, type TestContext, test } from 'vitest'
import { create, edit, get, join, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { atOnce, shows, textOn } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const roles = ['Work', 'Laptop', 'Home']
const committed = '?wait=60000'

const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')

function hasVoters(device: HeadlessDevice, names: string): Promise<void> {
  return until(`${names} to vote, on ${device.name}`, async () => {
    const { members } = await statusOf(device)
    const voters = members.filter(({ role, removed }) => role === 'voter' && !removed)
    return (
      voters
        .map(({ name }) => name)
        .sort()
        .join() === names
    )
  })
}

function hasLeader(...devices: HeadlessDevice[]): Promise<void> {
  return until('a leader', async () => {
    const statuses = await Promise.all(devices.map(statusOf))
    return statuses.every(({ cluster }) => cluster.leaderId !== null)
  })
}

function says(device: HeadlessDevice, words: string): Promise<void> {
  return until(`${device.name} to say “${words}”`, async () => {
    const { sentence, voting } = await statusOf(device)
    return `${sentence} ${voting.sentence}`.includes(words)
  })
}

function lacks(device: HeadlessDevice, id: string): Promise<void> {
  return until(
    `the deletion on ${device.name}`,
    async () => (await device.call('GET', `/v1/notes/${id}`)).status === 404,
  )
}

/** The desktop at home has just joined, and the laptop is still there. */
async function household(context: TestContext, released = 'nobody') {
  const freleased = mkdtempSync(joinPath(tmpdir(), 'quire-third-vote-'))
  const devices = [...roles, 'New'].map(
    (name) => new HeadlessDevice(name, joinPath(freleased, name)),
  )
  const [work, laptop, home, next] = devices
  onTestFinished(async () => {
    await Promise.all(devices.map((device) => device.end('SIGKILL')))
    rmSync(freleased, { recursive: true, force: true })
  })
  devices.find(({ name }) => name === released)?.use(await releaseOrSkip(context, previousRelease))
  const running = new Set<HeadlessDevice>()
  /** Only these are on. */
  const meet = async (...present: HeadlessDevice[]) => {
    for (const device of [...running].filter((each) => !present.includes(each))) {
      await device.end('SIGTERM')
      running.delete(device)
    }
    await Promise.all(present.filter((each) => !running.has(each)).map((each) => each.start()))
    for (const device of present) running.add(device)
  }
  const queue = async (joiner: HeadlessDevice): Promise<string> => {
    await until('no leader', async () => (await statusOf(laptop)).cluster.leaderId === null)
    const { code, address } = await send(joiner, 'POST', '/v1/pairing')
    const request = { code, address, notes: 'bring', queue: true }
    return (await send(laptop, 'POST', '/v1/devices', request)).deviceId
  }
  /** The laptop takes the addition to the other desktop, and comes back. */
  const add = async (joiner: HeadlessDevice, other: HeadlessDevice) => {
    const id = await queue(joiner)
    await meet(laptop, other)
    await until(
      'the addition',
      async () => (await statusOf(laptop)).queuedAdditions[0].state === 'added',
    )
    await meet(laptop, joiner)
    await until('the takeover', async () => (await statusOf(joiner)).device.id === id)
  }

  await meet(work, laptop)
  await join(work, laptop)
  await settled(work, laptop)
  const plan = await create(work, { body: 'Plan\n', notebook: 'Jobs' })
  const secret = await create(work, { body: 'Secret\n' })
  await shows(laptop, secret, 'Secret')
  await meet(laptop, home)
  await add(home, work)
  await shows(home, secret, 'Secret')
  return { freleased, work, laptop, home, next, plan, secret, meet, add }
}

type Household = Awaited<ReturnType<typeof household>>

/** Home deletes a note permanently, which shows that its report is on the laptop. Then the laptop goes to work. */
async function promoteHome({ work, laptop, home, secret, meet }: Household): Promise<void> {
  await send(home, 'DELETE', `/v1/notes/${secret}?purge=true&wait=0`)
  await says(laptop, 'on Home wait')
  await meet(laptop, work)
  await hasVoters(work, 'Home,Laptop,Work')
}

test.for(['nobody', ...roles])(
  '[E33] a deletion and a rename at home reach work, where %s runs the previous release',
  async (released, context) => {
    const story = await household(context, released)
    const { work, laptop, home, plan, secret, meet } = story
    await send(home, 'POST', `/v1/notebooks/rename${atOnce}`, { from: 'Jobs', to: 'Tasks' })
    await promoteHome(story)
    await meet(laptop, home)
    await lacks(laptop, secret)
    await until(
      'the rename',
      async () => (await get(laptop, `/v1/notes/${plan}`)).notebook === 'Tasks',
    )
    await meet(laptop, work)
    await lacks(work, secret)
    await until(
      'the rename',
      async () => (await get(work, `/v1/notes/${plan}`)).notebook === 'Tasks',
    )
    await until('nothing to wait', async () => (await statusOf(work)).waitingChanges === undefined)
  },
)

test('a fourth device lists its waiting changes, and the laptop tells of them at home', async (context) => {
  const story = await household(context)
  const { work, laptop, home, next, plan, meet } = story
  await promoteHome(story)
  await meet(laptop, work, next)
  await hasLeader(laptop, work)
  await join(work, next)
  await shows(next, plan, 'Plan')
  await meet(laptop, next)
  await send(next, 'DELETE', `/v1/notes/${plan}?purge=true&wait=0`)
  const waits = '1 change on New waits until it is online together with 2 of Home, Laptop and Work.'
  await says(laptop, waits)
  expect((await statusOf(next)).waitingChanges[0]).toMatchObject({
    id: next.deviceId,
    changes: [{ detail: 'Delete “Plan” permanently' }],
  })
  await meet(laptop, home)
  await says(home, waits)
  await meet(laptop, home, next)
  await lacks(home, plan)
})

test.for(['before', 'after'])(
  'the laptop is replaced %s Home’s promotion',
  async (order, context) => {
    const story = await household(context)
    const { work, laptop, home, next, plan, meet } = story
    if (order === 'after') await promoteHome(story)
    else {
      await meet()
      rmSync(joinPath(laptop.dataDir, 'identity/reports.json'), { force: true })
    }
    await meet(laptop, work, next)
    await hasLeader(laptop, work)
    await join(work, next)
    await hasVoters(work, order === 'after' ? 'Home,Laptop,Work' : 'Laptop,New,Work')
    await until('the removal', async () => {
      return (await next.call('DELETE', `/v1/devices/${laptop.deviceId}`)).status < 300
    })
    await hasVoters(work, 'New,Work')
    await edit(next, plan, (text) => `${text}From the new laptop\n`, committed)

    // Home learns of the new laptop from any member that it knows.
    await meet(home, work)
    await shows(home, plan, 'From the new laptop')
    await send(home, 'DELETE', `/v1/notes/${plan}?purge=true&wait=0`)
    // Work may still have Home's earlier report, of one change.
    await says(work, order === 'after' ? '2 changes on Home wait' : 'on Home wait')
    await meet(next, work)
    await hasVoters(next, 'Home,New,Work')
    await meet(next, home)
    await lacks(next, plan)
  },
)

test('[E34] after the laptop was put back from a backup, Work stops, and returns with its words', async (context) => {
  const story = await household(context)
  const { freleased, work, laptop, home, plan, secret, meet, add } = story
  await promoteHome(story)
  await meet(laptop, home)
  await lacks(laptop, secret)
  await meet()
  const backup = joinPath(freleased, 'backup')
  cpSync(laptop.dataDir, backup, { recursive: true })
  await meet(laptop, work)
  await edit(laptop, plan, (text) => `Written at work.\n${text}`, committed)
  await shows(work, plan, 'Written at work.')
  await until('the commit', async () => (await get(work, `/v1/notes/${plan}`)).draft == null)
  await meet()
  rmSync(laptop.dataDir, { recursive: true })
  cpSync(backup, laptop.dataDir, { recursive: true })
  await meet(laptop, home)
  const lines = Array.from({ length: 8 }, (_, at) => `Line ${at} from home.\n`)
  for (const line of lines) await edit(laptop, plan, (text) => text + line, committed)

  // After another start, the laptop passes for the one that Work has met.
  await meet()
  await meet(laptop, work)
  await says(work, 'went on without some of its changes')
  expect(await textOn(work, plan)).toBe('Written at work.\nPlan\n')
  expect((await statusOf(laptop)).trouble).toBe(null)
  await add(work, home)
  await shows(laptop, plan, 'Written at work.')
  await meet(laptop, home)
  await shows(home, plan, 'Written at work.')
  expect(await textOn(home, plan)).toBe(`Written at work.\nPlan\n${lines.join('')}`)
})
