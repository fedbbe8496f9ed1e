/**
 * Finds out, by comparing texts, which of a window's unconfirmed edits the main process already has. This is needed when version
 * numbers cannot tell, as after a restart of the main process.
 */
import { ChangeSet, type Text } from '@codemirror/state'
import { difference, sizeOf, undoes } from './difference.ts'

/** Steps in one push; the rest follows in the next. */
export const pushStepsMax = 200

export interface Resynchronized {
  /** How many of the first edits are in the text already. */
  readonly arrived: number
  /** What others changed besides. */
  readonly changes: ChangeSet
}

/**
 * `edits` were made on `base`, and `text` is the main process's text. Those that were sent without a reply may be in it; `counts`
 * lists how many that could be. The count that leaves the smallest diff is assumed, because another user is unlikely to have typed
 * exactly the same words.
 */
export function resynchronize(
  base: Text,
  edits: readonly ChangeSet[],
  counts: readonly number[],
  text: Text,
): Resynchronized {
  let best: Resynchronized = { arrived: 0, changes: difference(base, text) }
  let withSent = base
  let sent = ChangeSet.empty(base.length)
  for (const [at, edit] of edits.slice(0, Math.max(...counts)).entries()) {
    const arrived = at + 1
    withSent = edit.apply(withSent)
    sent = sent.compose(edit)
    // An earlier, shorter push may have arrived in place of the last. Its length is unknown, so it must match exactly.
    if (!counts.includes(arrived) && !withSent.eq(text)) continue
    const changes = difference(withSent, text)
    // Words that are missing may never have arrived, and to double them is better than to lose them.
    if (sizeOf(changes) < sizeOf(best.changes) && !undoes(changes, sent))
      best = { arrived, changes }
  }
  return best
}

/** The step counts at which a push from before the reload may have ended. `sent` steps were in flight, and may have been rejected. */
export function pushEnds(sent: number, steps: number): readonly number[] {
  const ends = [sent, steps]
  for (let end = pushStepsMax; end < steps; end += pushStepsMax) ends.push(end, sent + end)
  return ends
}
