/** A device has one peer port, but two memberships while it joins another group. This file lets them share the port's listener. */
import type { MemberGate, PeerListener } from '../../network/transport/listener.ts'

/** The part of the listener through which a membership accepts connections from members. */
export type MemberListener = Pick<
  PeerListener,
  'advertised' | 'publicAddress' | 'admitMembers' | 'zones'
>

/**
 * Returns a function that makes a listener for one membership. Incoming connections go to the membership that registered last; when it
 * unregisters, they go to the previous one again.
 */
export function shareListener(listener: PeerListener): () => MemberListener {
  /** In the order of registration. */
  const gates = new Map<MemberListener, MemberGate>()
  return () => {
    const share: MemberListener = {
      get advertised() {
        return listener.advertised
      },
      publicAddress: listener.publicAddress,
      get zones() {
        return listener.zones
      },
      admitMembers: (gate) => {
        gates.delete(share)
        if (gate !== null) gates.set(share, gate)
        listener.admitMembers([...gates.values()].at(-1) ?? null)
      },
    }
    return share
  }
}
