/** Runs one seed: a laptop's folder is copied to a new computer, both are opened, and each is added again. Any step may be cut short. */
import type { Report } from '../run.ts'
import { Machine } from './machine.ts'
import { statusOf } from './rejoin.ts'
import { JoiningWorld } from './world.ts'

/** Changes of its disk that a machine makes in one step, with a few to spare. */
const startChanges = 60
const joinChanges = 250
const pollMs = 500
/** A newcomer that was killed is removed after two minutes, and until then it may block the next addition. */
const patienceMs = 200_000
/** After a start, a member waits five seconds for the original of a copy. */
const outdatedAfterMs = 6_000
const attemptsMax = 6

export async function runCopied(seed: number, log?: (line: string) => void): Promise<Report> {
  const world = new JoiningWorld(seed, log)
  const story = new CopyStory(world)
  const steps = [
    story.found,
    story.copy,
    story.openFirst,
    story.openSecond,
    story.bringBack,
    story.check,
  ]
  for (const step of steps) if (world.violations.length === 0) await step.call(story)
  const { schedule, violations, crashes } = world
  return {
    seed,
    hash: schedule.hash,
    events: schedule.events,
    crashRestarts: crashes,
    partitions: 0,
    exchanged: 0,
    acknowledged: story.words.length,
    reads: 0,
    undecided: 0,
    entries: 0,
    violations,
  }
}

interface PairedGroup {
  readonly disks: readonly Machine['disk'][]
  /** A note that all have. */
  readonly listId: string
}

const pairedGroups = new Map<number, PairedGroup>()

/** The disks of a group that is at rest. All seeds share them, because pairing would take a third of each run. */
async function pairedGroup(size: number): Promise<PairedGroup> {
  const known = pairedGroups.get(size)
  if (known !== undefined) return known
  const world = new JoiningWorld(size)
  const [desk, ...others] = Array.from({ length: size }, () => world.add())
  await world.run(1_000)
  const list = await world.ask(
    desk.device?.notes.create({ body: 'List\n\nmilk\n' }, { ms: 5_000 }),
    6_000,
  )
  for (const other of others) await world.ask(world.pair(desk, other), 60_000)
  await world.run(3_000)
  if (list?.ok !== true) throw new Error('the list is written')
  const group = { disks: world.machines.map(({ disk }) => disk.copy()), listId: list.value.id }
  pairedGroups.set(size, group)
  return group
}

class CopyStory {
  /** What was acknowledged as saved. */
  readonly words: string[] = []
  readonly #world: JoiningWorld
  /** The devices that are not copied. The first adds the others. */
  readonly #members: Machine[] = []
  /** The laptop and its copy, in the order in which they are opened. */
  #laptops: Machine[] = []
  #listId = ''
  #written = 0

  constructor(world: JoiningWorld) {
    this.#world = world
  }

  async found(): Promise<void> {
    const world = this.#world
    const { disks, listId } = await pairedGroup(world.dice.pick([2, 2, 3]))
    const machines = disks.map((disk) => world.add(disk.copy()))
    this.#members.push(...machines.slice(0, -1))
    this.#laptops = machines.slice(-1)
    this.#listId = listId
    await this.#until('all start', () => machines.every(({ device }) => device !== null))
  }

  /** The folder may hold an edit that is still unsent, and so is in both copies. */
  async copy(): Promise<void> {
    const { dice, wires, machines } = this.#world
    const [laptop] = this.#laptops
    if (dice.chance(50)) wires.isolate(laptop.host)
    await this.#write(laptop)
    this.#turnOff(laptop)
    wires.heal()
    const copy = new Machine(machines.length + 1, laptop.disk.copy())
    copy.isLost = true
    machines.push(copy)
    this.#laptops = dice.chance(50) ? [laptop, copy] : [copy, laptop]
  }

