import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { HoursOn } from '../../network/transport/member-messages.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'
import type { FilePorts } from './file-ports.ts'
import { dayHours } from './roles.ts'

/** One week, so that the record covers both workdays and the weekend. */
export const hoursRetained = 7 * 24
/** A peer counts as offline only after some device has run for this many hours without it: after a weekend, peers may wake later. */
export const noticedHoursMin = 3
export const hourMs = 3_600_000

const hour = z.int()
const schema = z.object({
  began: hour,
  on: z.array(hour).max(hoursRetained),
  heard: z.record(z.string(), hour),
  voters: z.array(z.string()),
  since: hour,
})

/** The file's fields. `lastContact` is stored as `heard`. */
type UptimeRecord = Omit<z.infer<typeof schema>, 'heard'> & {
  readonly lastContact: Record<DeviceId, number>
}

/** Stored with the identity, so that both move together. */
export const hoursFile: JsonFile<UptimeRecord> = {
  path: 'identity/hours.json',
  version: 1,
  isCache: true,
  schema: schema.transform(({ began, on, heard, voters, since }) => ({
    began,
    on,
    lastContact: heard,
    voters,
    since,
  })),
  encode: ({ began, on, lastContact, voters, since }) => ({
    began,
    on,
    heard: lastContact,
    voters,
    since,
  }),
}

export interface UptimePorts extends FilePorts {
  /** Shorter only in tests. */
  readonly hourMs: number
}

/** Members and voters as they are now. */
export interface UptimeView {
  readonly members: readonly DeviceId[]
  readonly voters: readonly DeviceId[]
  isHere(id: DeviceId): boolean
}

/** What one member knows of the others' absence. Times are whole hours before now. */
export interface Absences {
  /** The last hours in which it ran. */
  readonly ran: readonly number[]
  /** The `silence` of each member that it has met. */
  readonly silences: readonly (readonly [DeviceId, number])[]
  /** The voters, sorted, and for how long they have been these. */
  readonly voters: readonly DeviceId[]
  readonly unchanged: number
}

/**
 * Uptime record: the hours in which this device ran, its last contact with each peer, and since when the voters are unchanged.
 * Uses only the local clock; peers report durations. It only selects voters, so a wrong clock at worst swaps a voter too early
 * or too late, and a lost file costs a day of counting.
 *
 * {"version": 1, "began": HOUR, "on": [HOURs of the last week], "heard": {ID: last HOUR}, "voters": [IDs], "since": HOUR}
 * HOUR counts hours since 1970.
 */
export class Uptime {
  readonly #ports: UptimePorts
  /** Each peer's uptime, as last reported by that peer or by the leader. */
  readonly #reported = new Map<DeviceId, HoursOn>()
  /** The last hours in which each peer ran, as it has reported them. */
  readonly #peersRan = new Map<DeviceId, readonly number[]>()
  #counted: UptimeRecord
  readonly #file: RewrittenFile

  private constructor(ports: UptimePorts, counted: UptimeRecord | null) {
    this.#ports = ports
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, hoursFile, this.#counted),
      (error) => ports.log.warn(`app: cannot save the uptime record: ${String(error)}`),
    )
    const now = this.#now()
    this.#counted = counted ?? { began: now, on: [], lastContact: {}, voters: [], since: now }
  }

  static async open(ports: UptimePorts): Promise<Uptime> {
    return new Uptime(ports, await readJsonFileOrNull(ports.disk, hoursFile))
  }

  /** Call periodically while this device is an active member. */
  sample({ members, voters, isHere }: UptimeView): void {
    const now = this.#now()
    const { began, on, lastContact, since } = this.#counted
    // Times in the future were recorded before the clock was set back.
    const clamp = (at: number): number => Math.min(at, now)
    const sorted = [...voters].sort()
    const next: UptimeRecord = {
      began: clamp(began),
      on: [...on.filter((at) => at < now && at > now - hoursRetained), now],
      lastContact: Object.fromEntries(
        members.map((id) => [id, isHere(id) ? now : clamp(lastContact[id] ?? now)]),
      ),
      voters: sorted,
      since: sorted.join() === this.#counted.voters.join() ? clamp(since) : now,
    }
    if (JSON.stringify(next) === JSON.stringify(this.#counted)) return
    this.#counted = next
    this.#file.scheduleWrite()
  }

  get local(): HoursOn {
    const { began, on } = this.#counted
    return {
      on: on.length,
      of: Math.min(hoursRetained, Math.max(on.length, this.#now() - began + 1)),
    }
  }

  /** Records a member's reported uptime. */
  recordReported(id: DeviceId, hours: HoursOn): void {
    this.#reported.set(id, hours)
  }

  /** Null: no report yet. */
  of(id: DeviceId): HoursOn | null {
    return this.#reported.get(id) ?? null
  }

  /** Records that another member heard from `id` this many hours ago. */
  recordSilence(id: DeviceId, hours: number): void {
    const { lastContact } = this.#counted
    const at = this.#now() - hours - 1
    const known = lastContact[id]
    if (known === undefined || known >= at) return
    lastContact[id] = at
    this.#file.scheduleWrite()
  }

  /** A member that this device has never met is left out: its silence only counts from when this device learned of it. */
  absences(hasMet: (id: DeviceId) => boolean): Absences {
    const { on, lastContact, voters, since } = this.#counted
    const ago = (at: number): number => Math.max(0, this.#now() - at)
    const met = Object.keys(lastContact).filter(hasMet)
    return {
      ran: on.slice(-noticedHoursMin).map(ago),
      silences: met.map((id) => [id, this.silence(id) ?? 0]),
      voters,
      unchanged: ago(since),
    }
  }

  recordAbsences(from: DeviceId, { ran, silences, voters, unchanged }: Absences): void {
    const now = this.#now()
    this.#peersRan.set(
      from,
      ran.map((hours) => now - hours),
    )
    this.recordSilence(from, 0)
    for (const [id, hours] of silences) this.recordSilence(id, hours)
    // This device may have learned of the last change long after it was made.
    const since = now - unchanged
    if (voters.join() !== this.#counted.voters.join() || since >= this.#counted.since) return
    this.#counted = { ...this.#counted, since }
    this.#file.scheduleWrite()
  }

  /** Whole hours since the last direct or reported contact with `id`; null for an unknown member. */
  silence(id: DeviceId): number | null {
    const last = this.#counted.lastContact[id]
    return last === undefined ? null : Math.max(0, this.#now() - last - 1)
  }

  /** Like `silence`, but 0 until this device or a peer has run for `noticedHoursMin` hours since the last contact. */
  away(id: DeviceId): number {
    const { lastContact, on } = this.#counted
    const last = lastContact[id] ?? Number.POSITIVE_INFINITY
    const counts = [on, ...this.#peersRan.values()].map(
      (hours) => hours.filter((at) => at > last).length,
    )
    const noticed = Math.max(...counts)
    return noticed < noticedHoursMin ? 0 : (this.silence(id) ?? 0)
  }

  /** The voters have not changed for a day. */
  get isSettled(): boolean {
    return this.#now() - this.#counted.since > dayHours
  }

  async close(): Promise<void> {
    await this.#file.settled()
  }

  #now(): number {
    return Math.floor(Date.parse(this.#ports.clock.wall()) / this.#ports.hourMs)
  }
}

/** Tolerates short outages, such as an hour without power in a week. */
export function isAlwaysOn({ on, of }: HoursOn): boolean {
  return of >= dayHours && on >= 0.95 * of
}
