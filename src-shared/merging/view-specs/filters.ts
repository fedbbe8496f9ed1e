/** A filter is an expression, or exactly one of `and`, `or` and `not` with a list of filters. */
import { mapThree, type Three } from '../three.ts'
import { indentOf, markerOf, type Part, shiftIndent, writeBlock } from './yaml-parts.ts'

const groupKeys: readonly unknown[] = ['and', 'or', 'not']

export function isGroupKey(key: string | null): boolean {
  return groupKeys.includes(key)
}

/** Null unless the data is a group of filters. */
export function groupOf(data: unknown): string | null {
  const [key = null, ...more] = typeof data === 'object' && data !== null ? Object.keys(data) : []
  return more.length === 0 && isGroupKey(key) ? key : null
}

/** Brings the versions of a `filters` key into one form, so that their lists can merge. The same parts if they have it. */
export function asGroups(parts: Three<Part | undefined>): Three<Part | undefined> {
  const [base] = parts
  const groups = new Set(parts.flatMap((part) => groupOf(part?.data) ?? []))
  const isNew = (base?.data ?? null) === null
  if (!isNew && groups.size === 0) return parts
  // Filters that were added apart must all hold.
  const isExpression = (part?: Part) => typeof part?.data === 'string'
  const areMixed = groups.size > 1 || parts.some(isExpression)
  const group = groups.has('or') && groups.size === 1 && !isNew ? 'or' : 'and'
  const needsGroup = (part: Part) =>
    isExpression(part) || (isNew && areMixed && (groupOf(part.data) ?? group) !== group)
  return mapThree(parts, (part) => (part && needsGroup(part) ? inGroup(part, group) : part))
}

function inGroup(part: Part, group: string): Part {
  const marker = markerOf(part)
  if (marker === null) return part
  const [first = '', ...rest] = part.lines
  const indent = ' '.repeat(indentOf(first))
  const dash = `${indent}    -`
  const value = first.slice(marker.length)
  const item =
    value.trim() === ''
      ? writeBlock(dash, '', shiftIndent(rest, dash.length + 1 - indentOf(rest[0])))
      : [dash + value, ...shiftIndent(rest, 4)]
  const lines = [marker, `${indent}  ${group}:`, ...item]
  return { ...part, lines, data: { [group]: [part.data] } }
}
