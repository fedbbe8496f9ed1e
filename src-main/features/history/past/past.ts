/**
 * The entry point of "Go back in time", which lists, searches, reads and restores all notes as they were at a past moment. The history
 * that it reads is cached, and dropped when it has not been used for a while.
 */

import type { DataNotesOption } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Burst } from '../../../../src-shared/ipc/past.ts'
import { firstOfPast, type ListPast, listPast, searchPast } from './listing.ts'
import type { PlacedRename } from './moments.ts'
import { PastNotes, type PastPorts } from './past-notes.ts'
import { Restorer, type RestorerPorts } from './restorer.ts'
import type { When } from './timelines.ts'

/** The cache is dropped after this time without a request. */
export const pastIdleMs = 30 * 60_000

export type Ports = PastPorts & Omit<RestorerPorts, 'past'>

export class Past {
  readonly restorer: Restorer
  readonly #ports: Ports
  #notes: PastNotes | null = null
  #cancelIdleTimer: () => void = () => undefined

  constructor(ports: Ports) {
    this.#ports = ports
    this.restorer = new Restorer({ ...ports, past: () => this.#use() })
  }

  at(when: When) {
    return this.#use().at(when)
  }

  /** The recent runs of changes. `unlogged` are the renames that have no entry in the log. */
  bursts(unlogged: readonly PlacedRename[]): Promise<readonly Burst[]> {
    return this.#use().timelines.bursts(unlogged)
  }

  /** The time of the oldest pending edit, or null. Such edits have no position in the log, so no moment shows them. */
  pendingSince(): string | null {
    let since: string | null = null
    for (const { pending } of this.#ports.documents.withPending()) {
      const sealed = pending.carried?.parcels.map(({ command }) => command) ?? []
      for (const { at } of [...sealed, ...pending.commands])
        if (since === null || at < since) since = at
    }
    return since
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

  /** Drops the cache. The next request builds it again, and restorations can still be undone. */
  close(): void {
    this.#cancelIdleTimer()
    this.#notes = null
  }

  /** Returns the cache, and restarts its idle timer. */
  #use(): PastNotes {
    const { clock, isClosed } = this.#ports
    this.#cancelIdleTimer()
    if (!isClosed()) this.#cancelIdleTimer = clock.after(pastIdleMs, () => this.close())
    this.#notes ??= new PastNotes(this.#ports)
    return this.#notes
  }
}
