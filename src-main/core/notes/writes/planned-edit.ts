/** Lets a write do its diff or merge in a thread. The user may type meanwhile, so the work is repeated if the text has changed. */
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import type { ApiError } from '../../requests/errors.ts'

export type Edited = Outcome<Document, ApiError>

/** An edit in two steps: pure work that may take seconds, then a quick change of the document. */
export interface PlannedEdit<A extends readonly unknown[], R> {
  readonly work: (...args: A) => R
  readonly args: A
  /** The size of the work, in UTF-16 units. */
  readonly length: number
  /** `document` shows the text that the edit was planned for. */
  finish(document: Document, result: R, at: string): Edited
}

/** Changes a document. A promise means that work has begun: call again, with the document of that time, when it resolves. */
export type Edit = (document: Document, at: string) => Edited | Promise<void>

/** How often work is given to a thread. If the text changed during each try, the main thread does it, so that the edit ends. */
export const threadTriesMax = 3

/** The edit that `plan` describes, with long work done in a thread. */
export function offloadEdit<A extends readonly unknown[], R>(
  offload: Offload,
  plan: (document: Document) => Outcome<PlannedEdit<A, R>, ApiError>,
): Edit {
  let done: { text: string; finish(document: Document, at: string): Edited } | null = null
  let tries = 0
  return (document, at) => {
    const { text } = document
    if (done?.text === text) return done.finish(document, at)
    const planned = plan(document)
    if (!planned.ok) return planned
    const { work, args, length, finish } = planned.value
    if (length < offload.lengthMin || ++tries > threadTriesMax) {
      return finish(document, work(...args), at)
    }
    return offload.run(work, ...args).then((result) => {
      done = { text, finish: (later, laterAt) => finish(later, result, laterAt) }
    })
  }
}
