/** What a search finds in a property. */
import {
  type FrontMatter,
  fieldsUnder,
  frontMatterOf,
  linesUnder,
  valuesUnder,
} from '../markdown/front-matter.ts'

export function hasProperty(text: string, key: string, value: RegExp | null): boolean {
  const matter = frontMatterOf(text)
  if (matter === null) return false
  if (value === null) return fieldsUnder(matter, key).length > 0
  // Reading YAML is slow, and only an escape can make the value differ from its source.
  const mayMatch = value.test(matter.source) || /\\|''/.test(matter.source)
  return mayMatch && readingsOf(matter, key).some((values) => value.test(values.join(', ')))
}

/** A property is found by its values, by its lines as they were typed, and by the parts of those: `sizes: 38, 40`. */
export function readingsOf(matter: FrontMatter, key: string): readonly (readonly string[])[] {
  const lines = linesUnder(matter, key)
  const parts = lines.flatMap((line) => line.split(/,|\s(?=#)/)).map((part) => part.trim())
  return [valuesUnder(matter, key), lines, parts, linesBelow(matter, key)]
}

/** The indented lines below a name, with those that YAML takes for comments. A list has its items instead. */
function linesBelow({ source, fields }: FrontMatter, key: string): readonly string[] {
  return fields.flatMap(({ key: own, colon, value }) => {
    if (own !== key || colon === null || (value.kind === 'list' && !value.isFlow)) return []
    const [, lines] = /^[^"'[|>\r\n]*((?:[\r\n]+[ \t].*)+)/.exec(source.slice(colon)) ?? []
    return lines?.replace(/\s+/g, ' ').trim() ?? []
  })
}

/** `color: #f00` is not empty, and `color: # later` is. */
export function hasEmptyProperty(text: string, key: string): boolean {
  const matter = frontMatterOf(text)
  if (matter === null || fieldsUnder(matter, key).length === 0) return false
  const isDropped = linesUnder(matter, key).some((line) => /^[#!&][^\s#]/.test(line))
  return !isDropped && valuesUnder(matter, key).every((value) => value.trim() === '')
}
