/** Unsent edits as they are stored across a reload: the newest text, and the inverse of each edit. */
import { ChangeSet, type Text } from '@codemirror/state'
import type { Changes } from '../../src-shared/notes/replicated/splice.ts'
import { textOf } from './difference.ts'

export function encodeSteps(
  base: Text,
  edits: readonly ChangeSet[],
): { text: string; steps: Changes[] } {
  let doc = base
  const steps = edits.map((changes) => {
    const back = changes.invert(doc)
    doc = changes.apply(doc)
    return back.toJSON() as Changes
  })
  return { text: steps.length === 0 ? '' : doc.toString(), steps }
}

export function decodeSteps(
  text: string,
  steps: readonly Changes[],
): { base: Text; edits: ChangeSet[] } {
  let doc = textOf(text)
  const edits: ChangeSet[] = []
  for (const step of steps.toReversed()) {
    const back = ChangeSet.fromJSON(step)
    edits.push(back.invert(doc))
    doc = back.apply(doc)
  }
  return { base: doc, edits: edits.toReversed() }
}
