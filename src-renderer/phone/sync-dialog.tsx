import { type SubmitEvent, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { errorMessageOf, useBridge } from '../bridge/bridge.ts'
import { Button } from '../ui/button.tsx'
import { Dialog, type DialogProps } from '../ui/dialog.tsx'
import { useStore } from '../ui/store.ts'
import { createStoredFlag } from '../ui/stored.ts'
import { useNow } from '../ui/time.ts'
import { usePhone } from './phone-state.ts'
import { SaveUnsent } from './save-unsent.tsx'
import { contactText, evictionText, unsentText } from './sync-texts.ts'

/** The socket goes to another address than the app came from. */
const hostHasMoved = createStoredFlag('quire.host-has-moved')

/** How this phone stands with its host, and what the user can do about it. */
export function SyncDialog({ onClose }: DialogProps) {
  const bridge = useBridge()
  const phone = usePhone()
  const guest = useStore(phone.guest)
  const unsent = useStore(phone.unsentCount)
  const mayBeEvicted = useStore(phone.mayBeEvicted)
  const now = useNow()
  const isMoved = useStore(hostHasMoved)
  const { connection, hostName: host } = guest
  return (
    <Dialog title={t('This phone')} onClose={onClose}>
      <div className="dialog-body phone-dialog">
        <p role="status" className="phone-summary">
          <strong>{unsentText(unsent)}</strong> <span>{contactText(guest, now)}</span>
        </p>
        {connection === 'revoked' ? (
          <p>
            {t(
              'Your notes are still here. To pair again, first save the unsent notes as files, and import them on your computer. Then remove Quire from this phone, clear its site data in the browser, and choose Devices → Add a phone on your computer.',
            )}
          </p>
        ) : (
          <p>{t('Quire syncs while it is open and {host} is in reach.', { host })}</p>
        )}
        {connection === 'offline' ? <AddressForm host={host} /> : null}
        {connection === 'connected' && isMoved ? (
          <p>
            {t(
              'Quire can’t update itself from the new address. Once all notes are synced, install it again from there.',
            )}
          </p>
        ) : null}
        {unsent > 0 || connection === 'revoked' ? <SaveUnsent bridge={bridge} /> : null}
        {mayBeEvicted ? <p>{evictionText}</p> : null}
      </div>
    </Dialog>
  )
}

function AddressForm({ host }: { readonly host: string }) {
  const bridge = useBridge()
  const [typed, setTyped] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const connect = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    const address = typed.trim()
    const request = address === '' ? {} : { address }
    const error = await errorMessageOf(bridge.call('guest/reconnect', request))
    setProblem(error)
    if (error === null && address !== '') hostHasMoved.set(!address.includes(location.hostname))
  }
  return (
    <form className="phone-form" onSubmit={connect}>
      <label>
        {t('New address of {host}, if it has changed', { host })}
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
    </form>
  )
}
