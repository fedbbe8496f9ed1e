/** The window's own code for renaming notebooks and tags and for Undo, on a simulated device. */
import { operations } from '../../../src-main/entry/operations/operations.ts'
import { runCall } from '../../../src-main/entry/operations/run-call.ts'
import { createRename } from '../../../src-renderer/notes/name-changes.ts'
import { createNotesStore } from '../../../src-renderer/notes/notes-store.ts'
import { createNotices, undoAction } from '../../../src-renderer/ui/announce.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import { run } from '../../app/support/operations.ts'
import type { Computer } from '../clashes/computer.ts'

const calls = new Map(operations.map(({ call }) => [call?.name, call]))

export class Window {
  readonly #computer: Computer
  readonly #notices = createNotices()
  readonly #rename: (change: NameChange) => Promise<void>
  #byId = new Map()
  /** Hears of each rename of a notebook or a tag, also of one that Undo makes. */
  onRename: (change: NameChange) => void

  constructor(computer: Computer) {
    this.#computer = computer
    const bridge = {
      call: (name: string, input: unknown) =>
        runCall(calls.get(name), computer.device, input, 'test'),
      subscribe: () => undefined,
      connection: createStore({ kind: 'connecting' }),
    }
    const store = { ...createNotesStore(bridge), get: () => ({ byId: this.#byId }) }
    this.#rename = createRename({
      store,
      browse: { get: () => ({ filter: { kind: 'all' } }), show: () => undefined },
      notices: this.#notices,
      empty: createStore([]),
      follow: () => () => undefined,
      renameAll: (change, ...rest) => {
        this.onRename(change)
        return store.renameAll(change, ...rest)
      },
    })
  }

  get canUndo(): boolean {
    return this.#notices.nextUndo() !== 0
  }

  /** Resolves to the message. */
  rename(change: NameChange): Promise<string> {
    return this.#act(() => this.#rename(change))
  }

  undo(): Promise<string> {
    return this.#act(() => this.#notices.undo())
  }

  /** Offers Undo for a step that was made by a call. */
  offerUndo(text: string, call: string, input: unknown): void {
    const undo = async () => (await run(this.#computer.device, call, input)).error?.message ?? null
    this.#notices.notify(text, undoAction(undo))
  }

  async #act(action: () => Promise<void>): Promise<string> {
    const notes = await this.#computer.call('notes/list', { dataNotes: true })
    this.#byId = new Map(notes.map((note) => [note.id, note]))
    await this.#computer.done('an action of the window', action())
    return this.#notices.get()?.text ?? ''
  }
}
