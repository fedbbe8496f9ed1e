import { firstWhere } from '../../../../src-shared/basics/collections.ts'
import { type Age, byAge } from '../../../../src-shared/notes/list-order.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'

/** Orders the notes for paging, newest first. It sorts once for each applied index, so that further pages need no sort. */
export class AgeOrder {
  #sorted: { state: NotesState; index: number; ages: readonly Age[] } | null = null;

  /**
   * The notes that follow `cursor` in the state at `index`, in order. `edited` are the notes with pending edits, which take the
   * place of their applied ones.
   */
  *after(
    cursor: Age | null,
    state: NotesState,
    index: number,
    edited: readonly Age[],
  ): Iterable<Age> {
    const follows = (age: Age) => cursor === null || byAge(cursor, age) < 0
    const ages = this.#agesOf(state, index)
    const pending = new Set(edited.map(({ id }) => id))
    const waiting = edited.filter(follows).sort((a, b) => byAge(b, a))
    for (let at = firstWhere(ages, follows); at < ages.length; at++) {
      const age = ages[at] as Age
      while (waiting.length > 0 && byAge(waiting.at(-1) as Age, age) < 0) yield waiting.pop() as Age
      if (!pending.has(age.id)) yield age
    }
    yield* waiting.reverse()
  }

  #agesOf(state: NotesState, index: number): readonly Age[] {
    if (this.#sorted?.state !== state || this.#sorted.index !== index) {
      const ages = Array.from(state.notes.values(), ({ id, updatedAt }) => ({ id, updatedAt }))
      this.#sorted = { state, index, ages: ages.sort(byAge) }
    }
    return this.#sorted.ages
  }
}
