/** The notes that hold a link with a key. One note may have half a million keys, so none is copied without need. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { linkKeys } from '../../../src-shared/links/name-table.ts'

export class Linkers {
  /** Most keys have one note, which then stands without an array. */
  readonly #byKey = new Map<string, NoteId | NoteId[]>()

  get isEmpty(): boolean {
    return this.#byKey.size === 0
  }

  has(key: string): boolean {
    return this.#byKey.has(key)
  }

  ofAny(keys: Iterable<string>): ReadonlySet<NoteId> {
    return new Set([...keys].flatMap((key) => this.#byKey.get(key) ?? []))
  }

  /** `before` and `after` are the note's packed links. */
  update(id: NoteId, before: readonly string[], after: readonly string[]): void {
    const oldKeys = new Set(keysIn(before))
    const newKeys = new Set(keysIn(after))
    for (const key of oldKeys) if (!newKeys.has(key)) this.#remove(key, id)
    for (const key of newKeys) if (!oldKeys.has(key)) this.#add(key, id)
  }

  #add(key: string, id: NoteId): void {
    const held = this.#byKey.get(key)
    if (held === undefined) this.#byKey.set(key, id)
    else if (typeof held === 'string') this.#byKey.set(key, [held, id])
    else held.push(id)
  }

  #remove(key: string, id: NoteId): void {
    const held = this.#byKey.get(key)
    if (Array.isArray(held) && held.includes(id)) held.splice(held.indexOf(id), 1)
    if (held === id || held?.length === 0) this.#byKey.delete(key)
  }
}

function* keysIn(links: readonly string[]): Generator<string> {
  for (const packed of links) yield* linkKeys(packed.slice(1))
}
