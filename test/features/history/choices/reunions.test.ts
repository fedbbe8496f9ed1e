/** [H32] in stories with several reunions before any review. The judge knows only who wrote which value, and over which. */
import { expect, test } from 'vitest'
import { seededRandom } from '../../../support/seeded-random.ts'
import { expectedAtLeast, seedRange } from '../../../support/volume.ts'
import { Devices, desk, laptop, phone, shapes, shownVersions, tablet } from './devices.ts'

const valuesIn = (text: string): string[] => text.match(/\b\d{3}\b/g) ?? []

const foundSeeds = [
  // A later conflict about a disputed line of a nested list that is listed whole.
  7310716,
  // A merge takes the rival of one line for that of another.
  7320065,
]

class Story {
  readonly faults: string[] = []
  readonly events: string[] = []
  readonly devices: Devices
  readonly ids: string[]
  readonly shape: (typeof shapes)[string]
  readonly names = ['Budget', 'Rent', 'Deposit']
  readonly spareNames = ['Taxi', 'Ferry', 'Hotel', 'Museum']
  /** Once one of its equal lines is deleted, the texts no longer tell which of them a value was typed over. */
  readonly thinned = new Set<string>()
  /** For each value: its author, what it is the value of, and the value that it was typed over. */
  readonly written = new Map<string, { author: string; name: string; over: string }>()
  /** The values that a device had before it when it wrote. */
  readonly kept = new Map<string, Set<string>>()
  readonly below: (count: number) => number
  readonly #isRestructured: boolean

  constructor(seed: number) {
    this.below = seededRandom(seed).below
    this.#isRestructured = this.below(2) === 0
    const all = Object.values(shapes)
    this.shape = all[seed % all.length]
    this.ids = [laptop, desk, phone, tablet].slice(0, 2 + this.below(3))
    const entries = this.names.map((name) => [name, this.#newValue('', name, '')])
    this.devices = new Devices(this.shape(entries))
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)]
  }

