/** What a window is told while devices go and come, on whole devices in simulated time. */
import { expect, test } from 'vitest'
import { blank, Home, id, now } from '../../../sim/guests/home.ts'

const older = 'b'.repeat(32)

/** A group at rest with two notes. The first machine is the leader. */
async function groupOf(size: number) {
  const home = new Home(1)
  await home.until(() => home.mayPropose(), 10_000)
  for (const each of [id, older])
    await home.done((await home.computer()).writes().create({ ...blank, body: 'tea' }, now, each))
  while (home.machines.length < size) await home.join(home.host, await home.addComputer())
  await home.run(10_000)
  const { leaderId } = (await home.computer()).self
  const leader = home.machines.find(({ device }) => device.id === leaderId)
  return { home, machines: [leader, ...home.machines.filter((each) => each !== leader)] }
}

/** Writes for two seconds, and returns all that was shown meanwhile. */
async function shownWhileWriting(home: Home, machine) {
  const member = await home.memberOf(machine)
  const shown = { badges: new Set(), olderBadges: new Set(), whole: new Set(), sentences: '' }
  for (let key = 0; key < 20; key++) {
    const body = `${member.documents.pending(id)?.text ?? member.view.detail(id).body} a`
    home.launch(member.writes().putText(id, { body, baseRev: null }, now))
    for (let look = 0; look < 5; look++) {
      await home.run(20)
      const { steady } = await machine.device.status()
      shown.badges.add(member.view.displaySummary(id).durability.state)
      shown.olderBadges.add(member.view.displaySummary(older).durability.state)
      shown.whole.add(steady.isWaiting ? 1 : steady.whole.length)
      shown.sentences += steady.sentence
    }
  }
  expect(home.violations).toEqual([])
  return shown
}

async function switchOff(home: Home, machine): Promise<void> {
  const { id: gone } = machine.device
  home.end(machine, false)
  const others = home.machines.filter((each) => each !== machine)
  const members = await Promise.all(others.map((each) => home.memberOf(each)))
  while (members.some(({ network }) => network.isOnline(gone))) await home.run(10)
  // A follower goes by its leader's next report.
  await home.run(150)
}

test.each([
  [2, 'leader', 'follower', 0, 1, ['saved']],
  [2, 'follower', 'leader', 1, 0, ['saved']],
  [3, 'leader', 'follower', 0, 1, ['safe']],
  [3, 'follower', 'other follower', 1, 2, ['safe']],
  [3, 'follower', 'leader', 1, 0, ['saved', 'safe']],
])(
  'of %i devices, the %s never counts the %s for what is written after it has gone',
  async (size, _writer, _gone, writer, gone, states) => {
    const { home, machines } = await groupOf(size)
    await switchOff(home, machines[gone])
    for (const _ of ['just gone', 'gone for long']) {
      const shown = await shownWhileWriting(home, machines[writer])
      expect(states).toEqual(expect.arrayContaining([...shown.badges]))
      expect(Math.max(...shown.whole)).toBeLessThan(size)
      expect(shown.sentences).not.toMatch(/on (both|all 3) devices/)
      expect([...shown.olderBadges]).toEqual(['all'])
      await home.run(10_000)
    }
    home.start(machines[gone])
    const { view } = await home.memberOf(machines[writer])
    await home.waitFor(() => view.displaySummary(id).durability.state === 'all')
    const returned = await home.memberOf(machines[gone])
    await home.waitFor(() => returned.view.summary(id).rev === view.summary(id).rev)
  },
)

test.each([
  [2, 0],
  [2, 1],
  [3, 0],
  [3, 1],
])('among %i connected devices, nothing changes while device %i writes', async (size, writer) => {
  const { home, machines } = await groupOf(size)
  const { badges, whole } = await shownWhileWriting(home, machines[writer])
  expect([[...badges], [...whole]]).toEqual([['all'], [size]])
})
