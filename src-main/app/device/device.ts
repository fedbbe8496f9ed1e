/** Wires the parts of a device together. Over 300 lines, all of it wiring: each part has a file of its own. */

import type { Clock } from '../../../src-shared/base/clock.ts'
import { type DeviceId, newEpoch } from '../../../src-shared/base/ids.ts'
import type { Offload } from '../../../src-shared/base/offload.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import { englishOf, listOf, quoted, sentences, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { FirstRow, Status, WindowId } from '../../../src-shared/ipc/contract.ts'
import { FileApi } from '../../attachments/file-api.ts'
import { Contents } from '../../attachments/storage/contents.ts'
import { BackupApi } from '../../backup/backup-api.ts'
import { DiscoveryState } from '../../cluster/discovery/discovery-state.ts'
import { DailyApi } from '../../daily/daily-api.ts'
import { type DeviceSettings, writeSettings } from '../../data-dir/device-settings.ts'
import type { RecoverError } from '../../data-dir/recover.ts'
import type { HostDisk } from '../../disk/disk.ts'
import { RewrittenFile } from '../../disk/rewritten-file.ts'
import { VersionsApi } from '../../history/versions-api.ts'
import type { Identity } from '../../identity/identity.ts'
import type { Vault } from '../../identity/vault.ts'
import { LinksApi } from '../../links/links-api.ts'
import { MirrorApi } from '../../mirror/mirror-api.ts'
import type { ChannelOf } from '../../net/channel.ts'
import type { PeerListener } from '../../net/listener.ts'
import { FirstTexts } from '../../notes/reading/first-text.ts'
import { mayJoin } from '../../pairing/inviting.ts'
import type { Log } from '../../replica/ports.ts'
import type { Access } from '../api/access.ts'
import type { DeviceEvent } from '../api/device-events.ts'
import { DeviceEvents } from '../api/device-events.ts'
import { GroupApi } from '../api/group-api.ts'
import { NotesApi } from '../api/notes-api.ts'
import { PairingApi } from '../api/pairing-api.ts'
import { statusOf } from '../api/status.ts'
import { TransferApi } from '../api/transfer-api.ts'
import { WindowsApi } from '../api/windows-api.ts'
import { CurrentMembership } from '../membership/current-membership.ts'
import type { Membership } from '../membership/membership.ts'
import { openStored, openWithoutKey } from '../membership/open-current.ts'
import { appVersion } from '../version.ts'

export interface DevicePorts {
  readonly dataDir: string
  readonly disk: HostDisk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly offload: Offload
  /** Has a port, but is not listening yet. */
  readonly listener: PeerListener
  /** The user has named no peer port. */
  readonly isPortAutomatic: boolean
  readonly channel: ChannelOf
  readonly settings: DeviceSettings
  /** Whether others are looked for, and found, by multicast. */
  readonly discovery: boolean
  /** The device's id at startup. */
  readonly id: DeviceId
  /** The cached first rows of the note list; null: no cache. */
  readonly firstRows: readonly FirstRow[] | null
  /** A name that the person chose just now. */
  readonly requestedName: string | null
  readonly vault: Vault
  /** The shell's warning about this machine, if any. */
  readonly caution: Text | null
  /** Unlocks the data directory. Called last. */
  release(): Promise<void>
}

const nameWaitMs = 60_000
/** Reading the log is delayed by at most this long, to leave the CPU to a window that is opening. */
const aloneMsMax = 1_000

/**
 * The device as every shell sees it, on top of its current membership. Its API is the classes of `api/`. Callers (window-handlers.ts,
 * serve) validate the shape of a request; the API checks its meaning and returns refusals as values.
 */
export class Device {
  readonly #ports: DevicePorts
  readonly #events: DeviceEvents
  readonly #memberships: CurrentMembership
  readonly #discovery: DiscoveryState
  readonly #contents: Contents
  readonly notes: NotesApi
  readonly links: LinksApi
  readonly daily: DailyApi
  readonly versions: VersionsApi
  readonly backup: BackupApi
  readonly mirror: MirrorApi
  readonly transfer: TransferApi
  readonly files: FileApi
  readonly windows: WindowsApi
  readonly pairing: PairingApi
  readonly group: GroupApi
  #settings: DeviceSettings
  readonly #settingsFile: RewrittenFile
  #cutOff: Message | null = null
  /** Not stored: after another crash, the same words report a new loss. */
  #dismissedLoss: string | null = null
  /** Ends the delay in `show`. */
  #endDelay: () => void = () => undefined
  #isClosed = false

