/** Makes the cache's file for one PDF or picture. */
import { runStepsInSlices, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { readingsOf } from '../../../src-shared/files/page-text.ts'
import { WordTableBuilder } from '../../core/derived/word-table.ts'
import { signatureOf } from '../../logic/text/signature.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import type { PdfReader, ReaderPorts, Reading, Recognition } from './reader.ts'
import type { PdfText } from './text-codec.ts'

export interface ExtractionPorts extends Pick<ReaderPorts, 'clock' | 'limits'> {
  readonly contents: Pick<Contents, 'read' | 'stream'>
}

export interface Extracted extends Reading {
  /** Null: no page has a word. */
  readonly text: PdfText | null
}

/** Short, because typing waits for the slice. */
const sliceMs = 4

/** `former` stands in for the pages that the reader does not reach. Null: the bytes are not here after all. Rejects if the disk fails. */
export async function extract(
  { contents, clock, limits }: ExtractionPorts,
  reader: PdfReader,
  { hash, size }: { readonly hash: string; readonly size: number },
  signal: AbortSignal,
  recognition: Recognition | undefined,
  former: PdfText | null,
): Promise<Extracted | null> {
  if (size > limits.fileBytesMax) return { pages: 0, reason: 'too-large', text: null }
  // The empty read verifies the hash.
  if ((await contents.read(hash, 0, 0)) === null) return null
  const bytes = new Uint8Array(size)
  let at = 0
  for await (const chunk of contents.stream(hash, 0, size)) {
    bytes.set(chunk, at)
    at += chunk.length
  }
  const pages: Uint8Array[] = []
  const builder = new WordTableBuilder()
  let hasWords = false
  const onPage = (text: string, words: readonly string[]): void => {
    for (const word of words) builder.add(word, pages.length)
    hasWords ||= words.length > 0
    pages.push(Buffer.from(text))
  }
  const reading = await reader.read(bytes, onPage, signal, recognition)
  if (signal.aborted) return { ...reading, text: null }
  const slice = timeSlices(clock, sliceMs, () => sleep(clock))
  for (const page of former?.pages.slice(pages.length) ?? []) {
    const text = Buffer.from(page).toString()
    onPage(text, signatureOf(readingsOf(text)))
    await slice()
  }
  // Most photos have no words, and nothing of them is missing.
  if (!hasWords && recognition?.isPicture) return { ...reading, text: null }
  if (!hasWords) {
    const reason = reading.reason ?? (reading.pages === 0 ? 'damaged' : 'scanned')
    return { ...reading, reason, text: null }
  }
  const words = await runStepsInSlices(builder.finish(), slice)
  return { ...reading, text: { pages, words } }
}
