/** What somebody wrote in a text, as against what programs put into every new one. Only that can show that two texts are one note's. */
import { countsOf } from '../../../src-shared/basics/collections.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { isFields } from '../../../src-shared/basics/json.ts'
import { readCanvas, textOf } from '../../../src-shared/canvas/canvas.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { linesOfViewSpec } from '../../../src-shared/merging/data-notes/readable.ts'
import { parseYaml } from '../../../src-shared/merging/view-specs/yaml-parts.ts'
import { isVersion } from './resemblance.ts'
import { surplus, type WordCounts, wordsOf } from './words.ts'

export interface Writing {
  /** `ids`: of cards or of a drawing's elements. `settings`: a view spec's filters and formulas as one part, and its further views' names. */
  readonly kind: 'ids' | 'settings' | 'words'
  readonly parts: WordCounts
}

/** Headings, and labels such as `Date:`. */
const scaffolding = /^#{1,6}[ \t].*|^[^\n:]{1,30}:(?=[*_]*(?:\s|$))/gm
/** A filter that is not filled in yet, or that only leaves out the attachments. */
const defaultFilter = /^[^"]*""\)?$|^file\.ext == "md"$/
const defaultViewName = /^(?:view|table|cards|list|map|board|calendar)?(?: \d+)?$/i

/** `kind` is null for Markdown. */
export function writingOf(kind: DataKind | null, text: string): Writing {
  if (kind === 'base') return { kind: 'settings', parts: countsOf(settingsOf(parseViewSpec(text))) }
  const items = kind === 'canvas' ? (readCanvas(text)?.nodes ?? []) : elementsOf(text)
  if (items !== null) return { kind: 'ids', parts: countsOf(items.map(({ id }) => id)) }
  const prose = text.slice(frontMatterOf(text)?.end ?? 0).replace(scaffolding, '')
  // Templates fill in dates.
  return { kind: 'words', parts: countsOf(wordsOf(prose).filter((word) => !/^\d+$/.test(word))) }
}

/** Whether `after` goes on from what somebody wrote in `before`. What the `templates` have proves nothing. */
export function continues(
  before: Writing,
  after: Writing,
  templates: readonly Writing[] = [],
): boolean {
  const given = templates.filter(({ kind }) => kind === before.kind)
  const ownOf = ({ parts }: Writing): WordCounts =>
    new Map([...parts].filter(([part]) => !given.some((template) => template.parts.has(part))))
  const old = ownOf(before)
  if (old.size === 0 || before.kind !== after.kind) return false
  switch (before.kind) {
    case 'ids':
      return [...old.keys()].some((id) => after.parts.has(id))
    case 'settings':
      return surplus(old, after.parts) === 0
    case 'words':
      return isVersion(old, ownOf(after))
  }
}

/** Null: it is no drawing. */
function elementsOf(text: string): readonly { readonly id: string }[] | null {
  const drawing = isDrawing(text) ? parseDrawing(text) : null
  return drawing?.ok ? drawing.value.elements : null
}

function parseViewSpec(text: string): Readonly<Record<string, unknown>> {
  const data = parseYaml(linesOfViewSpec(text))?.data
  return isFields(data) ? data : {}
}

/** The name of the first view is given, in the user's language. */
function settingsOf(spec: Readonly<Record<string, unknown>>): readonly string[] {
  const views = Array.isArray(spec.views) ? spec.views.filter(isFields) : []
  const expressions = [spec.filters, spec.formulas, ...views.map(({ filters }) => filters)]
    .flatMap(textsIn)
    .filter((expression) => !defaultFilter.test(expression))
  const names = views.slice(1).map((view) => textOf(view, 'name'))
  return [
    ...(expressions.length === 0 ? [] : [JSON.stringify([...new Set(expressions)].sort())]),
    ...names.filter((name) => !defaultViewName.test(name)),
  ]
}

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : []
}
