/**
 * Creates the parts of a device that outlive a membership, and connects them. Parts call each other through functions, so a part may
 * name one that is created after it. `device.ts` starts and stops them.
 */

import { join } from 'node:path'
import { type DeviceId, newEpoch } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { englishOf } from '../../../src-shared/i18n/fields.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { parseAttachmentFolder } from '../../../src-shared/notes/attachment-folder.ts'
import { DiscoveryState } from '../../core/cluster/discovery/discovery-state.ts'
import { Activity } from '../../features/activity/activity.ts'
import { Assistants } from '../../features/assistants/assistants.ts'
import { BackupApi } from '../../features/backup/backup-api.ts'
import { StoredDrafts } from '../../features/drafts/stored-drafts.ts'
import { FileApi } from '../../features/files/file-api.ts'
import { GuestHost } from '../../features/guests/guest-host.ts'
import { Phones } from '../../features/guests/phones/phones.ts'
import { revokedPhones } from '../../features/guests/phones/revoked-phones.ts'
import { ClipApi } from '../../features/import/clip/clip-api.ts'
import { MirrorApi } from '../../features/mirror/mirror-api.ts'
import { mayJoinAny } from '../../features/pairing/joiner-info.ts'
import { LostDevices } from '../../features/pairing/lost/lost-devices.ts'
import { PairingApi } from '../../features/pairing/pairing-api.ts'
import { Contents } from '../../storage/contents/contents.ts'
import { NotesApi } from '../api/notes-api.ts'
import { TransferApi } from '../api/transfer-api.ts'
import { WindowsApi } from '../api/windows-api.ts'
import { DeviceLock } from '../encryption/device-lock.ts'
import { Encryption } from '../encryption/encryption.ts'
import { WindowStorage } from '../encryption/window-storage.ts'
import { CurrentMembership, type MembershipsPorts } from '../membership/current-membership.ts'
import { joinGroup, redirectJoin } from '../membership/join.ts'
import type { Membership } from '../membership/membership.ts'
import { recoverGroup } from '../membership/start-over.ts'
import { appVersion } from '../version.ts'
import type { KeptCopiesPorts } from './deleted-data/kept-copies.ts'
import { DeviceEvents } from './device-events.ts'
import type { DevicePorts } from './device-ports.ts'
import { GroupApi } from './group-api.ts'
import { Notices } from './notices.ts'
import { PictureReading } from './picture-reading.ts'
import { StoredSettings } from './stored-settings.ts'

export class DeviceParts {
  readonly ports: DevicePorts
  readonly events: DeviceEvents
  readonly memberships: CurrentMembership
  readonly discovery: DiscoveryState
  readonly contents: Contents
  readonly notes: NotesApi
  readonly backup: BackupApi
  readonly mirror: MirrorApi
  readonly transfer: TransferApi
  readonly files: FileApi
  readonly clips: ClipApi
  readonly windows: WindowsApi
  readonly drafts: StoredDrafts
  readonly pairing: PairingApi
  readonly group: GroupApi
  readonly lost: LostDevices
  readonly activity: Activity
  readonly assistants: Assistants
  readonly guests: GuestHost
  readonly phones: Phones
  readonly settings: StoredSettings
  readonly pictures: PictureReading
  /** The code that uses them is not loaded at the start. */
  readonly copies: KeptCopiesPorts
  readonly notices: Notices
  readonly encryption: Encryption
  readonly lock: DeviceLock
  readonly windowStorage: WindowStorage
  isClosed = false

