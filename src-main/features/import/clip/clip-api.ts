import { message } from '../../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import type { ClipPorts, Clipped, ClipRequest } from './clip.ts'

/** Each holds its page and its pictures in memory. */
export const clipsAtOnceMax = 8

/** The clips that are under way on a device. */
export class ClipApi {
  readonly #ports: ClipPorts
  readonly #running = new Map<AbortController, WindowId>()

  constructor(ports: ClipPorts) {
    this.#ports = ports
  }

  /** Call only at the user's request. `by`: the window, or a name for one request, by which it can be canceled. */
  async clip(request: ClipRequest, wait: Wait, by: WindowId): Result<Clipped> {
    if (this.#running.size >= clipsAtOnceMax)
      return failWith(
        'not-now',
        message('clip.busy', 'Too many pages are being clipped. Try again in a moment.'),
      )
    const canceler = new AbortController()
    this.#running.set(canceler, by)
    try {
      const { clip } = await import('./clip.ts')
      return await clip(this.#ports, request, wait, canceler.signal)
    } finally {
      this.#running.delete(canceler)
    }
  }

  cancel(by: WindowId): void {
    for (const [canceler, owner] of this.#running) if (owner === by) canceler.abort()
  }

  cancelAll(): void {
    for (const canceler of this.#running.keys()) canceler.abort()
  }
}
