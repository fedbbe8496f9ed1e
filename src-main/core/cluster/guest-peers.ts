import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { PeersPorts } from '../../network/transport/peer-requests.ts'

/**
 * What a membership knows of its device's guests, which copy the log and bring edits without being in the group. `online`: those
 * that are connected and follow this membership.
 */
export interface GuestPeers extends PeersPorts {
  /** False again after revocation. */
  isAdmitted(id: DeviceId): boolean
  /** Whether a device may bring that author's edits and files. A guest may bring only its own. */
  mayBring(from: DeviceId, author: DeviceId): boolean
  /** This peer has sent a parcel of this device's own, which this device has lost. */
  onReturned(from: DeviceId): void
  hasAny(): boolean
  /** The guests that are refused until they are updated [N19]. */
  listTooOld(): readonly { readonly id: DeviceId; readonly name: string }[]
}

export const noGuests: GuestPeers = {
  online: () => [],
  request: async () => fail({ kind: 'unreachable' }),
  isAdmitted: () => false,
  mayBring: () => true,
  onReturned: () => undefined,
  hasAny: () => false,
  listTooOld: () => [],
}
