import { Lock } from '../../../src-shared/basics/lock.ts'
import type { PairedGuest } from '../../../src-shared/ipc/guest.ts'
import { HostLink, type HostLinkPorts } from '../../features/guests/host-link.ts'
import type { DialPorts } from '../../features/guests/host-socket.ts'
import { writeJsonFile } from '../../storage/disk/json-file.ts'
import type { Guest } from './guest.ts'
import type { GuestPorts } from './guest-storage.ts'
import { pairingFile, type StoredPairing } from './pairing-file.ts'

/** While connected, the time of the last contact is stored and shown this often. */
const contactEveryMs = 60_000

type Ports = DialPorts & Pick<HostLinkPorts, 'origin' | 'random'> & Pick<GuestPorts, 'disk' | 'log'>

/** Keeps a guest connected to its host, and the stored pairing up to date. */
export class KeptPairing {
  readonly link: HostLink
  readonly #ports: Ports
  readonly #changed: () => void
  readonly #stopClock: () => void
  #stored: StoredPairing
  /** As of the last write that has ended. */
  #written: StoredPairing
  readonly #lock = new Lock()

  constructor(ports: Ports, stored: StoredPairing, guest: Guest, changed: () => void) {
    const { lastContact } = stored
    this.#ports = ports
    this.#stored = stored
    this.#written = stored
    this.#changed = changed
    const follow = () => this.#followLink()
    this.link = new HostLink({
      ...ports,
      pairing: stored,
      stored,
      lastContact,
      guest,
      changed: follow,
    })
    this.#stopClock = ports.clock.every(contactEveryMs, follow)
  }

  /** The first sync's end and a revocation show only once a start without a network would show them too. */
  get status(): Pick<
    PairedGuest,
    'hostName' | 'connection' | 'lastContact' | 'isFirstSync' | 'addresses'
  > {
    const { hostName, lastContact, isRevoked } = this.#stored
    const whileRevoked = this.#written.isRevoked ? 'revoked' : 'offline'
    const connection = isRevoked ? whileRevoked : this.link.status.connection
    const { addresses } = this.link
    return { hostName, connection, addresses, lastContact, isFirstSync: !this.#written.hasSynced }
  }

  /** Resolves when that is durable, or has failed: the phone works without it, and the next change writes all. */
  save(change: Partial<StoredPairing>): Promise<void> {
    const { disk, log } = this.#ports
    const next = { ...this.#stored, ...change }
    if (JSON.stringify(next) === JSON.stringify(this.#stored)) return this.#lock.settled()
    this.#stored = next
    void this.#lock.run(async () => {
      await writeJsonFile(disk, pairingFile, next).catch((error: unknown) =>
        log.warn(`app: cannot store the pairing: ${error}`),
      )
      this.#written = next
      this.#changed()
    })
    this.#changed()
    return this.#lock.settled()
  }

  close(): Promise<void> {
    this.#stopClock()
    this.link.close()
    return this.#lock.settled()
  }

  #followLink(): void {
    const { connection, ...known } = this.link.status
    const isRevoked = connection === 'offline' ? this.#stored.isRevoked : connection === 'revoked'
    void this.save({ ...known, isRevoked })
    this.#changed()
  }
}
