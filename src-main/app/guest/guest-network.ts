import { assert } from '../../../src-shared/basics/assert.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { RequestChannel } from '../../features/guests/request-channel.ts'
import type { MemberNetwork } from '../membership/membership-options.ts'

/** A network with one peer, which carries only requests. */
export function guestNetwork(
  hostId: DeviceId,
  channelToHost: () => RequestChannel | null,
): MemberNetwork {
  const channel = (id: DeviceId) => (id === hostId ? channelToHost() : null)
  const nothing = (): void => undefined
  const never = (): void => assert(false, '[V11] a guest sends nothing but requests')
  return {
    request: async (id, name, body, ms) =>
      channel(id)?.request(name, body, ms) ?? fail({ kind: 'unreachable' }),
    isOnline: (id) => channel(id) !== null,
    send: never,
    sendSnapshot: never,
    broadcastStatus: never,
    probe: () => Promise.reject(new Error('A guest dials no address.')),
    start: nothing,
    membersChanged: nothing,
    hint: nothing,
    onNetworkChanged: nothing,
    wake: nothing,
    close: async () => undefined,
    pipeFrom: async () => null,
    pipeTo: () => null,
    incoming: null,
    roundTripMs: () => null,
    lastSeen: () => null,
    addressesOf: () => [],
    clocksRead: () => null,
  }
}
