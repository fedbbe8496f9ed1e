/** Templates are the notes of a notebook called Templates. */
import type { DataKind } from '../basics/data-kind.ts'
import type { Period } from '../ipc/periodic.ts'
import type { Edit } from '../markdown/edits.ts'
import { foreignFrontMatterOf, frontMatterOf, linesOfField } from '../markdown/front-matter.ts'
import { foldName } from '../notes/scope.ts'
import { onOneLine } from '../notes/title.ts'
import { replacePlaceholders } from './placeholders.ts'
import { type Question, Questions } from './questions.ts'
import { slot, substituteValues, type Value } from './substitute-values.ts'
import { commandsIn, type TemplateValues } from './templater.ts'

interface Filed {
  readonly notebook: string | null
  readonly trashed: boolean
  readonly dataKind?: DataKind | undefined
}

/** The notebook may be nested, as in an imported vault, and may have notebooks in it. */
export function isTemplate(note: Filed): boolean {
  return (
    isLiveMarkdown(note) &&
    foldName(note.notebook ?? '')
      .split('/')
      .includes('templates')
  )
}

/** Vaults also keep theirs in folders such as `_templates` or `99 Templater`. Those can be used, but count as notes. */
export function isOfferedAsTemplate(note: Filed): boolean {
  return isLiveMarkdown(note) && /templat/i.test(note.notebook ?? '')
}

export function isLiveMarkdown({ trashed, dataKind }: Filed): boolean {
  return !trashed && dataKind === undefined
}

/** Of the template and of the notebook, without a setting. Notes are found by them, so they are not translated. */
export const usualNames: Readonly<Record<Period, string>> = { day: 'Daily', week: 'Weekly' }

export const usualFormats: Readonly<Record<Period, string>> = {
  day: 'YYYY-MM-DD',
  week: 'gggg-[W]ww',
}

export function isUsualTemplate(note: Filed & { readonly title: string }, period: Period): boolean {
  const [, name = ''] = /^(\w+)(?: notes?)?(?: template)?$/i.exec(note.title) ?? []
  return foldName(name) === foldName(usualNames[period]) && isTemplate(note)
}

export interface Filled {
  readonly text: string
  /** Where the template wants the cursor. */
  readonly cursor: number | null
  /** How many of Templater's commands stay as written. */
  readonly skipped: number
  /** One without an answer has its default in the text, or else nothing. */
  readonly questions: readonly Question[]
}

