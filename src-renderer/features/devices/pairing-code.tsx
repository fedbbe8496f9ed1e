import type { ReactNode } from 'react'
import { fieldText, readField } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import { needsAdministrator } from '../../../src-shared/ipc/firewall.ts'
import { Button } from '../../ui/button.tsx'
import { focusWhenShown } from '../../ui/keep-focus.ts'
import { richText } from '../../ui/rich-text.tsx'
import { useStore } from '../../ui/store.ts'
import { useSeconds } from '../../ui/time.ts'
import { useScrollIntoView } from '../../ui/use-scroll-into-view.ts'
import { Explained, ManualLink } from '../../workspace/manual-link.tsx'
import { usePairing } from './devices-store.ts'
import { CollectionsLine } from './other-collection.tsx'
import { Problem } from './parts.tsx'

interface PairingCodeProps {
  readonly pairing: PairingState
  /** Tells the user where to type the code. */
  readonly children: ReactNode
}

/** Addresses shown besides the best one; more would confuse the user. */
const otherAddressesMax = 2

/** Shows the pairing code, and this device's addresses in case discovery fails. */
export function PairingCode({ pairing, children }: PairingCodeProps) {
  const store = usePairing()
  const box = useScrollIntoView<HTMLDivElement>(pairing.detail)
  const others = pairing.otherAddresses?.slice(0, otherAddressesMax) ?? []
  return (
    <div className="pairing-code" ref={box}>
      <CodeDigits code={pairing.code ?? ''} />
      <p role="status">{children}</p>
      <CollectionsLine of={pairing} />
      {pairing.detail === null ? null : (
        <p className="pairing-code-detail" role="status">
          <Explained text={readField(pairing, 'detail')} />
        </p>
      )}
      <p className="pairing-code-meta">
        {pairing.expiresAt === null ? null : (
          <span>
            <TimeLeft expiresAt={pairing.expiresAt} /> ·{' '}
          </span>
        )}
        {pairing.address === null ? null : (
          <span>{t('Address: {address}', { address: pairing.address })}</span>
        )}
        {others.map((address) => (
          <span key={address}> · {address}</span>
        ))}
      </p>
      {pairing.opening === undefined ? null : (
        <p className="pairing-code-firewall">
          {needsAdministrator(pairing.opening)
            ? richText(
                'If a firewall blocks the other device, run this in Command Prompt as administrator: {command}',
                { command: <code>{pairing.opening}</code> },
              )
            : richText('If a firewall blocks the other device, allow it with: {command}', {
                command: <code>{pairing.opening}</code>,
              })}{' '}
          <ManualLink section="firewall" />
        </p>
      )}
      <Button variant="quiet" onClick={store.closePairing}>
        {t('Hide code')}
      </Button>
    </div>
  )
}

export function CodeDigits({ code }: { readonly code: string }) {
  return (
    <p className="pairing-code-digits" tabIndex={-1} ref={focusWhenShown}>
      <span aria-hidden="true">{groupDigits(code)}</span>
      <span className="visually-hidden">
        {t('Code: {digits}', { digits: [...code].join(' ') })}
      </span>
    </p>
  )
}

export function TimeLeft({ expiresAt }: { readonly expiresAt: string }) {
  const left = Math.max(0, Math.floor((Date.parse(expiresAt) - useSeconds()) / 1000))
  return t('{time} left', { time: minutes(left) })
}

const endings: Partial<Record<PairingState['state'], string>> = {
  burnt: t('A wrong code was entered three times. Show a new one.'),
  expired: t('The code has expired. Show a new one.'),
  failed: t('Couldn’t join. Show a new code to try again.'),
}

/** Why the last code is no longer shown. Of the general reasons, only expiry applies to a host. */
export function PairingEnded({ pairing }: { readonly pairing: PairingState }) {
  const { isHost, state } = pairing
  const message =
    readField(pairing, 'detail') ?? (isHost && state !== 'expired' ? undefined : endings[state])
  return message === undefined ? null : (
    <p className="pairing-last" role="status">
      <Explained text={message} /> {fieldText(pairing, 'collections')}
    </p>
  )
}

/** Why a pairing makes no progress, whichever device shows the code. */
export function PairingStall() {
  const pairing = useStore(usePairing())
  return <Problem text={(pairing && readField(pairing, 'stall')) ?? null} />
}

/** "123 456", or "123 456 7890". */
function groupDigits(code: string): string {
  return [code.slice(0, 3), code.slice(3, 6), code.slice(6)].join(' ').trim()
}

function minutes(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
