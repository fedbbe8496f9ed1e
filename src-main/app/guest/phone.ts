import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { portableFileName } from '../../../src-shared/files/choosing.ts'
import { causeOf, type UserError, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { GuestStatus, SavedNotes } from '../../../src-shared/ipc/guest.ts'
import { newerFile } from '../../core/data-dir/recover-errors.ts'
import type { DialPorts } from '../../features/guests/host-socket.ts'
import type { Pairing } from '../../features/guests/link-protocol.ts'
import { pairWithHost } from '../../features/guests/pair-with-host.ts'
import { Coalesced } from '../../logic/scheduling/coalesce.ts'
import { Contents } from '../../storage/contents/contents.ts'
import { NewerFile, writeJsonFile } from '../../storage/disk/json-file.ts'
import { DeviceEvents, listGapMs } from '../device/device-events.ts'
import { Badges } from './badges.ts'
import { FullStorage, type FullStoragePorts } from './full-storage.ts'
import { Guest, versionFloorStep } from './guest.ts'
import { GuestDevice } from './guest-device.ts'
import { damageError, readGuest } from './guest-file.ts'
import type { GuestMembership } from './guest-membership.ts'
import type { GuestPorts } from './guest-storage.ts'
import { collectHeldNotes, type HeldNotes, salvageHeld } from './held-notes.ts'
import { KeptPairing } from './kept-pairing.ts'
import { pairingFile, readPairing, type StoredPairing } from './pairing-file.ts'
import { type PickedPorts, readPicked, type UnsentZip, zipAll, zipUnsent } from './saved-notes.ts'

export interface PhonePorts
  extends DialPorts,
    FullStoragePorts,
    PickedPorts,
    Omit<GuestPorts, 'contents' | 'versionFloor' | 'events'> {
  /** Where the app came from: "https://HOST:PORT". */
  readonly origin: string
}

type State =
  | Exclude<GuestStatus, { kind: 'paired' }>
  | { readonly kind: 'paired'; readonly device: GuestDevice; readonly pairing: KeptPairing }

/** A phone's engine: it opens the stored guest or pairs a new one, keeps it connected, and tells its status. */
export class Phone {
  readonly events: DeviceEvents
  /** Resolves when the stored guest is open, or there is none. Never rejects. */
  readonly opening: Promise<void>
  readonly #ports: PhonePorts
  readonly #contents: Contents
  readonly #storage: FullStorage
  readonly #badges = new Badges()
  readonly #announcing: Coalesced
  #state: State = { kind: 'unpaired' }
  #isPairing = false
  #hasChanged = false
  #announced = ''

  /** The caller must own the disk [V15]. */
  constructor(ports: PhonePorts) {
    const { clock, disk, log } = ports
    this.#ports = ports
    this.#contents = new Contents({ disk, warn: (line) => log.warn(line) })
    this.#storage = new FullStorage(ports)
    this.#announcing = new Coalesced(clock, listGapMs, () => this.announce())
    // They begin only with a device.
    const device = () => this.device as GuestDevice
    this.events = new DeviceEvents({
      clock,
      status: () => device().currentStatus(),
      presence: () => device().windows.presence(),
      summary: (id) => device().guest.current.view.displaySummary(id),
    })
    this.opening = this.#open()
      .catch((error: unknown) => storageError(error))
      .then((error) => {
        if (error !== null) this.#become({ kind: 'failed', error })
      })
  }

  /** Null unless it is paired and open. */
  get device(): GuestDevice | null {
    return this.#state.kind === 'paired' ? this.#state.device : null
  }

  status(): GuestStatus {
    const state = this.#state
    if (state.kind !== 'paired') return state
    const { guest } = state.device
    const needsUpdate = guest.current.self.failure?.kind === 'outdated'
    return {
      kind: 'paired',
      ...state.pairing.status,
      needsUpdate,
      hostProblem: guest.standing.problem,
      mergedAt: guest.mergedAt,
      badges: this.#badges.of(guest),
    }
  }

  /** Emits the status if it has changed. Call before a window learns of an edit, so that no badge claims too much [V13]. */
  announce(): void {
    if (!this.#hasChanged) return
    this.#hasChanged = false
    const event = this.status()
    const text = JSON.stringify(event)
    if (text === this.#announced) return
    this.#announced = text
    this.events.emit({ name: 'guest', event })
  }

  /** After a failure, or a crash at any point, it can be repeated: the host then gives another id [V16]. */
  async pair(request: {
    readonly code: string
    readonly name: string
  }): Promise<Outcome<null, UserError>> {
    if (this.#isPairing || this.#state.kind !== 'unpaired') return fail(notUnpaired)
    this.#isPairing = true
    const { origin } = this.#ports
    const confirming = () => this.#become({ kind: 'confirming' })
    const paired = await pairWithHost(this.#ports, { ...request, origin, confirming })
    const error = paired.ok ? await this.#create(paired.value).catch(storageError) : paired.error
    this.#isPairing = false
    if (error === null) return ok(null)
    this.#become({ kind: 'unpaired' })
    return fail(error)
  }

  reconnect(address?: string): Outcome<null, UserError> {
    const state = this.#state
    return state.kind !== 'paired' || state.pairing.link.reconnect(address)
      ? ok(null)
      : fail(noAddress)
  }

  /** Null: nothing is unsent. */
  async unsent(): Promise<UnsentZip> {
    return zipUnsent(await this.#readHeldNotes(), this.#ports)
  }

  async export(): Promise<SavedNotes | null> {
    return zipAll(await this.#readHeldNotes(), this.#ports)
  }

  async #readHeldNotes(): Promise<HeldNotes> {
    const member = await this.device?.member()
    const status = this.status()
    if (member === undefined || status.kind !== 'paired') return salvageHeld(this.#ports)
    return collectHeldNotes(member, Object.keys(status.badges))
  }

  async close(): Promise<void> {
    await this.opening
    this.#announcing.close()
    this.events.close()
    if (this.#state.kind !== 'paired') return
    await this.#storage.close()
    await this.#state.pairing.close()
    await this.#state.device.drafts.close()
    await this.#state.device.guest.close()
  }

  /** Writes nothing unless both records are readable. */
  async #open(): Promise<UserError | null> {
    const { disk } = this.#ports
    // The attachments lie in a second database, which must not be newer either.
    const [found, pairing] = await Promise.all([
      readGuest(disk),
      readPairing(disk),
      this.#contents.hashes(),
    ])
    if (!found.ok) return found.error
    if (!pairing.ok && (found.value !== null || pairing.error.kind === 'newer'))
      return pairing.error
    const stored = pairing.ok ? pairing.value : null
    if (found.value !== null && found.value.id !== stored?.id) return damageError(pairingFile.path)
    const versionFloor = (stored?.versionFloor ?? 0) + versionFloorStep
    if (found.value !== null) this.#storage.prepare(found.value)
    const opened = await Guest.open(this.#guestPorts(versionFloor))
    if (!opened.ok) return opened.error
    if (opened.value !== null && stored !== null) await this.#begin(opened.value, stored)
    return null
  }

  async #create(pairing: Pairing): Promise<UserError | null> {
    const { disk, origin } = this.#ports
    const { id, token, hostName } = pairing
    const stored = {
      id,
      token,
      hostName,
      origin,
      keptOrigins: [],
      lastContact: null,
      isRevoked: false,
      hasSynced: false,
      versionFloor: 0,
    }
    // A failed attempt may have got as far as its guest, whose token must stay.
    const found = await readGuest(disk)
    if (!found.ok || found.value !== null) return notUnpaired
    await writeJsonFile(disk, pairingFile, stored)
    const created = await Guest.create(this.#guestPorts(0), pairing)
    if (!created.ok) return created.error
    await this.#begin(created.value, stored)
    return null
  }

  async #begin(guest: Guest, stored: StoredPairing): Promise<void> {
    await this.#storage.watch(guest)
    const device = new GuestDevice(guest, this.#ports, this.events)
    device.loss.reportInterrupted(await this.#lostAdditions())
    const pairing = new KeptPairing(this.#ports, stored, guest, () => this.#onChanged())
    this.#become({ kind: 'paired', device, pairing })
    this.events.begin()
    await this.#follow(guest.current)
  }

  /** The files that the last worker was adding, without those that the page accounts for [V57]. */
  async #lostAdditions(): Promise<readonly string[]> {
    const names = await this.#contents.removeInterrupted()
    if (names.length === 0) return names
    // A HEIC photo gets another ending.
    const stemOf = (name: string): string => portableFileName(name).replace(/\.[^.]*$/, '')
    const kept = ((await readPicked(this.#ports)) ?? []).map(({ name }) => stemOf(name))
    return names.filter((path) => !kept.includes(stemOf(fileNameOf(path))))
  }

  async #follow(member: GuestMembership): Promise<void> {
    this.device?.startLinks(member)
    this.#resetBadges()
    await this.#save({ versionFloor: member.documents.versionFloor })
  }

  #resetBadges(): void {
    if (this.device === null) return
    this.#badges.reset(this.device.guest)
    this.#onChanged()
  }

  async #save(change: Partial<StoredPairing>): Promise<void> {
    if (this.#state.kind === 'paired') await this.#state.pairing.save(change)
  }

  #guestPorts(versionFloor: number): GuestPorts {
    const { events } = this
    const notes = (changed: Iterable<NoteId>): void => {
      if (this.device === null) return
      const ids = [...changed]
      this.#badges.markChanged(ids)
      this.device.drafts.check()
      this.#onChanged()
      events.notes(ids)
    }
    const status = (): void => {
      // The guest runs a moment before the phone counts as paired, and a page reloads if it hears "unpaired".
      if (this.device !== null) this.#onChanged()
      events.status()
    }
    return {
      ...this.#ports,
      disk: this.#storage.disk,
      contents: this.#contents,
      versionFloor,
      events: {
        notes,
        status,
        stepped: (event, windows) => events.emit({ name: 'note', event, windows }),
        applied: (...change) => events.applied(...change),
        files: () => events.files(),
        caughtUp: () => {
          void this.#save({ hasSynced: true })
          this.device?.onCaughtUp()
        },
        standing: () => this.#resetBadges(),
        replaced: (before, now) => {
          void this.#follow(now)
          notes([...before.machine.state.notes.keys(), ...now.machine.state.notes.keys()])
          status()
        },
      },
    }
  }

  #become(state: State): void {
    this.#state = state
    this.#onChanged()
  }

  #onChanged(): void {
    this.#hasChanged = true
    this.#announcing.request()
  }
}

function storageError(error: unknown): UserError {
  if (error instanceof NewerFile) return newerFile(error.file)
  return userError(
    'disk',
    message('guest.storage', 'Quire can’t use this phone’s storage ({cause}).', {
      cause: causeOf(error),
    }),
  )
}

const notUnpaired = userError(
  'not-now',
  message(
    'guest.paired-already',
    'This phone is being added, or was added already. Close Quire and open it again.',
  ),
)

const noAddress = userError(
  'malformed',
  message('guest.no-address', 'That isn’t an address. Enter it as your computer shows it.'),
)
