/** People write and delete on devices that leave and return. Erasing is cut short at any write, by a kill, a power cut or a full disk. */
import { eraseEveryMs, eraseTimes } from '../../../src-main/core/erasing/eraser.ts'
import { flipBit } from '../../support/lying-disk.ts'
import { Cast } from '../clashes/cast.ts'
import { type Computer, Killed } from '../clashes/computer.ts'
import { ClashWorld } from '../clashes/world.ts'
import { Dice } from '../editing/dice.ts'
import { checkErased, checkKept, deletedWords, isGone, type Written } from './judge.ts'

const stepCount = 22
/** About what one erasure takes. */
const writesMax = 70
const bytesMax = 12_000
const journalFiles = /^(wal|snap|history)\//

/** Resolves to what has happened how often. Rejects with the first fault. */
export async function playErasing(seed: number, trace?: (line: string) => void) {
  const world = new ClashWorld(seed, trace)
  const dice = new Dice(seed)
  const cast = await Cast.begin(world, dice.pick([1, 2, 2, 3, 3]))
  for (const joiner of cast.strangers) await cast.join(joiner)
  if (dice.chance(20)) await cast.addPhone()
  const story = new Story(cast, dice)
  await story.play()
  return story.counts
}

class Story {
  readonly counts: Record<string, number> = {}
  readonly #cast: Cast
  readonly #dice: Dice
  readonly #notes: Written[] = []
  #words = 0

  constructor(cast: Cast, dice: Dice) {
    this.#cast = cast
    this.#dice = dice
  }

  async play(): Promise<void> {
    const dice = this.#dice
    const { computers, all, world } = this.#cast
    const steps = [
      ...Array(2).fill(() => this.#create(dice.pick(all))),
      ...Array(5).fill(() => this.#add(dice.pick(all))),
      ...Array(2).fill(() => this.#delete(dice.pick(computers))),
      ...Array(4).fill(() => this.#erase(dice.pick(computers))),
      ...Array(2).fill(() => this.#travel(dice.pick(computers))),
      () => this.#slip(dice.pick(computers)),
      () => this.#restart(dice.pick(computers)),
    ]
    for (let notes = 0; notes < 3; notes++) await this.#create(computers[0])
    await world.run(500)
    for (let step = 0; step < stepCount; step++) {
      await dice.pick(steps)()
      await world.run(dice.pick([0, 50, 500, 3_000]))
    }
    await this.#end()
  }

  #tell(on: Computer, what: string, detail = ''): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1
    this.#cast.world.log(`${on.name}: ${what} ${detail}`)
  }

  #word(): string {
    return `word${++this.#words}q`
  }

  async #create(on: Computer): Promise<void> {
    const text = this.#word()
    const title = this.#dice.pick(['Diary', 'Plan'])
    const { id } = await on.call('notes/create', { title, body: `Today\n\n${text}` })
    this.#tell(on, 'create', text)
    this.#notes.push({ id, words: [{ text, writer: on }], slips: [], forgotten: 0 })
  }

  /** One that the device shows outside Trash. It may be deleted elsewhere. */
  async #shownOn(on: Computer): Promise<Written | undefined> {
    const shown = (await on.call('notes/list', {})).filter(({ trashed }) => !trashed)
    return this.#dice.pick(this.#notes.filter((note) => shown.some(({ id }) => id === note.id)))
  }

  async #add(on: Computer): Promise<void> {
    const note = await this.#shownOn(on)
    if (note === undefined) return
    const text = this.#word()
    this.#tell(on, 'add', `${text} to ${note.words[0].text}`)
    const { documents } = await on.done('the membership', on.device.member())
    const last = note.words.findLast(({ writer }) => writer === on)
    if (last !== undefined && documents.pending(note.id) !== null) last.mayShareVersion = true
    if (on.isPhone) await on.typeIn(note.id, (before) => `${before}\n${text}`)
    else
      await on.call('POST /v1/notes/{id}/append', { id: note.id, text }).catch((error) => {
        // The deletion may arrive while the request waits. The word must then be in the new note.
        if (!error.message.includes('saved as a new note')) throw error
      })
    note.words.push({ text, writer: on, mayShareVersion: on.isPhone })
  }

