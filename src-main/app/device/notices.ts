import { listOf, quoted, sentences, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { StatusInput } from '../api/status/status.ts'
import type { CurrentMembership } from '../membership/current-membership.ts'
import type { StoredSettings } from './stored-settings.ts'

export type NoticeName = 'caution' | 'loss' | 'upgrade' | 'keptNotes'

export interface NoticesPorts {
  readonly memberships: CurrentMembership
  readonly settings: StoredSettings
  /** The shell's warning about this machine, if any. */
  readonly caution: Text | null
}

/** Keeps the sentence readable. */
const fileNamesMax = 5

/** Notices that stay in the status until the user dismisses them. */
export class Notices {
  readonly #ports: NoticesPorts
  #interrupted: Message | null = null
  /** Not stored: after another crash, the same words report a new loss. */
  #dismissedLoss: string | null = null

  constructor(ports: NoticesPorts) {
    this.#ports = ports
  }

  /** `names`: the attachments that were being added when the last run ended. */
  reportInterrupted(names: readonly string[]): void {
    if (names.length === 0) return
    this.#interrupted = message(
      'loss.attachments',
      'Quire stopped while adding {files}. Add {count, plural, one {it} other {them}} again.',
      { files: listOf(names.map(quoted), fileNamesMax), count: names.length },
    )
  }

  visible(): Pick<StatusInput, 'caution' | 'loss' | 'upgrade'> {
    const { memberships, settings, caution } = this.#ports
    const loss = this.#loss()
    return {
      caution: settings.current.isCautionRead ? null : caution,
      loss: loss?.text === this.#dismissedLoss ? null : loss,
      upgrade: memberships.upgrade,
    }
  }

  dismiss(notice: NoticeName): void {
    const { memberships, settings } = this.#ports
    if (notice === 'caution') settings.save({ isCautionRead: true })
    else if (notice === 'upgrade') memberships.dismissUpgrade()
    else if (notice === 'keptNotes') memberships.current.keptNotes.dismiss()
    else this.#dismissedLoss = this.#loss()?.text ?? null
  }

  #loss(): Message | null {
    const { loss } = this.#ports.memberships.current.files
    return loss === null ? this.#interrupted : sentences(loss, this.#interrupted)
  }
}
