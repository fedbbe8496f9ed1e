import { useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { HostAddress, PairedGuest } from '../../src-shared/ipc/guest.ts'
import { errorMessageOf, useBridge } from '../bridge/bridge.ts'
import { Button } from '../ui/button.tsx'
import { Form } from '../ui/form.tsx'

const stateTexts: Readonly<Record<HostAddress['state'], string>> = {
  idle: '',
  dialing: t('Connecting…'),
  connected: t('Connected'),
  unreachable: t('No answer'),
  refused: t('Doesn’t accept this phone'),
}

/** Where this phone looks for its host, and a field for one more address. Folded if the phone was connected at first. */
export function HostAddresses({ guest }: { readonly guest: PairedGuest }) {
  const { addresses, hostName: host } = guest
  const [startsOpen] = useState(guest.connection === 'offline')
  const used = addresses.find(({ state }) => state === 'connected')
  return (
    <details className="phone-addresses" open={startsOpen}>
      <summary>{t('Addresses of {host}', { host })}</summary>
      <ul>
        {addresses.map(({ origin, state }) => (
          <li key={origin}>
            {new URL(origin).host} <span>{stateTexts[state]}</span>
          </li>
        ))}
      </ul>
      <AddressForm host={host} added={addresses.find(({ isNew }) => isNew)} />
      {used === undefined || used.origin === location.origin ? null : (
        <p>
          {t(
            'The app gets updates only from the first address. If only the new one works from now on, sync all notes, and then install it again from there.',
          )}
        </p>
      )}
    </details>
  )
}

interface AddressFormProps {
  readonly host: string
  readonly added: HostAddress | undefined
}

function AddressForm({ host, added }: AddressFormProps) {
  const bridge = useBridge()
  const [typed, setTyped] = useState('')
  const [refusal, setRefusal] = useState<string | null>(null)
  const connect = async (): Promise<void> => {
    const address = typed.trim()
    const request = address === '' ? {} : { address }
    setRefusal(await errorMessageOf(bridge.call('guest/reconnect', request)))
  }
  const problem = refusal ?? (added === undefined ? null : failureText(added, host))
  return (
    <Form className="phone-form" onSubmit={connect}>
      <label>
        {t('New address of {host}, as shown there under Devices', { host })}
        <input
          value={typed}
          placeholder={`192.168.1.7:${location.port || 443}`}
          inputMode="url"
          autoCapitalize="off"
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => setTyped(event.target.value)}
        />
      </label>
      {problem === null ? null : <p role="alert">{problem}</p>}
      <Button type="submit">{t('Connect now')}</Button>
    </Form>
  )
}

/** A browser does not say whether the network or the certificate has failed. */
function failureText({ origin, state }: HostAddress, host: string): string | null {
  if (state !== 'unreachable' && state !== 'refused') return null
  return t(
    'Couldn’t connect to {host} at {address}, so that address isn’t saved. Check the address, the network and the certificate.',
    { host, address: new URL(origin).host },
  )
}
