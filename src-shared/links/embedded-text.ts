/** The part of a note that an embed shows, as a text of its own. */

import { applyEdits } from '../markdown/edits.ts'
import { definitionsFor, definitionText, isWithin, labelsOf } from '../markdown/labels.ts'
import { addingEdits } from '../markdown/moved-definitions.ts'
import { type Anchor, anchoredSpan } from './anchors.ts'

/**
 * A section or a block brings the definitions of its footnotes and reference links from anywhere in its note, and leaves out those
 * that only the rest of the note cites. Null if the text has no such heading or block.
 */
export function embeddedText(text: string, anchor: Anchor): string | null {
  const span = anchoredSpan(text, anchor)
  if (span === null) return null
  const part = text.slice(span.from, span.to)
  if (!part.includes('[') || !text.includes(']:')) return part
  const labels = labelsOf(text)
  const inside = new Set(labels.filter((each) => isWithin(each, span)))
  const outside = labels.filter((each) => !inside.has(each))
  const theirs = new Set(definitionsFor(labels, outside))
  const foreign = new Set([...theirs].flatMap(({ inner }) => inner))
  const uses = [...inside].filter((each) => !foreign.has(each))
  // Where a note defines a label in each section, the section's own definition counts.
  const needed = new Set(definitionsFor([...inside, ...outside], uses))
  const removals = [...inside]
    .filter((each) => theirs.has(each) && ![each, ...each.inner].some((label) => needed.has(label)))
    .map(({ from, to }) => ({ from: from - span.from, to: to - span.from, insert: '' }))
  const kept = applyEdits(part, removals)
  // An indented definition lies within the one above it, and comes with that if both are needed.
  const nested = new Set([...needed].flatMap(({ inner }) => inner))
  const brought = [...needed].filter((each) => !inside.has(each) && !nested.has(each))
  const definitions = brought.map((each) => definitionText(text, each))
  return applyEdits(kept, addingEdits(kept, definitions, []))
}
