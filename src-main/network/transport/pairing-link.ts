import type { Duplex } from 'node:stream'
import type { RawData, WebSocket } from 'ws'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { DialPairing, PairingLink } from '../identity/pairing.ts'
import { formatAddress, parseAddress } from './address.ts'
import type { ChannelProof, SecureChannel } from './channel.ts'
import { patienceMsMax } from './limits.ts'
import { unresolved } from './name-resolver.ts'
import { dialUpgrade, pairingProtocol, queueProtocol } from './upgrade.ts'

/** Adapts a WebSocket to PairingLink: whole messages in order, and one close event. */
export function pairingLink(end: {
  socket: WebSocket
  stream: Duplex
  address: string
  proof: ChannelProof
  proven?: () => void
}): PairingLink {
  const { socket, address, proof, proven = () => undefined } = end
  // The close event that follows reports the failure.
  socket.on('error', () => socket.terminate())
  return {
    address,
    pin: proof.pin,
    exported: (label, length) => proof.exported(label, length),
    send: (bytes) => {
      if (socket.readyState === socket.OPEN) socket.send(bytes, { binary: true })
    },
    listen: (handlers) => {
      let isRejected = false
      socket.on('message', (data: RawData, isBinary: boolean) => {
        if (isRejected) return
        isRejected = !isBinary
        if (isBinary) handlers.message(data as Buffer)
        else socket.terminate()
      })
      socket.once('close', () => handlers.closed())
      if (socket.readyState === socket.CLOSED) handlers.closed()
    },
    proven,
    close: () => socket.close(1000),
  }
}

/** How long the first address is dialed alone, in ms. It may be typed, while anybody can announce the others. */
export const headStartMs = 2_000

/** Dials the first address of a joiner, then all others at once. The first connection is used; the others are closed without a message. */
export function dialFirstAvailable(
  dial: DialPairing,
  addresses: readonly string[],
  clock: Clock,
): DialPairing {
  return () =>
    new Promise((settle) => {
      const waiting = [...addresses]
      let left = addresses.length
      let isOver = false
      const failures: Awaited<ReturnType<DialPairing>>[] = []
      const dialNext = (count: number): void => {
        for (const address of waiting.splice(0, count)) void dial(address).then(onDialed)
      }
      const stopClock = clock.after(headStartMs, () => dialNext(waiting.length))
      const onDialed = (dialed: Awaited<ReturnType<DialPairing>>): void => {
        stopClock()
        left -= 1
        if (isOver && dialed.ok) dialed.value.close()
        if (isOver) return
        if (!dialed.ok) failures.push(dialed)
        isOver = dialed.ok || left === 0
        // "The device shows no code" is a more useful error than "unreachable".
        const specific = failures.find((each) => !each.ok && each.error.kind !== 'unreachable')
        if (isOver) settle(dialed.ok ? dialed : (specific ?? dialed))
        else dialNext(waiting.length)
      }
      dialNext(1)
    })
}

export function pairingDialer(channel: SecureChannel, clock: Clock): DialPairing {
  return async (text) => {
    const parsed = parseAddress(text)
    if (!parsed.ok) return fail(userError('not-allowed', parsed.error))
    const address = formatAddress(parsed.value)
    const to = { address: parsed.value, protocol: pairingProtocol, ms: patienceMsMax } as const
    const dialed = await dialUpgrade(channel, clock, to)
    if (dialed.ok) return ok(pairingLink({ ...dialed.value, address }))
    if (/ 503$/.test(dialed.error)) return fail(userError('closed', noCodeAt(address)))
    if (dialed.error === unresolved)
      return fail(userError('unreachable', unknownName(parsed.value.host)))
    return fail(userError('unreachable', nobodyAt(address)))
  }
}

/** Connects to the other device of a queued addition. Null: none of the addresses has a device with its key. */
export async function dialQueuePeer(
  channel: SecureChannel,
  clock: Clock,
  peer: { readonly addresses: readonly string[]; readonly pin: string },
): Promise<PairingLink | null> {
  for (const address of peer.addresses) {
    const parsed = parseAddress(address)
    if (!parsed.ok) continue
    const to = { address: parsed.value, protocol: queueProtocol, pin: peer.pin } as const
    const dialed = await dialUpgrade(channel, clock, to)
    if (dialed.ok) return pairingLink({ ...dialed.value, address })
  }
  return null
}

function noCodeAt(address: string): Message {
  return message('pairing.no-code-at', 'The device at {address} isn’t showing a code.', { address })
}

function unknownName(host: string): Message {
  return message(
    'pairing.unknown-name',
    'Couldn’t find the name {host}. Check its spelling and this device’s connection, or enter an IP address.',
    { host },
  )
}

function nobodyAt(address: string): Message {
  return message(
    'pairing.nobody-at',
    'Couldn’t reach Quire at {address}. Check the address and try again.',
    { address },
  )
}
