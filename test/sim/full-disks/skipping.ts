/** [P23] One story of two to four devices. The one with the small disk takes no large attachments, and another may do the same. */
import { membersOn, run } from '../../app/support/operations.ts'
import { GuestsWorld } from '../guests/world.ts'
import type { Machine } from '../joining/machine.ts'
import { SmallDisk } from './small-disk.ts'

const diskBytes = 1_600_000
const bytesMax = 30_000
const patienceMs = 180_000
const answerMs = 8_000

interface Added {
  readonly path: string
  readonly hash: string
  readonly size: number
  /** The note that shows it; null if that was not saved. */
  readonly noteId: string | null
}

/** Resolves to how often each thing happened. */
export async function playSkipping(seed: number, trace?: (line: string) => void) {
  const world = new GuestsWorld(seed, trace)
  await world.until(() => world.mayPropose(), patienceMs)
  await new Story(world).play(seed)
  return { ...world.counts, crashes: world.crashes }
}

function holds({ disk }: Machine, { hash }: Added): boolean {
  return disk.files().has(`files/${hash}`)
}

class Story {
  readonly #world: GuestsWorld
  readonly #small: Machine
  readonly #disk: SmallDisk
  readonly #files: Added[] = []
  /** The members of the group. */
  #group: readonly Machine[]
  #added = 0

  constructor(world: GuestsWorld) {
    this.#world = world
    world.optionsOf = (machine) => {
      if (machine !== this.#small) return {}
      this.#disk.attach()
      return { measureSpace: async () => this.#disk.space }
    }
    this.#small = world.add()
    this.#disk = new SmallDisk(world, this.#small, diskBytes)
    this.#group = [world.host]
  }

  /** The seed itself chooses the group and the ending, so that a few seeds have every kind. */
  async play(seed: number): Promise<void> {
    const world = this.#world
    const { dice, host } = world
    const film = await this.#add(host, diskBytes)
    await this.#waitFor('the start', () => world.mayPropose(this.#small))
    await this.#join(this.#small, bytesMax)
    await this.#requireRest()
    for (let left = seed % 3; left > 0; left--)
      await this.#join(await world.addComputer(), left === 2 ? bytesMax : null)
    const large = await this.#add(host, bytesMax + 1)
    await this.#add(host, bytesMax)
    await this.#requireRest()
    if (this.#disk.downloaded.has(large?.hash ?? '')) throw new Error('a large file was downloaded')
    await this.#requireQuiet()
    const other = () =>
      dice.pick(
        this.#group.filter((each) => each !== host && each !== this.#small).concat(this.#small),
      )
    const steps = [
      () => this.#add(host),
      () => this.#add(dice.pick(this.#group)),
      () => this.#open(dice.pick(this.#files)),
      () => this.#limit(other(), dice.pick([0, bytesMax, 2 * bytesMax])),
      () => this.#addWhileOff(dice.pick(this.#group)),
      () => world.ask(host.device?.files.mark(dice.pick(this.#files).path, 'trashed'), 1_000),
    ]
    for (let left = 6; left > 0; left--) await this.#withCrash(dice.pick(steps))
    await this.#requireRest()
    const endings = [() => this.#takeAll(), () => this.#export(), () => this.#loseHolder()]
    await endings[Math.floor(seed / 3) % endings.length]?.()
    await this.#requireRest()
    if (this.#disk.downloaded.has(film?.hash ?? '')) throw new Error('the film was downloaded')
  }

  async #join(machine: Machine, limit: number | null): Promise<void> {
    await this.#limit(machine, limit)
    await this.#world.join(this.#world.host, machine)
    this.#group = [...this.#group, machine]
  }

  async #limit({ device }: Machine, limit: number | null): Promise<void> {
    if (device) await this.#world.ask(run(device, 'files/set-limit', { bytesMax: limit }), answerMs)
  }

  async #add(machine: Machine, size = 1_000 * (5 + this.#world.dice.below(80))) {
    const world = this.#world
    const name = `photo ${++this.#added}.jpg`
    const put = machine.device?.files.put(name, [Buffer.alloc(size, name)], { ms: 0 })
    const outcome = await world.ask(put, 1_000)
    if (!outcome?.ok) return null
    const { path, hash } = outcome.value.info
    const creating = machine.device?.notes.create({ body: `![[${path}]]` }, { ms: 0 })
    const note = await world.ask(creating, 1_000)
    const added = { path, hash, size, noteId: note?.ok ? note.value.id : null }
    this.#files.push(added)
    world.count('added')
    return added
  }

  async #addWhileOff(machine: Machine): Promise<void> {
    const world = this.#world
    world.end(machine, false)
    await this.#add(world.dice.pick(this.#group.filter((each) => each !== machine)))
    await world.run(world.dice.pick([3_000, 70_000]))
  }

  async #open(file: Added): Promise<void> {
    const wasHeld = holds(this.#small, file)
    const opened = await this.#world.ask(this.#small.device?.files.open(file.path), answerMs)
    if (opened?.ok && !wasHeld) this.#world.count('opened')
  }

  async #withCrash(step: () => Promise<unknown>): Promise<void> {
    const world = this.#world
    const victim = world.dice.pick([this.#small, world.dice.pick(this.#group), null])
    if (victim !== null) victim.changesLeft = world.dice.below(30)
    await step()
    await world.run(world.dice.pick([50, 600, 4_000]))
    await this.#requireTrueBadges()
    if (victim !== null) victim.changesLeft = Number.POSITIVE_INFINITY
    for (const machine of this.#group) world.start(machine)
    await this.#waitFor('the starts', () => this.#group.every(({ device }) => device))
  }

  async #takeAll(): Promise<void> {
    await this.#limit(this.#small, null)
    await this.#waitFor('all that fits', () => this.#lacksNothingThatFits())
    this.#world.count('tookAll')
  }

  async #export(): Promise<void> {
    const left = await this.#world.ask(this.#small.device?.transfer.leftOut(null), patienceMs)
    const film = this.#files[0]?.path
    if (left === null || left.missing.some((path) => path !== film))
      throw new Error(`the export lacks ${left?.missing}`)
    this.#world.count('exported')
  }

  /** In a group of two, the holder is told what would be lost, and stays. */
  async #loseHolder(): Promise<void> {
    const world = this.#world
    const { host } = world
    if (this.#group.length === 2) {
      const would = await world.ask(membersOn(host.device).consequences(host.device.id), answerMs)
      if (!would?.lines.some((line) => /photo 1\.jpg.*would be lost/.test(line)))
        throw new Error(`leaving does not name the film: ${would?.lines}`)
      return world.count('warned')
    }
    const { id } = host.device
    world.end(host, true)
    host.isLost = true
    this.#group = this.#group.filter((each) => each !== host)
    await world.ask(this.#small.device?.lost.mark({ [id]: 'lost' }), answerMs)
    await this.#waitFor('the removal', async () => {
      const status = await world.ask(this.#small.device?.status(), answerMs)
      return status?.members.some((each) => each.id === id && each.removed) === true
    })
    world.count('lost')
  }

  #lacksNothingThatFits(): boolean {
    return this.#files.every((file) => file.size >= diskBytes || holds(this.#small, file))
  }

  /** Each device holds a file, has no room for it, or leaves it to enough others. Nobody says that attachments are syncing. */
  async #requireRest(): Promise<void> {
    const needed = this.#group.length === 2 ? 1 : 2
    let why = ''
    const isAtRest = async (machine: Machine): Promise<boolean> => {
      const member = await this.#world.memberOf(machine)
      const status = await this.#world.ask(machine.device?.status(), answerMs)
      why = `${machine.name} says “${status?.sentence}”`
      if (!member || !status?.cluster.leaderId || member.attachments.pending.hasAny) return false
      if (status.outbox.pending > 0 || /syncing|joining|offline|catching/.test(status.sentence))
        return false
      const limit = member.attachments.skipping.bytesMax ?? Number.POSITIVE_INFINITY
      return this.#files.every((file) => {
        why = `${machine.name} lacks ${file.path}`
        if (holds(machine, file) || (machine === this.#small && file.size >= diskBytes)) return true
        const holders = this.#group.filter((each) => holds(each, file)).length
        return file.size > limit && holders >= needed
      })
    }
    const isInTime = await this.#world.until(async () => {
      await this.#requireTrueBadges()
      for (const machine of this.#group) if (!(await isAtRest(machine))) return false
      return true
    }, patienceMs)
    await this.#waitFor(`rest: ${why}`, () => isInTime, 0)
  }

