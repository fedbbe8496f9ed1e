import type { Entry } from '../../../src-main/consensus/raft/entry.ts'
import { type Applied, applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import type { StepFrame } from '../../../src-main/storage/history-files/frames.ts'

/** A machine that applies encoded entries, and keeps the history of their commands. */
export class Entries {
  readonly state: NotesState = newState()
  readonly frames: StepFrame[] = []
  index = 0
  onApplied: (applied: Applied, index: number) => void = () => undefined

  apply(entries: readonly Uint8Array[]): void {
    for (const data of entries) {
      const at = { index: ++this.index, term: 1 }
      const applied = applyEntry(this.state, data, at)
      for (const { command } of applied.kind === 'rename' ? applied.moved : [])
        this.frames.push({ kind: 'step', ...at, command, removed: '' })
      for (const step of applied.kind === 'bundle' ? applied.steps() : [{ ...applied, at }]) {
        this.onApplied(step, step.at.index)
        if (step.kind !== 'note' || step.result.kind !== 'applied') continue
        const { command, change } = step
        this.frames.push({ kind: 'step', ...step.at, command, removed: change?.removed ?? '' })
      }
    }
  }

  /** These entries as a log holds them after the applied ones. */
  following(entries: readonly Uint8Array[]): Entry[] {
    return entries.map((data, at) => {
      return { type: 'EntryNormal', data, index: this.index + 1 + at, term: 1 }
    })
  }
}
