/** What the user of a joiner sees of the code that it shows. */

import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import { updateFirst, wrongCode } from '../../network/identity/error-messages.ts'
import { type PairingWindowState, type Side, triesMax } from '../../network/identity/pairing.ts'
import { type CodePorts, pairingState } from './code-ports.ts'
import * as messages from './join-messages.ts'
import { leaveWarning } from './joiner-info.ts'

export interface JoinerStatePorts extends Pick<CodePorts, 'addresses' | 'member'> {
  /** The shell command that opens this machine's firewall for Quire; null if no firewall is known to be on. */
  firewallCommand(): string | null
}

/** The device that has proven the code, and would add this one. */
export function hostOf(state: PairingWindowState): Side | null {
  if (state.kind === 'waiting') return state.postponedBy ?? null
  if (state.kind === 'linked') return null
  return 'host' in state ? state.host : null
}

export function toPairingState(ports: JoinerStatePorts, state: PairingWindowState): PairingState {
  const [address = null, ...otherAddresses] = ports.addresses()
  const withAddress = (name: PairingState['state'], detail: Text | null): PairingState => ({
    ...pairingState(name, detail),
    address,
  })
  switch (state.kind) {
    case 'waiting': {
      const { code, expiresAt, triesLeft, outdated } = state
      const isUntried = triesLeft === null || triesLeft === triesMax
      const usual = isUntried ? leaveWarning(ports.member()) : wrongCode(triesLeft)
      const detail = outdated === undefined ? usual : updateFirst(outdated)
      const command = ports.firewallCommand()
      const more = command === null ? { otherAddresses } : { otherAddresses, opening: command }
      return { ...withAddress('waiting', detail), code, expiresAt, ...more }
    }
    case 'joining':
      return withAddress('joining', messages.addingMessage(state.host.name))
    case 'joined':
      return withAddress('joined', messages.joinedMessage(state.host.name))
    case 'queued':
      return pairingState('queued', messages.queuedMessage(state.host.name))
    case 'linked':
      if (ports.member().roster.needsUpdate(state.host.id))
        return withAddress('failed', updateFirst(state.host.name))
      return withAddress('joined', messages.reconnectedMessage(state.host.name))
    case 'burnt':
      return withAddress('burnt', messages.burntMessage(state.hosts))
    case 'expired':
      return withAddress('expired', messages.expired)
    case 'failed':
      return withAddress('failed', state.reason)
    case 'closed':
    case 'asked': // occurs only on a hosting member
      return pairingState('closed')
  }
}
