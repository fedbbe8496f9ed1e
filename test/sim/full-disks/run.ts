/** One story of a group in which a device has a small disk. Any step may end with a kill or a power cut at some write. */
import type { Status } from '../../../src-shared/ipc/status.ts'
import { membersOn } from '../../app/support/operations.ts'
import { GuestsWorld } from '../guests/world.ts'
import type { Machine } from '../joining/machine.ts'
import { SmallDisk } from './small-disk.ts'

const diskBytes = 1_600_000
const patienceMs = 120_000
const answerMs = 8_000

/** Resolves to how often each thing happened. */
export async function playFullDisk(seed: number, trace?: (line: string) => void) {
  const world = new GuestsWorld(seed, trace)
  await world.until(() => world.mayPropose(), patienceMs)
  const story = new Story(world)
  await story.play(seed)
  return { ...world.counts, crashes: world.crashes }
}

class Story {
  readonly #world: GuestsWorld
  readonly #large: Machine
  readonly #small: Machine
  readonly #disk: SmallDisk
  /** The hashes of the acknowledged files that were not deleted, by path. */
  readonly #files = new Map<string, string>()
  #added = 0

  constructor(world: GuestsWorld) {
    this.#world = world
    this.#large = world.host
    world.optionsOf = (machine) => {
      if (machine !== this.#small) return {}
      this.#disk.attach()
      return { measureSpace: async () => this.#disk.space }
    }
    this.#small = world.add()
    this.#disk = new SmallDisk(world, this.#small, diskBytes)
  }

  /** The seed itself chooses the ending, so that a few seeds have every kind, whatever the devices draw. */
  async play(seed: number): Promise<void> {
    const world = this.#world
    const { dice } = world
    const film = await this.#add(this.#large, diskBytes)
    for (let left = dice.below(4); left > 0; left--) await this.#add(this.#large)
    await this.#waitFor('the start', () => world.mayPropose(this.#small))
    await world.join(this.#large, this.#small)
    await this.#settle()
    const steps = [
      () => this.#add(this.#large),
      () => this.#add(this.#large),
      () => this.#add(this.#small),
      () => this.#purge(film),
      async () => world.write(dice.pick(world.machines)),
    ]
    for (let left = 6; left > 0; left--) await this.#withCrash(dice.pick(steps))
    await this.#settle()
    await this.#requireReported(false)
    await this.#add(this.#small, diskBytes)
    if (seed % 2 === 0) await this.#fillByAnotherProgram()
    await this.#requireWords()
    if (this.#disk.downloaded.has(film ?? '')) throw new Error('the film was downloaded')
    await (seed % 3 === 0 ? this.#removeSmall() : this.#freeRoom())
  }

  async #withCrash(step: () => Promise<unknown>): Promise<void> {
    const { dice } = this.#world
    const victim = dice.pick([this.#small, this.#small, this.#large, null])
    if (victim !== null) victim.changesLeft = dice.below(30)
    await step()
    await this.#world.run(dice.pick([50, 600]))
    if (victim !== null) victim.changesLeft = Number.POSITIVE_INFINITY
    for (const machine of this.#world.machines) this.#world.start(machine)
    await this.#waitFor('the starts', () => this.#world.machines.every(({ device }) => device))
    await this.#requireTrueHolders()
  }

  async #add(machine: Machine, size = 1_000 * (20 + this.#world.dice.below(500))) {
    const path = `photo ${++this.#added}.jpg`
    const put = machine.device?.files.put(path, [Buffer.alloc(size, path)], { ms: 0 })
    const outcome = await this.#world.ask(put, 1_000)
    if (outcome === null) return null
    this.#world.count(outcome.ok ? 'added' : 'refused')
    if (!outcome.ok) return null
    this.#files.set(outcome.value.info.path, outcome.value.info.hash)
    return outcome.value.info.hash
  }

  async #purge(exceptHash: string | null): Promise<void> {
    const files = [...this.#files].filter(([, hash]) => hash !== exceptHash)
    if (files.length === 0) return
    const [path, hash] = this.#world.dice.pick(files)
    this.#files.delete(path)
    this.#disk.purged.add(hash)
    const purged = await this.#world.ask(this.#large.device?.files.mark(path, 'purged'), 1_000)
    if (purged?.ok) this.#world.count('purged')
  }

  async #fillByAnotherProgram(): Promise<void> {
    const world = this.#world
    world.count('filled')
    this.#disk.fill()
    await this.#withCrash(async () => world.write(this.#large))
    await this.#requireReported(true)
    await this.#withCrash(async () => this.#disk.clear())
    await this.#settle()
  }

  /** The other program also takes what Quire frees, such as a partial file. Only a refused write shows that a disk is full. */
  async #keepFull(): Promise<void> {
    this.#disk.fill()
    const status = await this.#statusOf(this.#small)
    if (status?.diagnostics.disk !== 'full') this.#world.write(this.#large)
  }

  async #removeSmall(): Promise<void> {
    const remove = membersOn(this.#large.device).remove(this.#small.device?.id)
    const outcome = await this.#world.ask(remove, patienceMs)
    if (!outcome?.ok) throw new Error(`the removal is refused: ${JSON.stringify(outcome)}`)
    this.#world.count('removed')
  }

  /** Freeing what the status asks for must be enough. */
  async #freeRoom(): Promise<void> {
    await this.#world.run(2_500)
    const { bytes } = await this.#requireReported(false)
    await this.#withCrash(async () => this.#disk.free(bytes + 20_000))
    await this.#waitFor('every file on the small disk', () => {
      const held = this.#small.disk.files()
      return [...this.#files.values()].every((hash) => held.has(`files/${hash}`))
    })
    await this.#waitFor('a status without a shortage', async () => {
      const status = await this.#statusOf(this.#large)
      return status?.sentence === 'All notes are on both devices.'
    })
    this.#world.count('freed')
  }

