/** Creates, starts and stops the parts of a device. Each part has a file of its own. */

import { type DeviceId, newEpoch } from '../../../src-shared/base/ids.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { englishOf, type Text } from '../../../src-shared/i18n/fields.ts'
import type { McpLaunch } from '../../../src-shared/ipc/assistants.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { DiscoveryState } from '../../core/cluster/discovery/discovery-state.ts'
import type { DeviceSettings } from '../../core/data-dir/device-settings.ts'
import type { RecoverError } from '../../core/data-dir/recover.ts'
import { Activity } from '../../features/activity/activity.ts'
import { Assistants } from '../../features/assistants/assistants.ts'
import { BackupApi } from '../../features/backup/backup-api.ts'
import { StoredDrafts } from '../../features/drafts/stored-drafts.ts'
import { FileApi } from '../../features/files/file-api.ts'
import { GuestHost } from '../../features/guests/guest-host.ts'
import type { GuestTable } from '../../features/guests/guest-table.ts'
import type { StartListener } from '../../features/guests/phones/listener-port.ts'
import { Phones } from '../../features/guests/phones/phones.ts'
import type { StoredPhones } from '../../features/guests/phones/phones-file.ts'
import type { ImportOptions } from '../../features/import/apply/import.ts'
import { ClipApi } from '../../features/import/clip/clip-api.ts'
import { MirrorApi } from '../../features/mirror/mirror-api.ts'
import { mayJoin } from '../../features/pairing/inviting.ts'
import { PairingApi } from '../../features/pairing/pairing-api.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { PeerListener } from '../../network/transport/listener.ts'
import { Contents } from '../../storage/contents/contents.ts'
import { NotesApi } from '../api/notes-api.ts'
import { TransferApi } from '../api/transfer-api.ts'
import { WindowsApi } from '../api/windows-api.ts'
import { CurrentMembership, type MembershipsPorts } from '../membership/current-membership.ts'
import { joinGroup } from '../membership/join.ts'
import type { Membership } from '../membership/membership.ts'
import { openStored, openWithoutKey } from '../membership/open-current.ts'
import { appVersion } from '../version.ts'
import { type DeviceEvent, DeviceEvents } from './device-events.ts'
import { GroupApi } from './group-api.ts'
import { type NoticeName, Notices } from './notices.ts'
import { StoredSettings } from './stored-settings.ts'

export interface DevicePorts
  extends Pick<
    MembershipsPorts,
    'disk' | 'clock' | 'random' | 'log' | 'offload' | 'channel' | 'vault' | 'tickMs' | 'limits'
  > {
  readonly dataDir: string
  /** Has a port, but is not listening yet. */
  readonly listener: PeerListener
  /** The user has named no peer port. */
  readonly isPortAutomatic: boolean
  readonly settings: DeviceSettings
  /** Whether others are looked for, and found, by multicast. */
  readonly discovery: boolean
  /** The device's id at startup. */
  readonly id: DeviceId
  /** A name that the person chose just now. */
  readonly requestedName: string | null
  /** The shell's warning about this machine, if any. */
  readonly caution: Text | null
  /** The cost of a backup passphrase, if not the default. */
  readonly workFactor?: number | undefined
  readonly guestTable?: GuestTable | undefined
  readonly storedPhones: StoredPhones
  readonly startPhoneListener?: StartListener | undefined
  /** The address that the user has named for the peer listener. */
  readonly peerHost: string | null
  readonly importing?: ImportOptions | undefined
  readonly mcpLaunch: McpLaunch
  /** Unlocks the data directory. Called last. */
  release(): Promise<void>
}

const nameWaitMs = 60_000

/**
 * The device's interface for the desktop app, the server and the command line, on top of its current membership. Its members are the
 * features that outlive a membership; the operations reach the others through `member()`.
 */
export class Device {
  readonly #ports: DevicePorts
  readonly #events: DeviceEvents
  readonly #memberships: CurrentMembership
  readonly #discovery: DiscoveryState
  readonly #contents: Contents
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
  readonly activity: Activity
  readonly assistants: Assistants
  readonly guests: GuestHost
  readonly phones: Phones
  readonly #settings: StoredSettings
  readonly #notices: Notices
  #isClosed = false

