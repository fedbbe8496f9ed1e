/** [I7] Chooses the merge base: the recent text of a note that another program had loaded before it saved. */
import { countsOf } from '../../../src-shared/basics/collections.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import {
  type Occurrence,
  occurrencesIn,
  taskKeyOf,
} from '../../../src-shared/merging/repeating/occurrences.ts'
import { mayRepeat } from '../../../src-shared/tasks/fields.ts'
import { differsBy } from '../../logic/matching/resemblance.ts'
import {
  countWords,
  distance,
  surplus,
  type WordCounts,
  wordsOf,
} from '../../logic/matching/words.ts'
import { takesBack, traceChange } from './line-traces.ts'

export interface SeenText {
  readonly text: string
  /** Another program wrote it. */
  readonly isRead?: boolean | undefined
  /** Texts just before it are unknown. */
  readonly hasGap?: boolean | undefined
}

export interface ChosenBase {
  readonly index: number
  /** The program may not have seen all of it, so what the save removes must be listed as a conflict. */
  readonly isUnsure: boolean
  /** [I12] An earlier text that the save may have started from instead. */
  readonly staleIndex?: number
  /** The text before a change that the save undoes, although it has that change's words. A conflict shows the difference. */
  readonly undoneIndex?: number | undefined
}

/** A text was seen if the save has more than this share of what was new in it. */
const seenShare = 1 / 2
/** From this share on it may have been seen, and edited. */
const maybeSeenShare = 1 / 4

/**
 * @param texts Oldest first; at least one.
 * @param mayUndo The save is fresh, and replaces the last of the texts. So it may take back recent changes on purpose.
 */
export function chooseBase(
  texts: readonly SeenText[],
  saved: string,
  mayUndo: boolean,
): ChosenBase {
  const last = texts.length - 1
  if (isCutOff(texts[last]?.text ?? '', saved)) return { index: last, isUnsure: true }
  if (last === 0) return { index: 0, isUnsure: false }
  const [savedPart = '', ...parts] = withoutSharedLines([saved, ...texts.map(({ text }) => text)])
  const save = featuresOf(savedPart)
  const counts = parts.map(featuresOf)
  const floor = newestSeen(texts, counts, save, saved)
  const isBegun = ({ text }: SeenText) => text !== saved && saved.startsWith(text)
  // A file that was read while it was still being written.
  const partial = texts.findLastIndex((text) => text.isRead && isBegun(text))
  if (partial >= floor.index) return { index: partial, isUnsure: false }
  const isEqual = parts.map((part) => part === savedPart)
  const isUndone = (at: number) => takesBack(parts[floor.index] ?? '', parts[at] ?? '', savedPart)
  const index = closestSafe(counts, save, floor.index, isEqual, isUndone)
  const appendedTo = texts.findLastIndex(isBegun)
  if (appendedTo >= floor.index && surplus(counts[index]?.words ?? save.words, save.words) > 0)
    return { index: appendedTo, isUnsure: false, staleIndex: Math.min(index, appendedTo) }
  const isUnsure = floor.isUnsure && texts[index]?.text !== saved
  const undoneIndex = isUnsure ? floor.undoneIndex : undefined
  if (index === last && texts[last]?.isRead && !isUnsure) {
    // A second editor may have made the same small change as the first, without seeing the rest.
    const [before = save, now = save] = counts.slice(-2)
    const lacksMost =
      surplus(save.words, now.words) === 0 &&
      surplus(now.words, save.words) * 2 >= surplus(now.words, before.words)
    const [seen = '', latest = ''] = parts.slice(-2)
    return { index, isUnsure: lacksMost && dropsLines(seen, latest, savedPart) }
  }
  if (index === last || !mayUndo) return { index, isUnsure, undoneIndex }
  // A merge from the older text could only put repeated lines in another order.
  if (onlyAddsNewLines(parts[index] ?? '', parts[last] ?? '', savedPart))
    return { index: last, isUnsure: false }
  // Quire writes an unchanged text again when it renames the file, which is no edit.
  const isQuiresEdit = ({ text, isRead }: SeenText, at: number) =>
    at > index && !isRead && text !== texts[at - 1]?.text
  if (!texts.some(isQuiresEdit)) {
    const seen = parts[index] ?? ''
    const latest = parts[last] ?? ''
    const isSecond =
      dropsLines(seen, latest, savedPart) ||
      (restoresReplaced(seen, latest, savedPart) && isUndone(last))
    const isReverted = isSecond && isUndone(last)
    return {
      index: last,
      isUnsure: isUnsure || isSecond,
      undoneIndex: isReverted ? index : undoneIndex,
    }
  }
  // Either a deletion or an untouched stale buffer. If it were ignored, nobody could delete the words in the file.
  if (texts[index]?.text === saved) return { index: last, isUnsure: true }
  return { index, isUnsure, undoneIndex }
}

/**
 * [I12] A save has words of the text at `index` that the note has lost since. Either its program has not reloaded, or they were typed
 * again. Returns the newest text that it may then have started from: one that adds no word which the save lacks. Null: there is none.
 */
