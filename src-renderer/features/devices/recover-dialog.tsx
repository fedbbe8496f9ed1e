import type { ReactNode } from 'react'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { LossPlan } from '../../../src-shared/ipc/devices.ts'
import type { MemberStatus } from '../../../src-shared/ipc/status.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { relativeTimePhrase, useNow } from '../../ui/time.ts'
import { isOffline } from './card-state.ts'
import { LineList } from './consequences.tsx'
import { DestructiveDialog } from './destructive-dialog.tsx'

interface RecoverDialogProps extends DialogProps {
  readonly title?: string
  /** Set if devices are lost. */
  readonly plan?: LossPlan
  /** Called with true as the recovery begins, and with false if it has failed. */
  readonly onRunning?: (isRunning: boolean) => void
  readonly onBack?: (() => void) | undefined
}

export function RecoverDialog({ title, plan, onRunning, onBack, onClose }: RecoverDialogProps) {
  const { call } = useBridge()
  const now = useNow()
  const away = useStatus()?.members.filter((member) => !member.removed && isOffline(member)) ?? []
  const recover = async (confirm: string): Promise<Outcome<ReactNode, string>> => {
    onRunning?.(true)
    const recovered = await attempt(call('devices/recover', { confirm }))
    if (!recovered.ok) {
      onRunning?.(false)
      return recovered
    }
    return ok(
      <>
        <p>{t('This device is now in a new group with all its notes.')}</p>
        {plan === undefined ? (
          <p>{t('The previous data is saved in {backup}.', recovered.value)}</p>
        ) : (
          <LineList lines={plan.after} />
        )}
      </>,
    )
  }
  const seen = away.map((member) => lastSeen(member, now)).sort()
  return (
    <DestructiveDialog
      title={title ?? t('Recover with this copy?')}
      doneTitle={t('Your notes are recovered')}
      confirmLabel={t('Recover')}
      busy={t('Recovering…')}
      preview="devices/recovering"
      lines={(given) => [...(plan?.lines ?? given), ...seen]}
      run={recover}
      onBack={onBack}
      onClose={onClose}
    />
  )
}

function lastSeen({ name, lastSeen }: MemberStatus, now: number): string {
  return lastSeen === null
    ? t('It isn’t known when {name} was last seen.', { name })
    : t('{name} was last seen {time}.', { name, time: relativeTimePhrase(lastSeen, now) })
}
