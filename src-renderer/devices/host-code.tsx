import { useState } from 'react'
import type { PairingState } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { useDevices } from './devices-store.ts'
import { ShownCode } from './shown-code.tsx'

/** Pairing with a new device that cannot be reached: this device shows the code, the user types it there and confirms here. */
export function HostCode({ blocked }: { readonly blocked: string | null }) {
  const devices = useDevices()
  const { pairing } = useStore(devices)
  const [problem, setProblem] = useState<string | null>(null)
  const close = (): void => void devices.closePairing()
  if (pairing?.isHost && pairing.state === 'waiting') {
    return (
      <ShownCode pairing={pairing} onClose={close}>
        Type this on the new device, under Devices: this one is listed there.
      </ShownCode>
    )
  }
  if (pairing?.isHost && pairing.state === 'asking') {
    return (
      <div className="own-code" role="status">
        <p className="own-code-who">{pairing.detail}</p>
        <p>It will hold all of your notes.</p>
        <p className="own-code-answers">
          <Button onClick={() => void devices.answerPairing(false)}>No</Button>
          <Button look="main" onClick={() => void devices.answerPairing(true)}>
            Let it in
          </Button>
        </p>
      </div>
    )
  }
  return (
    <>
      {pairing?.isHost ? <Ended pairing={pairing} /> : null}
      <p className="host-code">
        A firewall on the new device keeps this one out?{' '}
        <Button blocked={blocked} onClick={async () => setProblem(await devices.hostPairing())}>
          Show a code here instead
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

function Ended({ pairing: { state, detail } }: { readonly pairing: PairingState }) {
  const words = detail ?? endings[state]
  return words === undefined ? null : (
    <p className="pairing-last" role="status">
      {words}
    </p>
  )
}

const endings: Partial<Record<PairingState['state'], string>> = {
  expired: 'The code’s two minutes are over. Show a new one.',
}
