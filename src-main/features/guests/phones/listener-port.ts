/** What `Phones` needs of the listener, which a shell supplies. */
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../../src-shared/basics/random.ts'
import type { Text } from '../../../../src-shared/i18n/fields.ts'
import type { PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import type { Log } from '../../../consensus/replica/ports.ts'
import type { Vault } from '../../../network/identity/vault.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import type { PhoneSession, PhoneSocket } from './phone-session.ts'

export interface ListenerPorts {
  readonly disk: Disk
  readonly vault: Vault
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  /** Multicast may be used to answer for the device's name. */
  readonly discovery: boolean
  /** Null: the default collection, until the user names it. */
  collectionName(): string | null
  /** The data folders of this user's other collections. */
  otherCollections(): readonly string[]
}

export interface ListenerRequest extends ListenerPorts {
  /** Null: all addresses. */
  readonly host: string | null
  /** The first that is free is taken. */
  readonly ports: readonly number[]
  readonly proxy: string | null
  /** Certificates that are missing or unusable are replaced. */
  readonly mayMakeRoot: boolean
  accept(socket: PhoneSocket): Pick<PhoneSession, 'receive' | 'close'>
  /** Its `state` has changed. */
  changed(): void
}

export interface PhoneListener {
  readonly state: PhoneListenerState
  /** Follows new addresses, and renews the certificate if that is due. */
  refresh(): Promise<void>
  /** Makes a new root under the same name, and ends all connections: a phone that is connected afterwards has that root. */
  replaceRoot(): Promise<void>
  close(): Promise<void>
}

export interface ListenerError {
  /** `port`: it may work later. */
  readonly kind: 'port' | 'certificates'
  readonly message: Text
}

export type StartListener = (
  request: ListenerRequest,
) => Promise<Outcome<PhoneListener, ListenerError>>
