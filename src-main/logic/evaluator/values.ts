/** The values that expressions work on, and the files that they see. */

import type { Naming } from '../../../src-shared/ipc/periodic.ts'
import type { Target } from '../../../src-shared/ipc/views.ts'
import type { InlineField } from './dataview/inline-fields.ts'
import type { QueriedTask } from './dataview/queried-task.ts'
import { memoize } from './memoized.ts'
import type { Pattern } from './patterns.ts'

/** `ms` is the wall-clock time, counted as if it were UTC. So a day always has 24 hours. */
export interface DateValue {
  readonly kind: 'date'
  readonly ms: number
  readonly hasTime: boolean
}

export interface Duration {
  readonly kind: 'duration'
  readonly months: number
  readonly ms: number
  /** If it is the difference of two dates: the second, from which months and years count. */
  readonly since?: number
}

export interface Link {
  readonly kind: 'link'
  readonly form: 'wiki' | 'markdown'
  /** Without heading and label. */
  readonly name: string
  readonly label: string | null
  readonly written: string
  /** The file in which it stands. */
  readonly from: VaultFile | null
}

export interface ObjectValue {
  readonly kind: 'object'
  readonly entries: ReadonlyMap<string, Value>
}

/** A typed string: a tag (without its `#`), HTML or an icon name. */
export interface Marked {
  readonly kind: 'tag' | 'html' | 'icon'
  readonly text: string
}

export interface Image {
  readonly kind: 'image'
  readonly text: string
  readonly file: VaultFile | null
}

/** What Dataview queries see of a note, and view specs do not. Each version of a note has an object of its own. */
export interface Annotations {
  readonly fields: readonly InlineField[]
  /** Null: those of a very long text are read when a query needs them. */
  readonly tasks: readonly QueriedTask[] | null
  readonly aliases: readonly string[]
  /** The property `tags` as it is written. Null: `properties` has more. */
  readonly writtenTags: Value
}

/** A note or an attachment. Each has one such object, so files compare by identity. */
export interface VaultFile {
  readonly kind: 'file'
  readonly target: Target
  readonly path: string
  /** A note's has no ending. */
  readonly name: string
  /** `naturalKey` of the name. */
  readonly nameKey: string
  readonly folder: string
  /** The folder in the vault that it came from, if that was imported into a notebook and the note is still there. */
  readonly vaultFolder: string | null
  readonly ext: string
  /** In bytes. */
  readonly size: number
  /** ISO 8601. */
  readonly createdAt: string
  readonly updatedAt: string
  readonly properties: ObjectValue
  readonly tags: readonly Marked[]
  /** With the embeds. */
  readonly links: readonly Link[]
  readonly embeds: readonly Link[]
  readonly annotations: Annotations
}

/** The user's own names for daily notes. */
interface DayNames {
  readonly setting: Naming
  /** The YYYY-MM-DD that the end of a note's path names. */
  keyIn(path: string, id?: string): string | null
}

export interface Vault {
  readonly days?: DayNames | null
  /** In the natural order of their names. */
  readonly files: readonly VaultFile[]
  resolve(link: Link): VaultFile | null
  backlinks(file: VaultFile): readonly VaultFile[]
}

type Tagged = DateValue | Duration | Link | ObjectValue | Marked | Image | VaultFile | Pattern
export type Value = null | boolean | number | string | readonly Value[] | Tagged

export type TypeName = 'null' | 'boolean' | 'number' | 'string' | 'list' | Tagged['kind']

export const isList = Array.isArray as (value: Value) => value is readonly Value[]

export function is<Kind extends Tagged['kind']>(
  value: Value,
  kind: Kind,
): value is Tagged & { readonly kind: Kind } {
  return typeof value === 'object' && value !== null && (value as Tagged).kind === kind
}

export function typeOf(value: Value): TypeName {
  if (typeof value !== 'object') return typeof value as 'boolean' | 'number' | 'string'
  return value === null ? 'null' : isList(value) ? 'list' : value.kind
}

export function isEmpty(value: Value): boolean {
  if (value === null || value === '') return true
  return isList(value) ? value.length === 0 : is(value, 'object') && value.entries.size === 0
}

export function isTruthy(value: Value): boolean {
  return value === true || (value !== false && value !== 0 && !isEmpty(value))
}

/** The result of a division by zero is empty. */
export function finite(number: number): number | null {
  return Number.isFinite(number) ? number + 0 : null
}

/** V8 keeps one copy of each key of an object. A `Map` finds such a string without comparing its characters. */
export function intern(name: string): string {
  return Object.keys({ [name]: null })[0] ?? name
}

/** Undefined: there is no such key. The exact name goes before one in another case. */
export function entryOf({ entries }: ObjectValue, name: string): Value | undefined {
  const exact = entries.get(name)
  if (exact !== undefined) return exact
  for (const key of entries.keys()) {
    if (key.length === name.length && key.toLowerCase() === name.toLowerCase())
      return entries.get(key)
  }
  return undefined
}

const wikiLink = /^!?\[\[([^[\]|#\n]*)(?:#[^[\]|\n]*)?(?:\|([^[\]\n]*))?\]\]$/

/** Equal links share their texts, so a filter finds those in the processor's cache. */
const partsOfLink = memoize((written: string): Pick<Link, 'name' | 'label' | 'written'> | null => {
  const found = wikiLink.exec(written)
  if (found === null) return null
  const [, name = '', label] = found
  return { name: name.trim(), label: label || null, written }
})

/** Null unless the whole text is one wiki link. */
export function readLink(text: string, from: VaultFile | null): Link | null {
  const parts = text.endsWith(']]') && text !== '[[]]' ? partsOfLink(text) : null
  if (parts === null) return null
  const { name, label, written } = parts
  return { kind: 'link', form: 'wiki', name, label, written, from }
}

export function linkNamed(name: string, from: VaultFile | null, label: string | null = null): Link {
  const written = label === null ? `[[${name}]]` : `[[${name}|${label}]]`
  return { kind: 'link', form: 'wiki', name, label, written, from }
}

/** What a link to the file is written with. */
export function linkPath({ path, target }: VaultFile): string {
  return target.kind === 'note' ? path.replace(/\.md$/, '') : path
}
