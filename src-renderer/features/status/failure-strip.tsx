import { CircleAlert, Info, KeyRound } from 'lucide-react'
import { readField, translateText } from '../../../src-shared/i18n/fields.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { keptNotesMessage } from '../../../src-shared/ipc/kept-notes.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { type Shell, unlessLost, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { type Readable, useSelected, useStore } from '../../ui/store.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'
import './failure-strip.css'

interface FailureStripProps {
  /** Edits in this window that the main process has not taken. */
  readonly unsent: Readable<number>
  /** The name of another device for which this tab still stores unsent edits. */
  readonly otherDevice: Readable<string | null>
}

/**
 * Shows the current problem and what to do about it. The strip overlays the bottom of the window, so the layout does not shift,
 * and it is not modal, so the user can keep writing. A caution is shown only when there is no problem.
 */
export function FailureStrip({ unsent, otherDevice }: FailureStripProps) {
  const bridge = useBridge()
  const status = useStatus()
  const connection = useStore(bridge.connection)
  const isLost = connection.kind === 'lost'
  // The count changes twice with every key, and matters only without a connection.
  const hasUnsent = useSelected(unsent, (count) => isLost && count > 0)
  const otherName = useStore(otherDevice)
  const loss = status && readField(status, 'loss')
  const keptNotes = keptNotesMessage(status?.keptNotes ?? [])
  const ofDevice = isLost
    ? null
    : ((status && readField(status, 'trouble')) ??
      loss ??
      keptNotes ??
      (status && readField(status.diagnostics.store, 'failure')) ??
      null)
  const ofWindow = isLost
    ? disconnectedMessage(hasUnsent, bridge.shell)
    : otherName === null
      ? null
      : otherDeviceMessage(otherName)
  const message = ofDevice === null ? ofWindow : translateText(ofDevice)
  const staysUntilRead = ofDevice !== null && (ofDevice === loss || ofDevice === keptNotes)
  const advice = message === null && status !== null ? adviceOf(status) : null
  /** The notice was read, and is not shown again on this device. */
  const dismiss = (notice: 'caution' | 'loss' | 'upgrade' | 'keptNotes'): void =>
    void bridge.call('status/dismiss', notice).catch(unlessLost)
  return (
    <div className="banner-area" role="status" aria-live="polite">
      {advice === null ? null : (
        <div className="banner is-advice takes-room">
          <advice.Icon size={17} aria-hidden />
          <p>{translateText(advice.text)}</p>
          <ManualLink section={remedyOf(advice.text)} />
          <Button onClick={() => dismiss(advice.kind)}>{t('OK')}</Button>
        </div>
      )}
      {message === null ? null : (
        <div className={staysUntilRead ? 'banner takes-room' : 'banner'}>
          <CircleAlert size={17} aria-hidden />
          <p>{message}</p>
          <ManualLink section={remedyOf(ofDevice)} />
          {isLost ? <Button onClick={() => bridge.retryNow()}>{t('Try again')}</Button> : null}
          {staysUntilRead ? (
            <Button onClick={() => dismiss(ofDevice === loss ? 'loss' : 'keptNotes')}>
              {t('OK')}
            </Button>
          ) : null}
        </div>
      )}
    </div>
  )
}

function adviceOf(status: Status) {
  const upgrade = readField(status, 'upgrade')
  if (upgrade) return { kind: 'upgrade', text: upgrade, Icon: Info } as const
  const caution = readField(status, 'caution')
  return caution ? ({ kind: 'caution', text: caution, Icon: KeyRound } as const) : null
}

function otherDeviceMessage(device: string): string {
  return t(
    'This tab has unsaved edits for {device}. Keep it open; they will be saved when that device is back at this address.',
    { device: device || t('another device') },
  )
}

function disconnectedMessage(hasUnsent: boolean, shell: Shell): string {
  // On a phone, “connection” would be taken for the one to the computer.
  if (shell === 'phone')
    return t('Quire isn’t responding. What you type is saved as soon as it does.')
  return !hasUnsent
    ? t('Lost connection to Quire. All your edits were saved.')
    : t(
        'Lost connection to Quire. Keep this window open; your latest edits will be saved when it reconnects.',
      )
}
