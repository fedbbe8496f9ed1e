/** The result of the pairing that a typed code has started, and canceling it [E48]. */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { CollectionsText } from '../../../src-shared/ipc/devices.ts'
import type { ApiError } from '../../core/requests/errors.ts'

export interface Added extends CollectionsText {
  readonly deviceId: DeviceId
  /** The addition waits for a majority. */
  readonly queued?: true
  /** Both were members already, and nobody was added [E35]. */
  readonly reconnected?: true
}

export type AddResult = Outcome<Added, ApiError>

export const canceled = userError(
  'not-now',
  message('pairing.canceled', 'The pairing was canceled. No device was added.'),
)

/** One use of a code. Whoever cancels it gets an answer at once, while the pairing is undone, or finishes, in the background. */
export class Attempt {
  readonly #answer = Promise.withResolvers<AddResult>()
  #state: 'open' | 'canceled' | 'final' = 'open'
  #stop: () => void = () => undefined
  #added: Added | null = null

  /** Without a signal, it cannot be canceled. */
  constructor(signal?: AbortSignal) {
    if (signal?.aborted) this.#cancel()
    else signal?.addEventListener('abort', () => this.#cancel(), { once: true })
  }

  get isCanceled(): boolean {
    return this.#state === 'canceled'
  }

  /** The result of `work`, unless a cancellation is answered first. */
  race(work: Promise<AddResult>): Promise<AddResult> {
    return Promise.race([this.#answer.promise, work])
  }

  /** Sets how a cancellation interrupts the present step. */
  onCancel(stop: () => void): void {
    this.#stop = stop
  }

  /**
   * Call right before the step that cannot be undone; false if it must not be taken. From here on a cancellation is answered with
   * `added`, or with the pairing's own result if that is null.
   */
  finalize(added: Added | null): boolean {
    if (this.isCanceled) return false
    this.#state = 'final'
    this.#added = added
    return true
  }

  #cancel(): void {
    if (this.#state === 'open') {
      this.#state = 'canceled'
      this.#stop()
      this.#answer.resolve(fail(canceled))
    } else if (this.#added !== null) this.#answer.resolve(ok(this.#added))
  }
}

/** Lets each window cancel what it has started. */
export class WindowAttempts {
  readonly #controllers = new Map<WindowId, AbortController>()

  signalOf(window: WindowId): AbortSignal {
    const controller = this.#controllers.get(window) ?? new AbortController()
    this.#controllers.set(window, controller)
    return controller.signal
  }

  cancel(window: WindowId): void {
    this.#controllers.get(window)?.abort()
    this.#controllers.delete(window)
  }
}
