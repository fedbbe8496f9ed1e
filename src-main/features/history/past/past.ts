/** Going back in time on one membership. What it has read stays in memory only while it is in use. */
import type { DataNotesOption } from '../../../../src-shared/base/data-kind.ts'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { Burst } from '../../../../src-shared/ipc/past.ts'
import { firstOfPast, type ListPast, listPast, searchPast } from './listing.ts'
import type { PlacedRename } from './moments.ts'
import { PastNotes, type PastPorts } from './past-notes.ts'
import { Restorer, type RestorerPorts } from './restorer.ts'
import type { When } from './timelines.ts'

/** In ms. */
export const pastIdleMs = 30 * 60_000

export type Ports = PastPorts & Omit<RestorerPorts, 'past'>

export class Past {
  readonly restorer: Restorer
  readonly #ports: Ports
  #notes: PastNotes | null = null
  #cancel: () => void = () => undefined

  constructor(ports: Ports) {
    this.#ports = ports
    this.restorer = new Restorer({ ...ports, past: () => this.#use() })
  }

  at(when: When) {
    return this.#use().at(when)
  }

  bursts(unlogged: readonly PlacedRename[]): Promise<readonly Burst[]> {
    return this.#use().timelines.bursts(unlogged)
  }

  list(when: When, request: ListPast) {
    return listPast(this.#use(), when, request)
  }

  first(when: When, option: DataNotesOption) {
    return firstOfPast(this.#use(), when, option)
  }

  search(when: When, query: string, option: DataNotesOption = {}) {
    return searchPast(this.#use(), when, query, option)
  }

  read(when: When, id: NoteId) {
    return this.#use().read(when, id)
  }

  close(): void {
    this.#cancel()
    this.#notes = null
  }

  #use(): PastNotes {
    const { clock, isClosed } = this.#ports
    this.#cancel()
    if (!isClosed()) this.#cancel = clock.after(pastIdleMs, () => this.close())
    this.#notes ??= new PastNotes(this.#ports)
    return this.#notes
  }
}
