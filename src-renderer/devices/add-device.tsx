import { MonitorSmartphone, Plus } from 'lucide-react'
import { type SubmitEvent, useId, useState } from 'react'
import type { Nearby } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { CodeDialog, type Purpose, verbs } from './code-dialog.tsx'
import { useDevices } from './devices-store.ts'
import { HostCode } from './host-code.tsx'

interface Target {
  readonly address: string
  readonly name: string
}

/** "192.168.1.20:4711", "[fe80::1]:4711", "desk.local:4711". */
const addressPattern = /^(\[[0-9a-fA-F:.]+(%[\w.-]+)?\]|[\w.-]+):\d{1,5}$/

/** The user picks the new device or types its address, then enters the code that it shows. */
export function AddDevice({ blocked }: { readonly blocked: string | null }) {
  return (
    <section className="devices-part">
      <h3>Add a device</h3>
      <p>
        Start Quire on the new device and choose <strong>Show a code</strong> there. It appears here
        when both are in one network.
      </p>
      <PickDevice blocked={blocked} purpose="add" />
      <HostCode blocked={blocked} />
    </section>
  )
}

/** For a device that is out of its group and cannot be reached: it types the code that a member shows. */
export function JoinByCode() {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <p className="host-code">
        A firewall on this device keeps the others out?{' '}
        <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          Type a code here instead
        </Button>
      </p>
      {isOpen ? (
        <>
          <p className="host-code">
            On one of the others, under Devices, choose <strong>Show a code here instead</strong>.
          </p>
          <PickDevice blocked={null} purpose="join" />
        </>
      ) : null}
    </>
  )
}

interface PickDeviceProps {
  readonly blocked: string | null
  readonly purpose: Purpose
}

function PickDevice({ blocked, purpose }: PickDeviceProps) {
  const heard = useStore(useDevices()).nearby
  const nearby = heard.filter(({ state }) => purpose === 'add' || state === 'waiting')
  const [target, setTarget] = useState<Target | null>(null)
  return (
    <>
      <ul className="nearby" aria-label="Nearby">
        {nearby.map((device) => (
          <NearbyLine
            key={device.ref}
            device={device}
            blocked={blocked}
            purpose={purpose}
            onPick={() => setTarget({ address: device.address, name: device.name })}
          />
        ))}
        {nearby.length === 0 ? (
          <li className="nearby-none">
            <span className="nearby-pulse" aria-hidden="true" /> Looking around in your network…
          </li>
        ) : null}
      </ul>
      <AddressForm
        blocked={blocked}
        onAddress={(address) => setTarget({ address, name: `the device at ${address}` })}
      />
      {target === null ? null : (
        <CodeDialog {...target} purpose={purpose} onClose={() => setTarget(null)} />
      )}
    </>
  )
}

interface NearbyLineProps extends PickDeviceProps {
  readonly device: Nearby
  readonly onPick: () => void
}

function NearbyLine({ device, blocked, purpose, onPick }: NearbyLineProps) {
  const isWaiting = device.state === 'waiting'
  return (
    <li className="nearby-line">
      <MonitorSmartphone size={18} aria-hidden className="nearby-sign" />
      <span className="nearby-words">
        <span className="nearby-name">{device.name}</span>
        <span className="nearby-state">
          {isWaiting ? `Shows a code · ${device.address}` : 'Shows no code'}
        </span>
      </span>
      <Button
        look={isWaiting ? 'main' : 'plain'}
        blocked={isWaiting ? blocked : 'Choose “Show a code” on that device first.'}
        onClick={onPick}
      >
        <Plus size={15} aria-hidden /> {verbs[purpose]}…
      </Button>
    </li>
  )
}

interface AddressFormProps {
  readonly blocked: string | null
  readonly onAddress: (address: string) => void
}

function AddressForm({ blocked, onAddress }: AddressFormProps) {
  const id = useId()
  const [typed, setTyped] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const open = (event: SubmitEvent): void => {
    event.preventDefault()
    if (blocked !== null) return
    const address = typed.trim()
    if (addressPattern.test(address)) onAddress(address)
    else
      setProblem(
        'An address looks like 192.168.1.20:4711. The other device shows it under its code.',
      )
  }
  return (
    <form className="by-address" onSubmit={open}>
      <label htmlFor={id}>Not in the list? Its address:</label>
      <div className="by-address-line">
        <input
          id={id}
          placeholder="192.168.1.20:4711"
          value={typed}
          spellCheck={false}
          autoComplete="off"
          aria-invalid={problem !== null}
          aria-describedby={problem === null ? undefined : `${id}-problem`}
          onChange={(event) => {
            setTyped(event.target.value)
            setProblem(null)
          }}
        />
        <Button type="submit" blocked={blocked}>
          Continue
        </Button>
      </div>
      {problem === null ? null : (
        <p id={`${id}-problem`} className="problem" role="alert">
          {problem}
        </p>
      )}
    </form>
  )
}
