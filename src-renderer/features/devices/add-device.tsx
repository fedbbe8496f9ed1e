import { MonitorSmartphone, Plus } from 'lucide-react'
import { useId, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Nearby } from '../../../src-shared/ipc/devices.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { Button } from '../../ui/button.tsx'
import { Form } from '../../ui/form.tsx'
import { richText } from '../../ui/rich-text.tsx'
import { CodeDialog, type Purpose } from './code-dialog.tsx'
import { useNearby } from './devices-store.ts'
import { HostCode } from './host-code.tsx'
import { Problem } from './parts.tsx'

/** "192.168.1.20:4711", "[fe80::1]:4711", "desk.local:4711". */
const addressPattern = /^(\[[0-9a-fA-F:.]+(%[\w.-]+)?\]|[\w.-]+):\d{1,5}$/

/** The user picks the new device or types its address, then enters the code that it shows. */
export function AddDevice({ blocked }: Pick<PickDeviceProps, 'blocked'>) {
  const { run } = useCommands()
  return (
    <section className="devices-section">
      <h3>{t('Add a device')}</h3>
      <p>
        {richText(
          'Open Quire on the new device and choose {button} under Devices. It appears here when both devices are on the same network.',
          { button: <strong>{t('Show a code')}</strong> },
        )}
      </p>
      <PickDevice blocked={blocked} purpose="add" />
      <HostCode />
      <Button onClick={() => run('devices.add-phone')}>{t('Add a phone…')}</Button>
    </section>
  )
}

/** For a device that is out of its group and cannot be reached: it types the code that a member shows. */
export function JoinByCode() {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <p className="host-code">
        {t('Is a firewall blocking this device?')}{' '}
        <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t('Enter a code here instead')}
        </Button>
      </p>
      {isOpen ? (
        <>
          <p className="host-code">
            {richText(
              'Try to add this device on one of your others. When it can’t connect, choose {button} there.',
              {
                button: <strong>{t('Show a code here instead')}</strong>,
              },
            )}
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
  const discovered = useNearby()
  const nearby = discovered.filter(({ state }) => purpose === 'add' || state === 'waiting')
  const [target, setTarget] = useState<Pick<Nearby, 'address' | 'name'> | null>(null)
  return (
    <>
      <ul className="nearby" aria-label={t('Nearby')}>
        {nearby.map((device) => (
          <NearbyLine
            key={device.ref}
            device={device}
            blocked={blocked}
            purpose={purpose}
            onPick={() => setTarget({ address: device.address, name: device.name })}
          />
        ))}
        {nearby.length === 0 ? <NoneNearby /> : null}
      </ul>
      <AddressForm
        blocked={blocked}
        onAddress={(address) =>
          setTarget({ address, name: t('the device at {address}', { address }) })
        }
      />
      {target === null ? null : (
        <CodeDialog {...target} purpose={purpose} onClose={() => setTarget(null)} />
      )}
    </>
  )
}

function NoneNearby() {
  if (useStatus()?.isDiscoveryOff)
    return <li className="nearby-none">{t('Device discovery is turned off on this device.')}</li>
  return (
    <li className="nearby-none">
      <span className="nearby-pulse" aria-hidden="true" /> {t('Searching your network…')}
    </li>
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
      <MonitorSmartphone size={18} aria-hidden className="nearby-icon" />
      <span className="nearby-body">
        <span className="nearby-name">{device.name}</span>
        <span className="nearby-state">
          {isWaiting
            ? t('Showing a code · {address}', { address: device.address })
            : t('Not showing a code')}
        </span>
      </span>
      <Button
        variant={isWaiting ? 'main' : 'plain'}
        blocked={isWaiting ? blocked : t('Choose “Show a code” on that device first.')}
        onClick={onPick}
      >
        <Plus size={15} aria-hidden /> {purpose === 'add' ? t('Add…') : t('Join…')}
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
  const open = (): void => {
    if (blocked !== null) return
    const address = typed.trim()
    if (addressPattern.test(address)) onAddress(address)
    else
      setProblem(
        t('Enter an address like 192.168.1.20:4711. The other device shows it below its code.'),
      )
  }
  return (
    <Form className="by-address" onSubmit={open}>
      <label htmlFor={id}>{t('Not in the list? Enter its address:')}</label>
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
          {t('Continue')}
        </Button>
      </div>
      <Problem id={`${id}-problem`} text={problem} />
    </Form>
  )
}
