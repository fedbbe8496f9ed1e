/** Restores a property's exact bytes from before a change. */
import { frontMatterOf, linesOfField } from '../markdown/front-matter.ts'
import type { Field, YamlValue } from '../markdown/yaml/values.ts'
import type { Restore } from './property-change.ts'

/**
 * The front matter with the property's former lines. Null: the property is no longer as the change left it, or its lines would
 * affect the others.
 */
export function restorePropertyLines(
  source: string,
  name: string,
  { before, after }: Restore,
): string | null {
  const whole = source === after ? before : withLinesOf(before, after, source, name)
  if (whole === null) return null
  const matter = frontMatterOf(whole)
  const isValid = whole === '' || (matter?.source === whole && matter.problem === null)
  return isValid && keepsOthers(source, whole, name) ? whole : null
}

/** For front matter in which something else has changed since. */
function withLinesOf(before: string, after: string, source: string, name: string): string | null {
  const former = linesOf(before, name)
  const now = linesOf(source, name)
  if (now.text === former.text) return source
  if (now.text !== linesOf(after, name).text || former.text === '' || source === '') return null
  if (now.text !== '') return source.slice(0, now.from) + former.text + source.slice(now.to)
  const followers = fieldsIn(before).filter(({ nameSpan }) => nameSpan.from >= former.to)
  const names = new Set(followers.map((field) => field.name))
  const next = fieldsIn(source).find((field) => names.has(field.name))
  const end = startOf(source, next)
  const comments = before.slice(former.to, startOf(before, followers[0]))
  const at = source.endsWith(comments, end) ? end - comments.length : end
  return source.slice(0, at) + former.text + source.slice(at)
}

/** Of the field's line, or else of the closing fence. */
function startOf(source: string, field: Field | undefined): number {
  return field ? linesOfField(source, field).from : (frontMatterOf(source)?.content.to ?? 0)
}

function fieldsIn(source: string): readonly Field[] {
  return frontMatterOf(source)?.fields ?? []
}

function linesOf(source: string, name: string) {
  const field = fieldsIn(source).find((each) => each.name === name)
  const { from, to } = field === undefined ? { from: 0, to: 0 } : linesOfField(source, field)
  return { from, to, text: source.slice(from, to) }
}

/** Whether all properties but this one have the same values in both. */
export function keepsOthers(before: string, after: string, name: string): boolean {
  const others = (source: string) => fieldsIn(source).filter((field) => field.name !== name)
  return JSON.stringify(others(before).map(dataOf)) === JSON.stringify(others(after).map(dataOf))
}

function dataOf({ name, value }: Field): unknown {
  const data = (part: YamlValue): unknown => {
    if (part.kind === 'scalar') return part.text
    return part.kind === 'list' ? part.items.map(data) : part.fields.map(dataOf)
  }
  return [name, data(value)]
}
