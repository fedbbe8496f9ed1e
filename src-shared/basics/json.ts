import { fromUtf8, toUtf8 } from './utf8.ts'

/** Returns undefined if the bytes are not JSON in UTF-8. */
export function readJson(bytes: Uint8Array): unknown {
  // Empty entries are common, and the parser's exception costs ten times as much as parsing a command.
  if (bytes.length === 0) return undefined
  const text = fromUtf8(bytes)
  return text === null ? undefined : jsonIn(text)
}

/** Returns undefined if the text is not JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined // The parser says "not JSON" by throwing.
  }
}

/** Null if there are no bytes, if they are not JSON, or if the schema rejects them. */
export function parseJson<T>(
  bytes: Uint8Array | null,
  schema: { safeParse(value: unknown): { readonly data?: T | undefined } },
): T | null {
  return bytes === null ? null : (schema.safeParse(readJson(bytes)).data ?? null)
}

export function writeJson(value: unknown): Uint8Array {
  return toUtf8(JSON.stringify(value))
}

export function isFields(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Whether at most `depth` arrays and objects lie within each other. */
export function isWithinDepth(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return depth > 0 && Object.values(value).every((each) => isWithinDepth(each, depth - 1))
}

/** A whole number from 0 to 2^53 − 1. */
export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

const isoPattern = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d{3}Z$/

/** ISO 8601 UTC with milliseconds, as Clock.wall gives it. Only the shape: wall times are shown, never computed with. */
export function isWallTime(value: unknown): value is string {
  return typeof value === 'string' && isoPattern.test(value)
}

/** Compares JSON values of any depth. The order of keys does not count. */
export function isSameValue(one: unknown, other: unknown): boolean {
  const pairs: [unknown, unknown][] = [[one, other]]
  for (const [left, right] of pairs) {
    if (left === right) continue
    if (typeof left !== 'object' || typeof right !== 'object' || !left || !right) return false
    const entries = Object.entries(left)
    if (Array.isArray(left) !== Array.isArray(right)) return false
    if (entries.length !== Object.keys(right).length) return false
    for (const [key, value] of entries)
      pairs.push([value, Object.hasOwn(right, key) ? Reflect.get(right, key) : undefined])
  }
  return true
}
