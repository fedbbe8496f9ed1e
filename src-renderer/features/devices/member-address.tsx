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

interface MemberAddressProps {
  readonly member: MemberStatus
  readonly isEditing: boolean
  readonly onDone: () => void
}

/** Shows a member's last known address. The user can enter another, also one that is meant for a different network. */
export function MemberAddress({ member, isEditing, onDone }: MemberAddressProps) {
  const { call } = useBridge()
  const [isConnecting, setConnecting] = useState(false)
  const [result, setResult] = useState<Result | null>(null)
  const isOnline = member.online === true
  const [lastAddress] = member.addresses
  const check = async (address: string): Promise<void> => {
    setConnecting(true)
    const reached = await attempt(call('devices/reach', { id: member.id, address }))
    const outcome = reached.ok ? ok(readField(reached.value, 'detail')) : reached
    setResult({ ...outcome, isOnline })
    setConnecting(false)
    if (reached.ok) onDone()
  }
  return (
    <>
      <p className="member-card-address" title={member.addresses.join(', ')}>
        {lastAddress === undefined
          ? null
          : isOnline
            ? lastAddress
            : t('Last address: {address}', { address: lastAddress })}
      </p>
      {!isEditing ? null : (
        <InlineForm
          aria-label={t('Address of {name}', { name: member.name })}
          placeholder="192.168.1.20:4711"
          spellCheck={false}
          autoComplete="off"
          confirmLabel={t('Connect')}
          blocked={isConnecting ? t('Connecting…') : null}
          onConfirm={(address) => address !== '' && void check(address)}
          onCancel={() => {
            setResult(null)
            onDone()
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
