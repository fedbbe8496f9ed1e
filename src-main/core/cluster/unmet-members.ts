import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { MemberTable } from '../../../src-shared/members/member.ts'
import { currentMembers, hasSpoken } from '../../logic/replicated/members/table.ts'
import { countSchema, deviceIdSchema, membersMax } from '../../network/identity/schemas.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'
import type { FilePorts } from './file-ports.ts'

/** How long a refused connection is reported. A member dials again much sooner. */
export const refusedKeyMs = 60_000
/** A member that hangs up this often in a row does not know this device. Fewer may be a bad connection, or a kill. */
export const hangUpsMin = 3

/** Request for how much of the log each member is known to hold. */
const heldRequest = 'group/held'
const heldMs = 5_000
const heldSchema = z.array(z.tuple([deviceIdSchema, countSchema])).max(membersMax)

/** The members that hold this device's addition, as a peer has said, and its own former id. Stored with the identity, so that it ends with the membership. */
export const informedFile: JsonFile<{ readonly informed: readonly DeviceId[] }> = {
  path: 'identity/informed.json',
  version: 1,
  schema: z.object({ informed: z.array(deviceIdSchema) }),
}

export async function readInformed(disk: Disk): Promise<readonly DeviceId[]> {
  return (await readJsonFileOrNull(disk, informedFile))?.informed ?? []
}

export interface UnmetMembersPorts extends FilePorts {
  readonly selfId: DeviceId
  readonly stored: readonly DeviceId[]
  readonly peers: Pick<Peers, 'on' | 'request'>
  table(): MemberTable
  /** Null: there is no link and no report from the leader. */
  isOnline(id: DeviceId): boolean | null
  /** Whether the two have ever had a link. */
  hasMet(id: DeviceId): boolean
  /** How much of the log the member is known to hold. */
  heldIndex(id: DeviceId): number
  isKnownKey(pin: string): boolean
  changed(): void
}

/** What each of two members can tell of their not knowing each other, so that both can advise a code [E35]. Only texts depend on it. */
export class UnmetMembers {
  readonly #ports: UnmetMembersPorts
  readonly #informed: Set<DeviceId>
  readonly #file: RewrittenFile
  readonly #hangUps = new Map<DeviceId, { readonly count: number; readonly at: number }>()
  #refused: { readonly pin: string; readonly at: number } | null = null
  #hadUnknownCaller = false
  #isClosed = false

  constructor(ports: UnmetMembersPorts) {
    this.#ports = ports
    this.#informed = new Set(ports.stored)
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, informedFile, { informed: [...this.#informed] }),
      (error) => ports.log.warn(`app: ${informedFile.path}: ${String(error)}`),
    )
    ports.peers.on(heldRequest, z.null(), () =>
      ok(currentMembers(ports.table()).map(({ id }) => [id, ports.heldIndex(id)])),
    )
  }

  /** The member has been away since before this device was added, as far as this device knows. It would refuse this one's key. */
  has(id: DeviceId): boolean {
    const { table, isOnline, hasMet, heldIndex } = this.#ports
    const addedAt = this.#addedAt
    const record = table().get(id)
    if (record?.removedAt !== null || record.addedAt >= addedAt || !hasSpoken(record)) return false
    if (isOnline(id) === true) return false
    // It may have been put back from a backup, and have forgotten this device.
    if ((this.#hangUps.get(id)?.count ?? 0) >= hangUpsMin) return true
    if (hasMet(id) || this.#informed.has(id)) return false
    const earlier = [...table().values()].filter(
      (each) => each.addedAt < addedAt && (each.removedAt === null || each.removedAt > addedAt),
    )
    // Of two, both were needed for the addition.
    return earlier.length > 2 && heldIndex(id) < addedAt
  }

  /** A device that could have told the member of this one was removed meanwhile. */
  hasLostContact(id: DeviceId): boolean {
    const { table, heldIndex } = this.#ports
    const since = Math.max(heldIndex(id), table().get(id)?.addedAt ?? 0)
    return [...table().values()].some(({ removedAt }) => removedAt !== null && removedAt > since)
  }

  /** Two desktops may never meet, and hear of each other through a laptop. */
  async onConnected(peer: DeviceId): Promise<void> {
    const { peers, table, changed } = this.#ports
    this.#hangUps.delete(peer)
    if (![...table().keys()].some((id) => this.has(id))) return
    const response = await peers.request(peer, heldRequest, null, heldMs)
    const held = (response.ok && heldSchema.safeParse(response.value).data) || []
    const informed = held.filter(([id, index]) => index >= this.#addedAt && this.has(id))
    if (informed.length === 0 || this.#isClosed) return
    for (const [id] of informed) this.#informed.add(id)
    this.#file.scheduleWrite()
    changed()
  }

  /** The group lists the id that this device had before it was added again, until that is removed. No code can connect the two. */
  recordFormerId(id: DeviceId): void {
    if (!this.#ports.table().has(id)) return
    this.#informed.add(id)
    this.#file.scheduleWrite()
  }

  /** A device has asked for a link with a key that is not in the address book. It need not be of this group. */
  onRefusedKey(pin: string): void {
    this.#refused = { pin, at: this.#ports.clock.now() }
    this.tick()
  }

  /** The key of such a device, while it keeps asking. */
  get unknownCaller(): string | null {
    const { clock, isKnownKey } = this.#ports
    if (this.#refused === null) return null
    const { pin, at } = this.#refused
    return clock.now() - at < refusedKeyMs && !isKnownKey(pin) ? pin : null
  }

  /** A device with this key has dialed, and left before its hello. */
  onHungUp(pin: string): void {
    const { table, isOnline, clock, changed } = this.#ports
    const id = currentMembers(table()).find((each) => each.pin === pin)?.id
    if (id === undefined || isOnline(id) === true) return
    const count = (this.#hangUps.get(id)?.count ?? 0) + 1
    this.#hangUps.set(id, { count, at: clock.now() })
    if (count === hangUpsMin) changed()
  }

  /** Call once per tick. */
  tick(): void {
    for (const [id, { count, at }] of this.#hangUps) {
      if (this.#ports.clock.now() - at < refusedKeyMs) continue
      this.#hangUps.delete(id)
      if (count >= hangUpsMin) this.#ports.changed()
    }
    if ((this.unknownCaller !== null) === this.#hadUnknownCaller) return
    this.#hadUnknownCaller = !this.#hadUnknownCaller
    this.#ports.changed()
  }

  close(): Promise<void> {
    this.#isClosed = true
    return this.#file.settled()
  }

  /** 0 unless this device is a member. */
  get #addedAt(): number {
    const record = this.#ports.table().get(this.#ports.selfId)
    return record?.removedAt === null ? record.addedAt : 0
  }
}
