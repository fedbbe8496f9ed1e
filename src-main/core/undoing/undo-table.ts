/**
 * Holds what is needed to undo the latest operations of one kind, such as renames or imports, each under a token. The table is only
 * in memory, so a restart ends every undo.
 */
export class UndoTable<Undo> {
  readonly #sizeMax: number
  /** Oldest first. */
  readonly #byToken = new Map<string, Undo>()

  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax
  }

  /** Adds the newest entry, and drops the oldest if the table is full. An earlier entry with this token is replaced. */
  add(token: string, undo: Undo): void {
    this.#byToken.delete(token)
    this.#byToken.set(token, undo)
    for (const old of [...this.#byToken.keys()].slice(0, -this.#sizeMax)) this.#byToken.delete(old)
  }

  /** Removes and returns an entry, so that nothing is undone twice. Returns undefined if the token is unknown, used or too old. */
  take(token: string): Undo | undefined {
    const undo = this.#byToken.get(token)
    this.#byToken.delete(token)
    return undo
  }
}
