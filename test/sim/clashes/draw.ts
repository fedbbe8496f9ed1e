/** The few names of a story, and the choices of one step. */
import { hashOf } from '../alone/desk.ts'
import { Dice } from '../editing/dice.ts'

export const titles = ['Plan', 'Trip', 'Ideas']
export const notebooks = ['Work', 'Home']
export const pictureNames = ['image.png', 'scan.png']

export const joined = (folder: string | null, name: string): string =>
  folder === null ? name : `${folder}/${name}`

/** Each step has dice of its own, so that leaving one out changes the others as little as possible. */
export class Draw extends Dice {
  constructor(seed: number, step: number | string) {
    super(Number.parseInt(hashOf(`${seed} ${step}`).slice(0, 8), 16))
  }

  title(): string {
    return this.pick(titles)
  }

  notebook(): string | null {
    return this.pick([null, null, null, ...notebooks])
  }

  /** The choice stays the same if another item is missing. Undefined: there is none. */
  among<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item | undefined {
    const salt = this.below(2 ** 31)
    const ranked = items.map((item) => ({ item, rank: hashOf(`${salt} ${keyOf(item)}`) }))
    return ranked.toSorted((one, other) => (one.rank < other.rank ? -1 : 1))[0]?.item
  }
}
