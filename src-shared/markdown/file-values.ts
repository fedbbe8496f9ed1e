/** File values: the values of properties that may be a file's path or name, as in `cover: Covers/dune.png`. */
import { type FrontMatter, isBareLink } from './front-matter.ts'
import type { MarkdownLink, ValueForm } from './link.ts'
import type { Span } from './span.ts'
import { scalarSource } from './yaml/scalar-source.ts'
import { typedKindOf } from './yaml/typed-forms.ts'
import type { YamlScalar, YamlValue } from './yaml/values.ts'

/** Without an ending, `status: done` would name a file. One of digits alone is a number's or a version's. */
const ending = String.raw`\.\d{0,8}[a-z][a-z\d]{0,15}`
const anyEnding = new RegExp(ending, 'i')
const endsInEnding = new RegExp(`${ending}$`, 'i')
const beforeFragment = new RegExp(`^.*${ending}(?=#)`, 'i')

/** The path in a value, without a fragment such as `#page=2`. Null: the value can name no file. */
export function pathInValue(value: string): string | null {
  if (/[\r\n]|:\/\/|^(?:\/\/|[#?])/.test(value)) return null
  return endsInEnding.test(value) ? value : (beforeFragment.exec(value)?.[0] ?? null)
}

/** Also those in lists and maps. A title, an alias or a tag names no file. */
export function fileValuesIn(matter: FrontMatter): MarkdownLink[] {
  if (!anyEnding.test(matter.source)) return []
  return matter.fields
    .filter(({ key }) => typedKindOf(key) === null)
    .flatMap(({ value }) => fileValuesUnder(matter, value, false))
}

function fileValuesUnder(matter: FrontMatter, value: YamlValue, isInFlow: boolean): MarkdownLink[] {
  if (value.mark === 'alias') return []
  if (value.kind === 'scalar') return inScalar(matter.source, value, isInFlow)
  if (isBareLink(matter, value)) return inBrackets(matter.source, value)
  const isFlow = isInFlow || /[[{]/.test(matter.source.charAt(value.from))
  const parts = value.kind === 'list' ? value.items : value.fields.map((field) => field.value)
  return parts.flatMap((part) => fileValuesUnder(matter, part, isFlow))
}

function inScalar(source: string, scalar: YamlScalar, isInFlow: boolean): MarkdownLink[] {
  const { style } = scalar
  const text = scalar.text.trim()
  if (style === 'plain' && /^!?\[\[[^[\]]+\]\]$/.test(text)) return inBrackets(source, scalar)
  const path = typeof scalar.value === 'string' ? pathInValue(text) : null
  if (path === null) return []
  const span = style === 'block' ? blockContent(source, scalar) : scalar
  return [fileValue(path, span, { style, isInFlow, rest: text.slice(path.length) })]
}

/** Without the header, which may have a comment. */
function blockContent(source: string, { from, to }: Span): Span {
  return { from: from + (/^[^\r\n]*\s*/.exec(source.slice(from, to))?.[0].length ?? 0), to }
}

function inBrackets(source: string, span: Span): MarkdownLink[] {
  const [, embed = '', name = '', rest = ''] =
    /^(!?)\[\[([^#|]*)(.*)\]\]$/.exec(source.slice(span.from, span.to)) ?? []
  const path = name.trim()
  if (pathInValue(path) === null) return []
  return [fileValue(path, span, { style: embed ? 'embed' : 'brackets', isInFlow: true, rest })]
}

function fileValue(path: string, { from, to }: Span, form: ValueForm): MarkdownLink {
  return {
    from,
    to,
    kind: 'wiki',
    isEmbed: false,
    isInFrontMatter: true,
    quote: form,
    isExternal: false,
    isLoose: true,
    isAngled: false,
    destination: path,
    destinationSpan: { from, to },
    path,
    pathSpan: { from, to },
    heading: null,
    block: null,
    label: null,
    labelSpan: null,
  }
}

/** Whether the value can hold the path as it is. Otherwise it needs the escapes of a wiki link. */
export function holdsLiterally({ style }: ValueForm, path: string): boolean {
  return style !== 'brackets' && style !== 'embed' && pathInValue(path) === path
}

/** The whole value with another path, as YAML. A path that no file value can hold becomes a link. */
export function fileValueSource({ style, isInFlow, rest }: ValueForm, path: string): string {
  const isValue = pathInValue(path) === path
  if (style === 'brackets' || style === 'embed') {
    const link = `${style === 'embed' ? '!' : ''}[[${path}${rest}]]`
    return isValue && scalarSource(path, 'plain', true) === path
      ? link
      : scalarSource(link, 'double')
  }
  const text = isValue ? path + rest : `[[${path}${rest}]]`
  return style === 'block' ? text : scalarSource(text, style, isInFlow)
}