  #newValue(author: string, name: string, over: string): string {
    const value = String(101 + this.written.size * 7)
    this.written.set(value, { author, name, over })
    return value
  }

  /** Some devices miss a reunion, and bring their edits to a later one. */
  partAndMeet(isLast: boolean): void {
    const favorite = this.pick(this.names)
    for (const id of this.ids) {
      const { text } = this.devices.of(id)
      const names = this.names.filter((name) => this.below(6) < (name === favorite ? 5 : 1))
      for (const name of names) {
        const old = this.pick(valuesIn(text).filter((each) => this.written.get(each).name === name))
        this.devices.replace(id, old, this.#newValue(id, name, old))
      }
      if (names.length === 0) continue
      if (this.#isRestructured) this.#restructure(id, names)
      const now = this.devices.of(id).text
      this.kept.set(id, new Set([...(this.kept.get(id) ?? []), ...valuesIn(now)]))
      this.events.push(`${id} writes ${JSON.stringify(now)}`)
    }
    const present = this.ids.filter(() => isLast || this.below(5) > 0)
    const order = present.map((id) => [this.below(100), id] as const).sort(([a], [b]) => a - b)
    this.devices.meet(...order.map(([, id]) => id))
    this.events.push(`${order.map(([, id]) => id)} meet: ${JSON.stringify(this.devices.text)}`)
  }

  /** Adds an entry beside another, or deletes one of several versions by hand. */
  #restructure(id: string, edited: string[]): void {
    const lines = this.devices.of(id).text.split(/(?<=\n)/)
    const old = this.pick(valuesIn(lines.join('')))
    const at = lines.findIndex((line) => line.includes(old))
    const { name } = this.written.get(old)
    if (this.shape === shapes.sentences || this.shape === shapes.numbers) return
    const action = this.below(4)
    if (action === 0 && this.spareNames.length > 0) {
      const added = this.spareNames.pop()
      const line = lines[at].replace(name, added).replace(old, this.#newValue(id, added, ''))
      this.devices.write(id, lines.toSpliced(at + this.below(2), 0, line).join(''))
    } else if (
      action === 1 &&
      id === laptop &&
      !edited.includes(name) &&
      lines[at + 1]?.includes(name)
    ) {
      this.devices.write(id, lines.toSpliced(at, 1).join(''))
      this.thinned.add(name)
    }
  }

  /** Returns the number of conflicts. */
  async reviewAll(): Promise<number> {
    const before = valuesIn(this.devices.text)
    const shown = new Set<string>()
    const chosen = new Set<string>()
    let count = 0
    for (;;) {
      const id = this.pick(this.ids)
      const reviews = await this.devices.reviews(id)
      if (reviews.length === 0) break
      const review = this.pick(reviews)
      const choices = review.places.map((place) => {
        const versions = shownVersions(review, place)
        // A table or a nested list with equal rows can be listed whole, for the user to look over.
        const isWhole = ({ text }) => this.names.every((name) => text.includes(name))
        if ([shapes.cells, shapes.parents].includes(this.shape) && versions.some(isWhole))
          return 'theirs'
        for (const version of versions) this.#judgeNames(version, shown)
        const version = this.pick(versions)
        for (const value of valuesIn(version.text)) chosen.add(value)
        this.events.push(`of ${JSON.stringify(versions)}, ${JSON.stringify(version.text)}`)
        return version.choice
      })
      count += choices.length
      await this.devices.choose(id, review.id, 'done', choices)
      this.devices.meet(id, ...this.ids)
      this.events.push(`${id} reviews: ${JSON.stringify(this.devices.text)}`)
    }
    this.#judgeEnd(before, shown, chosen)
    return count
  }

  #judgeNames({ text, deviceIds }, shown: Set<string>): void {
    const names = new Set(valuesIn(text).map((value) => this.written.get(value).name))
    if (names.size > 1) this.faults.push(`${[...names]} cannot be chosen one by one`)
    for (const value of valuesIn(text)) {
      shown.add(value)
      for (const id of deviceIds.filter((each) => !this.kept.get(each)?.has(value)))
        this.faults.push(`${value} is shown under ${id}`)
    }
  }

  #judgeEnd(before: string[], shown: Set<string>, chosen: Set<string>): void {
    const { text } = this.devices
    const after = valuesIn(text)
    const all = [...this.written.values()]
    const isTypedOver = (value: string) => all.some(({ over }) => over === value)
    const isDisputed = (value: string) => {
      const own = this.written.get(value)
      if (this.thinned.has(own.name)) return shown.has(value)
      return (
        shown.has(value) || all.some((each) => each !== own && each.over === own.over && own.over)
      )
    }
    for (const name of new Set(before.map((value) => this.written.get(value).name))) {
      const ofName = (value: string) => this.written.get(value).name === name
      const disputed = after.filter(ofName).filter(isDisputed)
      if (disputed.length > 1) this.faults.push(`${disputed} all stand`)
      if (!after.some(ofName)) this.faults.push(`${name} is lost`)
      // A property has room for one value.
      const isReplaced = this.shape === shapes.properties && [...chosen].some(ofName)
      for (const value of before.filter(ofName)) {
        if (!isDisputed(value) && !after.includes(value) && !isReplaced)
          this.faults.push(`${value} is lost`)
      }
    }
    for (const value of after.filter((each) => shown.has(each) && !chosen.has(each)))
      this.faults.push(`${value} stands, and was not chosen`)
    for (const value of [...chosen].filter((each) => !after.includes(each) && !isTypedOver(each)))
      this.faults.push(`${value} was chosen, and is lost`)
    if (new Set(after).size < after.length) this.faults.push('a value is doubled')
    const entries = after.map((value) => [this.written.get(value).name, value])
    const isPlain = !this.#isRestructured && entries.length === this.names.length
    const expected = this.shape(
      this.names.map((name) => entries.find(([each]) => each === name) ?? []),
    )
    if (isPlain && text !== expected) this.faults.push('the note has lost its order or its form')
    if (
      this.shape !== shapes.sentences &&
      text.split('\n').some((line) => valuesIn(line).length > 1)
    )
      this.faults.push('two values share a line')
  }
}

test('[H32] a review names the right devices, and leaves the chosen and the undisputed words', async () => {
  const seeds = [...foundSeeds, ...seedRange(100)]
  const failed: string[] = []
  let conflicts = 0
  for (const seed of seeds) {
    const story = new Story(seed)
    for (let left = 1 + story.below(3); left >= 0; left--) story.partAndMeet(left === 0)
    conflicts += await story.reviewAll()
    if (story.faults.length > 0)
      failed.push([`SEED=${seed} RUNS=1`, ...story.faults, ...story.events].join('\n'))
  }
  const shortest = failed.toSorted((a, b) => a.length - b.length).slice(0, 3)
  expect(failed.length, shortest.join('\n\n')).toBe(0)
  expect(conflicts).toBeGreaterThanOrEqual(expectedAtLeast(1, seeds.length))
}, 600_000)