  constructor(ports: DevicePorts, eventsFor: (parts: DeviceParts) => MembershipsPorts['events']) {
    this.ports = ports
    const { clock, random, log, listener, disk, dataDir, caution } = ports
    const isEncrypted = ports.folder.keys !== null
    const pathOf = (name: string): string => join(dataDir, ports.folder.storedName(name))
    const settings = new StoredSettings(ports.settings, disk, log)
    this.settings = settings
    this.events = new DeviceEvents({
      clock,
      status: () => this.currentStatus(),
      presence: () => this.windows.presence(),
      summary: (id) => this.memberships.current.view.displaySummary(id),
    })
    this.encryption = new Encryption({
      ...ports,
      ...ports.folder,
      onSecret: (passphrase) => this.backup.backups.followCollection(passphrase),
    })
    this.lock = new DeviceLock({
      ...ports,
      encryption: this.encryption,
      changed: (event) => {
        if (event.isLocked) this.backup.backups.forgetPassphrase()
        this.events.emit({ name: 'lock', event })
      },
    })
    this.windowStorage = new WindowStorage(ports)
    this.assistants = new Assistants({
      ...ports,
      member: () => this.memberships.settled(),
      changed: () => this.activity.assistantsChanged(),
      warn: (error) => log.warn(`assistants: ${String(error)}`),
    })
    this.activity = new Activity({
      ...ports,
      mirror: () => this.mirror.status,
      assistants: () => this.assistants.events(),
      linkIn: (notes, mark) => this.memberships.current.links.keeper.linkIn(notes, mark),
      changed: () => this.events.emit({ name: 'activity', event: null }),
    })
    this.contents = new Contents({ disk, isEncrypted, warn: (line) => log.warn(line) })
    const table = ports.guestTable ?? ports.storedPhones
    this.guests = new GuestHost({
      table,
      clock,
      log,
      member: () => this.hostingMember(),
      forked: () => this.activity.record({ kind: 'older-copy' }),
      changed: () => {
        this.events.emit({ name: 'phones', event: null })
        this.events.status()
      },
    })
    const passOnRevocations = () => this.hostingMember()?.revocationExchange.sendToAll()
    this.pictures = new PictureReading(settings, ports, () => void this.#followPictureChoice())
    this.memberships = new CurrentMembership({
      ...ports,
      pictures: this.pictures,
      sizeChoice: {
        bytesMax: () => settings.current.attachmentBytesMax ?? null,
        isLost: (id) => this.lost.has(id),
      },
      lost: () => this.lost,
      revocations: revokedPhones({
        stored: ports.storedPhones,
        guests: this.guests,
        changed: () => {
          passOnRevocations()
          this.events.emit({ name: 'phones', event: null })
        },
      }),
      contents: this.contents,
      recorder: this.assistants,
      guests: this.guests,
      name: () => settings.current.name,
      isPresenceOn: () => settings.current.presence,
      notices: caution === null ? [] : [englishOf(caution)],
      removals: () => settings.current.removals,
      events: eventsFor(this),
    })
    const memberships = this.memberships
    this.notices = new Notices({ memberships, settings, caution })
    this.copies = {
      disk,
      pathOf,
      memberships,
      drafts: () => this.drafts,
      lock: new Lock(),
      isClosed: () => this.isClosed,
    }
    const current = () => memberships.current
    const member = () => memberships.settled()
    const name = () => settings.current.name
    this.files = new FileApi(member, ports.web, {
      get: () => parseAttachmentFolder(settings.current.attachmentFolder ?? '') ?? '',
      set: (attachmentFolder) => settings.save({ attachmentFolder }),
    })
    this.notes = new NotesApi({
      clock,
      member,
      files: this.files,
      isStarting: () => this.memberships.opening !== null,
    })
    const { install } = ports.settings
    const changed = () => this.events.status()
    this.backup = new BackupApi(member, {
      ...ports,
      isEncrypted,
      folderKeys: () => this.encryption.keys,
      groups: async () => [
        (await member()).identity.clusterId,
        ...(await memberships.formerGroups()),
      ],
      install,
      name,
      changed,
      ended: (error) => this.activity.backupEnded(error),
      restored: (notes) => this.activity.record({ kind: 'notes-restored', notes }),
    })
    this.mirror = new MirrorApi({
      clock,
      dataDir,
      otherCollections: ports.otherCollections,
      disk,
      install,
      changed: () => {
        changed()
        this.activity.check()
      },
      parts: member,
      group: async () => ({
        id: (await member()).identity.clusterId,
        deviceName: name(),
        formerIds: await memberships.formerGroups(),
      }),
      subscribe: (mirror) =>
        this.events.subscribe(
          ({ name, event }) => {
            if (name === 'notes')
              mirror.onChanged([...event.changed.map(({ id }) => id), ...event.gone])
            else if (name === 'files') mirror.onChanged(null)
            else mirror.reset()
          },
          ['notes', 'files', 'device'],
        ),
    })
    this.transfer = new TransferApi(member, disk, () => this.mirror.foundFiles(), {
      ...ports.importing,
      attachmentFolder: () => this.files.folder.get(),
    })
    this.clips = new ClipApi({
      files: this.files,
      notes: this.notes,
      writeBlocker: async () => (await member()).self.writeBlocker(),
      reader: ports.importing ?? {},
    })
    this.windows = new WindowsApi({
      member,
      current,
      epoch: newEpoch(random),
      isPresenceOn: () => settings.current.presence,
      turnPresence: (presence) => settings.save({ presence }),
    })
    this.drafts = new StoredDrafts({
      ...ports,
      member,
      changed: (event) => this.events.emit({ name: 'drafts', event }),
    })
    this.discovery = new DiscoveryState({
      ...ports,
      isDiscovering: ports.discovery,
      member: current,
      entering: () => memberships.entering?.member ?? null,
      mayJoin: () => mayJoinAny(current()),
      expectsPeers: () => this.pairing.expectsPeers,
      announced: () => this.pairing.announcement(),
      changed,
    })
    const discovery = this.discovery
    const recover = () => recoverGroup(memberships, this.pairing.queue.waitingJoiners)
    this.pairing = new PairingApi({
      ...ports,
      memberships,
      join: (joining) => joinGroup(memberships, joining),
      redirectJoin: (invitation, hostPin) => redirectJoin(memberships, invitation, hostPin),
      recover,
      version: appVersion,
      discovery,
      name,
      onQueueChange: changed,
      onPortChange: () => {
        settings.save({ peerPort: listener.port })
        this.events.emit({ name: 'device', event: { id: this.id } })
      },
      isGuessedAt: () => settings.current.isGuessedAt,
      setGuessedAt: (isGuessedAt) => {
        if (settings.current.isGuessedAt !== isGuessedAt) settings.save({ isGuessedAt })
      },
      emit: (event) => {
        this.events.emit({ name: 'pairing', event })
        this.events.status()
      },
    })
    const port = () => this.pairing.port
    this.group = new GroupApi({
      clock,
      pathOf,
      memberships,
      discovery,
      name,
      port,
      recover,
      mirrorFolder: () => this.mirror.lastFolder(),
    })
    this.lost = new LostDevices({ clock, log, disk, member, changed })
    this.phones = new Phones({
      ...ports,
      stored: ports.storedPhones,
      guests: this.guests,
      startListener: ports.startPhoneListener,
      member,
      name,
      changed: () => this.events.emit({ name: 'phones', event: null }),
      revoked: passOnRevocations,
      record: (event) => {
        this.activity.record(event)
        this.events.status()
      },
    })
  }

  get id(): DeviceId {
    return this.memberships.opening === null ? this.memberships.current.selfId : this.ports.id
  }

  /** "HOST:PORT" of the peer listener. */
  get peerAddress(): string {
    return this.ports.listener.addresses[0] ?? ''
  }

  /** The membership that serves guests, or null while the device opens, changes groups or closes. */
  hostingMember(): Membership | null {
    const isBusy =
      this.memberships.opening !== null || this.memberships.isSwitching || this.isClosed
    return isBusy ? null : this.memberships.current
  }

  async #followPictureChoice(): Promise<void> {
    const { pdfs } = await this.memberships.settled()
    pdfs.filesChanged()
    this.events.files()
  }

  protected currentStatus(): Status {
    const status = this.memberships.current.reports.status({
      name: this.settings.current.name,
      version: appVersion,
      peerAddress: this.peerAddress,
      dataDir: this.ports.dataDir,
      parent: this.memberships.parent,
      ...this.notices.visible(),
      isUnreachable: this.discovery.isUnreachable,
      isJoining: this.pairing.isJoining,
      markersOf: (id) => this.lost.markersOf(id),
      isQueuedKey: (pin) => this.pairing.queue.hasKey(pin),
    })
    const renaming = this.memberships.current.links.progress()
    const phoneNames = this.phones.names()
    const queuedAdditions = this.pairing.queue.list()
    return {
      ...status,
      ...(phoneNames.length > 0 && { phoneNames }),
      ...(renaming && { renaming }),
      ...(queuedAdditions.length > 0 && { queuedAdditions }),
      ...(!this.discovery.isDiscovering && { isDiscoveryOff: true }),
      backup: this.backup.backups.status,
      mirror: this.mirror.status,
    }
  }
}
