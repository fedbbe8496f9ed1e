/** Sends a typed title, and keeps it until the device has confirmed it. */
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { CallError } from '../../../src-shared/ipc/contract.ts'
import type { Renamed } from '../../../src-shared/ipc/links.ts'
import { LostConnection } from '../../bridge.ts'
import type { Store } from '../../ui/store.ts'
import type { SessionPorts } from './session-ports.ts'

interface TitledNote {
  isOver(): boolean
  ensureNote(): Promise<NoteId>
  changed(): void
}

export class PendingTitle {
  readonly #title: Store<string | null>
  readonly #ports: Pick<SessionPorts, 'call'>
  readonly #note: TitledNote

  constructor(title: Store<string | null>, ports: Pick<SessionPorts, 'call'>, note: TitledNote) {
    this.#title = title
    this.#ports = ports
    this.#note = note
  }

  async rename(title: string, done?: (renamed: Renamed) => void): Promise<CallError | null> {
    this.#set(title)
    const error = await this.send(done)
    if (error !== null) this.#set(null)
    return error
  }

  async send(done?: (renamed: Renamed) => void): Promise<CallError | null> {
    const title = this.#title.get()
    if (title === null || this.#note.isOver()) return null
    try {
      const id = await this.#note.ensureNote()
      const response = await this.#ports.call('links/rename', { id, name: title || null })
      if (!response.ok) return response.error
      if (this.#title.get() === title) this.#set(null)
      done?.(response.value)
    } catch (error) {
      if (!(error instanceof LostConnection)) throw error // the next connection sends it again
    }
    return null
  }

  #set(title: string | null): void {
    this.#title.set(title)
    this.#note.changed()
  }
}
