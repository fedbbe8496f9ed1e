import type { ChangeSet } from '@codemirror/state'

interface Step {
  readonly clientID: string
  readonly changes: ChangeSet
}

/**
 * Relabels an incoming remote step as ours if it equals our next unconfirmed step: two users who tick the same box at the same
 * time mean one tick. This applies only to replacements; two equal insertions are both kept. Either user can undo the shared
 * step, for both. `waiting`: our unconfirmed steps, in order.
 */
export function withAlike(
  steps: readonly Step[],
  waiting: readonly Step[],
  client: string,
): readonly Step[] {
  let own = waiting.map(({ changes }) => changes)
  return steps.map((step) => {
    const [first] = own
    if (first === undefined) return step
    if (step.clientID === client || areAlike(step.changes, first)) {
      own = own.slice(1)
      return { ...step, clientID: client }
    }
    let over = step.changes
    own = own.map((changes) => {
      const mapped = changes.map(over)
      over = over.map(changes, true)
      return mapped
    })
    return step
  })
}

function areAlike(one: ChangeSet, other: ChangeSet): boolean {
  if (one.empty || one.length !== other.length) return false
  let isReplacement = true
  one.iterChanges((from, to, _, __, inserted) => {
    isReplacement &&= to > from && inserted.length > 0
  })
  return isReplacement && JSON.stringify(one) === JSON.stringify(other)
}
