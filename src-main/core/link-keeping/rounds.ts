/** One round: find the links that may have been redirected since the last one, pin those without a pin, and repair. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Baseline } from './baseline.ts'
import { Inference } from './inference.ts'
import type { Memory } from './memory.ts'
import { hasPins } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import type { Repairs } from './repairs.ts'
import { findSuspects } from './suspects.ts'

/** A start checks the pins of the notes that this many of the last entries have changed, since the run before it may not have got to them. */
export const recheckedEntries = 200

export class Rounds {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #repairs: Repairs
  /** The notes whose pins are still to be compared with their links. */
  readonly #due = new Set<NoteId>()

  constructor(ports: KeepingPorts, memory: Memory, repairs: Repairs) {
    this.#ports = ports
    this.#memory = memory
    this.#repairs = repairs
  }

  /** Call at the start. */
  recheck(): void {
    const { index, state } = this.#ports.machine
    for (const note of state.notes.values())
      if (note.index > index - recheckedEntries && hasPins(note.fields)) this.#due.add(note.id)
  }

  /** The names must be current. `typing`: a note whose names are still being typed. Resolves to true if another round has to follow, even if nothing changes. */
  async run(typing: NoteId | null): Promise<boolean> {
    const ports = this.#ports
    const memory = this.#memory
    const earlier = [...memory.baselines]
    const hasClashed = memory.hasOwnChanges
    memory.begin()
    if (typing !== null) memory.remember(typing, earlier[0]?.view.notes.get(typing))
    memory.resolveAwaited()
    for (const baseline of earlier) await this.#infer(baseline)
    memory.baselines.splice(0, earlier.length)
    // Entries that are not applied yet may have repaired a note, or moved it to Trash. Only a clash that was made here does not wait for them.
    const mayWrite = ports.writeBlocker() === null && (hasClashed || !ports.isBehind())
    const slice = ports.slices()
    for (const id of mayWrite ? this.#due : []) {
      await ports.index.waitForNames()
      if (ports.isClosed()) return false
      if (await this.#repairs.check(id)) this.#due.delete(id)
      await slice()
    }
    await memory.save()
    return this.#due.size > 0
  }

  async #infer(baseline: Baseline): Promise<void> {
    const ports = this.#ports
    const memory = this.#memory
    const { view, groupView, arrived } = baseline
    const isPinned = (id: NoteId) =>
      memory.unwrittenPins.has(id) || hasPins(ports.notes.note(id)?.fields ?? {})
    const suspects = await findSuspects(ports, view)
    const forAuthors = groupView && (await findSuspects(ports, groupView))
    for (const id of arrived.keys()) if (isPinned(id) || forAuthors?.has(id)) suspects.add(id)
    const slice = ports.slices()
    for (const id of suspects) {
      const isNew = view.notes.get(id) === null && !(arrived.has(id) && groupView)
      if (!isNew) await new Inference(ports, baseline, id).addPins(memory)
      if (isPinned(id)) this.#due.add(id)
      await slice()
    }
    for (const id of memory.unwrittenPins.keys()) this.#due.add(id)
    // A reported link may have followed another note to a name that its target never had.
    for (const [id, targets] of memory.reported)
      if (targets.some((target) => view.notes.has(target))) this.#due.add(id)
  }
}
