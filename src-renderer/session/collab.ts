/**
 * Tracks the editor's unconfirmed steps and rebases them over remote ones. It has the interface of `@codemirror/collab`, which
 * offers no way to take an equal replacement out of an unconfirmed step.
 */
import {
  Annotation,
  type ChangeSet,
  type EditorState,
  type Extension,
  StateField,
  Transaction,
} from '@codemirror/state'
import { mapOnce } from './equal-steps.ts'

interface Step {
  readonly author: string
  readonly changes: ChangeSet
}

interface Synced {
  readonly author: string
  /** The number of steps received. */
  readonly version: number
  readonly unconfirmed: readonly Step[]
}

const received = Annotation.define<Synced>()

const synced = StateField.define<Synced>({
  create: () => ({ author: '', version: 0, unconfirmed: [] }),
  update: (before, transaction) => {
    const after = transaction.annotation(received)
    if (after !== undefined) return after
    if (!transaction.docChanged) return before
    const step = { author: before.author, changes: transaction.changes }
    return { ...before, unconfirmed: [...before.unconfirmed, step] }
  },
})

export function collab(author: string): Extension {
  return synced.init(() => ({ author, version: 0, unconfirmed: [] }))
}

export function sendableUpdates(state: EditorState): readonly Step[] {
  return state.field(synced).unconfirmed
}

export function getSyncedVersion(state: EditorState): number {
  return state.field(synced).version
}

/** A step with our author id confirms the oldest unconfirmed step. Any other step changes the text. */
export function receiveUpdates(state: EditorState, steps: readonly Step[]): Transaction {
  let { author, version, unconfirmed } = state.field(synced)
  let changes = state.changes()
  for (const step of steps) {
    if (step.author === author && unconfirmed.length > 0) {
      unconfirmed = unconfirmed.slice(1)
      continue
    }
    let over = step.changes
    unconfirmed = unconfirmed.flatMap((waiting) => {
      const { local, remote } = mapOnce(waiting.changes, over)
      over = remote
      return local.empty ? [] : [{ author, changes: local }]
    })
    changes = changes.compose(over)
  }
  const after = received.of({ author, version: version + steps.length, unconfirmed })
  if (changes.empty) return state.update({ annotations: after })
  const annotations = [after, Transaction.addToHistory.of(false), Transaction.remote.of(true)]
  return state.update({ changes, annotations, filter: false })
}
