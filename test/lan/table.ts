/** Prints one line for each step as it ends: whether it passed, its name, and what was observed. */
export class Table {
  #broken = 0

  get broken(): number {
    return this.#broken
  }

  /** Does it; what it answers is shown, and what it throws counts against all of it. */
  async step(what: string, doing: () => Promise<string>): Promise<void> {
    try {
      this.#line('ok', what, await doing())
    } catch (error) {
      this.#broken += 1
      this.#line('BROKEN', what, error instanceof Error ? error.message : String(error))
    }
  }

  #line(word: string, what: string, seen: string): void {
    process.stdout.write(`${word.padEnd(7)} ${what.padEnd(62)} ${seen}\n`)
  }
}
