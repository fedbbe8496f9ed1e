import { crc32 } from 'node:zlib'
import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { writeJson } from '../../../../src-shared/basics/json.ts'
import { isHash } from '../../../../src-shared/files/file.ts'
import { countSchema, deviceIdSchema } from '../../../network/identity/schemas.ts'
import { removeIfThere, temporarySuffix, writeAll } from '../../../storage/disk/durable.ts'
import { encodeJsonFile, type JsonFile, readJsonFile } from '../../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../../storage/disk/rewritten-file.ts'
import type { FilePorts } from '../file-ports.ts'

/** Least time between two writes. A crash forgets at most the confirmations of this long. */
export const confirmedEveryMs = 1_000
/** How often "last seen" is stored for a member that stays connected. */
export const seenEveryMs = 5 * 60_000
/** A member that lacks more attachments is stored as holding none, which keeps the file small. */
export const storedLacksMax = 256

const confirmedSchema = z.object({
  /** The member holds the committed log up to here. */
  index: countSchema,
  /** When this device last had a link to it. */
  seen: z.iso.datetime().nullable(),
  /** It holds the attachments named up to `index`, except for these contents. */
  files: z.object({ index: countSchema, lacks: z.array(z.string().refine(isHash)) }).nullable(),
})

/** What a member has confirmed to hold. */
export type Confirmed = z.infer<typeof confirmedSchema>

const contentSchema = z.object({
  device: deviceIdSchema,
  /** This device's applied index when it wrote the file. */
  applied: countSchema,
  members: z.record(deviceIdSchema, confirmedSchema),
})

export type Confirmations = z.infer<typeof contentSchema>

const fileSchema = z
  .object({ confirmed: z.looseObject({}), crc32: z.number() })
  .refine((stored) => crc32(writeJson(stored.confirmed)) === stored.crc32)
  .transform(({ confirmed }) => confirmed)
  .pipe(contentSchema)

/** Stored with the identity, so that it ends with the membership. */
export const confirmedFile: JsonFile<Confirmations, Confirmations | null> = {
  path: 'identity/confirmed.json',
  version: 1,
  isCache: true,
  schema: fileSchema,
  encode: (confirmed) => ({ confirmed, crc32: crc32(writeJson(confirmed)) }),
}

/**
 * Keeps the members' confirmations across a restart. Only badges and "last seen" depend on it, and without it they claim less. So it
 * is never synced, and a file that is damaged, or of another version, counts as empty and is replaced.
 *
 * {"version": 1, "confirmed": {"device": ID, "applied": INDEX, "members": {ID: Confirmed}}, "crc32": of the JSON of `confirmed`}
 */
export class ConfirmedFile {
  /** As an earlier run left it; null if it left nothing readable. */
  readonly stored: Confirmations | null
  readonly #ports: FilePorts
  readonly #file: RewrittenFile
  #latest: Confirmations | null
  /** The members as last written, without the times of those that are connected. */
  #key: string
  #writtenAt = Number.NEGATIVE_INFINITY
  #hasFailed = false

  private constructor(ports: FilePorts, stored: Confirmations | null) {
    this.#ports = ports
    this.stored = stored
    this.#latest = stored
    this.#key = keyOf(stored?.members ?? {}, () => false)
    this.#file = new RewrittenFile(
      () => this.#write(),
      (error) => {
        if (!this.#hasFailed) ports.log.warn(`app: ${confirmedFile.path}: ${String(error)}`)
        this.#hasFailed = true
      },
    )
  }

  static async open(ports: FilePorts): Promise<ConfirmedFile> {
    const read = await readJsonFile(ports.disk, confirmedFile).catch(() => null)
    if (read?.ok) return new ConfirmedFile(ports, read.value)
    ports.log.warn(`app: ${confirmedFile.path} cannot be read; the members will confirm again`)
    return new ConfirmedFile(ports, null)
  }

  /** Whether it is time for the next `save`. */
  get isDue(): boolean {
    return this.#ports.clock.now() - this.#writtenAt >= confirmedEveryMs
  }

  /** Writes in the background, if there is news. */
  save(now: Confirmations, isConnected: (id: DeviceId) => boolean): void {
    const at = this.#ports.clock.now()
    const key = keyOf(now.members, isConnected)
    const isSeenOld =
      at - this.#writtenAt >= seenEveryMs && Object.keys(now.members).some(isConnected)
    if (key === this.#key && !isSeenOld && !this.#hasFailed) return
    this.#key = key
    this.#latest = now
    this.#writtenAt = at
    this.#file.scheduleWrite()
  }

  /** Resolves when the last write has finished or failed. */
  close(): Promise<void> {
    return this.#file.settled()
  }

  async #write(): Promise<void> {
    const { disk } = this.#ports
    const confirmed = this.#latest
    const fresh = `${confirmedFile.path}${temporarySuffix}`
    await removeIfThere(disk, fresh)
    await writeAll(disk, fresh, 0, encodeJsonFile(confirmedFile, confirmed))
    await disk.rename(fresh, confirmedFile.path)
    this.#hasFailed = false
  }
}

function keyOf(members: Confirmations['members'], isConnected: (id: DeviceId) => boolean): string {
  return JSON.stringify(
    Object.entries(members).map(([id, { index, seen, files }]) => [
      [id, index, files],
      isConnected(id) || seen,
    ]),
  )
}