export function baseIfTypedAgain(
  texts: readonly SeenText[],
  index: number,
  saved: string,
): number | null {
  if (index >= texts.length - 1) return null
  const parts = withoutSharedLines([saved, ...texts.slice(index).map(({ text }) => text)])
  const [save = new Map(), old = save, ...later] = parts.map(countWords)
  const exceeds = (words: WordCounts) =>
    [...words].some(([word, count]) => count > Math.max(old.get(word) ?? 0, save.get(word) ?? 0))
  const [savedPart = '', oldPart = '', ...laterParts] = parts
  const at = later.findLastIndex(
    (words, each) => !exceeds(words) && !takesBack(oldPart, laterParts[each] ?? '', savedPart),
  )
  const newest = later[at]
  if (newest === undefined) return null
  return bringsBack(old, newest, save) ? index + 1 + at : null
}

/** Whether the save ends within a line and lacks further lines, as when its writer has stalled or failed. */
function isCutOff(text: string, saved: string): boolean {
  if (!text.startsWith(saved) || !/[^\r\n]$/.test(saved)) return false
  const [rest = '', ...lines] = text.slice(saved.length).split('\n')
  return rest.trim() !== '' && lines.some((line) => line.trim() !== '')
}

interface Features {
  readonly words: WordCounts
  /** Neighboring words, which tell where a word stands. */
  readonly pairs: WordCounts
  readonly marks: WordCounts
}

function featuresOf(text: string): Features {
  const words = wordsOf(text)
  return {
    words: countsOf(words),
    pairs: countsOf(words.map((word, at) => `${words[at - 1] ?? ''} ${word}`)),
    marks: countsOf(text.match(/[^\p{L}\p{N}]/gu) ?? []),
  }
}

/** The newest text whose new words are in the save. A deletion proves nothing: both sides may have made it. */
function newestSeen(
  texts: readonly SeenText[],
  counts: readonly Features[],
  save: Features,
  saved: string,
): ChosenBase {
  const most = new Map<string, number>()
  let seen: ChosenBase = { index: 0, isUnsure: false }
  /** The new words of the latest text that had any, if the save lacks them. */
  let lacking: readonly string[] = []
  counts.forEach(({ words, pairs }, index) => {
    const isNew = ([key, count]: [string, number]) => count > (most.get(key) ?? 0)
    const { text = '', isRead = false, hasGap = false } = texts[index] ?? {}
    const before = texts[index - 1]?.text ?? text
    const beside =
      !isRead && addsChecks(before, text) ? chooseBaseBesideChecks(before, text, saved) : null
    const trace = index > 0 && beside === null ? traceChange(before, text, saved) : null
    const isSaved = (key: string) =>
      (save.words.get(key) ?? save.pairs.get(key) ?? 0) > (most.get(key) ?? 0) &&
      !key.split(' ').some((word) => trace?.missed.has(word))
    const newWords = new Set([...words].filter(isNew).map(([word]) => word))
    const newPairs = [...pairs].filter(isNew).map(([pair]) => pair)
    const added = [
      ...newWords,
      ...newPairs.filter((pair) => pair.split(' ').some((word) => newWords.has(word))),
    ]
    const share = added.filter(isSaved).length / added.length
    const isMaybeSeen =
      beside?.index !== 0 && share >= maybeSeenShare && [...newWords].some(isSaved)
    if (index > 0 && isMaybeSeen) {
      const isSure = hasGap ? [...newWords].every(isSaved) : isRead || share > seenShare
      // Both sides may have made the same change, if the save has it but not the one before.
      const lacksEarlier = lacking.some((word) => words.has(word))
      const isOutOfPlace = trace !== null && (trace.share <= seenShare || trace.isTakenBack)
      const mayBeChance = !isRead && (lacksEarlier || isOutOfPlace)
      if (isSure || !hasGap)
        seen = {
          index,
          isUnsure: !isSure || mayBeChance || beside?.isUnsure === true,
          undoneIndex: !isRead && isOutOfPlace ? index - 1 : undefined,
        }
    }
    if (index > 0 && newWords.size > 0) lacking = isMaybeSeen ? [] : [...newWords]
    for (const [key, count] of [...words, ...pairs]) if (isNew([key, count])) most.set(key, count)
  })
  return seen
}

/** Chooses between two texts, of which the second checks a repeating task. Its other new words decide, if it has any. */
function chooseBaseBesideChecks(before: string, after: string, saved: string): ChosenBase {
  const [old = '', now = '', rest = ''] = [before, after, saved].map(withoutOccurrences)
  if (surplus(countWords(now), countWords(old)) === 0)
    return { index: hasAllChecks(before, after, saved) ? 1 : 0, isUnsure: false }
  return newestSeen(
    [{ text: old }, { text: now }],
    [old, now].map(featuresOf),
    featuresOf(rest),
    rest,
  )
}

