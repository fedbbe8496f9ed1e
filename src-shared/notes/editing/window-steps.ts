/** Windows and pages are collaboration clients of their device: they send steps made at a version and are told what came between. */
import { fail, type Outcome, ok } from '../../base/outcome.ts'
import { fitsInBytes } from '../../base/utf8.ts'
import type { MergedFrom } from '../replicated/command.ts'
import { bodyBytesMax, mergedBodyBytesMax } from '../replicated/limits.ts'
import { insertsWithin, isIdle, misfit, readChanges, splice } from '../replicated/splice.ts'
import {
  type Document,
  type EditRefused,
  isGone,
  saying,
  type TextStep,
  withUpdates,
} from './document.ts'
import { addChanges } from './queue.ts'
import { composeAll } from './text.ts'

export type PushRefused =
  | EditRefused
  /** It adds more than one edit may, or the text would be longer than a note may be. */
  | { readonly kind: 'too-large' }
  /** First take these in, then try again; own steps among them have arrived already. */
  | { readonly kind: 'behind'; readonly missed: readonly TextStep[] }
  /** The version is not known here (any more): open the note again. */
  | { readonly kind: 'reopen' }

/**
 * Takes in the steps that a window made at `version`. A window that did not see the answer pushes again: it is told that it
 * is behind and finds its own steps in what it missed. `merged` says what the steps were before they were mapped, where they
 * were made on an older text and touch what came since.
 */
export function push(
  document: Document,
  version: number,
  updates: readonly { readonly client: string; readonly changes: unknown }[],
  at: string,
  merged?: MergedFrom,
): Outcome<Document, PushRefused> {
  if (version !== document.version) {
    const missed = missedSince(document, version)
    return fail(missed === null ? { kind: 'reopen' } : { kind: 'behind', missed })
  }
  if (isGone(document)) return refuse('the note was deleted')
  let text = document.text
  const steps: TextStep[] = []
  for (const { client, changes: value } of updates) {
    const changes = readChanges(value)
    if (changes === null) return refuse('that is not a change')
    const fault = misfit(changes, text)
    if (fault !== null) return refuse(fault)
    const before = text.length
    text = splice(text, changes)
    if (text.length > before && !fitsInBytes(text, mergedBodyBytesMax)) return fail(tooLarge)
    steps.push({ client, changes })
  }
  const shown = withUpdates(document, steps)
  const [first, ...rest] = steps.map((step) => step.changes).filter((changes) => !isIdle(changes))
  if (first === undefined) return ok(shown)
  const edit = composeAll([first, ...rest])
  if (!insertsWithin(edit, bodyBytesMax)) return fail(tooLarge)
  const pending = addChanges(document.pending, { at, ...saying(document) }, edit, merged)
  return ok({ ...shown, pending, text })
}

const tooLarge = { kind: 'too-large' } as const

function refuse(reason: string): { readonly ok: false; readonly error: EditRefused } {
  return fail({ kind: 'refused', reason })
}

/** What a window at `version` has not seen, in order; null when that is not known any more, or never was. */
export function missedSince(document: Document, version: number): readonly TextStep[] | null {
  const behind = document.version - version
  if (behind < 0 || behind > document.updates.length) return null
  return behind === 0 ? [] : document.updates.slice(-behind)
}
