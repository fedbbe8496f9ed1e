/** Draws and plays one story of two devices, and lets the judge see what each step has done. */
import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { Refusal } from '../alone/desk.ts'
import { Cast } from '../clashes/cast.ts'
import type { Computer } from '../clashes/computer.ts'
import { Draw } from '../clashes/draw.ts'
import { ClashWorld } from '../clashes/world.ts'
import { type Fault, Judge } from './judge.ts'
import { look, namesOn, type Screen } from './screen.ts'
import { steps } from './steps.ts'
import { Window } from './window.ts'

export interface Outcome {
  readonly told: readonly string[]
  readonly faults: readonly Fault[]
  readonly counts: Record<string, number>
}

export const stepCount = 26
/** So that the later steps have something to change. */
const opening = ['picture', 'note', 'note', 'note', 'note', 'query', 'query', 'query', 'query']
const lots = Object.entries(steps).flatMap(([name, { weight }]) => Array(weight).fill(name))
const drawsMax = 10
/** Longer than a device waits before it respells a link. */
const quietMs = 3_000

/** `skip`: the numbers of the steps that are not played. */
export async function playRenames(
  seed: number,
  skip: readonly number[] = [],
  trace?: (line: string) => void,
): Promise<Outcome> {
  const story = new Story(seed, new ClashWorld(seed, trace))
  const { judge, told, counts } = story
  await story.play(skip).catch((error) => judge.accuse('stuck', 'stuck', error.stack))
  return { told, faults: judge.faults, counts: { ...judge.counts, ...counts } }
}

class Story {
  readonly told: string[] = []
  readonly counts: Record<string, number> = {}
  readonly judge = new Judge()
  readonly #seed: number
  readonly #world: ClashWorld
  readonly #windows = new Map<Computer, Window>()
  readonly #screens = new Map<Computer, Screen>()
  /** The names that were taken into use since the last rest. */
  #claims: (NameChange & { readonly by: Computer })[] = []
  #merged: string[] = []
  #cast: Cast

  constructor(seed: number, world: ClashWorld) {
    this.#seed = seed
    this.#world = world
  }

  async play(skip: readonly number[]): Promise<void> {
    this.#cast = await Cast.begin(this.#world, 2)
    const [first, second] = this.#cast.computers
    await this.#cast.join(second)
    await this.#rest('at first')
    for (let number = 1; number <= stepCount; number++) {
      if (number > opening.length) await this.#travel(number)
      if (!skip.includes(number)) await this.#act(number)
    }
    await this.#rest('in the end')
    const trashed = this.#screens.get(first).notes.filter((note) => note.trashed)
    if (trashed.length === 0) return
    await first.call('notes/restore', { ids: trashed.map(({ id }) => id) })
    await this.#rest('after all of Trash is restored')
  }

