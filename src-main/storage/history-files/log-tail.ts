import { assert } from '../../../src-shared/basics/assert.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { AppliedNote } from '../../logic/replicated/apply.ts'
import { applyEntry } from '../../logic/replicated/apply-entry.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import { encodeFrames, type HistoryMark, type StepFrame } from './frames.ts'
import type { HistoryFiles } from './history-files.ts'
import { repairFile } from './repair.ts'
import { following, type WaitingStep } from './waiting-steps.ts'
import { beginning } from './walk.ts'

interface LogEntry extends LogPosition {
  readonly type: string
  readonly data: Uint8Array | null
}

/** The history of commands that are applied to a copy of the state, as when a new group is founded on the end of a log. */
export class LogTail {
  readonly #marks = new Map<NoteId, HistoryMark>()
  readonly #changed = new Map<NoteId, { steps: WaitingStep[]; note: Note }>()
  readonly #purged = new Set<NoteId>()

  /** The notes before the first command. */
  constructor(notes: Iterable<HistoryMark & { readonly id: NoteId }>) {
    for (const { id, rev, index, chain } of notes) this.#marks.set(id, { rev, index, chain })
  }

  /** Skips a configuration change. Returns false at an entry from a newer version, because later entries may depend on it. */
  apply(state: NotesState, { type, data, index, term }: LogEntry): boolean {
    if (type !== 'EntryNormal') return true
    const applied = applyEntry(state, data, { index, term })
    assert(applied.kind !== 'evicted', 'all texts were loaded')
    if (applied.kind === 'newer') return false
    if (applied.kind === 'note') this.add(applied, { index, term })
    for (const step of applied.kind === 'bundle' ? applied.steps() : []) this.add(step, step.at)
    for (const { command, note } of applied.kind === 'rename' ? applied.moved : []) {
      const result = { kind: 'applied', rev: note.rev, index } as const
      this.add({ command, note, result, change: null }, { index, term })
    }
    return true
  }

  add(
    applied: AppliedNote & { readonly command: NoteCommand },
    { index, term }: LogPosition,
  ): void {
    const { command, result, note, change } = applied
    const id = command.noteId
    if (result.kind !== 'applied') return
    if (note === null) {
      this.#changed.delete(id)
      this.#purged.add(id)
      return
    }
    const before = this.#marks.get(id) ?? beginning
    if (before.chain === note.chain) return
    const after = { rev: note.rev, index, chain: note.chain }
    const step: StepFrame = { kind: 'step', index, term, command, removed: change?.removed ?? '' }
    const steps = this.#changed.get(id)?.steps ?? []
    steps.push({ before, step, after })
    this.#marks.set(id, after)
    this.#changed.set(id, { steps, note })
  }

  steps(id: NoteId): readonly StepFrame[] {
    return this.waitingSteps(id).map(({ step }) => step)
  }

  waitingSteps(id: NoteId): readonly WaitingStep[] {
    return this.#changed.get(id)?.steps ?? []
  }

  /** The caller syncs the files. */
  async appendTo(files: HistoryFiles): Promise<void> {
    for (const id of this.#purged) await files.remove(id)
    for (const [id, { steps, note }] of this.#changed) {
      await repairFile(files, id, { goal: steps.at(-1)?.after ?? note, steps })
      const state = await files.state(id)
      const { frames, walk } = following(state.walk, steps, note)
      await files.append(id, state, { bytes: encodeFrames(frames), walk })
    }
  }
}