  async openFirst(): Promise<void> {
    const [first] = this.#laptops
    await this.#open(first)
    await this.#write(first)
    await this.#until('the first one syncs', () => this.#areTogether([...this.#members, first]))
    await this.#write(first)
    if (this.#world.dice.chance(70)) this.#turnOff(first)
  }

  async openSecond(): Promise<void> {
    const { dice, wires } = this.#world
    const [, second] = this.#laptops
    wires.isolate(second.host)
    await this.#turnOn(second)
    if (dice.chance(70)) await this.#write(second)
    await this.#withKill(startChanges / 4, async () => {
      wires.heal()
      await this.#until('the second one is refused', () => this.#isDown() || this.#isOut(second))
      await this.#world.run(pollMs)
    })
    await this.#until('the second one is refused', () => this.#isOut(second))
    if (dice.chance(50)) await this.#write(this.#members[0])
  }

  /** In either order. The first one may stay off until the second is back. */
  async bringBack(): Promise<void> {
    const { dice } = this.#world
    const [first, second] = this.#laptops
    // A desk that was killed as it refused the copy may not have stored that, and takes the laptop for offline.
    const mayWait =
      this.#members.length === 1 && this.#world.crashes > 0 && !(await this.#knowsOfCopy())
    if (dice.chance(50) && !mayWait) await this.#addAgain(second)
    if (first.isLost) {
      if (dice.chance(50)) this.#turnOff(second)
      const wasRetired = await this.#isRetired()
      await this.#open(first)
      await this.#write(first, true)
      await this.#turnOn(second)
      if (wasRetired) await this.#until('the first one is told', () => this.#isOut(first))
    }
    await this.#world.run(dice.below(1_500))
    await this.#write(first, true)
    if (dice.chance(30)) {
      this.#turnOff(first)
      await this.#open(first)
      await this.#write(first, true)
    }
    const order = dice.chance(50) ? [first, second] : [second, first]
    for (const laptop of [...order, ...order]) await this.#addAgain(laptop)
  }

  async check(): Promise<void> {
    const world = this.#world
    const isTogether = async (): Promise<boolean> => {
      // The removal of the id may have waited for a leader until now.
      for (const laptop of this.#laptops) await this.#addAgain(laptop)
      return this.#areTogether(world.machines)
    }
    if (!(await this.#until('all are one group, each under its own id', isTogether))) return
    for (const machine of world.machines) {
      const text = await this.#textOn(machine)
      const wrong = this.words.filter((word) => text.split(word).length !== 2)
      if (wrong.length > 0)
        world.accuse(
          'every word is there once',
          `${machine.name}: ${wrong} in ${JSON.stringify(text)}`,
        )
    }
  }

  /** One code is enough, unless a machine is killed meanwhile. */
  async #addAgain(laptop: Machine): Promise<void> {
    const world = this.#world
    for (let attempt = 0; world.violations.length === 0 && (await this.#isOut(laptop)); attempt++) {
      if (attempt === attemptsMax) return world.accuse('a code leads back', laptop.name)
      await this.#checkBadges(laptop)
      await this.#until('the desk can add a device', () => this.#canAdd(laptop))
      const { crashes } = world
      const add = () => world.ask(this.#pair(laptop), patienceMs)
      const isAdded = await (attempt === 0 ? this.#withKill(joinChanges, add) : add())
      if (isAdded !== true && attempt === 0 && world.crashes === crashes)
        return world.accuse('one step is enough', laptop.name)
      await world.run(isAdded ? pollMs : 10 * pollMs)
    }
  }

  async #pair(laptop: Machine): Promise<boolean> {
    const [desk] = this.#members
    const opened = await laptop.device?.pairing.open()
    if (opened?.ok !== true) return false
    const { code, address } = opened.value
    const request = { ref: null, address, code: code ?? '', bring: true, recover: true }
    const added = await desk.device?.pairing.add(request)
    this.#world.log(
      `${laptop.name} is ${added?.ok ? 'added' : `not added: ${added?.error.message}`}`,
    )
    return added?.ok === true
  }

  /** Adds a line to the shared list, or makes a note. `mustAccept`: this is the machine that was up to date. */
  async #write(machine: Machine, mustAccept = false): Promise<void> {
    const world = this.#world
    const word = `word ${++this.#written}.`
    const wait = { ms: world.dice.pick([0, 1_000]) }
    const isInList = world.dice.chance(70)
    const write = async () => {
      const notes = machine.device?.notes
      if (!isInList) return notes?.create({ body: word }, wait)
      const read = await notes?.read(this.#listId, { linearizable: false })
      if (read?.ok !== true) return read
      const body = `${read.value.draft ?? read.value.body}\n${word}\n`
      return notes?.putText(this.#listId, { body, baseRev: null }, wait)
    }
    const written = await world.ask(write(), 30_000)
    world.log(`${machine.name} writes ${word} ${written?.ok ? 'ok' : written?.error.message}`)
    if (written?.ok) this.words.push(word)
    else if (mustAccept)
      world.accuse('the machine that was up to date stays writable', machine.name)
  }

  /** What a machine that is out shows as safe is on another device. */
  async #checkBadges({ device, name }: Machine): Promise<void> {
    const world = this.#world
    for (const { id, durability } of (await world.ask(device?.notes.all(), 5_000)) ?? []) {
      if (durability.state === 'saved') continue
      const read = await world.ask(device?.notes.read(id, { linearizable: false }), 5_000)
      const shown = read?.ok ? (read.value.draft ?? read.value.body) : ''
      const texts = []
      for (const member of this.#members) texts.push(await this.#textOn(member))
      const elsewhere = texts.join('\n')
      const missing = this.words.filter((word) => shown.includes(word) && !elsewhere.includes(word))
      if (missing.length > 0)
        world.accuse('what is shown as synced is synced', `${name}: ${missing}`)
    }
  }

  async #textOn({ device }: Machine): Promise<string> {
    const bodies: string[] = []
    for (const { id } of (await this.#world.ask(device?.notes.all(), 5_000)) ?? []) {
      const read = await this.#world.ask(device?.notes.read(id, { linearizable: false }), 5_000)
      if (read?.ok) bodies.push(read.value.body)
    }
    return bodies.join('\n')
  }

  /** Whether the machine says that it must be added again. It then has to say why, and how. */
  async #isOut({ device, name }: Machine): Promise<boolean> {
    const status = await statusOf(this.#world, device)
    if (status === null || (status.device.role !== 'removed' && status.trouble === null))
      return false
    const isJoining = status.members.some(({ isSelf, isJoining }) => isSelf && isJoining)
    if (
      !isJoining &&
      (status.copy === undefined ||
        !/copy of its data|older copy/.test(status.sentence) ||
        !status.sentence.includes('new code'))
    )
      this.#world.accuse('it says what happened', `${name}: ${status.sentence}`)
    return true
  }

  /** A machine was killed, and has not started again yet. */
  #isDown(): boolean {
    return this.#world.remaining.some(({ device }) => device === null)
  }

  async #isRetired(): Promise<boolean> {
    const status = await statusOf(this.#world, this.#members[0].device)
    return status?.members.some(({ isCopied, removed }) => isCopied && removed) ?? false
  }

  async #knowsOfCopy(): Promise<boolean> {
    await this.#world.run(outdatedAfterMs)
    const status = await statusOf(this.#world, this.#members[0].device)
    return status?.members.some(({ isCopied }) => isCopied) ?? false
  }

  /** The desk has a leader, or says that it cannot get one. */
  async #canAdd(laptop: Machine): Promise<boolean> {
    const status = await statusOf(this.#world, this.#members[0].device)
    const pairing = await this.#world.ask(laptop.device?.pairing.state(), 1_000)
    if (status === null || pairing?.state === 'joining') return false
    const { leaderId } = status.cluster
    if (leaderId === null) return status.sentence.includes('add it with a new code')
    // The desk may still believe in a leader that has restarted since.
    for (const { device } of this.#world.remaining)
      if ((await statusOf(this.#world, device))?.device.role === 'leader') return true
    return false
  }

  /** All are members of one group under ids of their own, and have applied the same entries. */
  async #areTogether(machines: readonly Machine[]): Promise<boolean> {
    const ids = new Set<string>()
    const positions = new Set<string>()
    for (const { device } of machines) {
      const status = await statusOf(this.#world, device)
      if (status === null || status.copy !== undefined || status.outbox.pending > 0) return false
      const voters = status.members.filter(({ role, removed }) => role === 'voter' && !removed)
      if (status.cluster.leaderId === null || voters.length < Math.min(machines.length, 3))
        return false
      ids.add(status.device.id)
      positions.add(`${status.cluster.id} ${status.cluster.appliedIndex}`)
    }
    return ids.size === machines.length && positions.size === 1
  }

  /** In two of five cases, a running machine is killed or loses power within so many changes of its disk. It is then started again. */
  async #withKill<T>(changes: number, step: () => Promise<T>): Promise<T> {
    const world = this.#world
    const victim = world.dice.pick(world.remaining)
    if (world.dice.chance(40)) victim.changesLeft = world.dice.below(changes)
    const result = await step()
    victim.changesLeft = Number.POSITIVE_INFINITY
    for (const machine of world.remaining) await this.#turnOn(machine)
    return result
  }

  #open(machine: Machine): Promise<void> {
    machine.isLost = false
    return this.#withKill(startChanges, () => {
      this.#world.start(machine)
      return this.#world.run(this.#world.dice.pick([100, 500]))
    })
  }

  async #turnOn(machine: Machine): Promise<void> {
    machine.isLost = false
    this.#world.start(machine)
    await this.#until(`${machine.name} starts`, () => machine.device !== null)
  }

  /** The world restarts every killed machine that is not lost. */
  #turnOff(machine: Machine): void {
    this.#world.log(`${machine.name} is turned off`)
    this.#world.end(machine, false)
    machine.isLost = true
  }

  async #until(what: string, isDone: () => boolean | Promise<boolean>): Promise<boolean> {
    const world = this.#world
    const end = world.schedule.now + 1_000 * patienceMs
    while (!(await isDone())) {
      if (world.violations.length > 0) return false
      if (world.schedule.now > end) world.accuse('it happens in time', what)
      await world.run(pollMs)
    }
    return true
  }
}
