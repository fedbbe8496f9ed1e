/** [MV2] and [MV3] on random collections that use the same few names. `SEED` and `RUNS` try others. */
import { expect, test } from 'vitest'
import { value, wait } from '../../app/support/devices.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { seedRange } from '../../support/volume.ts'
import { type Collection, Collections } from './collections.ts'

const names = ['Plan', 'plan', 'My trip', 'Plan 2']
const folders = ['', 'Work/', 'Work/Old/']
const pictures = ['photo.png', 'img/photo.png', 'photo-2.png']

class Story {
  readonly #dice: Dice
  /** The words that each collection may hold. */
  readonly #words = new Map<Collection, Set<string>>()
  #count = 0

  constructor(seed: number) {
    this.#dice = new Dice(seed)
  }

  async fill(side: Collection): Promise<void> {
    const dice = this.#dice
    this.#words.set(side, new Set())
    const vault = { [dice.pick(pictures)]: this.#picture() }
    for (const _ of [1, 2]) vault[`${dice.pick(folders)}${dice.pick(names)}.md`] = this.#text(side)
    await side.import('Vault', vault)
    for (const path of pictures) if (dice.chance(60)) await side.attach(path, this.#picture())
    for (const _ of [1, 2, 3, 4]) {
      const notebook = dice.pick(folders).slice(0, -1) || null
      const createdAt = `20${10 + dice.below(10)}-01-01T00:00:00.000Z`
      const text = this.#text(side)
      if (dice.chance(75)) await side.add(`${dice.pick(names)}\n\n${text}`, { notebook, createdAt })
      else {
        const cards = [card('a', { text }), fileCard('b', dice.pick([...pictures, 'Work/Plan.md']))]
        const canvas = { title: 'Board', dataKind: 'canvas', notebook, createdAt }
        await side.add(canvasText(dice.chance(30) ? [] : cards), canvas)
      }
    }
  }

  #picture(): string {
    return `picture ${this.#dice.below(4)}`
  }

  #text(side: Collection): string {
    const dice = this.#dice
    const word = `word${++this.#count}x`
    this.#words.get(side).add(word)
    const link = (): string => {
      const path = dice.pick(['', '', '../', '/', ...folders]) + dice.pick(names)
      const picture = dice.pick(pictures)
      return dice.pick([
        `[[${path}]]`,
        `[[${path}#Day|see]]`,
        `[see](${encodeURI(path)}.md)`,
        `![](${picture})`,
        `![[${picture}]]`,
        '![[Board.canvas]]',
      ])
    }
    return [word, link(), link(), link(), link()].join(' ')
  }

  /** Moves or copies some notes, and may take the move back from Trash and make it again. */
  async step(sides: readonly Collection[]): Promise<void> {
    const dice = this.#dice
    const [source, target] = dice.chance(50) ? sides : sides.toReversed()
    const all = (await source.notes()).sort((a, b) => a.text.localeCompare(b.text))
    const ids = all.filter(() => dice.chance(60)).map(({ id }) => id)
    const isCopy = dice.chance(30)
    const first = await this.#send(source, target, ids, isCopy)
    if (isCopy || dice.chance(60)) return
    for (const id of ids) value(await source.device.notes.mark('restore', id, wait))
    if (first.length > 0 && dice.chance(50))
      value(await target.device.notes.mark('trash', dice.pick(first), wait))
    await this.#send(source, target, ids, false)
  }

  async #send(source: Collection, target: Collection, ids: string[], isCopy: boolean) {
    for (const side of [source, target]) await side.repaired()
    const live = new Map((await source.notes()).map((note) => [note.id, note]))
    // Each link to a canvas is an embed.
    const going = new Set(ids)
    for (const id of going)
      for (const to of await source.linksOf(id)) if (live.get(to)?.dataKind) going.add(to)
    const sent = [...going]
    const originals = await withLinks(source, sent)
    const residents = await withLinks(
      target,
      (await target.notes()).map(({ id }) => id),
    )
    const chosen = this.#dice.pick([undefined, undefined, null, 'Work'])
    const { result, copies } = await source.send(target.target, ids, isCopy, { notebook: chosen })
    expect(value(result)).toEqual({ changed: [] })
    expect(copies).toHaveLength(sent.length)
    for (const [at, copy] of (await withLinks(target, copies)).entries()) {
      const { id, text, links, dataKind } = originals[at]
      const notebook = chosen === undefined ? originals[at].notebook : chosen
      expect(withoutPaths(copy.text)).toBe(withoutPaths(text))
      expect([copy.notebook, copy.dataKind, copy.trashed]).toEqual([notebook, dataKind, false])
      const goesAlong = (to: string | null) => to?.startsWith('picture') || going.has(to)
      const expected = links.map((to, n) => {
        if (goesAlong(to)) return copies[sent.indexOf(to)] ?? to
        return live.has(to) ? null : copy.links[n]
      })
      expect(copy.links, `${text}\n${copy.text}`).toEqual(expected)
      expect(await source.read(id)).toMatchObject({ text, trashed: !isCopy && ids.includes(id) })
      for (const word of text.match(/word\d+x/g) ?? []) this.#words.get(target).add(word)
    }
    for (const { id, text, links } of residents.filter(({ id }) => !copies.includes(id))) {
      const [now] = await withLinks(target, [id])
      expect(now.text).toBe(text)
      expect(now.links, text).toEqual(links.map((to, n) => to ?? now.links[n]))
    }
    const foreign = [...this.#words.get(source)].filter(
      (word) => !this.#words.get(target).has(word),
    )
    expect(foreign.filter((word) => target.holds(word))).toEqual([])
    return copies
  }
}

function withLinks(side: Collection, ids: readonly string[]) {
  return Promise.all(
    ids.map(async (id) => ({ ...(await side.read(id)), links: await side.linksOf(id) })),
  )
}

function withoutPaths(text: string): string {
  return text.replace(/(\[\[)[^#|\]]*|(\]\()\S*(?=\))|("file": ?")[^"]*/g, '$1$2$3')
}

test.each(seedRange(6))(
  'random moves and copies keep every text and link (seed %i)',
  async (seed) => {
    const all = new Collections()
    try {
      const story = new Story(seed)
      const sides = [await all.open(), await all.open()]
      for (const side of sides) await story.fill(side)
      for (const _ of [1, 2, 3]) await story.step(sides)
    } finally {
      await all.close()
    }
  },
)
