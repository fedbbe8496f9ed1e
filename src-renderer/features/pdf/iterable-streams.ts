/**
 * pdf.js reads streams with `for await`, which Safari allows only from version 27. Without it the page finds no text, and the
 * worker inflates pictures a second time, by script.
 */
export function makeStreamsIterable(): void {
  if (Symbol.asyncIterator in ReadableStream.prototype) return
  Object.assign(ReadableStream.prototype, { [Symbol.asyncIterator]: chunks })
}

async function* chunks<Chunk>(this: ReadableStream<Chunk>): AsyncGenerator<Chunk> {
  const reader = this.getReader()
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value
  } finally {
    // For a loop that was left early. It does nothing to a stream that has ended.
    await reader.cancel().finally(() => reader.releaseLock())
  }
}
