import type { MemberGate, PeerListener } from '../net/listener.ts'

/** The part of the listener through which a membership accepts connections from members. */
export type MemberListener = Pick<PeerListener, 'addresses' | 'admitMembers' | 'zones'>

/**
 * Shares the install's listener between the current membership and a joining one. Incoming connections go to the membership that
 * registered last; when it unregisters, they go to the previous one again.
 */
export class SharedListener {
  readonly #listener: PeerListener
  readonly #open: { readonly owner: object; readonly gate: MemberGate }[] = []

  constructor(listener: PeerListener) {
    this.#listener = listener
  }

  forMember(): MemberListener {
    const listener = this.#listener
    const owner = {}
    return {
      get addresses() {
        return listener.addresses
      },
      get zones() {
        return listener.zones
      },
      admitMembers: (gate) => {
        const at = this.#open.findIndex((each) => each.owner === owner)
        if (at >= 0) this.#open.splice(at, 1)
        if (gate !== null) this.#open.push({ owner, gate })
        listener.admitMembers(this.#open.at(-1)?.gate ?? null)
      },
    }
  }
}
