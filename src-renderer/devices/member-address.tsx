import { type SubmitEvent, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { MemberStatus } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import type { Done } from './destructive-dialog.tsx'
import { useDevices } from './devices-store.ts'

/** Shows a member's last known address. If the member is offline, the user can enter another. */
export function MemberAddress({ member }: { readonly member: MemberStatus }) {
  const devices = useDevices()
  const [state, setState] = useState<'calm' | 'typing' | 'looking'>('calm')
  const [done, setDone] = useState<Done | null>(null)
  const isHere = member.online === true
  const [place] = member.addresses
  const check = async (address: string): Promise<void> => {
    setState('looking')
    const reached = await devices.reach(member.id, address)
    setDone(reached)
    setState(reached.kind === 'done' ? 'calm' : 'typing')
  }
  return (
    <>
      <p className="member-card-place" title={member.addresses.join(', ')}>
        {place === undefined
          ? null
          : isHere
            ? place
            : t('Last address: {address}', { address: place })}{' '}
        {isHere || state !== 'calm' ? null : (
          <button
            type="button"
            className="member-card-elsewhere"
            onClick={() => setState('typing')}
          >
            {place === undefined ? t('Enter address') : t('Change address')}
          </button>
        )}
      </p>
      {isHere || state === 'calm' ? null : (
        <AddressField
          name={member.name}
          isBusy={state === 'looking'}
          onAddress={(address) => void check(address)}
          onCancel={() => {
            setDone(null)
            setState('calm')
          }}
        />
      )}
      {isHere || done === null ? null : (
        <p className={done.kind === 'refused' ? 'problem' : 'member-card-state'} role="status">
          {done.message}
        </p>
      )}
    </>
  )
}

interface AddressFieldProps {
  readonly name: string
  readonly isBusy: boolean
  readonly onAddress: (address: string) => void
  readonly onCancel: () => void
}

function AddressField({ name, isBusy, onAddress, onCancel }: AddressFieldProps) {
  const [typed, setTyped] = useState('')
  const submit = (event: SubmitEvent): void => {
    event.preventDefault()
    if (!isBusy && typed.trim() !== '') onAddress(typed.trim())
  }
  return (
    <form className="rename" onSubmit={submit}>
      <input
        aria-label={t('Address of {name}', { name })}
        placeholder="192.168.1.20:4711"
        value={typed}
        spellCheck={false}
        autoComplete="off"
        // biome-ignore lint/a11y/noAutofocus: the person has just asked for this field.
        autoFocus
        onChange={(event) => setTyped(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && onCancel()}
      />
      <Button type="submit" variant="main" blocked={isBusy ? t('Connecting…') : null}>
        {isBusy ? t('Connecting…') : t('Connect')}
      </Button>
      <Button onClick={onCancel}>{t('Cancel')}</Button>
    </form>
  )
}
