/** Draws and plays the steps of one story, and lets the judge see what each has done. */
import { Refusal } from '../alone/desk.ts'
import type { Cast } from './cast.ts'
import { type Computer, Killed } from './computer.ts'
import { Draw } from './draw.ts'
import { folderSteps } from './folder-steps.ts'
import { Judge, type Screens } from './judge.ts'
import { Ledger } from './ledger.ts'
import { namingSteps } from './naming-steps.ts'
import type { Feature, Plan } from './plan.ts'
import { labelLine, linkLine, readScreen, type Screen } from './screen.ts'
import type { Step, StepKind } from './step.ts'
import { writingSteps } from './writing-steps.ts'

const kinds: Record<string, StepKind> = { ...writingSteps, ...namingSteps, ...folderSteps }
/** So that the later steps have something to change. */
const opening = ['create', 'create', 'create', 'link']
/** Each story draws some kinds of step more often, because rare clashes need several of one kind. */
const themes = [
  [],
  ['mirror-picture', 'paste-picture', 'rename-picture', 'trash-picture'],
  ['mirror-picture', 'mirror-files', 'mirror-rename', 'import'],
  ['trash', 'restore'],
  ['rename', 'first-line', 'alias', 'move', 'rename-notebook', 'create-canvas'],
]
const renaming = [
  'rename',
  'patch-title',
  'first-line',
  'move',
  'rename-notebook',
  'rename-picture',
  'mirror-rename',
]
const themeFactor = 4
const drawsMax = 10
const killPercent = 12
/** A person is slower than most repairs, and a script is not. */
const pausesMs = [0, 300, 300, 1_000]

export class Story {
  /** The steps, in words. */
  readonly told: string[] = []
  readonly counts: Record<string, number> = {}
  readonly judge: Judge
  readonly #ledger = new Ledger()
  readonly #seed: number
  readonly #plan: Plan
  readonly #theme: readonly string[]
  #cast: Cast
  #screens: Screens

  constructor(seed: number, plan: Plan) {
    this.#seed = seed
    this.#plan = plan
    this.#theme = new Draw(seed, 'theme').pick(themes)
    this.judge = new Judge(this.#ledger, plan.isStrict)
  }

  async play(cast: Cast): Promise<void> {
    this.#cast = cast
    await this.#begin()
    for (let number = 1; number <= this.#plan.steps; number++) {
      if (this.#plan.skip.includes(number)) continue
      await this.#travel(number)
      await this.#act(number)
    }
    await this.#end()
  }

  #has(feature: Feature): boolean {
    return !this.#plan.without.includes(feature)
  }

  #count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1
  }

