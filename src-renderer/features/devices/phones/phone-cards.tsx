import { useState } from 'react'
import { readField } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Phone } from '../../../../src-shared/ipc/phones.ts'
import { distinctName } from '../../../../src-shared/members/distinct-names.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { listedMembers, useStatus } from '../../../bridge/status.ts'
import { Confirm } from '../../../ui/confirm.tsx'
import { Dot } from '../../../ui/dot.tsx'
import { exactTime, relativeTimePhrase, useNow } from '../../../ui/time.ts'
import { CardMenu, Problem, RenameForm, UpdateAdvice } from '../parts.tsx'
import { usePhonePort, usePhones } from './use-phones.ts'

/** The phones that this device serves, and what keeps them from syncing. */
export function PhoneCards() {
  const members = listedMembers(useStatus())
  const state = usePhones()
  const stored = usePhonePort()
  // A revoked phone's card is gone before its failure is known.
  const [failure, setFailure] = useState<string | null>(null)
  if (state === null) return null
  const { phones, listener } = state
  const problem = readField(state, 'problem')
  return (
    <div className="phones">
      {phones.length === 0 ? null : (
        <ul className="phone-list" aria-label={t('Phones')}>
          {phones.map((phone) => (
            <PhoneCard
              key={phone.id}
              phone={phone}
              name={distinctName(phone, [...phones, ...members])}
              onResult={setFailure}
            />
          ))}
        </ul>
      )}
      {phones.length > 0 && listener === null && problem === null ? (
        <p>
          {t(
            'Phone access is off. Your phones keep their edits until you turn it on under Advanced.',
          )}
        </p>
      ) : null}
      <Problem text={failure ?? problem} />
      {stored?.others.includes(stored.port) ? (
        <p className="phones-shared-port">
          {t(
            'Another collection also has port {port}, so only the one that starts first serves its phones. Change the port in one of them.',
            { port: String(stored.port) },
          )}
        </p>
      ) : null}
    </div>
  )
}

interface PhoneCardProps {
  readonly phone: Phone
  readonly name: string
  readonly onResult: (failure: string | null) => void
}

function PhoneCard({ phone, name, onResult }: PhoneCardProps) {
  const { id, lastContact, isConnected, needsUpdate } = phone
  const { call } = useBridge()
  const now = useNow()
  const [state, setState] = useState<'idle' | 'renaming' | 'revoking'>('idle')
  const close = (): void => setState('idle')
  const revoke = async () => onResult(await errorMessageOf(call('phones/revoke', { id })))
  const rename = async (typed: string) =>
    onResult(await errorMessageOf(call('phones/rename', { id, name: typed })))
  const contact =
    lastContact === null
      ? t('Never connected')
      : t('Last contact {when}', { when: relativeTimePhrase(lastContact, now) })
  const items = [
    { label: t('Rename…'), run: () => setState('renaming') },
    { label: t('Revoke…'), run: () => setState('revoking') },
  ]
  return (
    <li className="phone-row">
      <Dot isCatchingUp={false} isSelf={false} online={isConnected && !needsUpdate} />
      <div className="member-card-body">
        {state === 'renaming' ? (
          <RenameForm name={name} givenName={phone.name} onRename={rename} onClose={close} />
        ) : (
          <p className="member-card-name">
            <bdi>{name}</bdi>
          </p>
        )}
        <p className="member-card-state" title={lastContact ? exactTime(lastContact) : undefined}>
          {needsUpdate ? t('Needs an update') : isConnected ? t('Connected') : contact}
        </p>
        {needsUpdate ? <UpdateAdvice name={name} /> : null}
      </div>
      <CardMenu name={name} items={items} />
      {state === 'revoking' ? (
        <Confirm
          title={t('Revoke {name}?', { name })}
          confirmLabel={t('Revoke')}
          destroys
          onConfirm={() => void revoke()}
          onClose={close}
        >
          <p>{t('It stops syncing at once, and gets no further notes.')}</p>
          <p>
            {t(
              'Nothing is erased: the notes that it has stay readable on it, and the certificate stays installed. Edits that it hasn’t sent can be saved there as files.',
            )}
          </p>
        </Confirm>
      ) : null}
    </li>
  )
}
