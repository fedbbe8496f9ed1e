/**
 * The one reader of names and their values as YAML. `typed-forms.ts` then gives titles, aliases and tags what YAML has dropped.
 *
 * Invariant: where the `yaml` package reads the lines as a map, the fields are its names and values. Where it does not, there is a
 * problem, and each entry is read by itself, so that a bad one hides no other.
 */
import type { Span } from '../span.ts'
import { type Entry, entriesIn, type Line, linesIn } from './entries.ts'
import { lenientField, type PartReader } from './lenient-forms.ts'
import { parseYaml, type YamlProblem } from './library.ts'
import { usualField } from './usual-forms.ts'
import { type Field, plainValue, withoutLoneCr, type YamlValue } from './values.ts'

export interface Fields {
  readonly fields: readonly Field[]
  /** Null: the lines are a map in valid YAML, or hold nothing. */
  readonly problem: YamlProblem | null
}

/** Beyond so many entries in unusual forms, one parse of the whole is quicker. */
const separateParsesMax = 4
/** UTF-16 units of invalid YAML that the library reads again in parts. Beyond it, unusual values are plain text. */
export const reparsedLengthMax = 40_000
/** Each reparsed part counts as at least this long against that limit. */
export const reparsedLengthMin = 128

export function readFields(text: string, span: Span = { from: 0, to: text.length }): Fields {
  const source = withoutLoneCr(text)
  const quick = quickFields(source, span)
  if (quick !== null) return { fields: quick, problem: null }
  const whole = parseYaml(source, span)
  if (whole.ok && whole.value.kind === 'map') return { fields: whole.value.fields, problem: null }
  if (whole.ok && whole.value.from === whole.value.to) return { fields: [], problem: null }
  const spaced = withPlainSpaces(source)
  const fields = partReader(spaced).fields(linesIn(spaced, span.from, span.to), span.to)
  let at = span.from
  while (at < span.to && source[at] === spaced[at]) at++
  if (at < span.to) return { fields, problem: { kind: 'no-break-space', at } }
  return { fields, problem: whole.ok ? { kind: 'no-names', at: span.from } : whole.error }
}

/** Entries that are each valid, and have different names, are valid together. Null: only the whole can tell. */
function quickFields(source: string, { from, to }: Span): readonly Field[] | null {
  const { entries, hasStrayLines } = entriesIn(linesIn(source, from, to), to)
  // What a tab means can depend on the lines around it.
  if (hasStrayLines || source.slice(from, to).includes('\t')) return null
  // So can whether a list or a map is allowed as a name.
  if (entries.some(({ nameSpan }) => '[{'.includes(source.charAt(nameSpan.from)))) return null
  const usual = entries.map((entry) => usualField(source, entry))
  if (usual.filter((field) => field === null).length > separateParsesMax) return null
  const fields: Field[] = []
  const names = new Set<unknown>()
  for (const [at, entry] of entries.entries()) {
    const parsed = usual[at] ? null : parseYaml(source, entry)
    const field = usual[at] ?? onlyField(parsed?.ok ? parsed.value : null, entry)
    if (field === null || names.has(plainValue(field.name))) return null
    names.add(plainValue(field.name))
    fields.push(field)
  }
  return fields
}

function onlyField(value: YamlValue | null, entry: Entry): Field | null {
  const [field, other] = value?.kind === 'map' ? value.fields : []
  return field?.colon === entry.colon && other === undefined ? field : null
}

/** Word processors, web pages and some keyboards write other spaces where YAML needs a plain one. Offsets stay as they are. */
export function withPlainSpaces(source: string): string {
  if (!/[\u00a0\u2000-\u200a\u202f\u3000]/.test(source)) return source
  return source.replace(
    /^[^\S\r\n]*(?:-[^\S\r\n]+)?(?:[^\s"'#][^:\r\n]{0,200}:[^\S\r\n]+)?/gm,
    (lead) =>
      lead.replace(/^[\s-]+|:\s+$/g, (gap) => gap.replace(/[^\S\t\u2028\u2029\ufeff]/g, ' ')),
  )
}

function partReader(source: string): PartReader {
  let length = 0
  const isAllowed = ({ from, to }: Span): boolean => {
    length += Math.max(reparsedLengthMin, to - from)
    return length <= reparsedLengthMax
  }
  const reader: PartReader = {
    value: (span) => {
      const parsed = isAllowed(span) ? parseYaml(source, span) : null
      return parsed?.ok ? parsed.value : null
    },
    fields: (lines: readonly Line[], end) =>
      entriesIn(lines, end).entries.map(
        (entry) =>
          usualField(source, entry) ??
          onlyField(reader.value(entry), entry) ??
          lenientField(source, entry, reader),
      ),
  }
  return reader
}
