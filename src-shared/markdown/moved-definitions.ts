/**
 * Takes the definitions of footnotes and reference links along with a passage that is cut, copied or pasted. They travel beside the
 * passage, as Markdown of their own. Pure.
 */
import { lineBreakOf } from '../basics/line-break.ts'
import { applyEdits, type Edit, withBlocks } from './edits.ts'
import {
  definitionsByKey,
  definitionsFor,
  definitionText,
  isWithin,
  type Label,
  labelNamer,
  labelsOf,
  relabelingEdits,
  renamingEdits,
} from './labels.ts'
import { parseBlocks } from './parse.ts'
import { type Definition, definitionsIn, sameDefinitionFinder } from './same-definitions.ts'
import type { Span } from './span.ts'

/** Whether a passage holds the label itself. The words of its link, or the end of its definition, may be outside. */
function isIn(label: Label, passages: readonly Span[]): boolean {
  const { from, to } = label.brackets
  return passages.some((passage) =>
    isWithin(to - from > '[]'.length ? label.brackets : label, passage),
  )
}

function outermost(labels: readonly Label[]): readonly Label[] {
  const inner = new Set(labels.flatMap((each) => each.inner))
  return labels.filter((each) => !inner.has(each))
}

/** Whether the labels are those of sentences with a source. Definitions without any are moved for their own sake. */
function citesAny(labels: readonly Label[], defined: { has(key: string): boolean }): boolean {
  return outermost(labels).some(({ isDefinition, key }) => !isDefinition && defined.has(key))
}

function without(text: string, passages: readonly Span[]): string {
  return applyEdits(
    text,
    passages.map(({ from, to }) => ({ from, to, insert: '' })),
  )
}

/** The definitions that the passages use or hold, each followed by an empty line. Null if they have no footnote or reference link. */
export function definitionsOf(text: string, passages: readonly Span[]): string | null {
  if (!text.includes(']:') && !text.includes('[^')) return null
  const labels = labelsOf(text)
  const selected = labels.filter((each) => isIn(each, passages))
  const held = definitionsByKey(labels)
  const needed = new Set(definitionsFor(labels, selected))
  for (const each of selected) if (held.get(each.key) === each) needed.add(each)
  if (needed.size === 0 && !selected.some(({ key }) => key.startsWith('^'))) return null
  const texts = outermost([...needed]).map((each) => definitionText(text, each))
  return `${texts.join('\n\n')}\n\n`.replaceAll('\r\n', '\n')
}

/** For a passage from another program, which has only the definitions that it holds. Null unless it cites one of them. */
export function ownDefinitionsOf(passage: string): string | null {
  const labels = passage.includes(']:') ? labelsOf(passage) : []
  if (!citesAny(labels, definitionsByKey(labels))) return null
  return definitionsOf(passage, [{ from: 0, to: passage.length }])
}

/** The definitions that go with a cut of sentences, although the rest of the text still uses them. */
export function definitionsToKeep(text: string, passages: readonly Span[]): readonly string[] {
  if (!passages.some(({ from, to }) => text.slice(from, to).includes(']:'))) return []
  const labels = labelsOf(text)
  const cut = new Set(labels.filter((each) => isIn(each, passages)))
  if (!citesAny([...cut], definitionsByKey(labels))) return []
  const staying = labels.filter((each) => !cut.has(each))
  const lost = definitionsFor(labels, staying).filter((each) => cut.has(each))
  return outermost(lost).map((each) => definitionText(text, each))
}

/**
 * Adds definitions at the end, or above a last block that is not closed and would swallow them. If the text's end is `edited`, an
 * empty line stays below the cursor.
 */
export function addingEdits(
  text: string,
  definitions: readonly string[],
  edited: readonly Span[],
): readonly Edit[] {
  if (definitions.length === 0) return []
  const lineBreak = lineBreakOf(text)
  const gap = lineBreak.repeat(2)
  const blocks = definitions.join('\n\n').replace(/\r?\n/g, lineBreak)
  const end = text.length
  const insert = edited.some(({ to }) => to === end)
    ? gap + blocks
    : withBlocks(text, [blocks], lineBreak).slice(end)
  const lastFrom = parseBlocks(text + insert).topNode.lastChild?.from ?? end
  if (lastFrom >= end) return [{ from: end, to: end, insert }]
  const above = text.lastIndexOf('\n', lastFrom) + 1
  const isApart = above === 0 || /\n\r?\n$/.test(text.slice(0, above))
  return [{ from: above, to: above, insert: (isApart ? '' : lineBreak) + blocks + gap }]
}

/** Some brackets are a link only if their label is defined, so the text is read with the definitions that are to come. */
function pastedLabels(
  text: string,
  passages: readonly Span[],
  definitions: string,
): readonly Label[] {
  return labelsOf(`${text}\n\n${definitions}`).filter((each) => isIn(each, passages))
}

const endOfDefinition = /[ \t]*(?:\r?\n[ \t]*(?:\r?\n|\[[^\]\n]+\]:|$)|$)/y