  constructor(ports: DevicePorts) {
    this.#ports = ports
    const { clock, random, log, listener, disk, dataDir, caution } = ports
    const settings = new StoredSettings(ports.settings, disk, log)
    this.#settings = settings
    this.#events = new DeviceEvents({
      clock,
      status: () => this.#status(),
      presence: () => this.windows.presence(),
      summary: (id) => this.#memberships.current.view.displaySummary(id),
    })
    this.assistants = new Assistants({
      disk,
      clock,
      random,
      member: () => this.member(),
      changed: () => this.activity.assistantsChanged(),
      warn: (error) => log.warn(`assistants: ${String(error)}`),
    })
    this.activity = new Activity({
      disk,
      clock,
      log,
      mirror: () => this.mirror.status,
      assistants: () => this.assistants.events(),
      changed: () => this.#events.emit({ name: 'activity', event: null }),
    })
    this.#contents = new Contents({ disk, warn: (line) => log.warn(line) })
    const table = ports.guestTable ?? ports.storedPhones
    this.guests = new GuestHost({
      table,
      clock,
      log,
      member: () => this.#hostingMember(),
      forked: () => this.activity.record({ kind: 'older-copy' }),
    })
    this.#memberships = this.#makeMemberships()
    const memberships = this.#memberships
    this.#notices = new Notices({ memberships, settings, caution })
    const current = () => memberships.current
    const member = () => memberships.settled()
    const name = () => settings.current.name
    this.files = new FileApi(member)
    this.notes = new NotesApi({
      clock,
      member,
      files: this.files,
      isStarting: () => this.#opening !== null,
    })
    const { install } = ports.settings
    const changed = () => this.#events.status()
    this.backup = new BackupApi(member, {
      ...ports,
      install,
      name,
      changed,
      ended: (error) => this.activity.backupEnded(error),
      restored: (notes) => this.activity.record({ kind: 'notes-restored', notes }),
    })
    this.mirror = new MirrorApi({
      clock,
      dataDir,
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
        this.subscribe(
          ({ name, event }) => {
            if (name === 'notes')
              mirror.changed([...event.changed.map(({ id }) => id), ...event.gone])
            else if (name === 'files') mirror.changed(null)
            else mirror.reset()
          },
          ['notes', 'files', 'device'],
        ),
    })
    this.transfer = new TransferApi(
      member,
      disk,
      (id) => this.mirror.hasFoundFile(id),
      ports.importing,
    )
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
      disk,
      clock,
      log,
      member,
      changed: (event) => this.#events.emit({ name: 'drafts', event }),
    })
    this.#discovery = new DiscoveryState({
      ...ports,
      isDiscovering: ports.discovery,
      member: current,
      mayJoin: () => mayJoin(current()),
      expectsPeers: () => this.pairing.expectsPeers,
      announced: () => this.pairing.announced(),
      changed,
    })
    const discovery = this.#discovery
    this.pairing = new PairingApi({
      ...ports,
      memberships,
      join: (joining) => joinGroup(memberships, joining),
      discovery,
      name,
      portChanged: () => {
        settings.save({ peerPort: listener.port })
        this.#events.emit({ name: 'device', event: { id: this.id } })
      },
      isGuessedAt: () => settings.current.isGuessedAt,
      guessedAt: (isGuessedAt) => {
        if (settings.current.isGuessedAt !== isGuessedAt) settings.save({ isGuessedAt })
      },
      emit: (event) => {
        this.#events.emit({ name: 'pairing', event })
        this.#events.status()
      },
    })
    const port = () => this.pairing.port
    this.group = new GroupApi({ clock, dataDir, memberships, discovery, name, port })
    this.phones = new Phones({
      ...ports,
      stored: ports.storedPhones,
      guests: this.guests,
      startListener: ports.startPhoneListener,
      member,
      name,
      changed: () => this.#events.emit({ name: 'phones', event: null }),
      record: (event) => {
        this.activity.record(event)
        this.#events.status()
      },
    })
  }

  /** Opens and starts the stored membership. `isKeyLost`: `identity` has a substitute key that no member knows. */
  async open(identity: Identity, isKeyLost = false): Promise<Outcome<null, RecoverError>> {
    this.#notices.loss.reportInterrupted(await this.#contents.cutOff())
    const opened = isKeyLost
      ? await openWithoutKey(this.#memberships, identity)
      : await openStored(this.#memberships, identity)
    if (!opened.ok) return opened
    this.#memberships.begin()
    this.#events.begin()
    this.assistants.start()
    this.activity.follow(this.#memberships.current)
    if (this.#memberships.current.files.loss !== null) this.activity.record({ kind: 'edits-lost' })
    this.#startLinks(this.#memberships.current)
    this.#settings.save({})
    await this.pairing.start()
    this.#discovery.start()
    this.phones.start()
    if (this.#ports.requestedName !== null) void this.#applyName(this.#ports.requestedName)
    return ok(null)
  }

  get id(): DeviceId {
    return this.#opening === null ? this.#memberships.current.selfId : this.#ports.id
  }

  get #opening(): Promise<void> | null {
    return this.#memberships.opening
  }

  /** Resolves when the notes are open. Null: they are already. */
  whenOpen(): Promise<void> | null {
    return this.#opening
  }

  /** "HOST:PORT" of the peer listener. */
  get peerAddress(): string {
    return this.#ports.listener.addresses[0] ?? ''
  }

  get log(): Log {
    return this.#ports.log
  }

  get mcpLaunch(): McpLaunch {
    return this.#ports.mcpLaunch
  }

  /** The id of this install, which stays the same when it changes groups. */
  get install(): string {
    return this.#settings.current.install
  }

  /** Where the local API listened last; 0: nowhere yet. */
  get apiPort(): number {
    return this.#settings.current.apiPort
  }

  /** Resolves when the port is saved for the next start. */
  async apiListens(port: number): Promise<void> {
    if (port === this.#settings.current.apiPort) return
    this.#settings.save({ apiPort: port })
    await this.#settings.settled()
  }

  /** Transfers leadership, flushes everything and unlocks the directory. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.pairing.stop()
    this.clips.cancelAll()
    this.guests.disconnectAll()
    await Promise.all([this.backup.backups.close(), this.mirror.close(), this.phones.close()])
    await this.drafts.close()
    await this.#discovery.close()
    await this.#memberships.close()
    await this.assistants.close()
    await this.activity.close()
    await this.pairing.closePort()
    this.#events.close()
    await this.#settings.settled()
    await this.#ports.release()
  }

  sleeping(): void {
    if (this.#opening === null) void this.#memberships.current.lifecycle.sleeping()
  }

  /** Call before any response: ends the process if another one took the directory while this one was suspended. */
  checkOwner(): void {
    this.#ports.clock.now() // the clock checks the lock (`checkedClock`)
  }

  woke(): void {
    if (this.#opening !== null) return // there are no connections yet
    this.#memberships.current.lifecycle.woke()
    this.#discovery.renew()
  }

  /**
   * Subscribes to all events, or to those in `names`, and returns the function that unsubscribes. Events without a listener are
   * not computed. A listener must not throw or block.
   */
  subscribe(
    listener: (event: DeviceEvent) => void,
    names: readonly DeviceEvent['name'][] | null = null,
  ): () => void {
    return this.#events.subscribe(listener, names)
  }

  /** The current membership; waits while it is being opened or replaced. */
  member(): Promise<Membership> {
    return this.#memberships.settled()
  }

  async status(): Promise<Status> {
    await this.#memberships.settled()
    return this.#status()
  }

  dismiss(notice: NoticeName): void {
    this.#notices.dismiss(notice)
    this.#events.status()
  }

  /** Closes the window's notes and cancels its uploads, its clips and its search. */
  windowClosed(window: WindowId): void {
    this.transfer.windowClosed(window)
    this.files.windowClosed(window)
    this.clips.cancel(window)
    this.windows.windowClosed(window)
    void this.drafts.release(window)
    void this.member().then(({ deletedSearches }) => deletedSearches.end(window))
  }

  #hostingMember(): Membership | null {
    const isBusy = this.#opening !== null || this.#memberships.isSwitching || this.#isClosed
    return isBusy ? null : this.#memberships.current
  }

  #makeMemberships(): CurrentMembership {
    const { caution } = this.#ports
    return new CurrentMembership({
      ...this.#ports,
      contents: this.#contents,
      recorder: this.assistants,
      guests: this.guests,
      name: () => this.#settings.current.name,
      isPresenceOn: () => this.#settings.current.presence,
      notices: caution === null ? [] : [englishOf(caution)],
      removals: () => this.#settings.current.removals,
      events: {
        notes: (ids) => {
          this.#events.notes(ids)
          this.drafts.check()
        },
        status: () => this.#onStatusChanged(),
        stepped: (event, windows) => this.#events.emit({ name: 'note', event, windows }),
        applied: (...change) => this.#events.applied(...change),
        entry: (applied, index) => {
          this.activity.applied(applied, index)
          this.assistants.applied(applied)
          this.phones.logGrew()
        },
        snapshot: () => {
          this.activity.restored()
          this.assistants.sweep()
          this.drafts.check()
          this.phones.logGrew()
        },
        arrivedDirectly: (from, notes) => {
          // A phone's edits always come this way. With a leader, they are reported in a moment as committed.
          if (this.#hostingMember()?.self.leaderId && this.guests.isAdmitted(from)) return
          this.activity.arrivedDirectly(from, notes)
        },
        presence: () => this.#events.presence(),
        files: () => this.#events.files(),
        removed: (removal) =>
          this.#settings.save({ removals: [...this.#settings.current.removals, removal] }),
        replaced: (before, now, isErased) => this.#replaced(before, now, isErased),
      },
    })
  }

  #status(): Status {
    const status = this.#memberships.current.reports.status({
      name: this.#settings.current.name,
      version: appVersion,
      peerAddress: this.peerAddress,
      dataDir: this.#ports.dataDir,
      parent: this.#memberships.parent,
      ...this.#notices.visible(),
      isUnreachable: this.#discovery.isUnreachable,
      isJoining: this.pairing.isJoining,
    })
    const renaming = this.#memberships.current.links.progress()
    const phoneNames = this.phones.names()
    return {
      ...status,
      ...(phoneNames.length > 0 && { phoneNames }),
      ...(renaming && { renaming }),
      backup: this.backup.backups.status,
      mirror: this.mirror.status,
    }
  }

  #onStatusChanged(): void {
    this.#events.status()
    this.activity.check()
    this.pairing.refresh()
    if (this.#memberships.current.roster.memberIds().length > 1) this.#memberships.dismissUpgrade()
    const memberName = this.#memberships.current.machine.state.members.get(this.id)?.name
    if (memberName !== undefined && memberName !== this.#settings.current.name)
      this.#settings.save({ name: memberName })
  }

  #startLinks({ links }: Membership): void {
    links.start((event) => this.#events.emit({ name: 'links', event }))
  }

  #replaced(before: Membership, now: Membership, isErased: boolean): void {
    if (isErased) {
      this.activity.erase()
      this.phones.erase()
      this.drafts.erase()
      this.assistants.erase()
    } else this.activity.record({ kind: now.isAlone() ? 'recovered' : 'joined' })
    this.activity.follow(now)
    this.assistants.sweep()
    this.#startLinks(now)
    this.#ports.log.info(`app: this device is ${now.selfId} now`)
    this.#events.emit({ name: 'device', event: { id: now.selfId } })
    this.#events.notes([...before.machine.state.notes.keys(), ...now.machine.state.notes.keys()])
    this.#events.status()
    this.#discovery.announce()
  }

  /** Waits for a leader, because device names are replicated. */
  async #applyName(name: string): Promise<void> {
    const member = this.#memberships.current
    const isReady = () =>
      member.self.leaderId !== null && member.machine.state.members.has(member.selfId)
    if (!(await member.conditions.until(isReady, nameWaitMs))) return
    const renamed = await this.group.rename(member.selfId, name)
    if (!renamed.ok)
      this.#ports.log.warn(`app: cannot rename this device yet: ${renamed.error.kind}`)
  }
}
