/** Runs one seed: a device is away while its group recovers again and again, or is a copy, and is then added. */
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { notesOn } from '../../app/support/operations.ts'
import { Desk } from '../alone/desk.ts'
import { GuestsWorld } from '../guests/world.ts'
import type { Machine } from '../joining/machine.ts'
import type { Report } from '../run.ts'
import { type Absence, changedPage, faultOf, firstPage, type Page, type Side } from './notebook.ts'

type Pages = Map<string, Page>

const noteCount = 4
const atOnce = { ms: 0 }
/** Changes of its disk that a device makes in each step, with a few to spare. */
const recoveringChanges = 120
const joiningChanges = 220
const addingChanges = 70
const triesMax = 12

export async function runReturning(seed: number, log?: (line: string) => void): Promise<Report> {
  const world = new GuestsWorld(seed, log)
  world.optionsOf = () => ({})
  await new Story(world).play().catch((error) => {
    if (world.violations.length === 0) world.accuse('the story ends', error.message)
  })
  const { schedule, violations, crashes } = world
  const unused = {
    partitions: 0,
    exchanged: 0,
    acknowledged: 0,
    reads: 0,
    undecided: 0,
    entries: 0,
  }
  const { hash, events } = schedule
  return { seed, hash, events, crashRestarts: crashes, violations, ...unused }
}

class Story {
  readonly #world: GuestsWorld
  readonly #absence: Absence
  /** The member that people use. */
  #home: Desk

  constructor(world: GuestsWorld) {
    this.#world = world
    this.#absence = world.dice.pick(['offline', 'recovered', 'copied'])
    this.#home = new Desk(world, world.host)
  }

  async play(): Promise<void> {
    const world = this.#world
    const { dice } = world
    const isCopied = this.#absence === 'copied'
    world.log(`absence: ${this.#absence}`)
    await this.#home.waitFor('the first start', () => world.mayPropose())
    const base = await this.#begin()
    const away = new Desk(world, isCopied ? await this.#copy() : await this.#addMember())
    if (!isCopied) await this.#lose(away.machine)
    const group: Pages = new Map(base)
    await this.#edit(this.#home, group, 'group')
    for (const state of ['trashed', 'purged'] as const)
      await this.#home.done('a deletion', this.#home.device.files.mark('scan.txt', state))
    for (let rounds = dice.pick(isCopied ? [0, 0, 1] : [0, 1, 1, 2]); rounds > 0; rounds--) {
      const member = await this.#addMember()
      const isHomeLost = dice.chance(50)
      const lost = isHomeLost ? this.#home.machine : member
      if (isHomeLost) this.#home = new Desk(world, member)
      await this.#lose(lost)
      await this.#edit(this.#home, group, 'group')
    }
    away.machine.isLost = false
    await away.start()
    if (this.#absence === 'recovered') await this.#recover(away)
    const ours: Pages = new Map(base)
    await this.#edit(away, ours, 'away')
    await away.done('a file', away.device.files.put('photo.txt', [toUtf8('photo')], atOnce))
    await this.#pair(away.machine)
    await this.#check(base, group, ours)
  }

  async #begin(): Promise<Pages> {
    const desk = this.#home
    const pages: Pages = new Map()
    await desk.done('a file', desk.device.files.put('scan.txt', [toUtf8('scan')], { ms: 5_000 }))
    for (let number = 0; number < noteCount; number++) {
      const page = firstPage(this.#world.dice, number)
      const { lines, tags, notebook, pinned } = page
      const note = { title: 'Invoice', body: lines.join('\n'), tags, notebook, pinned }
      const created = await desk.done('a note', desk.device.notes.create(note, { ms: 5_000 }))
      pages.set(created.value.id, page)
    }
    await this.#edit(desk, pages, 'group', 3)
    const kept = [...pages].filter(([, { state }]) => state !== 'purged')
    return new Map(kept.map(([id, page]) => [id, { ...page, touched: [] }]))
  }

  async #edit(desk: Desk, pages: Pages, side: Side, count = 1 + this.#world.dice.below(6)) {
    const { dice } = this.#world
    for (let left = count; left > 0; left--) {
      const [id, before] = dice.pick([...pages])
      if (before.state === 'purged') continue
      const page = changedPage(dice, before, side)
      this.#world.log(`${side} changes ${JSON.stringify(page)}`)
      const written = await desk.done('an edit', write(desk, id, before, page))
      if (written?.ok === false) throw new Error(`an edit is refused: ${written.error.message}`)
      pages.set(id, page)
      await this.#world.run(50)
    }
  }

  /** The original is restarted, or goes on while its folder is copied. */
  async #copy(): Promise<Machine> {
    const world = this.#world
    const image = world.host.disk.copy()
    if (world.dice.chance(50)) await this.#home.restart('restart')
    const copy = world.add(image)
    world.end(copy, false)
    return copy
  }

