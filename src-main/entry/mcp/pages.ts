/** Lists as short pages of JSON. */
import { z } from 'zod'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { pageLengthMax, pageRowsDefault, pageRowsMax, valueLengthMax } from './limits.ts'

export const paging = {
  limit: z
    .int()
    .min(1)
    .max(pageRowsMax)
    .default(pageRowsDefault)
    .describe('The most results to return'),
  offset: z
    .int()
    .min(0)
    .default(0)
    .describe('Results to skip: the `nextOffset` of the page before'),
}

interface Page {
  readonly offset: number
  readonly limit: number
}

/** Enough to tell whether another page follows. */
export function rowsNeeded({ offset, limit }: Page): number {
  return offset + limit + 1
}

/** `rows` begins with the first of the whole list. A page has at least one, so that paging ends. */
export function pageOf(
  rows: readonly object[],
  { offset, limit }: Page,
  about: object = {},
): string {
  const results: object[] = []
  let length = 0
  for (const row of rows.slice(offset, offset + limit)) {
    const short = withShortValues(row)
    length += JSON.stringify(short).length
    if (length > pageLengthMax && results.length > 0) break
    results.push(short)
  }
  const end = offset + results.length
  return JSON.stringify({
    ...withShortValues(about),
    results,
    nextOffset: end < rows.length ? end : undefined,
  })
}

/** Leaves out what is empty. */
export function withShortValues(row: object): object {
  const entries = Object.entries(row).flatMap(([key, value]: [string, unknown]) => {
    if (value === null || value === undefined) return []
    if (Array.isArray(value) && value.length === 0) return []
    const text = typeof value === 'string' ? value : JSON.stringify(value)
    return [
      [
        key,
        text.length > valueLengthMax
          ? `${text.slice(0, boundaryAt(text, valueLengthMax))}…`
          : value,
      ],
    ]
  })
  return Object.fromEntries(entries)
}

/** The position, or the next one if it splits a character. */
export function boundaryAt(text: string, position: number): number {
  return isInsidePair(text, position) ? position + 1 : position
}