/** The closest text that has no word which came after `floor` and is not in the save, or `isUndone` there. In doubt the older one. */
function closestSafe(
  counts: readonly Features[],
  save: Features,
  floor: number,
  isEqual: readonly boolean[],
  isUndone: (index: number) => boolean,
): number {
  if (isEqual.lastIndexOf(true) >= floor) return isEqual.lastIndexOf(true)
  const known = new Map(counts[floor]?.words)
  for (const [word, count] of save.words) known.set(word, Math.max(count, known.get(word) ?? 0))
  const distances = counts.map(({ words, pairs, marks }, index) =>
    index < floor || surplus(words, known) > 0 || isUndone(index)
      ? Number.POSITIVE_INFINITY
      : distance(words, save.words) + distance(pairs, save.pairs) + distance(marks, save.marks),
  )
  return distances.indexOf(Math.min(...distances))
}

/** Whether the save has all lines of `last` in their order, and no word or line that `seen` has lost since. */
function onlyAddsNewLines(seen: string, last: string, saved: string): boolean {
  const lines = last.split('\n')
  const found = saved.split('\n').reduce((at, line) => (line === lines[at] ? at + 1 : at), 0)
  const countLines = (text: string) => countsOf(text.split('\n'))
  const hasBack = (count: (text: string) => WordCounts) =>
    bringsBack(count(seen), count(last), count(saved))
  return found === lines.length && !hasBack(countWords) && !hasBack(countLines)
}

function bringsBack(old: WordCounts, now: WordCounts, save: WordCounts): boolean {
  return [...old].some(([key, count]) => Math.min(count, save.get(key) ?? 0) > (now.get(key) ?? 0))
}

/** Whether the save lacks lines that were saved since `seen`, other than by going on typing in them or correcting them. */
function dropsLines(seen: string, last: string, saved: string): boolean {
  const linesOf = (text: string) =>
    new Set(text.split(/\r?\n/).filter((line) => wordsOf(line).length > 0))
  const before = linesOf(seen)
  const now = linesOf(last)
  const after = linesOf(saved)
  const dropped = [...now].filter((line) => !before.has(line) && !after.has(line))
  const added = [...after].filter((line) => !now.has(line))
  const isEditOf = (line: string, edited: string) =>
    (edited.startsWith(line) || differsBy(countWords(line), countWords(edited)) <= 1 / 2) &&
    // A line that returns to its former words beside other changes comes from a second editor.
    (!before.has(edited) || added.length === 1)
  return dropped.some((line) => !added.some((edited) => isEditOf(line, edited)))
}

/** Whether the save has a word of `seen` again, and lacks one that has replaced it. A word that was being typed is no replacement. */
function restoresReplaced(seen: string, last: string, saved: string): boolean {
  const old = countWords(seen)
  const now = countWords(last)
  const save = countWords(saved)
  const isBegun = (word: string) => [...save.keys()].some((each) => each.startsWith(word))
  const isLost = (word: string) => !old.has(word) && !save.has(word) && !isBegun(word)
  return bringsBack(old, now, save) && [...now.keys()].some(isLost)
}

/** Without the first and last lines that all texts share, but for one on each side. */
function withoutSharedLines(texts: readonly string[]): readonly string[] {
  const all = texts.map((text) => text.split('\n'))
  const [first = []] = all
  const most = Math.min(...all.map(({ length }) => length))
  let start = 0
  let end = 0
  while (start < most && all.every((lines) => lines[start] === first[start])) start++
  while (start + end < most && all.every((lines) => lines.at(-end - 1) === first.at(-end - 1)))
    end++
  const from = Math.max(0, start - 1)
  const cut = Math.max(0, end - 1)
  return all.map((lines) => lines.slice(from, lines.length - cut).join('\n'))
}

/** Two programs that check one repeating task write nearly the same words, so these are no proof that one saw the other's text. */
function addsChecks(before: string, after: string): boolean {
  const countIn = (text: string) => text.split('\n').filter(mayRepeat).length
  return mayRepeat(after) && countIn(after) > countIn(before) && checksIn(after) > checksIn(before)
}

function checksIn(text: string): number {
  return occurrencesIn(text).filter(({ isOpen }) => !isOpen).length
}

function withoutOccurrences(text: string): string {
  return applyEdits(
    text,
    occurrencesIn(text).map(({ from, to }) => ({ from, to, insert: '' })),
  )
}

/** Whether the save has each check that `after` added, with its done date, and each new wording and snooze. */
function hasAllChecks(before: string, after: string, saved: string): boolean {
  const taskOf = (line: Occurrence) => `${line.snoozedUntil} ${taskKeyOf(line)}`
  const checkOf = (line: Occurrence) => `${line.day} ${line.doneDay} ${taskOf(line)}`
  const lines = [before, saved].flatMap(occurrencesIn)
  const known = new Set([...lines.map(taskOf), ...lines.map(checkOf)])
  return occurrencesIn(after).every((line) => known.has(line.isOpen ? taskOf(line) : checkOf(line)))
}
