/** The dependencies and the published state of the two classes that show a pairing code, `Joiner` and `Hosting`. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Text, textField } from '../../../src-shared/i18n/fields.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Side } from '../../network/identity/pairing.ts'
import type { PeerListener } from '../../network/transport/listener.ts'
import type { PairingMember } from './pairing-member.ts'

export interface CodePorts {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly listener: PeerListener
  name(): string
  /** This device's name and its collection's, for a device that has proven the code. */
  side(): Side
  /** The "HOST:PORT" addresses at which other devices can reach this one, best first. */
  addresses(): readonly string[]
  /** The current membership. */
  member(): PairingMember
  /** Whether wrong guesses used up the last code, so that the next must be longer. Persists across restarts. */
  isGuessedAt(): boolean
  setGuessedAt(isGuessedAt: boolean): void
  /** Publishes the pairing state. */
  emit(state: PairingState): void
  /** Called when the listener or the announcement may need an update. */
  onChange(): void
}

/** A state without a code, an address or progress. */
export function pairingState(
  state: PairingState['state'],
  detail: Text | null = null,
): PairingState {
  const empty = { code: null, expiresAt: null, address: null, progress: null }
  return { state, ...empty, ...textField('detail', detail) }
}
