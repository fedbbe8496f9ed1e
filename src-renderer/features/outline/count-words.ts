import { syntaxTree } from '@codemirror/language'
import type { EditorState, Text } from '@codemirror/state'
import { timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { drawingStartLengthMax, isDrawing } from '../../../src-shared/drawings/layout.ts'
import { withoutDrawingData } from '../../../src-shared/drawings/words.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { markupOf, plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { isInside } from '../../../src-shared/markdown/syntax-nodes.ts'
import { withoutViewFences } from '../../../src-shared/markdown/view-fences.ts'
import { textOf } from '../../session/difference.ts'

export interface Counts {
  readonly words: number
  /** Without line breaks. */
  readonly characters: number
}

export interface DocumentCounts extends Counts {
  /** What the text embeds. Their positions mean nothing. */
  readonly embeds: readonly MarkdownLink[]
}

/** A longer text is counted in chunks, so a comment or a code block that spans two may be miscounted. UTF-16 units. */
export const chunkLengthMax = 16_384
const sliceMs = 8

/** Chinese and Japanese are written without spaces, and counted by the character. */
const unspaced = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}`
const word = new RegExp(`[${unspaced}]|(?![${unspaced}])[\\p{L}\\p{N}][^\\s—${unspaced}]*`, 'gu')

/** Counts what the reader sees: no marks, addresses, comments, properties or YAML of views. */
export function countWords(markdown: string): Counts {
  return countPlain(plainTextOf(withoutViewFences(markdown)))
}

function countPlain(text: string): Counts {
  const characters = [...text.replace(/[\r\n]/g, '')].length
  return { words: text.match(word)?.length ?? 0, characters }
}

function embedsOf(markdown: string): readonly MarkdownLink[] {
  if (!markdown.includes('![')) return []
  const parse = parseOnce()
  return linksOf(markdown, parse).filter(
    ({ isEmbed, isExternal, isInFrontMatter, isLoose, from }) =>
      isEmbed &&
      !(isExternal || isInFrontMatter || isLoose) &&
      !isInside(parse(markdown).resolveInner(from, 1), /^PercentComment/),
  )
}

/** An edit leaves most leaves of a document's tree as they are, so only the changed ones are counted again. */
const counted = new WeakMap<Text, DocumentCounts>()

function sum(one: Counts, other: Counts): Counts {
  return { words: one.words + other.words, characters: one.characters + other.characters }
}

function joined(one: DocumentCounts, other: DocumentCounts): DocumentCounts {
  return { ...sum(one, other), embeds: one.embeds.concat(other.embeds) }
}

/** Counts in short turns. Resolves to null once `signal` is aborted. */
export async function countDocument(
  doc: Text,
  signal: AbortSignal,
): Promise<DocumentCounts | null> {
  const slice = timeSlices(performance, sliceMs, () => new Promise((go) => setTimeout(go)))
  const count = async (part: Text): Promise<DocumentCounts> => {
    let total = counted.get(part)
    if (total !== undefined) return total
    total = { words: 0, characters: 0, embeds: [] }
    if (part.children !== null && part.length > chunkLengthMax) {
      for (const child of part.children)
        if (!signal.aborted) total = joined(total, await count(child))
    } else {
      for (let from = 0; from < part.length && !signal.aborted;) {
        const chunk = part.sliceString(from, from + chunkLengthMax)
        const isLast = from + chunk.length === part.length
        const end = isLast ? chunk.length : chunk.lastIndexOf(' ') + 1 || chunk.length
        const text = chunk.slice(0, end)
        total = joined(total, { ...countWords(text), embeds: embedsOf(text) })
        from += end
        await slice()
      }
    }
    if (!signal.aborted) counted.set(part, total)
    return total
  }
  const isDrawn = isDrawing(doc.sliceString(0, drawingStartLengthMax))
  const total = await count(isDrawn ? textOf(withoutDrawingData(doc.toString())) : doc)
  return signal.aborted ? null : total
}

/** Reads the selection within its blocks: cut out of them, a list's numbers or a link's address would count as words. */
export async function countSelection(
  state: EditorState,
  signal: AbortSignal,
): Promise<Counts | null> {
  const { doc } = state
  const { from, to } = state.selection.main
  const { topNode } = syntaxTree(state)
  const start = Math.max(
    from - chunkLengthMax,
    Math.min(from, topNode.childAfter(from)?.from ?? from),
  )
  const end = Math.min(from + chunkLengthMax, Math.max(to, topNode.childBefore(to)?.to ?? to))
  // What lies beyond one chunk is counted like a note, from the start of a line if there is one.
  const lastLine = doc.lineAt(end).from
  const split = to <= end ? to : lastLine > from ? lastLine : end
  const first = from - start
  const last = split - start
  const text = doc.sliceString(start, end)
  const edits = markupOf(text)
    .filter((edit) => edit.to > first && edit.from < last)
    .map((edit) => ({
      ...edit,
      from: Math.max(edit.from, first) - first,
      to: Math.min(edit.to, last) - first,
    }))
  const rest = await countDocument(doc.slice(split, to), signal)
  return rest && sum(countPlain(applyEdits(text.slice(first, last), edits)), rest)
}
