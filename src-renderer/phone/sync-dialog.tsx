import { t } from '../../src-shared/i18n/translate.ts'
import { useBridge } from '../bridge/bridge.ts'
import { Dialog, type DialogProps } from '../ui/dialog.tsx'
import { useStore } from '../ui/store.ts'
import { useNow } from '../ui/time.ts'
import { collectionName } from './collection-name.ts'
import { HostAddresses } from './host-addresses.tsx'
import { usePhone } from './phone-state.ts'
import { SaveAll } from './save-all.tsx'
import { SaveUnsent } from './save-unsent.tsx'
import { contactText, evictionText, unsentText } from './sync-texts.ts'

/** How this phone stands with its host, and what the user can do about it. */
export function SyncDialog({ onClose }: DialogProps) {
  const bridge = useBridge()
  const phone = usePhone()
  const guest = useStore(phone.guest)
  const unsent = useStore(phone.unsentCount)
  const mayBeEvicted = useStore(phone.mayBeEvicted)
  const name = useStore(collectionName)
  const title = name === null ? t('This phone') : t('“{name}” on this phone', { name })
  const now = useNow()
  const { connection, hostName: host } = guest
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-body phone-dialog">
        <p role="status" className="phone-summary">
          <strong>{unsentText(unsent)}</strong> <span>{contactText(guest, now)}</span>
        </p>
        {connection === 'revoked' ? (
          <p>
            {t(
              'Your notes are still here, and this may be their only copy. To pair again, save all notes and import them on your computer. Only once you see your notes and pictures there, remove Quire and its site data from this phone, and choose Devices → Add a phone.',
            )}
          </p>
        ) : (
          <p>{t('Quire syncs while it is open and {host} is in reach.', { host })}</p>
        )}
        {connection === 'revoked' ? null : <HostAddresses guest={guest} />}
        <SaveAll pack={() => bridge.call('guest/export', null)} />
        {unsent > 0 ? <SaveUnsent bridge={bridge} /> : null}
        {mayBeEvicted ? <p>{evictionText}</p> : null}
      </div>
    </Dialog>
  )
}
