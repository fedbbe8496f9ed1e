/** An element of a scene, and the rules for two versions of one. */
import { compareCodeUnits } from '../basics/compare.ts'
import { isSameValue } from '../basics/json.ts'

/** Excalidraw defines the other keys. */
export interface DrawingElement {
  readonly id: string
  readonly type: string
  readonly [key: string]: unknown
}

/** The plug-in replaces the longer id of a text or of a linked element, which looks like a deletion. */
export const idLength = 8

const idLetters = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** An id of `idLength` letters and digits that depends only on `seed` (FNV-1a, 64 bits). */
export function deriveId(seed: string): string {
  let hash = 0xcbf29ce484222325n
  for (let at = 0; at < seed.length; at++)
    hash = BigInt.asUintN(64, (hash ^ BigInt(seed.charCodeAt(at))) * 0x100000001b3n)
  let id = ''
  for (; id.length < idLength; hash /= 62n) id += idLetters.charAt(Number(hash % 62n))
  return id
}

export function isLive(element: DrawingElement | undefined): element is DrawingElement {
  return element !== undefined && element.isDeleted !== true
}

export function numberIn(element: DrawingElement, key: string): number {
  const value = element[key]
  return typeof value === 'number' ? value : 0
}

export function stringIn(element: DrawingElement, key: string): string {
  const value = element[key]
  return typeof value === 'string' ? value : ''
}

/** The text as it was typed: `text` is wrapped, and in `originalText` the plug-in may have replaced links by their labels. */
export function typedTextOf(element: DrawingElement): string {
  if (element.type !== 'text') return ''
  return (
    stringIn(element, 'rawText') || stringIn(element, 'originalText') || stringIn(element, 'text')
  )
}

export function withTypedText(element: DrawingElement, typed: string): DrawingElement {
  if (typed === typedTextOf(element)) return element
  if (typed === element.originalText) return { ...element, rawText: typed }
  return { ...element, text: typed, rawText: typed, originalText: typed }
}

/** These change when nothing else does, for example when the plug-in loads a file. */
const counters = new Set(['version', 'versionNonce', 'updated'])

/** The keys in which two versions differ, apart from the counters. */
export function changedKeys(before: DrawingElement, after: DrawingElement): readonly string[] {
  if (before === after) return []
  return Object.keys({ ...before, ...after }).filter(
    (key) => !counters.has(key) && !isSameValue(before[key], after[key]),
  )
}

/** Sorts the winner first: a live element, the higher version, the lower nonce. The last rule makes every device choose alike. */
export function byPrecedence(one: DrawingElement, other: DrawingElement): number {
  return (
    Number(isLive(other)) - Number(isLive(one)) ||
    numberIn(other, 'version') - numberIn(one, 'version') ||
    numberIn(one, 'versionNonce') - numberIn(other, 'versionNonce') ||
    compareCodeUnits(JSON.stringify(one), JSON.stringify(other))
  )
}

/** The losing version of a text, as a free text below the winner. Every device derives the same id for it. */
export function copyBelow(winner: DrawingElement, loser: DrawingElement): DrawingElement {
  return {
    ...loser,
    id: deriveId(`${loser.id} ${typedTextOf(loser)}`),
    x: numberIn(winner, 'x'),
    y: numberIn(winner, 'y') + numberIn(winner, 'height') + numberIn(loser, 'fontSize') / 2,
    containerId: null,
    boundElements: null,
  }
}

/** The ids of the files that live elements show. */
export function fileIdsIn(elements: readonly DrawingElement[]): ReadonlySet<string> {
  return new Set(elements.filter(isLive).map((element) => stringIn(element, 'fileId')))
}
