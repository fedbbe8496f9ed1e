/** Merges two edits of the same segments word by word. */

import { longerIfExtended } from './extensions.ts'
import { isCorrection } from './likeness.ts'
import { type Item, itemFor, match } from './matching.ts'
import type { Side } from './three.ts'
import {
  type Counts,
  comparisonKey,
  endsSentence,
  isNumber,
  isWord,
  lettersOf,
  runTogether,
  type Token,
  textOf,
  tokensOf,
  wordCounts,
} from './tokens.ts'

/** Replaces tokens [from, to) of the base by `put`. */
interface Edit {
  readonly from: number
  readonly to: number
  readonly put: readonly Token[]
  /** Every removed word was replaced by another word. */
  readonly isWordForWord: boolean
  readonly isCommitted: boolean
}

/** Null on a conflict. The caller then keeps both versions whole. */
export function mergeWords(base: string, committed: string, ours: string): string | null {
  const texts = { base: tokensOf(base), committed: tokensOf(committed), ours: tokensOf(ours) }
  const old = texts.base
  const edits = [...editsOf(old, texts.committed, true), ...editsOf(old, texts.ours, false)]
  edits.sort((a, b) => a.from - b.from || a.to - b.to)
  const out: Token[] = []
  let at = 0
  for (const group of groupsOf(old, edits)) {
    const merged = mergeGroup(old, group)
    if (merged === null) return null
    append(out, old.slice(at, group.from))
    append(out, merged)
    at = group.to
  }
  append(out, old.slice(at))
  return isDoubled(out, texts) ? null : textOf(out)
}

/** Whether the merge duplicated a word. That happens when one side moves a word and the other edits next to it. */
function isDoubled(
  merged: readonly Token[],
  { base, committed, ours }: Readonly<Record<'base' | Side, readonly Token[]>>,
): boolean {
  const [all, before, there, here] = [merged, base, committed, ours].map(wordCounts)
  return [...(all as Counts)].some(([word, count]) => {
    const known = before?.get(word) ?? 0
    const countAdded = (side: Counts | undefined) => Math.max(0, (side?.get(word) ?? 0) - known)
    return count > known + countAdded(there) + countAdded(here)
  })
}

function append(out: Token[], tokens: readonly Token[]): void {
  if (runTogether(out.at(-1), tokens[0])) out.push({ kind: 'space', text: ' ' })
  for (const token of tokens) out.push(token)
}

// The edits of one side

function editsOf(
  old: readonly Token[],
  other: readonly Token[],
  isCommitted: boolean,
): readonly Edit[] {
  const positions = (tokens: readonly Token[]) =>
    tokens.flatMap((token, at) => (isWord(token) || token.text === '|' ? [at] : []))
  const words = positions(old)
  const otherWords = positions(other)
  const names = new Map<string, number>()
  const itemsAt = (tokens: readonly Token[], all: readonly number[]) =>
    all.map((at): Item => {
      const token = tokens[at] as Token
      return itemFor(names, token.text.toLowerCase(), lettersOf(token))
    })
  const edits: Edit[] = []
  let at = 0
  let otherAt = 0
  const equal = match(itemsAt(old, words), itemsAt(other, otherWords))
  for (const [word, otherWord] of [...equal, null].map((pair) =>
    pair === null
      ? ([old.length, other.length] as const)
      : ([words[pair[0]] as number, otherWords[pair[1]] as number] as const),
  )) {
    const stretch = { from: at, to: word, put: other.slice(otherAt, otherWord) }
    for (const edit of editsIn(old, stretch, isCommitted)) edits.push(edit)
    const token = other[otherWord]
    if (token !== undefined && token.text !== old[word]?.text) {
      edits.push({ from: word, to: word + 1, put: [token], isCommitted, isWordForWord: true })
    }
    at = word + 1
    otherAt = otherWord + 1
  }
  return edits
}

type Range = Pick<Edit, 'from' | 'to'>
type Stretch = Pick<Edit, 'from' | 'to' | 'put'>

