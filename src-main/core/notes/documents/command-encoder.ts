import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { encodeCommand, withPrecondition } from '../../../logic/replicated/command-codec.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { commandLength } from '../../../storage/outbox/update.ts'

/** Encodes commands as log entries for the proposer. A long command is encoded in a thread, so that typing is not held up. */
export class CommandEncoder {
  readonly #offload: Offload
  readonly #failed: (error: unknown) => void
  /** The entries of long commands; null while a thread encodes them. */
  readonly #encoded = new WeakMap<NoteCommand, ReturnType<typeof encodeCommand> | null>()

  constructor(offload: Offload, failed: (error: unknown) => void) {
    this.#offload = offload
    this.#failed = failed
  }

  /** Starts encoding a long command, and returns false until that is done. The first caller's `ready` is called then. */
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

  /** Null: the command is too long, which validation should have rejected. */
  entries(command: NoteCommand): readonly Uint8Array[] | null {
    const entries = this.#encoded.get(command) ?? encodeCommand(command)
    return entries.ok ? entries.value.map((entry) => withPrecondition(command, entry)) : null
  }
}
