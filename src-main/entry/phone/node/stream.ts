/** Stands in for `node:stream`, with as much as uploads use. */

export class PassThrough implements AsyncIterable<Uint8Array> {
  readonly #chunks: { readonly bytes: Uint8Array; taken(): void }[] = []
  #end: { readonly error: Error | null } | null = null
  #wake: () => void = () => undefined

  /** `taken` is called when the reader has the chunk. */
  write(bytes: Uint8Array, taken: () => void): void {
    this.#chunks.push({ bytes, taken })
    this.#wake()
  }

  end(): void {
    this.#end ??= { error: null }
    this.#wake()
  }

  destroy(error: Error): void {
    this.#end = { error }
    this.#wake()
  }

  /** Only the reader learns of an error. */
  on(): void {}

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    for (;;) {
      if (this.#end?.error) throw this.#end.error
      const chunk = this.#chunks.shift()
      if (chunk !== undefined) {
        chunk.taken()
        yield chunk.bytes
      } else if (this.#end !== null) return
      else {
        await new Promise<void>((resolve) => {
          this.#wake = resolve
        })
      }
    }
  }
}
