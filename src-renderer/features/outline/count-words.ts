import type { Text } from '@codemirror/state'
import { timeSlices } from '../../../src-shared/base/time-slices.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'

export interface Counts {
  readonly words: number
  /** Without line breaks. */
  readonly characters: number
}

/** A longer text is counted in chunks, so a comment or a code block that spans two may be miscounted. UTF-16 units. */
export const chunkLengthMax = 16_384
const sliceMs = 8

/** Chinese and Japanese are written without spaces, and counted by the character. */
const unspaced = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}`
const word = new RegExp(`[${unspaced}]|(?![${unspaced}])[\\p{L}\\p{N}][^\\s—${unspaced}]*`, 'gu')

/** Counts what the reader sees: no marks, addresses, comments or properties. */
export function countWords(markdown: string): Counts {
  const text = plainTextOf(markdown)
  const characters = [...text.replace(/[\r\n]/g, '')].length
  return { words: text.match(word)?.length ?? 0, characters }
}

/** An edit leaves most leaves of a document's tree as they are, so only the changed ones are counted again. */
const counted = new WeakMap<Text, Counts>()

function sum(one: Counts, other: Counts): Counts {
  return { words: one.words + other.words, characters: one.characters + other.characters }
}

/** Counts in short turns. Resolves to null once `signal` is aborted. */
export async function countDocument(doc: Text, signal: AbortSignal): Promise<Counts | null> {
  const slice = timeSlices(performance, sliceMs, () => new Promise((go) => setTimeout(go)))
  const count = async (part: Text): Promise<Counts> => {
    let total = counted.get(part)
    if (total !== undefined) return total
    total = { words: 0, characters: 0 }
    if (part.children !== null && part.length > chunkLengthMax) {
      for (const child of part.children) if (!signal.aborted) total = sum(total, await count(child))
    } else {
      for (let from = 0; from < part.length && !signal.aborted; ) {
        const chunk = part.sliceString(from, from + chunkLengthMax)
        const isLast = from + chunk.length === part.length
        const end = isLast ? chunk.length : chunk.lastIndexOf(' ') + 1 || chunk.length
        total = sum(total, countWords(chunk.slice(0, end)))
        from += end
        await slice()
      }
    }
    if (!signal.aborted) counted.set(part, total)
    return total
  }
  const total = await count(doc)
  return signal.aborted ? null : total
}