  /** The skipped files cause no warning, and no request. */
  async #requireQuiet(): Promise<void> {
    const world = this.#world
    await world.run(20_000)
    const requests: string[] = []
    for (const machine of this.#group) {
      const { peers } = await world.memberOf(machine)
      const handle = peers.handle.bind(peers)
      peers.handle = (from, name, body) => {
        if (name.startsWith('files/')) requests.push(name)
        return handle(from, name, body)
      }
    }
    await world.run(35_000)
    if (requests.length > 0) throw new Error(`requests go on: ${requests}`)
    for (const machine of this.#group) {
      const status = await world.ask(machine.device?.status(), answerMs)
      const isQuiet = /^All notes are on .* devices, apart from some large attachments\.$/
      if (!isQuiet.test(status?.sentence ?? '') || status?.missingFiles)
        throw new Error(`${machine.name} says “${status?.sentence}”`)
    }
  }

  /** No file's list, no note's badge and no sentence counts a device that lacks the bytes. */
  async #requireTrueBadges(): Promise<void> {
    const world = this.#world
    for (const machine of this.#group) {
      const member = await world.memberOf(machine)
      for (const file of member ? this.#files : []) {
        const record = member.attachments.at(file.path)
        if (record === null) continue
        const holders = world.machines.filter((each) => holds(each, file)).map(({ name }) => name)
        const claimed = member.attachments.info(record).on
        if (claimed.some((name) => !holders.includes(name)))
          throw new Error(`${machine.name} says that ${file.path} is on ${claimed}`)
        const { durability } = (file.noteId && member.view.displaySummary(file.noteId)) || {}
        if (record.state !== 'active' || !durability || durability.state === 'saved') continue
        if ((durability.holders ?? 0) > holders.length)
          throw new Error(
            `the badge for ${file.path} on ${machine.name} is ${JSON.stringify(durability)}`,
          )
        if (!holds(this.#small, file)) world.count('badgesWithoutSmall')
      }
      const sentence = member && (await machine.device?.status())?.sentence
      const isSmallIn = member?.roster.members().some(({ name }) => name === this.#small.name)
      if (isSmallIn && /^All notes are on (both|all \d) devices\./.test(sentence ?? ''))
        throw new Error(`${machine.name} says “${sentence}”, although the film is not`)
    }
  }

  async #waitFor(what: string, isMet: () => boolean | Promise<boolean>, ms = patienceMs) {
    const isInTime = await this.#world.until(isMet, ms)
    const { violations } = this.#world
    if (violations.length > 0) throw new Error(violations.join('; '))
    if (!isInTime) throw new Error(`not in time: ${what}`)
  }
}
