/**
 * Changes a view spec's YAML so that it holds other data.
 *
 * [Y1] The new text reads as exactly the new data, or there is no new text.
 * [Y2] An entry whose data stays keeps its bytes, also when it moves. So do the comments between entries.
 * [Y7] A list or map between brackets that stays keeps its comments, or there is no new text.
 */

import {
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type ParsedNode,
  parseDocument,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml'
import { isFields } from '../../basics/json.ts'
import { applyEdits } from '../../markdown/edits.ts'
import type { Span } from '../../markdown/span.ts'
import { withoutLoneCr } from '../../markdown/yaml/values.ts'
import {
  blockText,
  type Fields,
  fieldOf,
  fieldsIn,
  inlineText,
  isBlock,
  isSameData,
  itemsIn,
  itemText,
  keysOf,
  readData,
  valueText,
} from './yaml-data.ts'

export type ViewSpecChange = (spec: Fields) => Fields

/** Null if the YAML cannot be read, or cannot be changed in place, as when an alias repeats the changed part. */
export function rewrite(source: string, change: ViewSpecChange): string | null {
  const before = readData(source)
  if (before === null) return null
  const after = change(before)
  if (isSameData(before, after)) return source
  const mark = source.startsWith('\ufeff') ? '\ufeff' : ''
  const lines = mark + rewriteText(withoutLoneCr(source.slice(mark.length)), before, after)
  const text =
    source.includes('\r') && !source.includes('\n') ? lines.replaceAll('\n', '\r') : lines
  return isSameData(readData(text), after) ? text : null
}

interface Source {
  readonly text: string
  readonly lineEnd: string
}

type Block = YAMLMap.Parsed | YAMLSeq.Parsed

/** An entry of a block: from its key or dash to the end of its last line. */
interface Entry extends Span {
  /** Behind the colon or the dash. */
  readonly valueFrom: number
  readonly key: string
  readonly node: ParsedNode | null
}

/** An entry of the new block. `at`: its position in the old one; -1 if it is new. */
interface Part {
  readonly at: number
  readonly text: string
}

function rewriteText(text: string, before: Fields, after: Fields): string {
  const source = { text, lineEnd: text.includes('\r\n') ? '\r\n' : '\n' }
  const root = parseDocument(text, { keepSourceTokens: true, logLevel: 'silent' }).contents
  if (!isMap(root)) {
    const gap = text === '' || text.endsWith('\n') ? '' : source.lineEnd
    return (
      text +
      gap +
      blockText(after, source.lineEnd) +
      (gap === '' && text !== '' ? source.lineEnd : '')
    )
  }
  if (root.flow) {
    const [from, to] = root.range
    return text.slice(0, from) + flowText(source, root, before, after) + text.slice(to)
  }
  const { from, to, insert } = editBlock(source, root, before, after)
  return text.slice(0, from) + insert + text.slice(to)
}

function isBlockNode(node: ParsedNode | null): node is Block {
  return (isMap(node) || isSeq(node)) && node.flow !== true
}

function entriesOf(source: Source, block: Block): readonly Entry[] {
  const entry = (from: number, valueFrom: number, key: string, node: ParsedNode | null) => ({
    from,
    to: endOfLine(source, Math.max(valueFrom, endOf(source, node))),
    valueFrom,
    key,
    node,
  })
  if (isMap(block)) {
    return block.items.map(({ key, value }) => {
      const [from, to] = key.range
      const name = isScalar(key) ? String(key.value ?? '') : ''
      return entry(from, source.text.indexOf(':', to) + 1, name, value)
    })
  }
  const tokens = block.srcToken?.type === 'block-seq' ? block.srcToken.items : []
  const dashes = tokens.flatMap(({ start }) => start.filter(({ type }) => type === 'seq-item-ind'))
  return block.items.map((item, at) => {
    const from = dashes[at]?.offset ?? 0
    return entry(from, from + 1, '', item)
  })
}

/** The parser's own range of a block includes the comments and empty lines after it. */
function endOf(source: Source, node: ParsedNode | null): number {
  if (node === null) return 0
  if (isBlockNode(node)) return entriesOf(source, node).at(-1)?.to ?? 0
  const [from, to] = node.range
  return from === to ? 0 : from + source.text.slice(from, to).trimEnd().length
}

function endOfLine({ text }: Source, at: number): number {
  const end = text.indexOf('\n', at)
  return end < 0 ? text.length : text[end - 1] === '\r' ? end - 1 : end
}

function editBlock(source: Source, block: Block, before: unknown, after: unknown) {
  const { text, lineEnd } = source
  const entries = entriesOf(source, block)
  const from = entries[0]?.from ?? 0
  const to = entries.at(-1)?.to ?? 0
  const newline = lineEnd + ' '.repeat(from === 0 ? 0 : from - text.lastIndexOf('\n', from - 1) - 1)
  const parts = isMap(block)
    ? mapParts(source, entries, fieldsIn(before), fieldsIn(after), newline)
    : listParts(source, entries, itemsIn(before), itemsIn(after), newline)
  /** The line ends, comments and indentation before an entry. */
  const gapOf = (at: number): string =>
    at <= 0 ? newline : text.slice(entries[at - 1]?.to, entries[at]?.from)
  const kept = new Set(parts.map(({ at }) => at))
  /** The comments above the removed entries that directly precede this one. */
  const orphansBefore = (at: number): string =>
    at <= 0 || kept.has(at - 1) ? '' : orphansBefore(at - 1) + gapOf(at - 1).trimEnd()
  const joined = parts.map(({ at, text }) => orphansBefore(at) + gapOf(at) + text).join('')
  return { from, to, insert: (joined + orphansBefore(entries.length)).trimStart() }
}

function mapParts(
  source: Source,
  entries: readonly Entry[],
  before: Fields,
  after: Fields,
  newline: string,
): readonly Part[] {
  const parts = entries.flatMap((entry, at) => {
    const was = fieldOf(before, entry.key)
    const is = fieldOf(after, entry.key)
    const anew = () => source.text.slice(entry.from, entry.valueFrom) + valueText(is, newline)
    return is === undefined
      ? []
      : { at, key: entry.key, text: entryText(source, entry, was, is, anew) }
  })
  // A new key goes before the one that follows it in the data.
  let next = parts.length
  for (const key of keysOf(after).toReversed()) {
    const found = parts.findIndex((part) => part.key === key)
    if (found >= 0) next = found
    else parts.splice(next, 0, { at: -1, key, text: blockText({ [key]: after[key] }, newline) })
  }
  return parts
}

function listParts(
  source: Source,
  entries: readonly Entry[],
  before: readonly unknown[],
  after: readonly unknown[],
  newline: string,
): readonly Part[] {
  return origins(before, after).map((at, index) => {
    const entry = entries[at]
    const item = after[index]
    const anew = () => itemText(item, newline)
    return { at, text: entry ? entryText(source, entry, before[at], item, anew) : anew() }
  })
}

/** For each new item the position of the old one that it comes from, or -1: the same item, an equal one, or else the next unused. */
function origins(before: readonly unknown[], after: readonly unknown[]): readonly number[] {
  const found = after.map(() => -1)
  const unused = new Set(before.keys())
  const tests: readonly ((at: number, index: number) => boolean)[] = [
    (at, index) => before[at] === after[index] && (at === index || before.length !== after.length),
    (at, index) => isSameData(before[at], after[index]),
    () => true,
  ]
  for (const isOrigin of tests) {
    for (const index of after.keys()) {
      const at = found[index] === -1 ? [...unused].find((at) => isOrigin(at, index)) : undefined
      if (at === undefined) continue
      found[index] = at
      unused.delete(at)
    }
  }
  return found
}

function entryText(source: Source, entry: Entry, was: unknown, is: unknown, anew: () => string) {
  const { text } = source
  const { node } = entry
  const around = (from: number, to: number, insert: string): string =>
    text.slice(entry.from, from) + insert + text.slice(to, entry.to)
  if (isSameData(was, is)) return text.slice(entry.from, entry.to)
  if (isBlockNode(node) && isBlock(is) && isSeq(node) === Array.isArray(is)) {
    const { from, to, insert } = editBlock(source, node, was, is)
    return around(from, to, insert)
  }
  const end = endOf(source, node)
  if (node !== null && hasInnerComment(source, node))
    return around(node.range[0], end, flowText(source, node, was, is))
  if (node === null || end === 0 || isBlockNode(node) || node.tag !== undefined) return anew()
  if (isBlock(was) && isBlock(is))
    return around(node.range[0], end, flowText(source, node, was, is))
  if (!isBlock(is)) return around(node.range[0], end, inlineText(is))
  const comment = text.slice(end, entry.to)
  return anew().replace(/(?=\r?\n|$)/, () => comment)
}

/** A value between brackets or braces. Its unchanged items keep their spelling. */
function flowText(source: Source, node: ParsedNode | null, was: unknown, is: unknown): string {
  const spelling = ({ range }: ParsedNode) => source.text.slice(range[0], range[1])
  if (node?.range !== undefined && was !== null && isSameData(was, is)) return spelling(node)
  // The old text does not read as the new data, so [Y1] rejects a change that has no place for the comments.
  if (node !== null && hasInnerComment(source, node))
    return withValuesReplaced(source, node, was, is) ?? spelling(node)
  if (isSeq(node) && Array.isArray(was) && Array.isArray(is)) {
    const item = (at: number, index: number) =>
      flowText(source, node.items[at] ?? null, was[at], is[index])
    return `[${origins(was, is).map(item).join(', ')}]`
  }
  if (!isMap(node) || !isFields(was) || !isFields(is)) return inlineText(is, true)
  const pairs = keysOf(is).map((name) => {
    const pair = node.items.find(({ key }) => isScalar(key) && String(key.value) === name)
    const key = pair === undefined ? inlineText(name, true) : spelling(pair.key)
    return `${key}: ${flowText(source, pair?.value ?? null, fieldOf(was, name), is[name])}`
  })
  return `{${pairs.join(', ')}}`
}

function hasInnerComment({ text }: Source, node: ParsedNode): boolean {
  if (!(isMap(node) || isSeq(node)) || node.flow !== true) return false
  const tokens = [...new Lexer().lex(text.slice(node.range[0], node.range[1]))]
  return tokens.some((token) => token.startsWith('#'))
}

/** Keeps all that stands between the values. Null if the items of a list move, which would part them from their comments. */
function withValuesReplaced(
  source: Source,
  node: ParsedNode,
  was: unknown,
  is: unknown,
): string | null {
  const [start, end] = node.range
  const replace = (value: ParsedNode | null, old: unknown, fresh: unknown) => {
    if (value === null || isSameData(old, fresh)) return []
    const [from, to] = value.range
    return { from: from - start, to: to - start, insert: flowText(source, value, old, fresh) }
  }
  const text = source.text.slice(start, end)
  if (isSeq(node) && Array.isArray(was) && Array.isArray(is)) {
    if (was.length !== is.length || origins(was, is).some((at, index) => at !== index)) return null
    const edits = node.items.flatMap((item, at) => replace(item, was[at], is[at]))
    return applyEdits(text, edits)
  }
  if (!isMap(node) || !isFields(was) || !isFields(is)) return null
  const edits = node.items.flatMap(({ key, value }) => {
    const name = isScalar(key) ? String(key.value) : ''
    return replace(value, fieldOf(was, name), fieldOf(is, name))
  })
  return applyEdits(text, edits)
}
