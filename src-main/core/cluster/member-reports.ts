import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { countSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'
import type { FilePorts } from './file-ports.ts'
import { membersMax } from './group-changes.ts'

const reportsRequest = 'group/reports'
const requestMs = 5_000

const reportSchema = z.object({
  /** Its author's start, and a number that grows within it. They order the reports of one member. */
  boot: countSchema,
  serial: countSchema,
  /** A learner's applied index; null for a voter. */
  applied: countSchema.nullable(),
  /** The number of its changes that wait for a majority. */
  waiting: countSchema,
  /** Added by a member that has refused it for its release [N19]. Its own next report ends that. */
  isOlder: z.boolean().optional(),
})

const reportsSchema = z
  .record(deviceIdSchema, reportSchema)
  .refine((reports) => Object.keys(reports).length <= membersMax)

export type MemberReport = z.infer<typeof reportSchema>
type OwnReport = Pick<MemberReport, 'applied' | 'waiting'>
export type ReportsById = Readonly<Record<DeviceId, MemberReport>>

/** Stored with the identity, so that it ends with the membership. A lost file costs one more meeting. */
export const reportsFile: JsonFile<{ readonly reports: ReportsById }> = {
  path: 'identity/reports.json',
  version: 1,
  isCache: true,
  schema: z.object({ reports: reportsSchema }),
}

export async function readMemberReports(disk: Disk): Promise<ReportsById> {
  return (await readJsonFileOrNull(disk, reportsFile))?.reports ?? {}
}

export interface MemberReportsPorts extends FilePorts {
  readonly selfId: DeviceId
  readonly boot: number
  readonly stored: ReportsById
  readonly peers: Peers
  /** The other present members. */
  others(): readonly DeviceId[]
  /** The index of the last addition or removal that is applied here. */
  membersChangedAt(): number
  changed(): void
}

/**
 * What members have said of themselves, for those that they never meet. Each member stores the reports and passes them on, so the
 * leader hears of a learner that is off [E33], and everybody of changes that wait on another device.
 *
 * {"version": 1, "reports": {ID: MemberReport}}
 */
export class MemberReports {
  readonly #ports: MemberReportsPorts
  readonly #reports: Map<DeviceId, MemberReport>
  readonly #file: RewrittenFile
  /** The connected peers that have all news, or are being sent it. */
  readonly #told = new Set<DeviceId>()
  #serial = 0
  #situation = ''

  constructor(ports: MemberReportsPorts) {
    this.#ports = ports
    this.#reports = new Map(Object.entries(ports.stored))
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, reportsFile, { reports: this.#ofOthers }),
      (error) => ports.log.warn(`app: ${reportsFile.path}: ${String(error)}`),
    )
    ports.peers.on(reportsRequest, reportsSchema, (reports) => {
      for (const [id, report] of Object.entries(reports)) {
        if (isLater(report, this.#reports.get(id))) this.#store(id, report)
      }
      return ok(null)
    })
  }

  /** Undefined: the member has not reported yet. */
  of(id: DeviceId): MemberReport | undefined {
    return this.#reports.get(id)
  }

  /** The member was refused until it is updated. That is stored and passed on like a report. */
  markOlder(id: DeviceId): void {
    const { boot = 0, serial = 0, isOlder } = this.#reports.get(id) ?? {}
    if (!isOlder)
      this.#store(id, { boot, serial: serial + 1, applied: null, waiting: 0, isOlder: true })
  }

  /** Each meeting gets a new report. */
  onConnected(id: DeviceId): void {
    this.#told.delete(id)
  }

  /** Call once per tick, from when this membership has taken over. `peers`: those that are connected, and have the same log. */
  tick(own: OwnReport, peers: readonly DeviceId[]): void {
    const situation = `${this.#ports.membersChangedAt()} ${this.#gistOf(own)}`
    if (situation !== this.#situation) this.#told.clear()
    this.#situation = situation
    for (const id of peers) if (!this.#told.has(id)) void this.#tell(id, own)
  }

  close(): Promise<void> {
    return this.#file.settled()
  }

  get #ofOthers(): ReportsById {
    const others = this.#ports.others()
    return Object.fromEntries([...this.#reports].filter(([id]) => others.includes(id)))
  }

  async #tell(to: DeviceId, own: OwnReport): Promise<void> {
    const { selfId, boot, peers } = this.#ports
    this.#told.add(to)
    const reports = { ...this.#ofOthers, [selfId]: { boot, serial: ++this.#serial, ...own } }
    const response = await peers.request(to, reportsRequest, reports, requestMs)
    if (!response.ok) this.#told.delete(to)
  }

  /** Only a new gist is passed on at once, so the exchange ends although the applied indices keep growing. */
  #store(id: DeviceId, report: MemberReport): void {
    const { others, changed } = this.#ports
    if (!others().includes(id)) return
    const before = this.#reports.get(id)
    this.#reports.set(id, report)
    const isNews = before === undefined || this.#gistOf(before) !== this.#gistOf(report)
    if (isNews || before.applied !== report.applied) this.#file.scheduleWrite()
    if (!isNews) return
    this.#told.clear()
    changed()
  }

  #gistOf({ applied, waiting, isOlder }: Omit<MemberReport, 'boot' | 'serial'>): string {
    const knowsMembers = applied === null ? null : applied >= this.#ports.membersChangedAt()
    return `${knowsMembers} ${waiting} ${isOlder === true}`
  }
}

function isLater(report: MemberReport, known: MemberReport | undefined): boolean {
  return known === undefined || (report.boot - known.boot || report.serial - known.serial) > 0
}
