/** Plays one story on a single device, and on one of two while the other is off. Throws at the first difference. */
import { GuestsWorld } from '../guests/world.ts'
import type { Machine } from '../joining/machine.ts'
import { Desk } from './desk.ts'
import { Player } from './player.ts'
import { type Action, drawStory, type Ending, type Story } from './story.ts'
import { searchOwed, viewOf } from './view.ts'

/** Work in the background, such as repairing links, gets this many half seconds before two views count as different. */
const comparisonsMax = 40

/** A comparison costs more than an action. */
const actionsPerComparison = 3

type Trace = ((line: string) => void) | undefined

/** Resolves to how often each kind of action was accepted alone, and how many deleted sentences were found. */
export async function playTwice(seed: number, trace?: Trace, story: Story = drawStory(seed)) {
  const single = await newPlayer(seed, undefined)
  const paired = await newPlayer(seed, trace)
  const { desk } = paired
  const other = await desk.world.addComputer()
  await desk.world.join(desk.machine, other)
  await settle(desk, [desk.machine, other])

  for (const action of story.together) await playOnBoth(single, paired, action)
  await settle(desk, [desk.machine, other])
  desk.world.end(other, desk.world.dice.chance(50))
  // In some stories the device has not noticed yet.
  await desk.world.run(desk.world.dice.pick([0, 30_000]))

  const counts: Record<string, number> = { [story.ending]: 1 }
  for (const [at, action] of story.alone.entries()) {
    trace?.(`action ${at}: ${JSON.stringify(action)}`)
    if (await playOnBoth(single, paired, action))
      counts[action.kind] = (counts[action.kind] ?? 0) + 1
    // A kill comes at once after the answer.
    if (['kill', 'power-cut'].includes(story.alone[at + 1]?.kind)) continue
    if ((story.alone.length - 1 - at) % actionsPerComparison > 0) continue
    await requireSameView(single, paired, desk, `after action ${at}, ${action.kind}`)
  }
  await requireFound(single.desk, single, 'on the single device')
  counts.found = await requireFound(desk, paired, 'alone')

  const versions = new Map<string, Versions>()
  for (const id of [...paired.notes, ...paired.canvases])
    versions.set(id, await desk.versionsOf(id, true))
  trace?.(`ending: ${story.ending}`)
  for (const machine of await end(desk, other, story.ending)) {
    const there = new Desk(desk.world, machine)
    const when = `on ${machine.name} after the ${story.ending}`
    await requireSameView(single, paired, there, when)
    await requireFound(there, paired, when)
    await requireVersions(there, versions, when)
  }
  return counts
}

async function newPlayer(seed: number, trace: Trace): Promise<Player> {
  const world = new GuestsWorld(seed, trace)
  // The app's own limits: with a snapshot every few entries, most power cuts would come before its history is synced [H4].
  world.optionsOf = () => ({})
  const desk = new Desk(world, world.host)
  await desk.waitFor('the first start', () => world.mayPropose())
  return new Player(desk)
}

/** Resolves to whether both accepted it. */
async function playOnBoth(single: Player, paired: Player, action: Action): Promise<boolean> {
  const refusal = await paired.play(action)
  // The one action that needs a majority.
  if (action.kind === 'rename-file' && refusal?.includes('has or had the name')) return false
  const expected = await single.play(action)
  if ((expected === null) !== (refusal === null)) {
    const answers = `single: ${expected ?? 'accepted'}; paired: ${refusal ?? 'accepted'}`
    throw new Error(`${JSON.stringify(action)} is answered differently. ${answers}`)
  }
  return refusal === null
}

export function settle(desk: Desk, machines: readonly Machine[]): Promise<void> {
  return desk.waitFor('a settled group', async () => {
    const indices = new Set<number>()
    for (const { device } of machines) {
      const status = await desk.world.ask(device?.status(), 1_000)
      if (status === null || status.cluster.leaderId === null) return false
      const voters = status.members.filter(({ removed, role }) => !removed && role === 'voter')
      if (status.outbox.pending > 0 || voters.length !== machines.length) return false
      indices.add(status.cluster.appliedIndex)
    }
    return indices.size === 1
  })
}

/** Resolves to the devices of the group that has the notes in the end. */
async function end(desk: Desk, other: Machine, ending: Ending): Promise<Machine[]> {
  const { world, machine } = desk
  const group = [machine]
  if (ending === 'recover') await world.recover()
  else if (ending === 'reunion') {
    world.start(other)
    group.push(other)
  } else {
    await desk.waitFor('no leader', async () => !(await world.mayPropose()))
    const host = await world.addComputer()
    await world.join(host, machine)
    group.push(host)
  }
  await settle(desk, group)
  return group
}

async function requireSameView(single: Player, paired: Player, desk: Desk, when: string) {
  for (let tries = 1; ; tries++) {
    const expected = await viewOf(single.desk, single)
    const shown = await viewOf(desk, paired)
    const differences = [
      ...expected.filter((line) => !shown.includes(line)).map((line) => `single: ${line}`),
      ...shown.filter((line) => !expected.includes(line)).map((line) => `paired: ${line}`),
    ]
    if (differences.length === 0 && expected.length === shown.length) return
    if (tries === comparisonsMax)
      throw new Error(`the views differ ${when}:\n${differences.join('\n')}`)
    for (const { world } of [single.desk, desk]) await world.run(500)
  }
}

async function requireFound(desk: Desk, player: Player, when: string): Promise<number> {
  const { found, lost } = await searchOwed(desk, player)
  const share = `${lost.length} of ${lost.length + found.length}`
  if (lost.length > 0) throw new Error(`${share} deleted sentences are lost ${when}: ${lost}`)
  return found.length
}

type Versions = Awaited<ReturnType<Desk['versionsOf']>>

/** Each version that was shown alone is an ordinary one, with its time and its text, and in its order. */
async function requireVersions(desk: Desk, shown: ReadonlyMap<string, Versions>, when: string) {
  for (const [id, versions] of shown) {
    const committed = await desk.versionsOf(id, false)
    let next = 0
    for (const { at, text } of versions) {
      next = committed.findIndex((each, i) => i >= next && each.at === at && each.text === text)
      if (next < 0) throw new Error(`the version of ${at} is gone ${when}: ${JSON.stringify(text)}`)
    }
  }
}
