/** What the generated properties, tables and lists have in common. Every part has an id, which the written text does not show. */
import type { Random } from '../../../../src-shared/basics/random.ts'

export interface Model<Data> {
  create(random: Random): Data
  /** Null if the drawn operation does not fit the data. */
  draw(random: Random, data: Data): Operation<Data> | null
  write(data: Data): string
  /** The data without ids, as `parse` gives it. */
  plain(data: Data, isOrdered: boolean): unknown
  parse(text: string, isOrdered: boolean): unknown
}

export interface Operation<Data> {
  readonly name: string
  apply(data: Data): void
  /** Operations of two sides clash if one writes what the other reads or writes. */
  readonly writes: readonly string[]
  readonly reads?: readonly string[]
  /** A side that removes a value and puts it elsewhere has written the same text as by a move or an edit, which are drawn as such. */
  readonly removes?: readonly string[]
  readonly puts?: readonly string[]
  /** The texts of the parts that it involves, and those of them that stand twice. Two operations on equal parts can look like one. */
  readonly involves?: readonly string[]
  readonly twins?: readonly string[]
  /** It involves one of two equal siblings. Only their order tells them apart, so any second operation may hide which. */
  readonly isAlone?: boolean
  readonly order?: 'inserts' | 'moves' | 'deletes'
}

/** A deleted part stays in its sequence, so that what the other side inserted after it has a position. */
export interface Part {
  readonly id: number
  isDeleted?: boolean
}

export const living = <T extends Part>(parts: readonly T[]): T[] =>
  parts.filter(({ isDeleted }) => isDeleted !== true)

export const pick = <T>(random: Random, all: readonly T[]): T => all[random.below(all.length)] as T

export const several = <T>(random: Random, min: number, max: number, make: () => T): T[] =>
  Array.from({ length: min + random.below(max - min + 1) }, make)

export const newId = (random: Random): number => random.below(2 ** 40)

export const byId = <T extends Part>(parts: readonly T[], id: number): T =>
  parts.find((part) => part.id === id) as T

/** The id of the part to insert after; -1 for the start. The end is the most likely. */
export function drawPredecessor(random: Random, parts: readonly Part[]): number {
  const ids = [-1, ...living(parts).map(({ id }) => id)]
  return random.below(3) === 0 ? (ids.at(-1) as number) : pick(random, ids)
}

export function insert<T extends Part>(parts: T[], after: number, part: T): void {
  parts.splice(parts.findIndex(({ id }) => id === after) + 1, 0, structuredClone(part))
}

export function move<T extends Part>(from: T[], id: number, to: T[], after: number): void {
  const part = byId(from, id)
  from.splice(from.indexOf(part), 1, { ...part, id: -2, isDeleted: true })
  insert(to, after, part)
}

export function sorted<T>(all: readonly T[], isOrdered: boolean): readonly T[] {
  const texts = all.map((each) => JSON.stringify(each))
  return isOrdered ? all : texts.sort().map((each) => JSON.parse(each))
}

export const prefixed = (prefix: string, lines: readonly string[]): string =>
  lines.map((line) => `${prefix}${line}\n`).join('')
