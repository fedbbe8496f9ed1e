import { useState } from 'react'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { readField, type Text } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus } from '../../../src-shared/ipc/status.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { Explained } from '../../workspace/manual-link.tsx'
import { InlineForm } from './parts.tsx'

/** It is shown only while the member is as online or offline as when the address was entered. */
type Result = Outcome<Text, string> & { readonly isOnline: boolean }

/** Shows a member's last known address. The user can enter another, also one that is meant for a different network. */
export function MemberAddress({ member }: { readonly member: MemberStatus }) {
  const { call } = useBridge()
  const [state, setState] = useState<'idle' | 'typing' | 'connecting'>('idle')
  const [result, setResult] = useState<Result | null>(null)
  const isOnline = member.online === true
  const [lastAddress] = member.addresses
  const check = async (address: string): Promise<void> => {
    setState('connecting')
    const reached = await attempt(call('devices/reach', { id: member.id, address }))
    const outcome = reached.ok ? ok(readField(reached.value, 'detail')) : reached
    setResult({ ...outcome, isOnline })
    setState(reached.ok ? 'idle' : 'typing')
  }
  return (
    <>
      <p className="member-card-address" title={member.addresses.join(', ')}>
        {lastAddress === undefined
          ? null
          : isOnline
            ? lastAddress
            : t('Last address: {address}', { address: lastAddress })}{' '}
        {state !== 'idle' ? null : (
          <button
            type="button"
            className="member-card-change-address"
            onClick={() => setState('typing')}
          >
            {lastAddress === undefined ? t('Enter address') : t('Change address')}
          </button>
        )}
      </p>
      {state === 'idle' ? null : (
        <InlineForm
          aria-label={t('Address of {name}', { name: member.name })}
          placeholder="192.168.1.20:4711"
          spellCheck={false}
          autoComplete="off"
          confirmLabel={t('Connect')}
          blocked={state === 'connecting' ? t('Connecting…') : null}
          onConfirm={(address) => address !== '' && void check(address)}
          onCancel={() => {
            setResult(null)
            setState('idle')
          }}
        />
      )}
      {result === null || result.isOnline !== isOnline ? null : (
        <p className={result.ok ? 'member-card-state' : 'problem'} role="status">
          <Explained text={result.ok ? result.value : result.error} />
        </p>
      )}
    </>
  )
}
