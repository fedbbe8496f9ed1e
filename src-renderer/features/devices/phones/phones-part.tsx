import { useState } from 'react'
import { readField } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Phone, PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { useCommands } from '../../../commands/commands.ts'
import { Button } from '../../../ui/button.tsx'
import { Confirm } from '../../../ui/confirm.tsx'
import { defer } from '../../../ui/deferred.tsx'
import { useDialogs } from '../../../ui/dialogs.tsx'
import { Dot } from '../../../ui/dot.tsx'
import { exactTime, relativeTimePhrase, useNow } from '../../../ui/time.ts'
import { Problem, UpdateAdvice } from '../parts.tsx'
import { turnPhonesOn, usePhonePort, usePhones } from './use-phones.ts'

/** The phones that this device serves. */
export function PhonesPart() {
  const bridge = useBridge()
  const { run } = useCommands()
  const dialogs = useDialogs()
  const state = usePhones()
  const stored = usePhonePort()
  const [revoking, setRevoking] = useState<Phone | null>(null)
  const [failure, setFailure] = useState<string | null>(null)
  const phones = state?.phones ?? []
  const problem = state && readField(state, 'problem')
  const isOn = state !== null && (state.listener !== null || problem !== null)
  const turnOff = async () => setFailure(await errorMessageOf(bridge.call('phones/off', null)))
  const turnOn = async () => setFailure(await turnPhonesOn(bridge))
  const revoke = async ({ id }: Phone) =>
    setFailure(await errorMessageOf(bridge.call('phones/revoke', { id })))
  const add = (): void => {
    setFailure(null)
    run('devices.add-phone')
  }
  const changePort = (): void => {
    setFailure(null)
    dialogs.open(defer(async () => (await import('./port-dialog.tsx')).PortDialog))
  }
  const isPaused = !isOn && phones.length > 0
  return (
    <section className="devices-section phones">
      <h3>{t('Phones')}</h3>
      <p>
        {isPaused
          ? t('Phone access is off. Your phones keep their edits until you turn it on.')
          : t('A phone keeps all notes for offline use, and syncs through this device.')}
      </p>
      {phones.length === 0 ? null : (
        <ul className="phone-list">
          {phones.map((phone) => (
            <PhoneRow key={phone.id} phone={phone} onRevoke={() => setRevoking(phone)} />
          ))}
        </ul>
      )}
      <Problem text={failure ?? problem} />
      {stored?.others.includes(stored.port) ? (
        <p className="phones-shared-port">
          {t(
            'Another collection also has port {port}, so only the one that starts first serves its phones. Change the port in one of them.',
            { port: String(stored.port) },
          )}
        </p>
      ) : null}
      <div className="phones-actions">
        <Button onClick={add}>{t('Add a phone…')}</Button>
        {isOn || isPaused ? (
          <Button variant="quiet" onClick={isOn ? turnOff : turnOn}>
            {isOn ? t('Turn off phone access') : t('Turn on phone access')}
          </Button>
        ) : null}
        {stored === null ? null : (
          <Button variant="quiet" onClick={changePort}>
            {t('Change port…')}
          </Button>
        )}
      </div>
      {state?.listener ? <PhoneAddresses listener={state.listener} /> : null}
      {revoking === null ? null : (
        <Confirm
          title={t('Revoke {name}?', { name: revoking.name })}
          confirmLabel={t('Revoke')}
          destroys
          onConfirm={() => void revoke(revoking)}
          onClose={() => setRevoking(null)}
        >
          <p>{t('It stops syncing at once, and gets no further notes.')}</p>
          <p>
            {t(
              'Nothing is erased: the notes that it has stay readable on it, and the certificate stays installed. Edits that it hasn’t sent can be saved there as files.',
            )}
          </p>
        </Confirm>
      )}
    </section>
  )
}

function PhoneRow({ phone, onRevoke }: { readonly phone: Phone; readonly onRevoke: () => void }) {
  const { name, lastContact, isConnected, needsUpdate } = phone
  const now = useNow()
  const contact =
    lastContact === null
      ? t('Never connected')
      : t('Last contact {when}', { when: relativeTimePhrase(lastContact, now) })
  return (
    <li className="phone-row">
      <Dot isCatchingUp={false} isSelf={false} online={isConnected && !needsUpdate} />
      <div className="member-card-body">
        <p className="member-card-name">
          <bdi>{name}</bdi>
        </p>
        <p className="member-card-state" title={lastContact ? exactTime(lastContact) : undefined}>
          {needsUpdate ? t('Needs an update') : isConnected ? t('Connected') : contact}
        </p>
        {needsUpdate ? <UpdateAdvice name={name} /> : null}
      </div>
      <Button variant="quiet" aria-label={t('Revoke {name}…', { name })} onClick={onRevoke}>
        {t('Revoke…')}
      </Button>
    </li>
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
