/** One story of a device with notes of its own that is added to a group, while its disk fills. */
import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { AddResult } from '../../../src-main/features/pairing/attempt.ts'
import type { Machine } from '../joining/machine.ts'
import { statusOf } from '../joining/rejoin.ts'
import { JoiningWorld } from '../joining/world.ts'
import { SmallDisk } from './small-disk.ts'

const largeDiskBytes = 20_000_000
const noteBytes = 40_000
const groupNotes = 8
/** The switch begins at about the twentieth write of a join. */
const joinWrites = 30
const tightSnapshots = { entries: 6, bytes: 2 ** 20, trailingEntries: 2, trailingBytes: 2 ** 20 }

export interface JoinStory {
  /** The free bytes at the start. Absent: enough. */
  readonly free?: number
  /** Another program takes all free space before this write of the join, and keeps it. */
  readonly filledAtWrite?: number
  /** The system does not tell how much is free. */
  readonly isUnmeasured?: boolean
  readonly isBySnapshot?: boolean
  /** The code is typed on the joiner. */
  readonly isReverse?: boolean
}

export function drawJoinStory(seed: number): JoinStory {
  const { dice } = new JoiningWorld(seed)
  const how = { isBySnapshot: dice.chance(50), isReverse: dice.chance(30) }
  if (seed % 2 === 0) return { ...how, filledAtWrite: dice.below(joinWrites) }
  return { ...how, free: dice.below(8 * groupNotes * noteBytes) }
}

/** Throws unless the device has joined with all its notes, or is as before and both users were told why. */
export async function playFullJoin(seed: number, story: JoinStory, trace?: (line: string) => void) {
  const scene = new FullJoin(new JoiningWorld(seed, trace), story)
  await scene.begin()
  const before = await scene.describeJoiner()
  scene.limitRoom()
  const added = await scene.add()
  scene.world.log(`the user is told: ${JSON.stringify(added)}`)
  if (!added.ok) {
    await scene.requireAsBefore(before, added.error.message)
    scene.disk.free(largeDiskBytes)
    const again = await scene.add()
    if (!again.ok) throw new Error(`with room, it is still refused: ${again.error.message}`)
  } else if (story.free !== undefined) await scene.requireEdit(5_000)
  await scene.requireJoined()
  return added.ok ? 'joined' : 'refused'
}

export class FullJoin {
  readonly world: JoiningWorld
  readonly host: Machine
  readonly joiner: Machine
  readonly disk: SmallDisk
  readonly #story: JoinStory
  readonly #bodies: string[] = []
  #writesLeft = Number.POSITIVE_INFINITY

