import { CircleCheck } from 'lucide-react'
import { useState } from 'react'
import type { PairingState } from '../../src-shared/ipc/contract.ts'
import { joiningWords } from '../../src-shared/ipc/joining-words.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { JoinByCode } from './add-device.tsx'
import { useDevices } from './devices-store.ts'
import { ShownCode } from './shown-code.tsx'

/** Why this device may join another group. In all other cases it must leave its group first. */
export type WhyJoin = 'alone' | 'removed' | 'stranded'

const invitations: Readonly<Record<WhyJoin, { readonly title: string; readonly words: string }>> = {
  alone: {
    title: 'Join this device to another',
    words:
      'If your notes live on another device already, show a code here and type it there, under Devices. Notes that are on this one can come along.',
  },
  removed: {
    title: 'Add it again',
    words:
      'Show a code here and type it on one of your devices, under Devices. What nobody else has comes along.',
  },
  stranded: {
    title: 'Follow the others to a new group',
    words:
      'If one of your devices went on without this one, show a code here and type it there. This device then leaves its present group, and its notes come along.',
  },
}

/** Pairing as the new device: shows the code that the user types on a member of the group. */
export function OwnCode({ why }: { readonly why: WhyJoin | null }) {
  const devices = useDevices()
  const { pairing: current } = useStore(devices)
  // `HostCode` shows the pairings that this device hosts.
  const pairing = current?.isHost ? null : current
  const [problem, setProblem] = useState<string | null>(null)
  const open = async (): Promise<void> => setProblem(await devices.openPairing())
  // An earlier success is not shown if the device has since been removed or left alone.
  if (pairing?.state === 'joined' && why === null) {
    return <Joined pairing={pairing} onClose={() => void devices.closePairing()} />
  }
  const isOpen = pairing?.state === 'waiting' || pairing?.state === 'joining'
  // A member must leave its group before it can join another.
  if (why === null && !isOpen) return null
  const { title, words } = invitations[why ?? 'alone']
  return (
    <section className="devices-part">
      <h3>{title}</h3>
      {isOpen ? (
        <Now pairing={pairing} onClose={() => void devices.closePairing()} />
      ) : (
        <>
          <p>{words}</p>
          <Last pairing={pairing} />
          <Button onClick={() => void open()}>Show a code</Button>
          {why === 'alone' ? null : <JoinByCode />}
        </>
      )}
      {problem === null ? null : (
        <p className="problem" role="alert">
          {problem}
        </p>
      )}
    </section>
  )
}

/** The success message, shown until the user dismisses it. */
function Joined({ pairing, onClose }: NowProps) {
  return (
    <section className="devices-part">
      <h3>Joined</h3>
      <p className="arrived" role="status">
        <CircleCheck size={18} aria-hidden /> {pairing.detail ?? 'This device has joined.'}
      </p>
      <Button onClick={onClose}>Understood</Button>
    </section>
  )
}

function Last({ pairing }: { readonly pairing: PairingState | null }) {
  if (pairing === null || pairing.state === 'joined') return null
  const words = pairing.detail ?? endings[pairing.state]
  if (words === null) return null
  return (
    <p className="pairing-last" role="status">
      {words}
    </p>
  )
}

const endings: Readonly<Record<Exclude<PairingState['state'], 'joined'>, string | null>> = {
  closed: null,
  waiting: null,
  asking: null,
  joining: null,
  burnt: 'Wrong codes were tried three times, so this one is used up. Show a new one.',
  expired: 'The code’s two minutes are over. Show a new one.',
  failed: 'Joining did not work. Nothing was changed; show a new code and try again.',
}

interface NowProps {
  readonly pairing: PairingState
  readonly onClose: () => void
}

function Now({ pairing, onClose }: NowProps) {
  if (pairing.state === 'joining') return <Arriving pairing={pairing} />
  return (
    <ShownCode pairing={pairing} onClose={onClose}>
      Type this on a device that has your notes.
    </ShownCode>
  )
}

/** Progress of receiving the group's notes. The numbers change constantly, so they are not announced to screen readers. */
function Arriving({ pairing }: { readonly pairing: PairingState }) {
  const { detail, progress } = pairing
  const words = progress === null ? 'Looking for your other devices…' : joiningWords(progress)
  return (
    <div className="own-code is-arriving">
      <p className="own-code-who" role="status">
        {detail ?? 'The code is right. Your notes are coming in.'}
      </p>
      {progress === null ? (
        <progress className="catching-up" aria-label="Your notes are coming in" />
      ) : (
        <progress
          className="catching-up"
          aria-label="Your notes are coming in"
          value={progress.done}
          max={Math.max(1, progress.total)}
        />
      )}
      <p className="own-code-more">{words}</p>
    </div>
  )
}