/** The edits between two matched words. If old and new text have the same number of words, they are paired by position. */
function editsIn(old: readonly Token[], whole: Stretch, isCommitted: boolean): readonly Edit[] {
  const { from, to, put } = trimCommonEnds(old, whole)
  if (from === to && put.length === 0) return []
  const before = old.slice(from, to)
  const words = wordPositions(before)
  const newWords = wordPositions(put)
  const common = { isCommitted, isWordForWord: words.length === 0 }
  if (put.length === 0)
    return splitIntoLines(old, from, to).map((line) => ({ ...line, put, ...common }))
  if (words.length !== newWords.length) return [{ from, to, put, ...common }]
  if (words.length === 0) {
    if (before.length !== put.length) return [{ from, to, put, ...common }]
    return put.flatMap((token, at) =>
      token.text === before[at]?.text
        ? []
        : [{ from: from + at, to: from + at + 1, put: [token], ...common }],
    )
  }
  const edits: Edit[] = []
  let at = 0
  let newAt = 0
  for (const [index, word] of [...words, before.length].entries()) {
    const newWord = newWords[index] ?? put.length
    const between = { from: from + at, to: from + word, put: put.slice(newAt, newWord) }
    for (const edit of editsIn(old, between, isCommitted)) edits.push(edit)
    const token = put[newWord]
    if (token !== undefined && index < words.length && token.text !== before[word]?.text) {
      edits.push({
        from: from + word,
        to: from + word + 1,
        put: [token],
        isCommitted,
        isWordForWord: true,
      })
    }
    at = word + 1
    newAt = newWord + 1
  }
  return edits
}

/** Splits a deletion into lines, so that the other side's edit of one line restores only that line. */
function splitIntoLines(old: readonly Token[], from: number, to: number): readonly Range[] {
  const lines: Range[] = []
  let start = from
  for (let at = from; at < to; at++) {
    if (old[at]?.kind !== 'line-end' && at + 1 < to) continue
    lines.push({ from: start, to: at + 1 })
    start = at + 1
  }
  return lines
}

function wordPositions(tokens: readonly Token[]): readonly number[] {
  return tokens.flatMap((token, at) => (isWord(token) ? [at] : []))
}

function trimCommonEnds(old: readonly Token[], { from, to, put }: Stretch): Stretch {
  let start = 0
  let end = 0
  const shorter = Math.min(to - from, put.length)
  // Trim the suffix first, so that a name deleted from a list takes the comma before it.
  while (end < shorter && old[to - 1 - end]?.text === put.at(-1 - end)?.text) end++
  while (start < shorter - end && old[from + start]?.text === put[start]?.text) start++
  return { from: from + start, to: to - end, put: put.slice(start, put.length - end) }
}

// Grouping edits that collide

interface Group {
  readonly from: number
  readonly to: number
  readonly edits: readonly Edit[]
}

/** In order. Edits that collide are in one group. */
function groupsOf(old: readonly Token[], edits: readonly Edit[]): readonly Group[] {
  const groups: Group[] = []
  for (const edit of edits) {
    const last = groups.at(-1)
    const isNext =
      last !== undefined &&
      (edit.from < last.to || last.edits.some((other) => collide(old, edit, other)))
    if (isNext) {
      const to = Math.max(last.to, edit.to)
      groups[groups.length - 1] = { from: last.from, to, edits: [...last.edits, edit] }
    } else groups.push({ from: edit.from, to: edit.to, edits: [edit] })
  }
  return groups
}

function collide(old: readonly Token[], one: Edit, other: Edit): boolean {
  if (one.isCommitted === other.isCommitted) return false
  const isFirst = one.from < other.from || (one.from === other.from && one.to <= other.to)
  const [first, second] = isFirst ? [one, other] : [other, one]
  if (second.from < first.to) return true
  if (second.from > first.to) return changeNumberAndNoun(old, first, second)
  if (isInsertion(one) && isInsertion(other)) return true
  if (endsLineBetween(old, first, second)) return false
  if (touchesWords(old, one) && touchesWords(old, other))
    return !isCorrectedBefore(old, first, second) && !removeAndAddElements(old, one, other)
  return addsMarkupToDeletedWords(one, other) || addsMarkupToDeletedWords(other, one)
}