  constructor(ports: DevicePorts) {
    this.#ports = ports
    this.#settings = ports.settings
    const { clock, random, log, listener, channel, disk, dataDir } = ports
    this.#settingsFile = new RewrittenFile(
      () => writeSettings(disk, this.#settings),
      (error) => log.error(`app: settings: ${String(error)}`),
    )
    this.#events = new DeviceEvents({
      clock,
      status: () => this.#status(),
      presence: () => this.windows.presence(),
      summary: (id) => this.#memberships.current.view.displaySummary(id),
    })
    this.#contents = new Contents({ disk, warn: (line) => log.warn(line) })
    const firstTexts = new FirstTexts(disk, ports.id)
    this.#memberships = this.#makeMemberships(firstTexts.yieldingDisk)
    const memberships = this.#memberships
    const current = () => memberships.current
    const access: Access = { clock, member: () => memberships.settled() }
    const name = () => this.#settings.name
    this.files = new FileApi(access.member)
    this.notes = new NotesApi({
      ...access,
      files: this.files,
      firstRows: () => (this.whenOpen() === null ? null : ports.firstRows),
      firstText: async (id) => (this.whenOpen() === null ? null : firstTexts.read(id)),
    })
    this.links = new LinksApi(access.member)
    this.daily = new DailyApi(access.member)
    const { install } = ports.settings
    const changed = () => this.#events.status()
    this.backup = new BackupApi(access.member, {
      dataDir,
      disk,
      clock,
      random,
      log,
      install,
      name,
      changed,
    })
    this.mirror = new MirrorApi({
      ...{ clock, dataDir, disk, install, changed },
      parts: access.member,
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
    this.versions = new VersionsApi(access.member)
    this.transfer = new TransferApi(access, disk)
    this.windows = new WindowsApi({
      ...access,
      current,
      epoch: newEpoch(random),
      isPresenceOn: () => this.#settings.presence,
      turnPresence: (presence) => this.#saveSettings({ presence }),
    })
    this.#discovery = new DiscoveryState({
      clock,
      random,
      log,
      listener,
      isDiscovering: ports.discovery,
      member: current,
      mayJoin: () => mayJoin(current()),
      expectsPeers: () => this.pairing.expectsPeers,
      announced: () => this.pairing.announced(),
      changed: () => this.#events.status(),
    })
    const discovery = this.#discovery
    this.pairing = new PairingApi({
      clock,
      random,
      log,
      listener,
      channel,
      memberships,
      discovery,
      name,
      isPortAutomatic: ports.isPortAutomatic,
      portChanged: () => {
        this.#saveSettings({ peerPort: listener.port })
        this.#events.emit({ name: 'device', event: { id: this.id } })
      },
      isGuessedAt: () => this.#settings.isGuessedAt,
      guessedAt: (isGuessedAt) => {
        if (this.#settings.isGuessedAt !== isGuessedAt) this.#saveSettings({ isGuessedAt })
      },
      emit: (event) => this.#events.emit({ name: 'pairing', event }),
    })
    const port = () => this.pairing.port
    this.group = new GroupApi({ ...access, dataDir, memberships, discovery, name, port })
  }

  /** Lets the window open before the log is read. Resolves at the first request for data, or after `aloneMsMax`. */
  async show(early: (device: Device) => void): Promise<void> {
    const asked = new Promise<void>((resolve) => {
      this.#endDelay = resolve
    })
    const stopClock = this.#ports.clock.after(aloneMsMax, this.#endDelay)
    early(this)
    await asked
    stopClock()
  }

  /** Opens and starts the stored membership. `isKeyLost`: `identity` has a substitute key that no member knows. */
  async open(identity: Identity, isKeyLost = false): Promise<Outcome<null, RecoverError>> {
    this.#cutOff = interruptedMessage(await this.#contents.cutOff())
    const opened = isKeyLost
      ? await openWithoutKey(this.#memberships, identity)
      : await openStored(this.#memberships, identity)
    if (!opened.ok) return opened
    this.#memberships.begin()
    this.#events.begin()
    this.#startLinks(this.#memberships.current)
    this.#saveSettings({})
    await this.pairing.start()
    this.#discovery.start()
    if (this.#ports.requestedName !== null) void this.#applyName(this.#ports.requestedName)
    return ok(null)
  }

  get id(): DeviceId {
    return this.#opening === null ? this.#memberships.current.selfId : this.#ports.id
  }

  get #opening(): Promise<void> | null {
    return this.#memberships.opening
  }

  /** Resolves when the log has been read; until then only the first rows are available. Null: already read. */
  whenOpen(): Promise<void> | null {
    this.#endDelay()
    return this.#opening
  }

  /** "HOST:PORT" of the peer listener. */
  get peerAddress(): string {
    return this.#ports.listener.addresses[0] ?? ''
  }

  get log(): Log {
    return this.#ports.log
  }

  /** The id of this install, which stays the same when it changes groups. */
  get install(): string {
    return this.#settings.install
  }

  /** Where the local API listened last; 0: nowhere yet. */
  get apiPort(): number {
    return this.#settings.apiPort
  }

  /** Resolves when the port is saved for the next start. */
  async apiListens(port: number): Promise<void> {
    if (port === this.#settings.apiPort) return
    this.#saveSettings({ apiPort: port })
    await this.#settingsFile.settled()
  }

  /** Transfers leadership, flushes everything and unlocks the directory. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.pairing.stop()
    await Promise.all([this.backup.backups.close(), this.mirror.close()])
    await this.#discovery.close()
    await this.#memberships.close()
    await this.pairing.closePort()
    this.#events.close()
    await this.#settingsFile.settled()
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

  async status(): Promise<Status> {
    await this.#memberships.settled()
    return this.#status()
  }

  dismiss(notice: 'caution' | 'loss' | 'upgrade' | 'keptNotes'): void {
    if (notice === 'caution') this.#saveSettings({ isCautionRead: true })
    else if (notice === 'upgrade') this.#memberships.dismissUpgrade()
    else if (notice === 'keptNotes') this.#memberships.current.keptNotes.dismiss()
    else this.#dismissedLoss = this.#loss()?.text ?? null
    this.#events.status()
  }

  /** Closes the window's notes and cancels its uploads. */
  windowClosed(window: WindowId): void {
    this.transfer.windowClosed(window)
    this.files.windowClosed(window)
    this.windows.windowClosed(window)
  }

  #makeMemberships(disk: HostDisk): CurrentMembership {
    const { clock, random, log, offload, listener, channel, vault, caution } = this.#ports
    return new CurrentMembership({
      disk,
      contents: this.#contents,
      clock,
      random,
      log,
      offload,
      listener,
      channel,
      name: () => this.#settings.name,
      isPresenceOn: () => this.#settings.presence,
      vault,
      notices: caution === null ? [] : [englishOf(caution)],
      removals: () => this.#settings.removals,
      events: {
        notes: (ids) => this.#events.notes(ids),
        status: () => this.#statusMoved(),
        stepped: (event, windows) => this.#events.emit({ name: 'note', event, windows }),
        applied: (id, rev) => this.#events.emit({ name: 'applied', event: { id, rev } }),
        presence: () => this.#events.presence(),
        files: () => this.#events.files(),
        removed: (removal) =>
          this.#saveSettings({ removals: [...this.#settings.removals, removal] }),
        replaced: (before, now) => this.#replaced(before, now),
      },
    })
  }

  #loss(): Message | null {
    const { loss } = this.#memberships.current.files
    return loss === null ? this.#cutOff : sentences(loss, this.#cutOff)
  }

  #status(): Status {
    const loss = this.#loss()
    const status = statusOf({
      member: this.#memberships.current,
      name: this.#settings.name,
      version: appVersion,
      peerAddress: this.peerAddress,
      dataDir: this.#ports.dataDir,
      parent: this.#memberships.parent,
      caution: this.#settings.isCautionRead ? null : this.#ports.caution,
      loss: loss?.text === this.#dismissedLoss ? null : loss,
      upgrade: this.#memberships.upgrade,
      isUnreachable: this.#discovery.isUnreachable,
    })
    return { ...status, backup: this.backup.backups.status, mirror: this.mirror.status }
  }

  #statusMoved(): void {
    this.#events.status()
    this.pairing.refresh()
    if (this.#memberships.current.roster.memberIds().length > 1) this.#memberships.dismissUpgrade()
    const own = this.#memberships.current.machine.state.members.get(this.id)?.name
    if (own !== undefined && own !== this.#settings.name) this.#saveSettings({ name: own })
  }

  #saveSettings(change: Partial<DeviceSettings>): void {
    this.#settings = { ...this.#settings, ...change }
    this.#settingsFile.changed()
  }

  #startLinks({ links }: Membership): void {
    links.start((event) => this.#events.emit({ name: 'links', event }))
  }

  #replaced(before: Membership, now: Membership): void {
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
    if (!renamed.ok) this.#ports.log.warn(`app: the new name waits: ${renamed.error.kind}`)
  }
}

function interruptedMessage(names: readonly string[]): Message | null {
  if (names.length === 0) return null
  return message(
    'loss.attachments',
    'Quire stopped while adding {files}. Add {count, plural, one {it} other {them}} again.',
    { files: listOf(names.map(quoted), cutOffNamesMax), count: names.length },
  )
}

/** Keeps the sentence readable. */
const cutOffNamesMax = 5
