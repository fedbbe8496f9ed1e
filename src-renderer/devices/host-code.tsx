import { useState } from 'react'
import { fieldText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { PairingState } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { useDevices } from './devices-store.ts'
import { PairingCode } from './pairing-code.tsx'

/** Pairing with a new device that cannot be reached: this device shows the code, the user types it there and confirms here. */
export function HostCode({ blocked }: { readonly blocked: string | null }) {
  const devices = useDevices()
  const { pairing } = useStore(devices)
  const [problem, setProblem] = useState<string | null>(null)
  const close = (): void => void devices.closePairing()
  if (pairing?.isHost && pairing.state === 'waiting') {
    return (
      <PairingCode pairing={pairing} onClose={close}>
        {t('On the new device, open Devices, choose this device and enter this code.')}
      </PairingCode>
    )
  }
  if (pairing?.isHost && pairing.state === 'asking') {
    return (
      <div className="own-code" role="status">
        <p className="own-code-who">{fieldText(pairing, 'detail')}</p>
        <p>{t('It will get a copy of all your notes.')}</p>
        <p className="own-code-answers">
          <Button onClick={() => void devices.respondToPairing(false)}>{t('Cancel')}</Button>
          <Button variant="main" onClick={() => void devices.respondToPairing(true)}>
            {t('Add device')}
          </Button>
        </p>
      </div>
    )
  }
  return (
    <>
      {pairing?.isHost ? <Ended pairing={pairing} /> : null}
      <p className="host-code">
        {t('Is a firewall blocking the new device?')}{' '}
        <Button blocked={blocked} onClick={async () => setProblem(await devices.hostPairing())}>
          {t('Show a code here instead')}
        </Button>
      </p>
      {problem === null ? null : (
        <p className="problem" role="alert">
          {problem}
        </p>
      )}
    </>
  )
}

function Ended({ pairing }: { readonly pairing: PairingState }) {
  const message = fieldText(pairing, 'detail') ?? endings[pairing.state]
  return message === undefined ? null : (
    <p className="pairing-last" role="status">
      {message}
    </p>
  )
}

const endings: Partial<Record<PairingState['state'], string>> = {
  expired: t('The code has expired. Show a new one.'),
}
