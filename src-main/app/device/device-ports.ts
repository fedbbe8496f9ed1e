/** What `open-device.ts` hands to the parts of a device. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { McpLaunch } from '../../../src-shared/ipc/assistants.ts'
import type { DeviceSettings } from '../../core/data-dir/device-settings.ts'
import type { WebOptions } from '../../features/files/web/web-request.ts'
import type { GuestTable } from '../../features/guests/guest-table.ts'
import type { StartListener } from '../../features/guests/phones/listener-port.ts'
import type { StoredPhones } from '../../features/guests/phones/phones-file.ts'
import type { ImportOptions } from '../../features/import/apply/import.ts'
import type { PairingPorts } from '../../features/pairing/pairing-api.ts'
import type { PeerListener } from '../../network/transport/listener.ts'
import type { DataDisk } from '../encryption/encrypted-folder.ts'
import type { EncryptionPorts } from '../encryption/encryption.ts'
import type { MembershipsPorts } from '../membership/current-membership.ts'
import type { CreateCollection } from './restoring/new-collection.ts'

/** The options of `openDevice` that are passed on to the parts. */
export interface OptionalPorts {
  /** Without it, no phone can be added or served. */
  readonly startPhoneListener?: StartListener | undefined
  /** Without it, a backup can be restored only while this collection is empty. */
  readonly createCollection?: CreateCollection | undefined
  /** For a system that sends no event about its battery. Asked while pictures are read; it must not reject. */
  readonly isOnBattery?: (() => Promise<boolean>) | undefined
  /** Replaces the stored table, for guests that connect without the listener. */
  readonly guestTable?: GuestTable | undefined
  /** The limits of the process that reads imports, and the size of a batch. */
  readonly importing?: ImportOptions
  /** Replaces how the names of web servers are resolved, and which addresses are public. */
  readonly web?: Pick<WebOptions, 'scopeOf' | 'resolve'> | undefined
  /** A lower cost for new passphrases. */
  readonly workFactor?: number | undefined
}

export interface DevicePorts
  extends OptionalPorts,
    Pick<
      MembershipsPorts,
      | 'disk'
      | 'clock'
      | 'random'
      | 'log'
      | 'offload'
      | 'startProcess'
      | 'channel'
      | 'vault'
      | 'tickMs'
      | 'limits'
      | 'measureSpace'
    > {
  readonly dataDir: string
  /** Has a port, but is not listening yet. */
  readonly listener: PeerListener
  /** The user has named no peer port. */
  readonly isPortAutomatic: boolean
  readonly findFreePort: PairingPorts['findFreePort']
  readonly settings: DeviceSettings
  /** Whether others are looked for, and found, by multicast. */
  readonly discovery: boolean
  /** The device's id at startup. */
  readonly id: DeviceId
  /** A name that the person chose just now. */
  readonly requestedName: string | null
  /** The shell's warning about this machine, if any. */
  readonly caution: Text | null
  readonly folder: DataDisk & Pick<EncryptionPorts, 'onTurned' | 'isRecovered'>
  readonly startsLocked: boolean
  readonly storedPhones: StoredPhones
  /** The address that the user has named for the peer listener. */
  readonly peerHost: string | null
  mcpLaunch(): McpLaunch
  collectionName(): string | null
  otherCollections(): readonly string[]
  /** Unlocks the data directory. Called last. */
  release(): Promise<void>
}
