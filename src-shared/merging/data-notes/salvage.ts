/** Keeps the new words of an unreadable canvas or view spec in the readable one. */

import type { DataKind } from '../../basics/data-kind.ts'
import { lineBreakOrCrOf } from '../../basics/line-break.ts'
import { emptyCanvas, readCanvas, writeCanvas } from '../../canvas/canvas.ts'
import { freePlace } from '../../canvas/free-place.ts'
import type { Span } from '../../markdown/span.ts'
import { sha256Hex } from '../../notes/replicated/sha256.ts'
import { itemKeyOf, locateItems, withinBraces, wordKeys } from './located-items.ts'
import { cardGap } from './merge-canvas.ts'
import { linesOfViewSpec } from './readable.ts'

interface Salvaged {
  readonly text: string
  /** The card or the comments that hold the words. */
  readonly span: Span
}

/** Null: `damaged` has nothing that the other two lack, like a file that was only cut off. */
export function salvage(
  kind: DataKind,
  base: string,
  readable: string,
  damaged: string,
): Salvaged | null {
  const passagesOf = kind === 'canvas' ? passagesOfCanvas : linesOfViewSpec
  const known = new Set([base, readable].flatMap((text) => passagesOf(text)))
  const passages = passagesOf(damaged)
  const isCutOff = (passage: string): boolean =>
    passage === passages.at(-1) && [...known].some((each) => each.startsWith(passage))
  const added = passages.filter((each) => each.trim() !== '' && !known.has(each) && !isCutOff(each))
  if (added.length === 0) return null
  return kind === 'canvas' ? withCard(readable, added.join('\n\n')) : withComments(readable, added)
}

/** A value ends at a quote that JSON goes on after, so that a stray quote or line break within it loses no words. */
const valueOrProse = new RegExp(
  String.raw`"(?:${wordKeys.join('|')})"\s*:\s*"((?:\\[^]|[^\\])*?)(?:"(?=\s*(?:,?\s*["}]|,?(?![^])))|\\?(?![^]))` +
    String.raw`|(?<=^|\})[ \t]*([^\s"{}[\],][^\r\n{]*)`,
  'gm',
)

/** The values that a person wrote, and the lines that are no JSON. */
function passagesOfCanvas(text: string): readonly string[] {
  return Array.from(
    text.matchAll(valueOrProse),
    ([, value = '', line]) => line ?? unescapeJson(value),
  )
}

function unescapeJson(value: string): string {
  return value
    .replace(/(?<!\\)\\u[\da-fA-F]{0,3}$/, '')
    .replace(/\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g, (sequence) => JSON.parse(`"${sequence}"`))
    .replace(/\p{Surrogate}/gu, '')
}

function withCard(readable: string, words: string): Salvaged | null {
  const canvas = readCanvas(readable) ?? emptyCanvas
  const id = sha256Hex(words).slice(0, 16)
  if (canvas.nodes.some((node) => node.id === id)) return null
  const place = freePlace(canvas.nodes, { x: 0, y: 0, width: 400, height: 240 }, cardGap)
  const card = { id, type: 'text', text: words, ...place }
  const text = writeCanvas({ ...canvas, nodes: [...canvas.nodes, card] })
  return { text, span: withinBraces(locateItems(text).get(itemKeyOf('nodes', card))) }
}

function withComments(readable: string, lines: readonly string[]): Salvaged | null {
  const lineEnd = lineBreakOrCrOf(readable)
  const comments = lines.map((line) => `# ${line}${lineEnd}`).join('')
  if (readable.includes(comments)) return null
  const start = /[^\r\n]$/.test(readable) ? readable + lineEnd : readable
  const text = start + comments
  return { text, span: { from: start.length, to: text.length } }
}
