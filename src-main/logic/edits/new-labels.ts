/**
 * Two devices that are apart give their next footnotes the same label. Before a merge, ours gets another one. So does a reference link.
 *
 * Invariant: in the merged text, each new reference leads to the definition that its author wrote, and that stands once.
 */

import { memoize } from '../../../src-shared/basics/collections.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import {
  isWithin,
  type Label,
  labelNamer,
  labelsOf,
  renamingEdits,
} from '../../../src-shared/markdown/labels.ts'
import { removingEdits } from '../../../src-shared/markdown/moved-definitions.ts'
import {
  definitionsIn,
  sameDefinitionFinder,
} from '../../../src-shared/markdown/same-definitions.ts'
import { lineStart } from '../../../src-shared/merging/outline.ts'
import { areAllDifferent, mapThree } from '../../../src-shared/merging/three.ts'
import type { Texts } from './rewrites/follow.ts'

/** What one side has written with one label. */
interface Usage {
  /** The text of its definition; null: there is none yet. */
  readonly source: string | null
  /** The words before its first reference, within the line; null: there is none. */
  readonly citing: string | null
}

/**
 * Returns `given` itself unless both sides have introduced one label.
 *
 * @param result What this merge gave, if it is a past one. If it kept a label, as 0.8.0 did, so does its repetition.
 */
export function withDistinctLabels(given: Texts, result?: string): Texts {
  if (!areAllDifferent(given) || !mayShareNewLabel(given)) return given
  const labelsIn = memoize((text: string) => labelsOf(text))
  const texts = followRelabeling(followRelabeling(given, 1, labelsIn), 2, labelsIn)
  const [base, committed, ours] = texts
  const old = new Set(labelsIn(base).map(({ key }) => key))
  // A link's definition also serves the plain brackets that the base has.
  const nameInBase = labelNamer('', base)
  const isNew = (label: Label) =>
    !old.has(label.key) && (label.key.startsWith('^') || nameInBase(label) === label.name)
  const theirLabels = labelsIn(committed)
  const ourLabels = labelsIn(ours)
  const theirsByKey = Map.groupBy(theirLabels.filter(isNew), ({ key }) => key)
  const definitions = definitionsIn(ours, ourLabels)
  const findSame = sameDefinitionFinder(definitions, definitionsIn(committed, theirLabels))
  const freeName = labelNamer(base + ours, committed)
  const names = new Map<string, string>()
  const repeated: Label[] = []
  for (const [key, labels] of Map.groupBy(ourLabels, (label) => label.key)) {
    const rivals = theirsByKey.get(key)
    if (rivals === undefined) continue
    const usage = usageOf(ours, labels)
    const definition = definitions.get(key)
    const same = definition && usage.source !== '' ? findSame(definition) : undefined
    if (same === undefined && isOneFootnote(usage, usageOf(committed, rivals))) continue
    const name = same?.label.name ?? freeName(labels[0] as Label)
    if (result !== undefined && !result.includes(`[${name}]`)) continue
    names.set(key, name)
    if (definition && same) repeated.push(definition.label)
  }
  const removals = removingEdits(ours, { from: 0, to: ours.length }, repeated)
  const staying = ourLabels.filter((label) => !removals.some((each) => isWithin(label, each)))
  const edits = [...removals, ...renamingEdits(staying, names)]
  return edits.length === 0 ? texts : [base, committed, applyEdits(ours, edits)]
}

/** An earlier merge has given a footnote of the base another label on this side. The other two texts get that label too. */
function followRelabeling(
  texts: Texts,
  side: 1 | 2,
  labelsIn: (text: string) => readonly Label[],
): Texts {
  const labels = mapThree(texts, labelsIn)
  const definitions = mapThree(texts, (text, at) => definitionsIn(text, labels[at]))
  const findSame = sameDefinitionFinder(definitions[0], definitions[side])
  const elsewhere = new Set(
    labels.flatMap((all, at) => (at === side ? [] : all.map(({ key }) => key))),
  )
  const names = new Map<string, string>()
  for (const [key, definition] of definitions[0]) {
    const same = findSame(definition)?.label
    if (same && definitions[side].has(key) && !elsewhere.has(same.key)) names.set(key, same.name)
  }
  if (names.size === 0) return texts
  return mapThree(texts, (text, at) =>
    at === side ? text : applyEdits(text, renamingEdits(labels[at], names)),
  )
}

/** Spares most merges the parsing: both sides must have written a line with a label. */
function mayShareNewLabel([base, committed, ours]: Texts): boolean {
  const countIn = (text: string) => text.match(/\[\^|\]:/g)?.length ?? 0
  if (countIn(committed) === 0 || countIn(ours) === 0) return false
  const linesOf = (text: string) => text.split('\n').filter((line) => countIn(line) > 0)
  const old = new Set(linesOf(base))
  return [committed, ours].every(
    (text) => countIn(text) > countIn(base) || linesOf(text).some((line) => !old.has(line)),
  )
}

function usageOf(text: string, labels: readonly Label[]): Usage {
  const definition = labels.find(({ isDefinition }) => isDefinition)
  const use = labels.find(({ isDefinition }) => !isDefinition)
  return {
    source: definition ? text.slice(definition.brackets.to + 1, definition.to).trim() : null,
    citing: use ? text.slice(lineStart(text, use.from), use.from) : null,
  }
}

/** Whether one side only has an earlier state of the other's footnote, or one wrote its reference and the other its text. */
function isOneFootnote(one: Usage, other: Usage): boolean {
  if (one.citing !== other.citing)
    return (one.citing ?? other.source) === null || (other.citing ?? one.source) === null
  const [shorter = '', longer = ''] = [one.source ?? '', other.source ?? ''].sort()
  return longer.startsWith(shorter) && !/\d$/.test(shorter)
}
