import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { usePairing } from './devices-store.ts'
import { CollectionsLine, MismatchAdvice, MismatchButtons } from './other-collection.tsx'
import { PairingCode, PairingEnded, PairingStall } from './pairing-code.tsx'
import { ReadableThere } from './parts.tsx'

/** Pairing with a new device that cannot be reached: this device shows the code, the user types it there and confirms here. `CodeDialog` starts it. */
export function HostCode() {
  const store = usePairing()
  const pairing = useStore(store)
  if (pairing?.isHost && pairing.state === 'waiting') {
    return (
      <PairingCode pairing={pairing}>
        {t('On the new device, open Devices, choose this device and enter this code.')}
      </PairingCode>
    )
  }
  const decline = (): void => store.respondToPairing(false)
  const accept = (): void => store.respondToPairing(true)
  if (pairing?.isHost && pairing.state === 'asking') {
    return (
      <div className="pairing-code" role="status">
        <p className="pairing-code-status">{fieldText(pairing, 'detail')}</p>
        <CollectionsLine of={pairing} />
        {pairing.collectionsDiffer ? (
          <MismatchAdvice />
        ) : (
          <p>{t('It will get a copy of all your notes.')}</p>
        )}
        <ReadableThere />
        <p className="pairing-code-actions">
          {pairing.collectionsDiffer ? (
            <MismatchButtons onCancel={decline} onConfirm={accept} />
          ) : (
            <>
              <Button onClick={decline}>{t('Cancel')}</Button>
              <Button variant="main" onClick={accept}>
                {t('Add device')}
              </Button>
            </>
          )}
        </p>
      </div>
    )
  }
  if (!pairing?.isHost) return null
  return (
    <>
      <PairingEnded pairing={pairing} />
      {pairing.state === 'joining' ? <PairingStall /> : null}
    </>
  )
}