  async #addMember(): Promise<Machine> {
    const machine = await this.#world.addComputer()
    await this.#pair(machine)
    return machine
  }

  async #lose(machine: Machine): Promise<void> {
    this.#world.end(machine, true)
    machine.isLost = true
    await this.#recover(this.#home)
  }

  async #recover(desk: Desk): Promise<void> {
    const world = this.#world
    const { machine } = desk
    const isAlone = async () => (await world.memberOf(machine))?.isAlone() === true
    await desk.waitFor('no leader', async () => !(await world.mayPropose(machine)))
    this.#mayKill(machine, recoveringChanges)
    for (let tries = 0; tries < triesMax && !(await isAlone()); tries++) {
      await this.#orKilled(machine.device.group.recover(machine.name))
      await desk.start()
    }
    machine.changesLeft = Number.POSITIVE_INFINITY
    await desk.waitFor('the recovery', async () => (await isAlone()) && world.mayPropose(machine))
  }

  /** Resolves when both vote, and hold the same. */
  async #pair(joiner: Machine): Promise<void> {
    const world = this.#world
    const machines = [this.#home.machine, joiner]
    if (world.dice.chance(80)) this.#mayKill(joiner, joiningChanges)
    else this.#mayKill(this.#home.machine, addingChanges)
    for (let tries = 0; tries < triesMax; tries++) {
      await this.#orKilled(world.pair(this.#home.machine, joiner))
      const isSettled = await world.until(() => {
        for (const machine of machines) world.start(machine)
        return this.#isSettled(machines)
      }, 30_000)
      if (!isSettled) continue
      for (const machine of machines) machine.changesLeft = Number.POSITIVE_INFINITY
      return
    }
    throw new Error(`${joiner.name} does not join`)
  }

  #mayKill(machine: Machine, changes: number): void {
    if (this.#world.dice.chance(60)) machine.changesLeft = this.#world.dice.below(changes)
  }

  async #orKilled(call: Promise<unknown>): Promise<void> {
    let isOver = false
    const end = (): void => {
      isOver = true
    }
    call.then(end, end)
    const { crashes } = this.#world
    await this.#world.until(() => isOver || this.#world.crashes > crashes, 60_000)
  }

  async #isSettled(machines: readonly Machine[]): Promise<boolean> {
    const positions = new Set<string>()
    for (const machine of machines) {
      if ((await this.#world.memberOf(machine)) === null) return false
      const status = await this.#world.ask(machine.device?.status(), 1_000)
      const voters = status?.members.filter(({ removed, role }) => !removed && role === 'voter')
      if (voters?.length !== machines.length || status.outbox.pending > 0) return false
      positions.add(`${status.cluster.id} ${status.cluster.appliedIndex}`)
    }
    return positions.size === 1
  }

  async #check(base: Pages, group: Pages, away: Pages): Promise<void> {
    const desk = this.#home
    await this.#world.run(2_000)
    const shown = await readPages(desk)
    for (const [id, page] of base) {
      const copies = {
        base: page,
        group: group.get(id),
        away: away.get(id),
        absence: this.#absence,
      }
      const revived = [...shown]
        .filter(([other, { lines }]) => other !== id && lines.includes(page.lines[2]))
        .map(([, each]) => each)
      const found = { kept: shown.get(id), revived }
      const fault = faultOf(copies, found)
      if (fault !== null) this.#world.accuse(fault, JSON.stringify({ ...copies, ...found }))
    }
    const files = await desk.done('the files', desk.device.files.list({ note: null, unused: null }))
    const paths = files.map(({ path }) => path).join()
    if (!/^photo[^,]*$/.test(paths)) this.#world.accuse('only the new file is there', paths)
  }
}

function write({ device }: Desk, id: string, before: Page, page: Page) {
  const { lines, tags, notebook, pinned, state } = page
  if (state === 'purged') return notesOn(device).purge(id, atOnce)
  if (state === 'trashed') return notesOn(device).trash(id, atOnce)
  if (before.state === 'trashed') return notesOn(device).restore(id, atOnce)
  if (lines === before.lines) return device.notes.edit(id, { tags, notebook, pinned }, atOnce)
  return device.notes.putText(id, { baseRev: null, body: lines.join('\n') }, atOnce)
}

async function readPages(desk: Desk): Promise<Pages> {
  const pages: Pages = new Map()
  const notes = await desk.done('the notes', desk.device.notes.all())
  for (const { id, tags, notebook, pinned, trashed } of notes) {
    const read = await desk.done('a text', desk.device.notes.read(id, { linearizable: false }))
    const lines = read.value.body.split('\n')
    pages.set(id, {
      lines,
      tags,
      notebook,
      pinned,
      state: trashed ? 'trashed' : 'live',
      touched: [],
    })
  }
  return pages
}