  async #delete(on: Computer): Promise<void> {
    const note = await this.#shownOn(on)
    if (note === undefined || note.deletedAs !== undefined) return
    this.#tell(on, 'delete', note.words[0].text)
    note.deletedAs = await on.textOf(note.id)
    const { machine } = await on.world.memberOf(on.machine)
    const known = machine.state.notes.get(note.id)?.historyStart?.rev ?? 0
    note.hasMissedSlip = known < (note.slippedUpTo ?? 0)
    await on.call('notes/trash', { ids: [note.id] })
    await on.call('notes/purge', { ids: [note.id] })
  }

  /** A password is pasted and taken out, and then the older versions are deleted. */
  async #slip(on: Computer): Promise<void> {
    const { apart } = this.#cast.world
    if (apart.size > 0 && (apart.has(on.machine) || this.#cast.group.length < 3)) return
    const isSynced = async () => {
      const { outbox, cluster } = await on.done('the status', on.device.status())
      return outbox.pending === 0 && cluster.leaderId !== null
    }
    await this.#cast.world.run(5_000)
    await on.waitFor('a majority', isSynced)
    const note = await this.#shownOn(on)
    if (note === undefined || note.deletedAs !== undefined) return
    const { id } = note
    const slip = this.#word()
    this.#tell(on, 'slip', `${slip} in ${note.words[0].text}`)
    const body = await on.textOf(id)
    for (const text of [`${slip}\n\n${body}`, body]) {
      await on.call('PUT /v1/notes/{id}', { id, body: text })
      await on.waitFor('the edit', isSynced)
    }
    const { rev } = await on.call('GET /v1/notes/{id}', { id })
    await on.call('notes/forget', { id, before: rev })
    await on.waitFor('the deletion', isSynced)
    note.slips.push(slip)
    note.slippedUpTo = rev
    note.forgotten = note.words.length
  }

  async #travel(on: Computer): Promise<void> {
    const { world, group } = this.#cast
    if (group.length === 1) return
    const wasApart = world.apart.size > 0
    world.meet()
    // After a swap, the device that returns meets one that has no leader.
    if (!wasApart || this.#dice.chance(30)) world.apart.add(on.machine)
    this.#tell(on, world.apart.size > 0 ? 'leave' : 'meet')
  }

  /** Until then it has the erased entries in memory, and an absent device needs no snapshot. */
  async #restart(on: Computer): Promise<void> {
    this.#tell(on, 'restart')
    await on.done('quitting', on.device.close())
    on.kill()
    await on.start()
  }

  async #erase(on: Computer): Promise<void> {
    const dice = this.#dice
    const { machine, world } = on
    const trouble = dice.pick(['none', 'kill', 'kill', 'full disk', 'kill afterwards'])
    const { eraser, machine: applied } = await world.memberOf(machine)
    if (!(await on.done('the question', eraser.isDue()))) return
    const purged = this.#notes.filter((note) => applied.state.purged.has(note.id) && isGone(note))
    const used = [...machine.disk.files().values()].reduce((sum, { length }) => sum + length, 0)
    this.#tell(on, 'erase', trouble)
    if (trouble === 'kill') machine.changesLeft = dice.below(writesMax)
    if (trouble === 'full disk') machine.disk.capacity = used + dice.below(bytesMax)
    try {
      const erasing = eraser.eraseNow()
      if (trouble === 'none' && dice.chance(50)) await this.#add(dice.pick(this.#cast.all))
      const erased = await on.done('erasing', erasing)
      this.#tell(on, erased.ok ? 'erased' : erased.error)
      if (erased.ok) checkErased(on, purged.filter(isGone).flatMap(deletedWords), journalFiles)
    } catch (error) {
      if (!(error instanceof Killed)) throw error
      this.#tell(on, 'cut short')
    }
    machine.disk.capacity = Number.POSITIVE_INFINITY
    if (trouble.startsWith('kill')) on.kill()
    if (!on.isOn) await on.start()
    const member = await world.memberOf(machine)
    await on.waitFor('room', () => member.self.failure === null)
  }

  async #end(): Promise<void> {
    const cast = this.#cast
    const dice = this.#dice
    await this.#rest()
    const isLeftAlone = dice.chance(25)
    if (isLeftAlone) {
      for (const on of cast.computers) cast.world.apart.add(on.machine)
      await cast.world.run(eraseEveryMs + 3 * eraseTimes.quietMs)
    }
    for (const on of cast.computers) {
      this.#tell(on, isLeftAlone ? 'left alone' : 'last erasure')
      const { eraser } = await cast.world.memberOf(on.machine)
      const erased = isLeftAlone || (await on.done('erasing', eraser.eraseNow()))
      if (erased.ok === false) throw new Error(`not erased: ${on.name} is ${erased.error}`)
      checkErased(on, this.#notes.flatMap(deletedWords))
    }
    for (const on of cast.computers) this.#damage(on)
    for (const on of cast.computers) await on.start()
    await this.#rest()
    for (const on of cast.all) await checkKept(on, this.#notes)
  }

  /** The process ends, and then one of the two files of the erasure's snapshot is damaged. */
  #damage(on: Computer): void {
    on.kill()
    const { disk } = on.machine
    const secondCopy = [...disk.files().keys()].find((name) => name.endsWith('.twin'))
    if (secondCopy === undefined) return
    const name = this.#dice.pick([secondCopy, secondCopy.replace('.twin', '')])
    this.#tell(on, 'damage', name)
    // Past the format's version, which would ask for an update.
    flipBit(disk, name, 8 * (16 + this.#dice.below(disk.files().get(name).length - 16)))
  }

  async #rest(): Promise<void> {
    if (!(await this.#cast.rest(5_000))) throw new Error('no rest')
  }
}
