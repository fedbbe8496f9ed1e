import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { StatusInput } from '../api/status/status.ts'
import type { CurrentMembership } from '../membership/current-membership.ts'
import { LossNotice } from './loss-notice.ts'
import type { StoredSettings } from './stored-settings.ts'

export type NoticeName = 'caution' | 'loss' | 'upgrade' | 'keptNotes'

export interface NoticesPorts {
  readonly memberships: CurrentMembership
  readonly settings: StoredSettings
  /** The shell's warning about this machine, if any. */
  readonly caution: Text | null
}

/** Notices that stay in the status until the user dismisses them. */
export class Notices {
  readonly #ports: NoticesPorts
  readonly loss: LossNotice

  constructor(ports: NoticesPorts) {
    this.#ports = ports
    this.loss = new LossNotice(() => ports.memberships.current.files.loss)
  }

  visible(): Pick<StatusInput, 'caution' | 'loss' | 'upgrade'> {
    const { memberships, settings, caution } = this.#ports
    return {
      caution: settings.current.isCautionRead ? null : caution,
      loss: this.loss.visible,
      upgrade: memberships.upgrade,
    }
  }

  dismiss(notice: NoticeName): void {
    const { memberships, settings } = this.#ports
    if (notice === 'caution') settings.save({ isCautionRead: true })
    else if (notice === 'upgrade') memberships.dismissUpgrade()
    else if (notice === 'keptNotes') memberships.current.keptNotes.dismiss()
    else this.loss.dismiss()
  }
}