/** One side inserted at the end or start of a line, and the other deleted from there across the line break. */
function endsLineBetween(old: readonly Token[], first: Edit, second: Edit): boolean {
  if (isInsertion(first)) return old[second.from]?.kind === 'line-end'
  return isInsertion(second) && old[first.to - 1]?.kind === 'line-end'
}

/** In English and in German, in full and abbreviated. */
const monthNames = [
  'january february march april may june july august september october november december',
  'januar februar märz mai juni juli oktober dezember',
  'jan feb mar apr jun jul aug sep sept oct okt nov dec dez',
].flatMap((names) => names.split(' '))

/** "Jan-Feb" is one word, and counts too. */
function isMonth(word: string): boolean {
  return monthNames.includes(word.toLowerCase().replace(/[^\p{L}\p{M}].*/u, ''))
}

/** Whether one edit replaces a number and the other its noun or month: "6 eggs" and "2 apples" must not merge into "6 apples". */
function changeNumberAndNoun(old: readonly Token[], first: Edit, second: Edit): boolean {
  const replacesWord = ({ from, to, put }: Edit) => {
    const word = old[from]
    const other = put[0]
    if (to - from !== 1 || put.length !== 1 || word === undefined || other === undefined)
      return false
    return (
      isWord(word) && isWord(other) && (isNumber(word.text) || !isCorrection(word.text, other.text))
    )
  }
  if (second.from !== first.to + 1 || old[first.to]?.kind !== 'space') return false
  if (!replacesWord(first) || !replacesWord(second)) return false
  const one = old[first.from] as Token
  const other = old[second.from] as Token
  return isNumber(one.text) ? !isNumber(other.text) : isNumber(other.text) && isMonth(one.text)
}

/** The first edit adds markup around words that the second deleted. Markup around a replaced word is no conflict. */
function addsMarkupToDeletedWords({ put }: Edit, { isWordForWord }: Edit): boolean {
  return !isWordForWord && put.some(({ kind }) => kind === 'mark')
}

function isInsertion({ from, to }: Edit): boolean {
  return from === to
}

function touchesWords(old: readonly Token[], { from, to, put }: Edit): boolean {
  return put.some(isWord) || old.slice(from, to).some(isWord)
}

/** Whether `first` corrects a word and `second` adds words after it, or `first` replaces a list element and `second` adds one. */
function isCorrectedBefore(old: readonly Token[], first: Edit, second: Edit): boolean {
  const word = old[first.from]
  const corrected = first.put[0]
  if (first.to - first.from !== 1 || first.put.length !== 1) return false
  if (word === undefined || corrected === undefined || !isInsertion(second)) return false
  const isInList = listElementsOf(old.slice(Math.max(0, first.from - 2), first.from)) !== null
  if (isInList && isWord(corrected) && listElementsOf(second.put) !== null) return true
  return isCorrection(word.text, corrected.text) && second.put[0]?.kind === 'space'
}

/** Whether one edit deletes elements of an inline list, and the other adds some beside them. */
function removeAndAddElements(old: readonly Token[], one: Edit, other: Edit): boolean {
  const [added, { from, to, put }] = isInsertion(one) ? [one, other] : [other, one]
  if (!isInsertion(added) || put.length > 0) return false
  return listElementsOf(added.put) !== null && listElementsOf(old.slice(from, to)) !== null
}

// Resolving a group

function mergeGroup(old: readonly Token[], group: Group): readonly Token[] | null {
  const committed = tokensOfSide(old, group, true)
  const ours = tokensOfSide(old, group, false)
  if (committed === null) return ours
  if (ours === null) return committed
  const before = old.slice(group.from, group.to)
  if (isSame(committed, ours)) return committed
  if (group.edits.every(({ put }) => put.length === 0)) return withoutDeleted(old, group)
  if (isSame(committed, before)) return ours
  if (isSame(ours, before)) return committed
  // An edit beside a deleted line is no edit of that line, and must not restore it.
  if (!committed.some(isWord) && sharesLine(ours, before)) return null
  if (!ours.some(isWord) && sharesLine(committed, before)) return null
  return (
    longerIfExtended(before, committed, ours) ??
    combineInlineLists(group, committed, ours) ??
    marksAndWords(old, group, committed, ours)
  )
}