/** A pasted passage that ends in a whole definition gets an empty line, or the words behind it would become part of that. */
export function separatingEdits(
  text: string,
  passages: readonly Span[],
  definitions: string,
): readonly Edit[] {
  const lineBreak = lineBreakOf(text)
  const sources = outermost(labelsOf(definitions)).map((each) => definitionText(definitions, each))
  const edits = passages.flatMap(({ from, to }) => {
    const passage = text.slice(from, to).trimEnd()
    const end = from + passage.length
    const lines = `\n${passage.replaceAll('\r\n', '\n')}`
    endOfDefinition.lastIndex = end
    if (endOfDefinition.test(text) || !sources.some((each) => lines.endsWith(`\n${each}`)))
      return []
    const isAtLineEnd = /^[ \t]*\r?\n/.test(text.slice(end))
    return { from: end, to: end, insert: lineBreak.repeat(isAtLineEnd ? 1 : 2) }
  })
  // Code takes the text as it is.
  const isProse = edits.length > 0 && pastedLabels(text, passages, definitions).length > 0
  return isProse ? edits : []
}

export interface Adoption {
  /** Within the passages. */
  readonly edits: readonly Edit[]
  /** The definitions that the text lacks. */
  readonly added: readonly string[]
}

/** Binds the labels in the passages, which have just been pasted into `text`, to the `definitions` that they came with. */
export function adopt(text: string, passages: readonly Span[], definitions: string): Adoption {
  const pasted = pastedLabels(text, passages, definitions)
  if (pasted.length === 0) return { edits: [], added: [] }
  const rest = without(text, passages)
  const existing = definitionsIn(rest, labelsOf(rest))
  const held = definitionsIn(text, pasted)
  const arriving = new Map([...definitionsIn(definitions, labelsOf(definitions)), ...held])
  const findSame = sameDefinitionFinder(arriving, existing)
  const freeName = labelNamer(text + definitions, rest)
  const isCited = citesAny(pasted, arriving)
  // A second definition would be lost with the first, or hide the one that is reused.
  const seconds = pasted.filter((each) => each.isDefinition && held.get(each.key)?.label !== each)
  const definedTwice = new Set(seconds.map(({ key }) => key))

  const names = new Map<string, string>()
  const reused = new Set<string>()
  const missing = new Set<Definition>()
  const labels = [...pasted]
  for (const label of labels) {
    const { key } = label
    if (names.has(key)) continue
    const definition = arriving.get(key)
    if (definition === undefined || (held.has(key) && !isCited)) {
      // A footnote without a source gets none, and a definition that is moved by itself finds its uses again.
      const isClash = existing.has(key) && (definition !== undefined || key.startsWith('^'))
      names.set(key, isClash ? freeName(label) : label.name)
      continue
    }
    const same = definedTwice.has(key) ? undefined : findSame(definition)
    names.set(key, same?.label.name ?? freeName(label))
    if (same !== undefined) reused.add(key)
    else if (!held.has(key)) {
      missing.add(definition)
      labels.push(...definition.label.inner)
    }
  }

  const repeated = pasted.filter(({ isDefinition, key }) => isDefinition && reused.has(key))
  const removals = passages.flatMap((passage) => removingEdits(text, passage, repeated))
  const staying = pasted.filter((label) => !removals.some((each) => isWithin(label, each)))
  const added = outermost([...missing].map(({ label }) => label))
  return {
    edits: [...removals, ...renamingEdits(staying, names)],
    added: added.map((label) =>
      definitionText(definitions, label, renamingEdits([label, ...label.inner], names)),
    ),
  }
}

/** Removes definitions from a passage with the empty lines above them, or with their line break if a line follows directly. */
export function removingEdits(text: string, passage: Span, definitions: readonly Label[]): Edit[] {
  const runs: Span[] = []
  for (const { from, to } of outermost(definitions).filter((each) => isWithin(each, passage))) {
    const last = runs.at(-1)
    const isNext = last !== undefined && text.slice(last.to, from).trim() === ''
    runs.push({ from: isNext ? (runs.pop()?.from ?? from) : from, to })
  }
  return runs.map(({ from, to }) => {
    const lineEnd = /^[ \t]*\r?\n(?=[ \t]*\S)/.exec(text.slice(to, passage.to))?.[0]
    if (lineEnd !== undefined) return { from, to: to + lineEnd.length, insert: '' }
    return { from: passage.from + text.slice(passage.from, from).trimEnd().length, to, insert: '' }
  })
}

/** A passage as a text of its own. */
export function withDefinitions(passage: string, definitions: string): string {
  if (definitions === '') return passage
  const { added } = adopt(passage, [{ from: 0, to: passage.length }], definitions)
  return applyEdits(passage, addingEdits(passage, added, []))
}

/** Texts of their own as one, in which each keeps its sources. */
export function joinPassages(texts: readonly string[]): string {
  return texts.reduce((joined, text) => {
    if (joined === '') return text
    const edits = text.includes('[') ? relabelingEdits(text, joined) : []
    return `${joined}\n\n${applyEdits(text, edits)}`
  }, '')
}
