import { crc32 } from 'node:zlib'
import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { writeJson } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { countSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { KnownIncarnation } from '../../network/transport/hello-verdict.ts'
import type { StatusTable } from '../../network/transport/member-messages.ts'
import { syncDirOrFail } from '../../storage/disk/durable.ts'
import { type JsonFile, readJsonFile, writeJsonFile } from '../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'
import type { FilePorts } from './file-ports.ts'

/** Interval for saving acknowledged indices. A peer's restart or election is saved at once. */
export const acknowledgedEveryMs = 10_000

/**
 * Persists each peer's boot count, the highest committed index that it acknowledged, and the last term in which it led. A peer that
 * returns with less (restored from a backup, or cloned) is thus detected, even after this device has restarted.
 *
 * {"version": 2, "met": {ID: [boot, session, acknowledged, whether it is fenced, term]}, "crc32": of the JSON of `met`}
 *
 * Version 1 has no term, and leaves out a `false`.
 */
export class PeerRecords {
  readonly #ports: FilePorts
  readonly #incarnations: Map<DeviceId, KnownIncarnation>
  readonly #file: RewrittenFile
  #isChanged = false
  #stopClock: (() => void) | null = null

  private constructor(ports: FilePorts, incarnations: Map<DeviceId, KnownIncarnation>) {
    this.#ports = ports
    this.#incarnations = incarnations
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, peerRecordsFile, incarnations),
      (error) => ports.log.warn(`app: ${peerRecordsFile.path}: ${String(error)}`),
    )
  }

  /** Fails if a newer version wrote the file. A damaged file is quarantined, and its content is learned again from the peers. */
  static async open(ports: FilePorts): Promise<Outcome<PeerRecords, 'newer'>> {
    const { disk, log } = ports
    const read = await readJsonFile(disk, peerRecordsFile)
    if (read.ok) return ok(new PeerRecords(ports, new Map(read.value)))
    const { kind, file } = read.error
    if (kind === 'newer') return fail('newer')
    log.warn(`app: ${file} cannot be read; renamed to ${file}.unreadable`)
    await disk.rename(file, `${file}.unreadable`)
    await syncDirOrFail(disk, 'identity')
    return ok(new PeerRecords(ports, new Map()))
  }

  get(id: DeviceId): KnownIncarnation | undefined {
    return this.#incarnations.get(id)
  }

  set(id: DeviceId, incarnation: KnownIncarnation): void {
    const before = this.#incarnations.get(id)
    this.#incarnations.set(id, incarnation)
    if (before?.boot !== incarnation.boot || before.session !== incarnation.session) this.#write()
  }

  /** An older copy of the member was refused, and the member has not connected since. Its next accepted hello ends that. */
  fence(id: DeviceId): void {
    const incarnation = this.#incarnations.get(id)
    if (incarnation === undefined || incarnation.isFenced) return
    this.#incarnations.set(id, { ...incarnation, isFenced: true })
    this.#write()
  }

  /** Records that the member leads in this term. */
  recordLeader(id: DeviceId, term: number): void {
    const incarnation = this.#incarnations.get(id)
    if (incarnation === undefined || term <= incarnation.ledTerm) return
    this.#incarnations.set(id, { ...incarnation, ledTerm: term })
    this.#write()
  }

  /** Records the leader's match indices, capped at the commit index: uncommitted entries may legally be truncated. */
  record({ commit, rows }: StatusTable): void {
    for (const { id, match, boot } of rows) {
      const incarnation = this.#incarnations.get(id)
      const acknowledged = Math.min(match, commit)
      if (incarnation === undefined || acknowledged <= incarnation.acknowledged) continue
      // Skip a boot that we have not seen yet: its first hello may still be in flight, with a lower index.
      if (boot !== null && boot > incarnation.boot) continue
      this.#incarnations.set(id, { ...incarnation, acknowledged })
      this.#isChanged = true
    }
    if (!this.#isChanged || this.#stopClock !== null) return
    this.#stopClock = this.#ports.clock.after(acknowledgedEveryMs, () => {
      this.#stopClock = null
      this.#write()
    })
  }

  /** Resolves when the last write has finished or failed. */
  async close(): Promise<void> {
    this.#stopClock?.()
    if (this.#isChanged) this.#write()
    await this.#file.settled()
  }

  #write(): void {
    this.#isChanged = false
    this.#file.scheduleWrite()
  }
}

function encode(incarnations: ReadonlyMap<DeviceId, KnownIncarnation>): object {
  const peers = Object.fromEntries(
    [...incarnations].map(([id, { boot, session, acknowledged, isFenced = false, ledTerm }]) => [
      id,
      [boot, session, acknowledged, isFenced, ledTerm],
    ]),
  )
  return { met: peers, crc32: crc32(writeJson(peers)) }
}

const incarnationSchema = z
  .tuple([countSchema, z.string(), countSchema, z.boolean().optional(), countSchema.optional()])
  .transform(
    ([boot, session, acknowledged, isFenced, ledTerm = 0]): KnownIncarnation => ({
      boot,
      session,
      acknowledged,
      ledTerm,
      ...(isFenced && { isFenced }),
    }),
  )
const fileSchema = z
  .object({ met: z.looseObject({}), crc32: z.number() })
  .refine((stored) => crc32(writeJson(stored.met)) === stored.crc32)
  .transform(({ met }) => met)
  .pipe(z.record(deviceIdSchema, incarnationSchema))
  .transform((peers) => new Map(Object.entries(peers)))

/** Stored with the identity, so that both move together. */
export const peerRecordsFile: JsonFile<ReadonlyMap<DeviceId, KnownIncarnation>> = {
  path: 'identity/met.json',
  version: 2,
  schema: fileSchema,
  migrations: { 1: fileSchema },
  encode,
}