  #tell(line: string): void {
    this.told.push(line)
    this.#cast.world.log(line)
  }

  #tellMore(words: string): void {
    this.told.push(`${this.told.pop()}; ${words}`)
    this.#cast.world.log(words)
  }

  async #begin(): Promise<void> {
    const cast = this.#cast
    const draw = new Draw(this.#seed, 'beginning')
    const lateCount = draw.chance(45) && this.#has('joins') ? 1 : 0
    const hasMirrors = draw.chance(65) && this.#has('mirror')
    for (const computer of cast.strangers.slice(0, cast.strangers.length - lateCount))
      await cast.join(computer)
    for (const computer of [cast.group[0], ...cast.strangers]) await this.#addBystanders(computer)
    if (hasMirrors) for (const computer of cast.computers) await computer.chooseMirror()
    if (draw.chance(25) && this.#has('phone')) await cast.addPhone()
    const group = [...cast.group, ...cast.phones].map(({ name }) => name).join(', ')
    const others = cast.strangers.map(({ name }) => `; ${name} is not paired yet`).join('')
    this.#tell(`The group has ${group}${others}${hasMirrors ? '; each computer has a mirror' : ''}`)
    await this.#look('at first')
  }

  /** Two notes with names of their own, of which one links to the other. */
  async #addBystanders(computer: Computer): Promise<void> {
    const { number } = computer.machine
    const source = `[[Address ${number}]]`
    const link = this.#ledger.newLink(`wDiary${number}`, `nDiary${number}`, source, null)
    for (const name of ['Address', 'Diary']) {
      const label = `n${name}${number}`
      const line = name === 'Diary' ? `\n\n${linkLine(link.word, source)}` : ''
      const body = `${labelLine(label)}${line}`
      await computer.call('notes/create', { title: `${name} ${number}`, body })
      this.#ledger.bystanders.set(label, body)
      this.#ledger.saved.add(label)
    }
  }

  /** Before a step, a device may leave, return or join. */
  async #travel(number: number): Promise<void> {
    const { world, strangers } = this.#cast
    const group = [...this.#cast.group, ...this.#cast.phones]
    const draw = new Draw(this.#seed, `before ${number}`)
    const roll = draw.below(100)
    const leaving = draw.pick(group)
    if (strangers.length > 0 && number > this.#plan.steps / 2 && roll >= 80)
      await this.#join(`${number}.`, strangers[0], draw)
    else if (world.apart.size > 0 && roll < 12) {
      this.#tell(`${number}. all meet`)
      world.meet()
      // Without the rest, the next step runs while the devices catch up.
      if (draw.chance(70)) await this.#cast.rest(0)
      await this.#look(`before step ${number}`)
    } else if (roll < 30 && this.#has('partitions') && world.apart.size < group.length - 1) {
      if (world.apart.has(leaving.machine)) return
      this.#tell(`${number}. ${leaving.name} leaves`)
      this.#count('partings')
      world.apart.add(leaving.machine)
      // In some stories nobody has noticed yet.
      await world.run(draw.pick([0, 6_000]))
    }
  }

  async #join(heading: string, joiner: Computer, draw: Draw): Promise<void> {
    const { crashes } = this.#cast.world
    this.#tell(`${heading} all meet, and ${joiner.name} joins`)
    this.#count('joins')
    if (draw.chance(25) && this.#has('kills')) joiner.machine.changesLeft = draw.below(200)
    this.judge.forgetTrashOf(this.#screens.get(joiner))
    await this.#cast.join(joiner)
    if (this.#cast.world.crashes > crashes) this.#tellMore('is killed meanwhile')
    await this.#look('after the join')
  }

  async #act(number: number): Promise<void> {
    const { world, all } = this.#cast
    const draw = new Draw(this.#seed, number)
    const computer = draw.pick(all)
    const pauseMs = draw.pick(pausesMs)
    const changesLeft = draw.below(draw.pick([4, 12, 40]))
    const isDoomed = draw.chance(killPercent) && this.#has('kills')
    const { length } = this.told
    const say = (words: string) =>
      this.told.length === length
        ? this.#tell(`${number}. ${computer.name} ${words}`)
        : this.#tellMore(words)
    const has = (feature: Feature) =>
      this.#has(feature) && (feature !== 'mirror' || computer.hasMirror)
    const step = { number, draw, computer, ledger: this.#ledger, has, say }
    let screen: Screen = await readScreen(computer)
    try {
      for (let draws = 0; draws < drawsMax && this.told.length === length; draws++) {
        const kind = (draws === 0 && opening[number - 1]) || drawKind(step, this.#theme)
        // The stories of the named seeds depend on these two rests.
        const isAtRest = kind === 'patch-title' && world.apart.size === 0 && !isDoomed
        if (isAtRest) screen = await this.#restingScreen(computer)
        if (isDoomed) computer.machine.changesLeft = changesLeft
        this.judge.hasRenames ||= renaming.includes(kind)
        await kinds[kind].play({ ...step, screen })
        if (this.told.length > length) this.#count(kind)
        if (isAtRest) await this.#restingScreen(computer)
      }
    } catch (error) {
      if (error instanceof Refusal) say(`refused: ${error.message}`)
      else if (!(error instanceof Killed)) throw error
    }
    await world.run(pauseMs)
    if (isDoomed && computer.machine.changesLeft !== Number.POSITIVE_INFINITY) computer.kill()
    if (!computer.isOn) {
      say('is killed')
      await computer.start()
    }
    await this.#look(`after step ${number}`)
  }

  async #restingScreen(computer: Computer): Promise<Screen> {
    await this.#cast.rest()
    return readScreen(computer)
  }

  async #look(when: string): Promise<void> {
    const screens = new Map<Computer, Screen>()
    for (const computer of this.#cast.all) {
      screens.set(computer, await readScreen(computer))
      this.#ledger.observe(when, computer.name, screens.get(computer))
    }
    this.judge.watchTrash(when, screens)
    this.#screens = screens
  }

  async #end(): Promise<void> {
    const cast = this.#cast
    const draw = new Draw(this.#seed, 'end')
    for (const joiner of cast.strangers) await this.#join('In the end', joiner, draw)
    this.#tell('All meet, and come to rest')
    await this.#judge('at rest')
    const computer = draw.pick(cast.computers)
    const trashed = this.#screens.get(computer).notes.filter((note) => note.trashed)
    if (trashed.length > 0) {
      this.#tell(`${computer.name} restores ${trashed.map(({ label }) => label).join(', ')}`)
      await computer.call('notes/restore', { ids: trashed.map(({ id }) => id) })
      await this.#judge('after the last restore')
    }
    this.counts.kills = cast.world.crashes
    this.counts.phones = cast.phones.length
  }

  async #judge(when: string): Promise<void> {
    if (!(await this.#cast.rest()))
      this.judge.accuse('no rest', '', 'the log keeps growing, or something stays pending')
    await this.#look(when)
    await this.judge.checkEnd(when, this.#screens)
  }
}

function drawKind({ draw, has, computer }: Omit<Step, 'screen'>, theme: readonly string[]): string {
  const lots = Object.entries(kinds).flatMap(([name, { weight }]) =>
    Array(weight * (theme.includes(name) ? themeFactor : 1)).fill(name),
  )
  for (;;) {
    const name = draw.pick(lots)
    const { needs, needsComputer } = kinds[name]
    if (needs.every(has) && !(needsComputer && computer.isPhone)) return name
  }
}