  constructor(world: JoiningWorld, story: JoinStory) {
    this.world = world
    this.#story = story
    world.optionsOf = (machine) => {
      if (machine === this.host)
        return story.isBySnapshot ? { limits: { snapshots: tightSnapshots } } : {}
      this.disk.attach()
      return { measureSpace: async () => (story.isUnmeasured ? null : this.disk.space) }
    }
    this.host = world.add()
    this.joiner = world.add()
    this.disk = new SmallDisk(world, this.joiner, largeDiskBytes)
    const { disk } = this.joiner
    const write = disk.write.bind(disk)
    disk.write = (...call) => {
      if (this.#writesLeft-- === 0) this.disk.fill()
      return write(...call)
    }
  }

  async begin(): Promise<void> {
    const { world, host, joiner } = this
    await world.run(1_000)
    for (let left = groupNotes; left > 0; left--) await this.#create(host, noteBytes)
    for (const bytes of [20, noteBytes]) await this.#create(joiner, bytes)
    await world.ask(host.device?.files.put('photo.jpg', [Buffer.alloc(9_000)], { ms: 0 }), 1_000)
    await world.run(3_000)
  }

  limitRoom(): void {
    const { free, filledAtWrite } = this.#story
    if (filledAtWrite !== undefined) this.#writesLeft = filledAtWrite
    if (free === undefined) return
    this.disk.fill()
    this.disk.free(free)
  }

  async add(): Promise<AddResult> {
    const { world } = this
    const host = this.host.device as Device
    const joiner = this.joiner.device as Device
    const { isReverse } = this.#story
    const shown = await world.ask(isReverse ? host.pairing.host() : joiner.pairing.open(), 5_000)
    if (!shown?.ok) throw new Error(`no code is shown: ${JSON.stringify(shown)}`)
    const { address, code } = shown.value
    const typist = isReverse ? joiner : host
    const adding = typist.pairing.add({ ref: null, address, code: code ?? '', bring: true })
    if (isReverse) {
      await world.run(500)
      await host.pairing.respond(true)
    }
    const added = await world.ask(adding, 30_000)
    if (added === null) throw new Error(`there is no answer ${world.violations}`)
    this.#writesLeft = Number.POSITIVE_INFINITY
    return added
  }

  async describeJoiner(): Promise<string> {
    const status = await statusOf(this.world, this.joiner.device)
    const foreign = [...this.joiner.disk.files().keys()].filter((name) =>
      /^(joining|old|files)\//.test(name),
    )
    const bodies = await this.#bodiesOn(this.joiner)
    return JSON.stringify([status?.device, status?.cluster.id, foreign, bodies])
  }

  async requireAsBefore(before: string, answer: string): Promise<void> {
    const { world, host, joiner } = this
    if (!/has no room/.test(answer)) throw new Error(`the answer names no lack of room: ${answer}`)
    if ((await this.describeJoiner()) !== before) throw new Error('the device is not as before')
    // What the other program has taken may leave no room for an edit either.
    const { free = 0 } = this.#story
    if (free < 30_000) this.disk.free(30_000)
    await this.requireEdit(2_000)
    const { detail } = (await joiner.device?.pairing.state()) ?? {}
    if (!detail?.includes('has no room')) throw new Error(`the device says: ${detail}`)
    const members = (await statusOf(world, host.device))?.members.filter(({ removed }) => !removed)
    if (members?.length !== 1) throw new Error('the group still lists the device')
    const edited = await this.describeJoiner()
    world.end(joiner, true)
    world.start(joiner)
    await world.run(1_000)
    if ((await this.describeJoiner()) !== edited) throw new Error('a restart changes the device')
  }

  async requireEdit(afterMs: number): Promise<void> {
    await this.world.run(afterMs)
    await this.#create(this.joiner, 20)
  }

  async requireJoined(): Promise<void> {
    const { world, host, joiner } = this
    this.disk.free(largeDiskBytes)
    await this.requireEdit(2_000)
    await world.run(4_000)
    for (const machine of [host, joiner]) {
      if (String(await this.#bodiesOn(machine)) !== String(this.#bodies.toSorted()))
        throw new Error(`${machine.name} does not have every note once`)
    }
    if (world.violations.length > 0) throw new Error(world.violations.join('; '))
  }

  async #create({ device, name }: Machine, bytes: number): Promise<void> {
    let body = `Note ${this.#bodies.length}\n`
    while (body.length < bytes) body += `${this.world.dice.below(2 ** 30).toString(36)} `
    const created = await this.world.ask(device?.notes.create({ body }, { ms: 2_000 }), 5_000)
    if (!created?.ok) throw new Error(`${name} refuses an edit: ${created?.error.message}`)
    this.#bodies.push(body)
  }

  async #bodiesOn({ device }: Machine): Promise<string[]> {
    const bodies: string[] = []
    for (const { id } of (await this.world.ask(device?.notes.all(), 5_000)) ?? []) {
      const read = await this.world.ask(device?.notes.read(id, { linearizable: false }), 5_000)
      if (read?.ok) bodies.push(read.value.draft ?? read.value.body)
    }
    return bodies.sort()
  }
}
