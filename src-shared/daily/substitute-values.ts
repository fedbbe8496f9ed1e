/**
 * Substitutes values into a template, escaped for their context, so that neither a value nor the surrounding syntax changes its
 * meaning.
 */
import type { SyntaxNode } from '@lezer/common'
import { isScalar, parseDocument, visit } from 'yaml'
import { escapeMarkdown, linkDestination } from '../html/escape.ts'
import { applyEdits, type Edit } from '../markdown/edits.ts'
import { frontMatterOf, linesOfField } from '../markdown/front-matter.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { escapeInQuotes } from '../markdown/quoting.ts'
import { wikiSpelling } from '../markdown/wiki-spelling.ts'
import { isTooDeep } from '../markdown/yaml/depth.ts'
import { withoutLoneCr } from '../markdown/yaml/values.ts'
import { rewrite } from '../views/editing/rewrite.ts'
import { stringLiteral, viewSpecFenceEdits, withTexts } from '../views/editing/view-spec-texts.ts'

export interface Value {
  readonly text: string
  /** False for a number, and for a date, a time or a choice, which are in the template's own form and may be meant as markup. */
  readonly isWords: boolean
}

/** Stands for a value while the text is parsed. YAML and Markdown both read it as a word. */
export const slot = (index: number): string => `q\ufdd2${index}\ufdd2q`
const slots = /q\ufdd2(\d+)\ufdd2q/g

export function substituteValues(template: string, values: readonly Value[]): string {
  const marked = applyEdits(template, longerCodeMarks(template, values))
  const text = applyEdits(
    marked,
    viewSpecFenceEdits(marked, (yaml) => inViewSpec(yaml, values)),
  )
  const matter = frontMatterOf(text)
  const end = matter?.end ?? 0
  // Field by field, so that one that is not valid YAML does not hide the others.
  const starts = matter?.fields.map((field) => linesOfField(text, field).from) ?? []
  const cuts = [0, ...starts, matter?.content.to ?? 0]
  const fields = cuts.map((from, at) => text.slice(from, cuts[at + 1] ?? end))
  const properties = fields.map((field) => inField(field, values)).join('')
  const tree = parseMarkdown(text)
  const body = text.slice(end).replace(slots, (whole, index: string, offset: number) => {
    const value = values[Number(index)]
    const at = end + offset
    return value === undefined ? whole : inMarkdown(value, tree.resolve(at, 1), text, at)
  })
  return properties + body
}

function fillSlots(text: string, values: readonly Value[]): string {
  return text.replace(slots, (whole, index: string) => values[Number(index)]?.text ?? whole)
}

/** Code has no escapes, so its marks must be longer than any run of the same sign in a value. */
function longerCodeMarks(text: string, values: readonly Value[]): readonly Edit[] {
  if (!values.some((value) => /[`~]/.test(value.text))) return []
  const edits: Edit[] = []
  parseMarkdown(text).iterate({
    enter: ({ name, node }) => {
      if (name !== 'InlineCode' && name !== 'FencedCode') return
      const [open, close] = node.getChildren('CodeMark')
      if (open === undefined) return
      const sign = text.charAt(open.from)
      const slotted = text.slice(open.to, close?.from ?? node.to)
      const code = fillSlots(slotted, values)
      const runs = code.match(new RegExp(`${sign}+`, 'g')) ?? []
      if (code.split(sign).length === slotted.split(sign).length) return
      const length = runs.reduce((most, run) => Math.max(most, run.length + 1), open.to - open.from)
      const mark = sign.repeat(length)
      const gap = name === 'InlineCode' && /^`|`$/.test(code) ? ' ' : ''
      edits.push({ from: open.from, to: open.to, insert: mark + gap })
      if (close !== undefined) edits.push({ from: close.from, to: close.to, insert: gap + mark })
    },
  })
  return edits
}

/** Words may stand in a text of the YAML, and there in a string of an expression. Dates and times are left for later. */
function inViewSpec(yaml: string, values: readonly Value[]): string {
  const fill = (text: string, quote?: string): string =>
    text.replace(slots, (whole, index: string) => {
      const value = values[Number(index)]
      if (!value?.isWords) return whole
      return quote === undefined ? value.text : escapeInQuotes(quote, value.text)
    })
  const change = (text: string, isExpression: boolean): string =>
    fill(isExpression ? text.replace(stringLiteral, (found) => fill(found, found[0])) : text)
  return yaml.search(slots) < 0 ? yaml : (rewrite(yaml, (spec) => withTexts(spec, change)) ?? yaml)
}

function inField(field: string, values: readonly Value[]): string {
  const fill = (text: string): string => fillSlots(text, values)
  if (field.search(slots) < 0 || isTooDeep(withoutLoneCr(field))) return fill(field)
  let written = ''
  let done = 0
  const source = withoutLoneCr(field)
  visit(parseDocument(source, { schema: 'failsafe', logLevel: 'silent' }), {
    Scalar: (_key, { value, range, type }, path) => {
      const used = [...String(value).matchAll(slots)].map(([, index]) => values[Number(index)])
      if (!range || used.length === 0 || type?.startsWith('BLOCK')) return
      let [from, to] = range
      let text = fill(String(value))
      const isWords = used.some((each) => each?.isWords)
      const isInFlow = path.some((node) => 'flow' in node && node.flow === true)
      // An unquoted `[[link]]` is a list in a list to YAML, but a link to its writer.
      const isLink = source.endsWith('[[', from) && source.startsWith(']]', to)
      // A question without an answer leaves its property empty.
      if (type === 'PLAIN' && text === '' && !isWords && !isInFlow) return
      if (type === 'PLAIN' && isPlain(text, isWords && !isLink, isInFlow)) return
      if (type === 'PLAIN' && isLink) {
        from = from - 2
        to = to + 2
        text = `[[${text}]]`
      }
      const quoted =
        type === 'QUOTE_SINGLE' ? `'${text.replaceAll("'", "''")}'` : JSON.stringify(text)
      written += fill(field.slice(done, from)) + quoted
      done = to
    },
  })
  return written + fill(field.slice(done))
}