  /** Both devices name the small one, with the same amount. */
  async #requireReported(isFull: boolean) {
    let bytes = 0
    await this.#waitFor(`both to report the ${isFull ? 'full' : 'small'} disk`, async () => {
      if (isFull) await this.#keepFull()
      const amounts = new Set<number>()
      for (const machine of this.#world.machines) {
        const status = await this.#statusOf(machine)
        const room = status?.members.find(({ name }) => name === this.#small.name)?.lacksRoom
        if (room?.isFull !== isFull || room.files === 0) return false
        if (!status?.sentence.includes(this.#small.name)) return false
        bytes = room.bytes
        amounts.add(bytes)
      }
      return amounts.size === 1
    })
    return { bytes }
  }

  /** No device counts the small one as a holder of a file that it lacks. */
  async #requireTrueHolders(): Promise<void> {
    for (const machine of this.#world.machines) {
      const attachments = (await this.#world.memberOf(machine))?.attachments
      const held = this.#small.disk.files()
      for (const record of attachments?.records() ?? []) {
        const isClaimed = attachments?.info(record).on.includes(this.#small.name)
        if (isClaimed && !held.has(`files/${record.hash}`) && !this.#disk.purged.has(record.hash))
          throw new Error(`${machine.name} says that the small disk has ${record.path}`)
      }
    }
  }

  async #requireWords(): Promise<void> {
    for (const machine of this.#world.machines) {
      const notes = (await this.#world.memberOf(machine))?.machine.state.notes
      const lost = this.#world.words.find(({ noteId }) => !notes?.has(noteId))
      if (lost !== undefined) throw new Error(`${machine.name} lacks ${lost.text}`)
    }
  }

  /** Both vote, and have committed and applied everything. */
  #settle(): Promise<void> {
    return this.#waitFor('a settled group', async () => {
      const indices = new Set<number>()
      for (const machine of this.#world.machines) {
        const status = await this.#statusOf(machine)
        if (!status?.cluster.leaderId || status.outbox.pending > 0 || status.trouble) return false
        if (status.members.filter(({ role }) => role === 'voter').length < 2) return false
        if ((await this.#world.memberOf(machine))?.attachments.pending.hasAny) return false
        indices.add(status.cluster.appliedIndex)
      }
      return indices.size === 1
    })
  }

  #statusOf({ device }: Machine): Promise<Status | null> {
    return this.#world.ask(device?.status(), answerMs)
  }

  async #waitFor(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const isInTime = await this.#world.until(isMet, patienceMs)
    const { violations } = this.#world
    if (violations.length > 0) throw new Error(violations.join('; '))
    if (!isInTime) throw new Error(`not in time: ${what}`)
  }
}
