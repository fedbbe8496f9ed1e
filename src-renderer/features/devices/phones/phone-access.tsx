import { useState } from 'react'
import { readField } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { Button } from '../../../ui/button.tsx'
import { defer } from '../../../ui/deferred.tsx'
import { useDialogs } from '../../../ui/dialogs.tsx'
import { Problem } from '../parts.tsx'
import { turnPhonesOn, usePhonePort, usePhones } from './use-phones.ts'

/** The listener for this device's phones. Nothing until phones were first turned on. */
export function PhoneAccess() {
  const bridge = useBridge()
  const dialogs = useDialogs()
  const state = usePhones()
  const stored = usePhonePort()
  const [failure, setFailure] = useState<string | null>(null)
  const phones = state?.phones ?? []
  const problem = state && readField(state, 'problem')
  const isOn = state !== null && (state.listener !== null || problem !== null)
  const turnOff = async () => setFailure(await errorMessageOf(bridge.call('phones/off', null)))
  const turnOn = async () => setFailure(await turnPhonesOn(bridge))
  const changePort = (): void => {
    setFailure(null)
    dialogs.open(defer(async () => (await import('./port-dialog.tsx')).PortDialog))
  }
  const isPaused = !isOn && phones.length > 0
  if (stored === null) return null
  return (
    <section className="devices-section">
      <h3>{t('Phone access')}</h3>
      <p>{t('A phone keeps all notes for offline use, and syncs through this device.')}</p>
      {/* While it is on, `PhoneCards` shows its problem. */}
      <Problem text={isOn ? null : failure} />
      <div className="phones-actions">
        {isOn || isPaused ? (
          <Button onClick={isOn ? turnOff : turnOn}>
            {isOn ? t('Turn off phone access') : t('Turn on phone access')}
          </Button>
        ) : null}
        <Button onClick={changePort}>{t('Change port…')}</Button>
      </div>
      {state?.listener ? <PhoneAddresses listener={state.listener} /> : null}
    </section>
  )
}

/** What a user types on a phone that does not find this device. */
function PhoneAddresses({ listener }: { readonly listener: PhoneListenerState }) {
  const dialogs = useDialogs()
  const { appUrl, addressUrls, uncoveredAddresses, fingerprint } = listener
  const [address] = uncoveredAddresses
  const open = (): void =>
    dialogs.open(defer(async () => (await import('./certificate-dialog.tsx')).CertificateDialog))
  return (
    <details className="phones-addresses">
      <summary>{t('Addresses for phones')}</summary>
      <ul>
        {[appUrl, ...addressUrls].map((url) => (
          <li key={url}>{new URL(url).host}</li>
        ))}
      </ul>
      {address === undefined ? null : (
        <p>{t('Phones can use {address} only once you replace the certificate.', { address })}</p>
      )}
      {fingerprint === null ? null : <Button onClick={open}>{t('Replace certificate…')}</Button>}
    </details>
  )
}
