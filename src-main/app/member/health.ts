import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { HashesVerdict } from '../state/state-hashes.ts'
import {
  differenceTrouble,
  diskTroubles,
  isDifference,
  isLasting,
  type Trouble,
} from './trouble.ts'

type DiskRefusal = 'full' | 'read-only' | null

/** A membership's current trouble, if any. A temporary trouble never replaces a lasting one. */
export class Health {
  #trouble: Trouble | null = null
  /** Why the disk currently refuses writes to the log and to the outbox. */
  readonly #refusing: Record<'log' | 'outbox', DiskRefusal> = { log: null, outbox: null }

  get trouble(): Trouble | null {
    return this.#trouble
  }

  setTrouble(trouble: Trouble): void {
    this.#trouble = trouble
  }

  /** The outbox may have space where the log, which needs more, has none. */
  blocked(writer: 'log' | 'outbox', why: DiskRefusal): void {
    this.#refusing[writer] = why
    if (isLasting(this.#trouble)) return
    const worst = this.#refusing.log ?? this.#refusing.outbox
    this.#trouble = worst === null ? null : diskTroubles[worst]
  }

  /** Takes the result of a state comparison. False: the trouble is unchanged. */
  judged(
    verdict: Exclude<HashesVerdict, { kind: 'alone' }>,
    nameOf: (id: DeviceId) => string,
  ): boolean {
    const isOver = verdict.kind === 'agreed' || verdict.kind === 'confirmed'
    const differs = isDifference(this.#trouble)
    if (!differs && (isOver || isLasting(this.#trouble))) return false
    this.#trouble = isOver ? null : differenceTrouble(verdict, nameOf)
    return true
  }
}
