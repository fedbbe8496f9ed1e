/**
 * Notes, canvases and pictures are renamed and moved among three names, on a single device or with the other one off. Every link keeps
 * leading to what it was written for. `SEED` is the first story, and `RUNS` their number.
 */
import { expect, test } from 'vitest'
import { emptyCanvas, writeCanvas } from '../../../src-shared/canvas/canvas.ts'
import { value } from '../../app/support/devices.ts'
import { Pair } from '../../core/attachments/changes/pair.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { seedRange } from '../../support/volume.ts'
import '../../../src-main/logic/evaluator/renamed-names.ts'

const foundSeeds = [
  // A rename gave way to a namesake from the same device, whose edits had become parcels.
  9131,
  // After a start, a note that had moved away and back was taken to have been away all along.
  1492501004,
]
const actionsPerStory = 24

const titles = ['Untitled', 'Plan', 'Budget']
const notebooks = ['', 'Work', 'Home']
const fileNames = ['image.png', 'scan.png', 'plan.png']
const pictures = { 'image.png': 'Cat', 'Work/scan.png': 'Map', 'Home/soup.png': 'Soup' }
const { single, group } = await Pair.prepare(pictures, '')

const joined = (folder: string, name: string) => (folder === '' ? name : `${folder}/${name}`)

class Story {
  readonly log: string[] = []
  readonly #world: Pair
  readonly #dice: Dice
  readonly #notes: string[] = []
  readonly #canvases: string[] = []
  /** For each note, what its links were written for: a note's id, or a picture's content. */
  readonly #meant = new Map<string, string[]>()
  #undo: string | null = null

  constructor(world: Pair, seed: number) {
    this.#world = world
    this.#dice = new Dice(seed)
  }

  /** All have their default content, so that only the id tells two apart. */
  async begin(): Promise<void> {
    for (const dataKind of [undefined, undefined, undefined, undefined, 'canvas', 'canvas']) {
      const { id } = value(
        await this.#world.call('notes/create', {
          title: this.#dice.pick(titles),
          notebook: this.#dice.pick(notebooks) || null,
          body: dataKind ? writeCanvas(emptyCanvas) : '',
          dataKind,
        }),
      )
      const list = dataKind ? this.#canvases : this.#notes
      list.push(id)
      await this.#world.run(100)
    }
    for (const _ of titles) await this.#linkNote().then(() => this.#linkPicture())
    await this.#world.settle()
  }

  async act(): Promise<void> {
    const dice = this.#dice
    const id = dice.pick([...this.#notes, ...this.#canvases])
    const notebook = dice.pick(notebooks)
    const from = dice.pick(notebooks.slice(1))
    const to = dice.pick(notebooks.slice(1))
    await dice.pick<() => Promise<unknown>>([
      () => this.#linkNote(),
      () => this.#linkPicture(),
      () => this.#linkPicture(),
      () => this.#renamePicture(),
      () => this.#renamePicture(),
      () => this.#request('links/rename', { id, name: dice.pick(titles) }),
      () => this.#request('links/rename', { id, name: dice.pick(titles) }),
      () => this.#request('notes/edit', { id, notebook: notebook || null }),
      () => this.#request('names/rename', { what: 'notebook', from, to }),
      () => this.#request('links/undo', { undo: this.#undo ?? '' }),
    ])()
    await this.#world.run(500)
    if (dice.chance(5)) await this.#world.restart()
  }

  async check(on = this.#world.host): Promise<void> {
    for (const [id, meant] of this.#meant) {
      const listed = await this.#world.call('GET /v1/notes/{id}/links', { id, dataNotes: true }, on)
      const shown = await this.#world.embeds(id, on)
      const targets = value(listed).links.map(({ embed, noteId }) =>
        embed ? shown.shift() : noteId,
      )
      expect(targets, [...this.log, await this.#world.body(id, on)].join('\n')).toEqual(meant)
    }
  }

  /** A refusal is as good as a success, since the links are checked after either. */
  async #request(name: string, input: object): Promise<void> {
    const answer = await this.#world.call(name, input)
    this.log.push(`${name} ${JSON.stringify(input)}: ${answer.error?.message ?? 'done'}`)
    if (answer.ok) this.#undo = answer.value?.undo ?? null
  }

  async #pickPicture(): Promise<[path: string, content: string]> {
    return this.#dice.pick(
      Object.entries(await this.#world.files())
        .filter(([path]) => path.endsWith('.png'))
        .sort(),
    )
  }

  async #renamePicture(): Promise<void> {
    const [path] = await this.#pickPicture()
    const to = joined(this.#dice.pick(notebooks), this.#dice.pick(fileNames))
    await this.#request('files/rename', { path, to, queue: true })
  }

  /** As typed from the Attachments page. */
  async #linkPicture(): Promise<void> {
    const [path, content] = await this.#pickPicture()
    const link = this.#dice.pick([`![[${path}]]`, `![](${path})`])
    await this.#append(this.#dice.pick(this.#notes), link, content)
  }

  /** As the completion writes it. */
  async #linkNote(): Promise<void> {
    const from = this.#dice.pick(this.#notes)
    const target = this.#dice.pick([...this.#notes, ...this.#canvases])
    const all = await this.#world.call('links/names', {
      query: '',
      limit: 20,
      from,
      dataNotes: true,
    })
    await this.#append(from, `[[${all.find(({ id }) => id === target).link}]]`, target)
  }

  async #append(id: string, link: string, target: string): Promise<void> {
    this.log.push(`${id} gets ${link} for ${target}`)
    value(await this.#world.call('POST /v1/notes/{id}/append', { id, text: `See ${link}` }))
    this.#meant.set(id, [...(this.#meant.get(id) ?? []), target])
  }
}

test.each([...seedRange(6), ...foundSeeds])(
  'no note shows another’s text or picture (seed %i)',
  async (seed) => {
    const isSingle = seed % 3 === 0
    const world = await Pair.on(isSingle ? single : group, seed)
    const story = new Story(world, seed)
    await story.begin()
    if (!isSingle) await world.switchOff()
    for (let action = 0; action < actionsPerStory; action++) {
      await story.act()
      await story.check()
    }
    story.log.push('reunion')
    await world.reunite()
    for (const machine of world.machines) await story.check(machine)
  },
)
