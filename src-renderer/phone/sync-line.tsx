import { ChevronRight, CircleAlert, CloudOff, Laptop } from 'lucide-react'
import { fieldText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { useStatus } from '../bridge/status.ts'
import { Button, classes } from '../ui/button.tsx'
import { useDialogs } from '../ui/dialogs.tsx'
import { useStore } from '../ui/store.ts'
import { createStoredFlag } from '../ui/stored.ts'
import { useNow } from '../ui/time.ts'
import { collectionName } from './collection-name.ts'
import { HostNotice } from './host-notice.tsx'
import { usePhone } from './phone-state.ts'
import { PickNotices } from './picked/pick-notices.tsx'
import { SyncDialog } from './sync-dialog.tsx'
import { contactText, evictionText, unsentText } from './sync-texts.ts'
import { UpdateOffer } from './update-offer.tsx'

const knowsOfEviction = createStoredFlag('quire.knows-of-eviction')

const icons = { connected: Laptop, offline: CloudOff, revoked: CircleAlert }

/** Below the list: the count of unsent notes and the last contact, and above them what needs the user's attention. */
export function SyncLine() {
  const phone = usePhone()
  const dialogs = useDialogs()
  const guest = useStore(phone.guest)
  const unsent = useStore(phone.unsentCount)
  const mayBeEvicted = useStore(phone.mayBeEvicted)
  const isKnown = useStore(knowsOfEviction)
  const collection = useStore(collectionName)
  const status = useStatus()
  const now = useNow()
  const Icon = icons[guest.connection]
  const isWaiting = guest.connection === 'revoked' || (guest.connection === 'offline' && unsent > 0)
  return (
    <div className="phone-status">
      <HostNotice guest={guest} />
      <UpdateOffer updates={phone.updates} isNeeded={guest.needsUpdate} />
      {status?.diagnostics.disk === 'full' ? (
        <div className="phone-advice" role="status">
          <p>{fieldText(status, 'trouble')}</p>
        </div>
      ) : null}
      {mayBeEvicted && !isKnown ? (
        <div className="phone-advice">
          <p>{evictionText}</p>
          <Button onClick={() => knowsOfEviction.set(true)}>{t('OK')}</Button>
        </div>
      ) : null}
      <PickNotices picks={phone.picks} />
      <button
        type="button"
        className={classes('phone-sync', isWaiting && 'is-waiting')}
        onClick={() => dialogs.open(SyncDialog)}
      >
        <Icon size={18} aria-hidden />
        <span>
          {collection === null ? null : (
            <span className="phone-collection truncated">{collection} </span>
          )}
          <strong>{unsentText(unsent)}</strong> <span>{contactText(guest, now)}</span>
        </span>
        <ChevronRight size={16} aria-hidden />
      </button>
    </div>
  )
}
