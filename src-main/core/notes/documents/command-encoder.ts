import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { encodeCommand } from '../../../logic/replicated/command-codec.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { commandLength } from '../../../storage/outbox/update.ts'

/** Turns commands into log entries; long ones in a thread. */
export class CommandEncoder {
  readonly #offload: Offload
  readonly #failed: (error: unknown) => void
  /** The entries of long commands; null while a thread encodes them. */
  readonly #encoded = new WeakMap<NoteCommand, ReturnType<typeof encodeCommand> | null>()

  constructor(offload: Offload, failed: (error: unknown) => void) {
    this.#offload = offload
    this.#failed = failed
  }

  /** False while a long command is being encoded; the first caller's `ready` is called afterwards. */
  isReady(command: NoteCommand, ready: () => void): boolean {
    if (commandLength(command) < this.#offload.lengthMin) return true
    if (this.#encoded.has(command)) return this.#encoded.get(command) !== null
    this.#encoded.set(command, null)
    this.#offload
      .run(encodeCommand, command)
      .then((entries) => {
        this.#encoded.set(command, entries)
        ready()
      })
      .catch(this.#failed)
    return false
  }

  /** In format 1. Null: the command is too long, which validation should have refused. */
  entries(command: NoteCommand): readonly Uint8Array[] | null {
    const entries = this.#encoded.get(command) ?? encodeCommand(command)
    return entries.ok ? entries.value : null
  }
}
