/** What the user is told about an address that they typed for a member. */
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { Probed } from '../../../network/transport/probe.ts'

type Params = { readonly address: string; readonly name: string }

/** Why the address cannot be the member's; null if it may be. */
export function wrongAddressMessage(found: Probed, { address, name }: Params): Message | null {
  if (found === 'somebody-else')
    return message('reach.other-device', 'Another device is at {address}, not {name}.', {
      address,
      name,
    })
  if (found === 'not-ours')
    return message('reach.not-quire', 'A program other than Quire answered at {address}.', {
      address,
    })
  return null
}

/** For a member that was offline. */
export function triedMessage(isLinked: boolean, found: Probed, { address, name }: Params): Message {
  if (isLinked) return message('reach.connected', '{name} is connected.', { name })
  if (found === 'no-name') return unknownName(address)
  return message(
    'reach.silent',
    '{name} isn’t responding at {address}. Quire will keep trying this address.',
    { address, name },
  )
}

/** For a member that is connected. */
export function savedMessage(found: Probed, { address, name }: Params): Message {
  if (found === 'no-name') return unknownName(address)
  if (found === 'answers') {
    return message(
      'reach.saved',
      '{name} is already connected, and responds at {address} too. The address is saved.',
      { address, name },
    )
  }
  return message(
    'reach.saved-silent',
    '{name} is already connected, but doesn’t respond at {address} from this network. The address is saved, and Quire will try it when {name} is out of reach.',
    { address, name },
  )
}

function unknownName(address: string): Message {
  return message(
    'reach.no-name',
    'Couldn’t find the name in {address}. Check its spelling. Quire will keep trying this address.',
    { address },
  )
}
