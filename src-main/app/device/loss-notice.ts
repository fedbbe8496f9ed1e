import { listOf, quoteName, sentences } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'

/** Keeps the sentence readable. */
const fileNamesMax = 5

/** Tells of the edits and attachments that the last run lost, until the user dismisses it. */
export class LossNotice {
  readonly #lostEdits: () => Message | null
  #interrupted: Message | null = null
  /** Not stored: after another crash, the same words report a new loss. */
  #dismissed: string | null = null

  constructor(lostEdits: () => Message | null) {
    this.#lostEdits = lostEdits
  }

  /** `names`: the attachments that were being added when the last run ended. */
  reportInterrupted(names: readonly string[]): void {
    if (names.length === 0) return
    this.#interrupted = message(
      'loss.attachments',
      'Quire stopped while adding {files}. Add {count, plural, one {it} other {them}} again.',
      { files: listOf(names.map(quoteName), fileNamesMax), count: names.length },
    )
  }

  get visible(): Message | null {
    const loss = this.#loss()
    return loss?.text === this.#dismissed ? null : loss
  }

  dismiss(): void {
    this.#dismissed = this.#loss()?.text ?? null
  }

  #loss(): Message | null {
    const edits = this.#lostEdits()
    return edits === null ? this.#interrupted : sentences(edits, this.#interrupted)
  }
}