  get #isApart(): boolean {
    return this.#world.apart.size > 0
  }

  #tell(line: string, what?: string): void {
    this.told.push(line)
    this.#world.log(line)
    if (what !== undefined) this.counts[what] = (this.counts[what] ?? 0) + 1
  }

  async #travel(number: number): Promise<void> {
    const draw = new Draw(this.#seed, `before ${number}`)
    const computer = draw.pick(this.#cast.computers)
    const roll = draw.below(100)
    if (this.#isApart && roll < 12) {
      this.#tell('they meet', 'meetings')
      await this.#rest(`before step ${number}`)
    } else if (!this.#isApart && roll < 30) {
      this.#tell('they part', 'partings')
      this.#world.apart.add(computer.machine)
      // In some stories nobody has noticed yet.
      await this.#world.run(draw.pick([0, 6_000]))
    } else if (this.#isApart && roll >= 95) {
      this.#tell(`${computer.name} is killed`, 'kills')
      computer.kill()
      await computer.start()
      this.#windows.delete(computer)
    }
  }

  async #act(number: number): Promise<void> {
    const draw = new Draw(this.#seed, number)
    const computer = draw.pick(this.#cast.computers)
    const before = this.#screens.get(computer)
    const window = this.#windows.getOrInsertComputed(computer, () => new Window(computer))
    const claim = (change: NameChange) => this.#claim(computer, change, before)
    const isContested = (change: NameChange) => this.#isContested(computer, change)
    window.onRename = claim
    const { length } = this.told
    let message: unknown
    for (let draws = 0; draws < drawsMax && this.told.length === length; draws++) {
      const kind = opening[number - 1] ?? draw.pick(lots)
      const say = (words: string) => this.#tell(`${number}. ${computer.name} ${words}`, kind)
      try {
        const step = { number, draw, computer, window, screen: before, say, claim, isContested }
        message = await steps[kind].play(step)
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
        message = error.message
      }
    }
    if (message) this.#tell(`    ${message}`)
    // Its undo parts the two names again, also for what was written since the merge.
    this.#merged.push(
      ...(/^Undone: Merged “(.*?)” into “(.*?)”/.exec(String(message))?.slice(1) ?? []),
    )
    this.judge.exemptNamedIn(String(message), before)
    await this.#world.run(300)
    const after = await this.#look(computer)
    for (const { id, label, title } of after.notes)
      if (before.notes.some((note) => note.id === id && note.title !== title))
        this.judge.exemptDate(label)
    if (this.#isApart) this.judge.check(`after step ${number}, on ${computer.name}`, after)
    else await this.#rest(`after step ${number}`, 0)
  }

  /** Two names merge if one is renamed to the other, or if two devices each take the same name for something else. */
  #claim(by: Computer, change: NameChange, screen: Screen): void {
    const { what, from, to } = change
    if (from !== to && namesOn(screen, what).includes(to)) this.#merged.push(from, to)
    for (const other of this.#claims.filter((each) => each.by !== by && each.what === what)) {
      if (other.to === to && other.from !== from) this.#merged.push(from, to, other.from)
      if (other.from === from && other.to !== to && from !== to && other.from !== other.to)
        this.#tell('    the other device has renamed it too', 'rivals')
    }
    this.#claims.push({ ...change, by })
  }

  #isContested(by: Computer, change: NameChange): boolean {
    const all = [...this.#claims.filter(({ what }) => what === change.what), { ...change, by }]
    const isRelated = (one: string, other: string) =>
      isInNotebook(one, other) || isInNotebook(other, one)
    const givesUp = (each: NameChange, name: string) =>
      each.from !== each.to && isRelated(each.from, name)
    const isTakenAgain = (taker: (typeof all)[number], at: number) =>
      all
        .slice(0, at)
        .some(
          (each) =>
            each.by === taker.by && each.from !== each.to && isInNotebook(taker.to, each.from),
        )
    return all.some(
      (taker, at) =>
        isTakenAgain(taker, at) &&
        all.some((each) => each.by !== taker.by && givesUp(each, taker.to)),
    )
  }

  async #look(computer: Computer): Promise<Screen> {
    const screen = await look(computer)
    this.#screens.set(computer, screen)
    this.judge.noteTexts(screen)
    // A merged name may have been renamed further before the devices meet.
    for (const { from, to } of this.#claims)
      if (this.#merged.includes(from) && !this.#merged.includes(to)) this.#merged.push(to)
    this.judge.exemptMerge(...this.#merged)
    return screen
  }

  async #rest(when: string, ms = quietMs): Promise<void> {
    if (!(await this.#cast.rest(ms))) throw new Error(`${when}, the devices do not come to rest`)
    const screens = new Map<string, Screen>()
    for (const computer of this.#cast.computers)
      screens.set(computer.name, await this.#look(computer))
    this.judge.checkAtRest(when, screens)
    this.#claims = []
    this.#merged = []
  }
}

export function describeOutcome({ told, faults }: Outcome): string {
  const lines = [...told, ...faults.map(({ kind, text }) => `FAULT ${kind}: ${text}`)]
  return lines.map((line) => `  ${line.replaceAll('\n', ' ⏎ ')}`).join('\n')
}