/** Whether YAML reads the text, without quotes, as itself. */
function isPlain(text: string, mustBeString: boolean, isInFlow: boolean): boolean {
  if (/^[[{?:-]/.test(text) || (isInFlow && /[,[\]{}]/.test(text))) return false
  const { contents, errors } = parseDocument(text, { logLevel: 'silent' })
  if (errors.length > 0 || !isScalar(contents)) return false
  return (mustBeString ? contents.value : String(contents.value)) === text
}

const literal = /Code|Math|Comment|HTMLBlock|^Wiki|^Hashtag/

function inMarkdown(value: Value, node: SyntaxNode, text: string, at: number): string {
  const names: string[] = []
  for (let up: SyntaxNode | null = node; up !== null; up = up.parent) names.push(up.name)
  const isIn = (pattern: RegExp): boolean => names.some((name) => pattern.test(name))
  let written = value.text
  if (isIn(/^(?:URL|Autolink)$/)) written = linkDestination(written)
  else if (isIn(/^HTMLTag$/)) written = written.replace(/["'<>&]/g, (c) => `&#${c.charCodeAt(0)};`)
  else if (isIn(/^Wiki(?:Target|Subpath)$/) && value.isWords) written = wikiSpelling(written)
  else if (isIn(/^WikiLabel$/)) written = asWikiLabel(written)
  else if (isIn(/Math/) && value.isWords) written = asTex(written)
  else if (value.isWords && !isIn(literal)) {
    const before = text.slice(text.lastIndexOf('\n', at) + 1, at)
    const startsBlock = /^[\s>]*(?:(?:[-*+]|\d+[.)]) +)?$/.test(before)
    written = startsBlock ? escapeMarkdown(written) : escapeMarkdown(`x ${written}`).slice(2)
    if (isIn(/^LinkTitle$/)) written = escaping(written, `"'()`)
    else if (isIn(/^(?:Link|Image)$/)) written = escaping(written, '[]')
  }
  return isIn(/^Table$/) ? escaping(written, '|') : written
}

/** A label has no escapes, and holds brackets only in single pairs. */
function asWikiLabel(text: string): string {
  const isHeld = /^(?:[^[\]]|\[[^[\]]*\])*$/.test(text)
  return isHeld ? text : text.replaceAll('[', '(').replaceAll(']', ')')
}

/** A title may be a formula, so only the signs are escaped that would end it or hide its rest. */
function asTex(text: string): string {
  const escaped = escaping(text, '$%#&`').replace(/\[(?=\[)|\](?=\()/g, '$&{}')
  return escaped.replace(/\\.?/gs, (found) => (found.length === 1 ? '\\backslash{}' : found))
}

/** Puts a backslash before each of the signs that has none. */
function escaping(text: string, signs: string): string {
  return text.replace(/\\?./gs, (found) =>
    found.length === 1 && signs.includes(found) ? `\\${found}` : found,
  )
}