/** Whether both have an equal line that is not blank, or an equal start of a line. */
function sharesLine(one: readonly Token[], other: readonly Token[]): boolean {
  const linesOf = (tokens: readonly Token[]) => {
    const lines = textOf(tokens).split('\n')
    return lines.length > 1 ? lines : []
  }
  const lines = new Set(linesOf(one))
  return linesOf(other).some((line) => line.trim() !== '' && lines.has(line))
}

/** The tokens of the group's range as one side has them; null: it changed nothing there. */
function tokensOfSide(
  old: readonly Token[],
  group: Group,
  isCommitted: boolean,
): readonly Token[] | null {
  const edits = group.edits.filter((edit) => edit.isCommitted === isCommitted)
  if (edits.length === 0) return null
  let at = group.from
  const out = edits.flatMap(({ from, to, put }) => {
    const unchanged = old.slice(at, from)
    at = to
    return [...unchanged, ...put]
  })
  return [...out, ...old.slice(at, group.to)]
}

/** Ignores white space and the case of the x in a checkbox. */
function isSame(one: readonly Token[], other: readonly Token[]): boolean {
  return comparisonKey(one) === comparisonKey(other)
}

function withoutDeleted(old: readonly Token[], { from, to, edits }: Group): readonly Token[] {
  return old
    .slice(from, to)
    .filter((_, at) => !edits.some((edit) => edit.from <= from + at && from + at < edit.to))
}

/** Combines the additions of both sides to an inline list: comma-separated names, tags, or references to footnotes. */
function combineInlineLists(
  { edits }: Group,
  committed: readonly Token[],
  ours: readonly Token[],
): readonly Token[] | null {
  if (!edits.every(isInsertion)) return null
  const parts = listElementsOf(committed)
  const ourParts = listElementsOf(ours)
  if (parts === null || ourParts === null) return null
  const keys = new Set(parts.map(comparisonKey))
  return [...parts, ...ourParts.filter((part) => !keys.has(comparisonKey(part)))].flat()
}

/** Splits the tokens into inline list elements; null if they do not start with a separator or tag. */
function listElementsOf(tokens: readonly Token[]): readonly (readonly Token[])[] | null {
  const isComma = (at: number) => /^[,;、，；]$/.test(tokens[at]?.text ?? '')
  const isTag = (at: number) => tokens[at]?.kind === 'space' && tokens[at + 1]?.text === '#'
  const isFootnote = (at: number) => tokens[at]?.text === '[' && tokens[at + 1]?.text === '^'
  const starts = (at: number) => isComma(at) || isTag(at) || isFootnote(at)
  if (!starts(0)) return null
  const parts: Token[][] = []
  tokens.forEach((token, at) => {
    if (starts(at)) parts.push([token])
    else parts.at(-1)?.push(token)
  })
  return parts
}

/** One side inserted markup and the other words. Markup comes first at the start of a line, words come first elsewhere. */
function marksAndWords(
  old: readonly Token[],
  { from, edits }: Group,
  committed: readonly Token[],
  ours: readonly Token[],
): readonly Token[] | null {
  if (!edits.every(isInsertion) || committed.some(isWord) === ours.some(isWord)) return null
  const [marks, words] = committed.some(isWord) ? [ours, committed] : [committed, ours]
  if (endsSentence(textOf(marks)) && endsSentence(textOf(words))) return null
  const line = old.slice(
    old.findLastIndex((token, at) => at < from && token.kind === 'line-end') + 1,
    from,
  )
  return line.some(isWord) ? [...words, ...marks] : [...marks, ...words]
}
