import type { PartialParse, Tree } from '@lezer/common'

/**
 * A parse with another `advance`. It is a class, because V8 keeps the getters of an object literal, and through them the whole tree,
 * until its next full collection.
 */
export class WrappedParse implements PartialParse {
  readonly #parse: PartialParse
  readonly advance: () => Tree | null

  constructor(parse: PartialParse, advance: () => Tree | null) {
    this.#parse = parse
    this.advance = advance
  }

  stopAt(position: number): void {
    this.#parse.stopAt(position)
  }

  get parsedPos(): number {
    return this.#parse.parsedPos
  }

  get stoppedAt(): number | null {
    return this.#parse.stoppedAt
  }
}
