import { CircleCheck } from 'lucide-react'
import { useState } from 'react'
import { fieldText, readField } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import { formatJoinProgress } from '../../../src-shared/ipc/join-progress.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { useStore } from '../../ui/store.ts'
import { useScrollIntoView } from '../../ui/use-scroll-into-view.ts'
import { Explained } from '../../workspace/manual-link.tsx'
import { JoinByCode } from './add-device.tsx'
import { usePairing } from './devices-store.ts'
import { CollectionsLine } from './other-collection.tsx'
import { PairingCode, PairingEnded, PairingStall } from './pairing-code.tsx'
import { MirroredHere, Problem, SyncProgress } from './parts.tsx'

/** Why this device would show a code. Null on a member, for the place that shows only the progress and the result. */
export type JoinReason = keyof typeof invitations

const invitations = {
  new: {
    title: t('Join your other devices'),
    label: t(
      'Already use Quire on another device? Show a code here and enter it there, under Devices. Your notes then sync over your own network.',
    ),
  },
  alone: {
    title: t('Join your other devices'),
    label: t(
      'Already use Quire on another device? Show a code here and enter it there, under Devices. You can keep the notes on this device.',
    ),
  },
  removed: {
    title: t('Add this device again'),
    label: t(
      'Show a code here and enter it on one of your devices, under Devices. Your unsynced edits are kept.',
    ),
  },
  member: {
    title: t('Connect with a code'),
    label: t(
      'If you added or replaced a device while this one was away, or recovered on another device, show a code here and enter it there. This device keeps its notes.',
    ),
  },
}

/** Pairing as the new device: shows the code that the user types on a member of the group. */
export function JoinerCode({ reason }: { readonly reason: JoinReason | null }) {
  const store = usePairing()
  const current = useStore(store)
  // `HostCode` shows the pairings that this device hosts.
  const pairing = current?.isHost ? null : current
  const [problem, setProblem] = useState<string | null>(null)
  const open = async (): Promise<void> => setProblem(await store.showCode('open'))
  const isReturning = reason !== 'new' && reason !== 'alone'
  const mirror = useStatus()?.mirror
  const [isAsking, setAsking] = useState(false)
  const start = (): void => (mirror ? setAsking(true) : void open())
  // An earlier success is not shown if the device has since been removed or left alone.
  const isJoined = pairing?.state === 'joined' && reason === null
  const confirmation = useScrollIntoView<HTMLElement>(isJoined)
  if (isJoined) {
    return (
      <section className="devices-section" ref={confirmation}>
        <h3>{t('Joined')}</h3>
        <p className="success" role="status">
          <CircleCheck size={18} aria-hidden />{' '}
          {fieldText(pairing, 'detail') ?? t('This device has joined.')}
        </p>
        <CollectionsLine of={pairing} />
        <Button onClick={store.closePairing}>{t('OK')}</Button>
      </section>
    )
  }
  const isJoining = pairing?.state === 'joining'
  const isOpen = pairing?.state === 'waiting' || isJoining
  if (reason === (isJoining ? 'member' : null)) return null
  // `QueuedAdditions` says what this device waits for.
  if (pairing?.state === 'queued') return <CollectionsLine of={pairing} />
  const { title, label } = invitations[reason ?? 'alone']
  return (
    <section className="devices-section">
      <h3>{title}</h3>
      {pairing?.state === 'joining' ? <JoinProgress pairing={pairing} /> : null}
      {pairing?.state === 'waiting' ? (
        <PairingCode pairing={pairing}>
          {t('Enter this code on a device that has your notes.')}
        </PairingCode>
      ) : null}
      {isOpen ? null : (
        <>
          <p>{label}</p>
          {pairing === null || pairing.state === 'joined' ? null : (
            <PairingEnded pairing={pairing} />
          )}
          <Button variant={reason === 'new' ? 'main' : 'plain'} onClick={start}>
            {t('Show a code')}
          </Button>
          {isReturning ? <JoinByCode /> : null}
        </>
      )}
      <Problem text={problem} />
      {isAsking ? (
        <Confirm
          title={t('Write the other device’s notes to your folder?')}
          confirmLabel={t('Show a code')}
          onConfirm={() => void open()}
          onClose={() => setAsking(false)}
        >
          <MirroredHere />
        </Confirm>
      ) : null}
    </section>
  )
}

/** Progress of receiving the group's notes. The numbers change constantly, so they are not announced to screen readers. */
function JoinProgress({ pairing }: { readonly pairing: PairingState }) {
  const { call } = useBridge()
  const box = useScrollIntoView<HTMLDivElement>(true)
  const { progress } = pairing
  const awaitsHost = pairing.detailI18n?.code === 'joining.waiting'
  const message =
    progress === null ? t('Looking for your other devices…') : formatJoinProgress(progress)
  return (
    <div className="pairing-code is-joining" ref={box}>
      <p className="pairing-code-status" role="status">
        <Explained text={readField(pairing, 'detail') ?? t('Code accepted. Syncing your notes…')} />
      </p>
      <CollectionsLine of={pairing} />
      <SyncProgress
        label={t('Syncing your notes')}
        done={progress?.done}
        total={progress?.total ?? 1}
      />
      <p className="pairing-code-meta">{message}</p>
      <PairingStall />
      {awaitsHost ? (
        <Button onClick={() => void call('devices/cancel-add', null).catch(unlessLost)}>
          {t('Cancel')}
        </Button>
      ) : null}
    </div>
  )
}