/** The first line with text, a heading's underline, and the empty lines around them. */
const firstLine =
  /^(?:[ \t]*\r?\n)* {0,3}(?:#{1,6}[ \t]+(.*)|(\S.*)(?:\r?\n {0,3}(?:=+|-{2,})[ \t]*$)?)(?:\r?\n[ \t]*$)*(?:\r?\n)?/my
/** A line with any of these does something in the new note, even if the template is named after it. */
const moreThanName = /\{\{|<%|\[\[|\]\(|:\/\/|::|(?:^|\s)#[^\s\d#]/

/** The template without a first line that is only its name, as text or as a heading. */
export function withoutName(template: string, name: string): string {
  const start = frontMatterOf(template)?.end ?? 0
  firstLine.lastIndex = start
  const [whole = '', heading, plain] = firstLine.exec(template) ?? []
  const line = (heading?.replace(/[ \t]#+[ \t]*$/, '') ?? plain ?? '').trim()
  const words = line.replace(/^(\*{1,3}|_{1,3})(.+)\1$/, '$2').replace(/\\(?=\p{P})/gu, '')
  const isName = name !== '' && foldName(onOneLine(words)) === foldName(name)
  if (!isName || moreThanName.test(line)) return template
  const rest = template.slice(start + whole.length)
  // Text between two rules must not become properties by moving to the top.
  return start === 0 && frontMatterOf(rest) !== null ? `\n${rest}` : template.slice(0, start) + rest
}

/** Stands for the cursor while a text is changed. It is no character that people type. */
export const cursorMark = '\ufdd3'

/** Replaces `{{date}}`, `{{time}}`, `{{title}}`, formats such as `{{date:D MMMM}}`, and Templater's commands. Other braces stay. */
export function fillTemplate(template: string, values: TemplateValues): Filled {
  const used: Value[] = []
  const slotOf = ({ text, isWords }: Value): string =>
    slot(used.push({ text: text.replace(/[\r\n]+/g, ' '), isWords }) - 1)
  const questions = new Questions(values.answers)
  const withSlots = (text: string): string => replacePlaceholders(text, values, questions, slotOf)
  const commands = commandsIn(template, values)
  const orders = commands.map(({ result }) => (result?.kind === 'cursor' ? result.order : Infinity))
  const firstCursor = orders.indexOf(orders.reduce((a, b) => Math.min(a, b), Infinity))
  let slotted = ''
  let done = 0
  for (const [index, { from, to, result }] of commands.entries()) {
    slotted += withSlots(template.slice(done, from))
    if (result === null) slotted += template.slice(from, to)
    else if (result.kind === 'value') slotted += slotOf(result.value)
    else if (result.kind === 'prompt') slotted += slotOf(questions.prompted(result.prompt))
    else if (result.kind === 'source') slotted += result.text
    else if (index === firstCursor) slotted += cursorMark
    done = to
  }
  slotted += withSlots(template.slice(done))
  const fillSlots = (source: string): string =>
    used.length === 0 ? source : substituteValues(source, used)
  // The mark would change how a value beside it is quoted, so the text is made without it.
  const text = fillSlots(slotted.replace(cursorMark, ''))
  const cursor = slotted.includes(cursorMark) ? fillSlots(slotted).indexOf(cursorMark) : -1
  return {
    text,
    cursor: cursor < 0 ? null : Math.min(cursor, text.length),
    skipped: commands.filter(({ result }) => result === null).length,
    questions: questions.asked,
  }
}

export interface Insertion {
  readonly edits: readonly Edit[]
  /** After the edits: the place of the template's `cursorMark`, or else the end of the inserted text. */
  readonly cursor: number
}

/**
 * Inserts a filled template at `offset`. Its properties belong at the top of the note, wherever the cursor is; a property that
 * the note has already keeps its value.
 */
export function insertTemplate(text: string, offset: number, template: string): Insertion {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n'
  const source = template.replace(/\r\n?|\n/g, lineEnd)
  const existing = frontMatterOf(text)
  // Properties above TOML would turn it into text, so there they stay where they are inserted.
  const isForeign = existing === null && foreignFrontMatterOf(text) !== null
  const added = isForeign ? null : frontMatterOf(source)
  const missingLineEnd = (block: string): string =>
    block === '' || block.endsWith('\n') ? '' : lineEnd
  let properties: Edit = { from: 0, to: 0, insert: source.slice(0, added?.end ?? 0) }
  const block = text.slice(0, existing?.end ?? 0)
  if (existing === null)
    properties = { ...properties, insert: properties.insert + missingLineEnd(properties.insert) }
  else {
    const missing = added?.fields.filter(
      ({ key }) => !existing.fields.some((each) => each.key === key),
    )
    const lines = missing?.map((field) => linesOfField(source, field)) ?? []
    const closing = existing.content.to
    const insert = lines.map(({ from, to }) => source.slice(from, to)).join('')
    properties = { from: closing, to: closing, insert }
  }
  const at = Math.max(offset, block.length)
  const body = (at === block.length ? missingLineEnd(block) : '') + source.slice(added?.end ?? 0)
  const edits =
    properties.from === at
      ? [{ from: at, to: at, insert: properties.insert + body }]
      : [properties, { from: at, to: at, insert: body }]
  const inBody = body.indexOf(cursorMark)
  const inProperties = properties.insert.indexOf(cursorMark)
  return {
    edits: edits.map((edit) => ({ ...edit, insert: edit.insert.replace(cursorMark, '') })),
    cursor:
      inProperties >= 0
        ? properties.from + inProperties
        : at + properties.insert.length + (inBody < 0 ? body.length : inBody),
  }
}
