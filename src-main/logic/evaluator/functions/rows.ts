/** The form of a row in the table of functions, and the checks of arguments. */

import { pathInValue } from '../../../../src-shared/markdown/file-values.ts'
import { wrongType } from '../../../../src-shared/views/faults.ts'
import { totalMs } from '../dates.ts'
import type { Evaluate, Scope } from '../scope.ts'
import { textOf } from '../text.ts'
import {
  is,
  isList,
  type Link,
  linkNamed,
  readLink,
  typeOf,
  type Value,
  type VaultFile,
} from '../values.ts'

export type Row<Self> = {
  /** The least and the most arguments. */
  readonly arity: readonly [number, number]
  /** It may not read all of the value that it is called on, and pays for what it does read. */
  readonly paysForSelf?: true
} & (
  | { run(self: Self, args: readonly Value[], scope: Scope): Value }
  /** Evaluates its arguments itself. The first sees the names in `binds`. */
  | {
      readonly binds: readonly string[]
      lazy(self: Self, args: readonly Evaluate[], scope: Scope): Value
    }
)

export type Rows<Self> = Readonly<Record<string, Row<Self>>>

export const any = Number.POSITIVE_INFINITY

export function row<Self>(
  least: number,
  most: number,
  run: (self: Self, args: readonly Value[], scope: Scope) => Value,
): Row<Self> {
  return { arity: [least, most], run }
}

/** Undefined for an argument that is left out or null. A duration counts as its milliseconds. */
export function numberIn(value: Value | undefined): number | undefined {
  if (value === undefined || value === null) return undefined
  if (typeof value === 'number') return value
  if (is(value, 'duration')) return totalMs(value)
  throw wrongType('number', typeOf(value))
}

export function textIn(value: Value | undefined): string {
  return textOf(value ?? null)
}

/** Flattens list arguments and drops nulls. Real view specs pass a list where the documentation shows several arguments. */
export function spread(args: readonly Value[]): readonly Value[] {
  if (!args.some((arg) => arg === null || isList(arg))) return args
  const items: Value[] = []
  for (const arg of args) {
    if (!isList(arg)) items.push(arg)
    else for (const item of arg) items.push(item)
  }
  return items.includes(null) ? items.filter((item) => item !== null) : items
}

/** A text names a file as a link in the row's note would. */
export function linkIn(value: NonNullable<Value>, scope: Scope): Link | VaultFile {
  if (is(value, 'link') || is(value, 'file')) return value
  const text = textOf(value)
  const from = scope.file ?? scope.self
  const link = readLink(text, from)
  if (link !== null) return link
  if (!text.includes('#')) return linkNamed(text, from)
  // The name of an attachment may have a `#`.
  const file = linkNamed(pathInValue(text) ?? text, from)
  if (file.name.includes('#') && scope.vault.resolve(file)?.target.kind === 'file') return file
  return readLink(`[[${text}]]`, from) ?? linkNamed(text, from)
}

export function fileIn(value: Value | undefined, scope: Scope): VaultFile | null {
  if (value === undefined || value === null) return null
  const link = linkIn(value, scope)
  return link.kind === 'file' ? link : scope.vault.resolve(link)
}
