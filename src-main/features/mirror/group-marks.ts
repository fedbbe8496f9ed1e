/** While a device mirrors a folder, a file there names its group, so that a device of another group can warn its user. */

import { z } from 'zod'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { deviceNameSchema } from '../../../src-shared/ipc/schemas.ts'
import {
  decodeJsonFile,
  encodeJsonFile,
  type JsonFile,
  memberOf,
} from '../../storage/disk/json-file.ts'
import { type MirrorFolder, metaDir } from './folder.ts'

/** A device renews its mark daily. One that was lost or uninstalled cannot remove it. */
export const groupMarkMs = 30 * 24 * 60 * 60_000
const markBytesMax = 4_096
const prefix = 'group-'

const schema = z.object({
  group: z.string(),
  name: deviceNameSchema,
  day: z.iso.date(),
})

type Mark = z.infer<typeof schema>

const markFiles: JsonFile<Mark> = {
  path: `${metaDir}/${prefix}*`,
  version: 1,
  schema,
}

export interface OwnGroup {
  readonly id: string
  readonly deviceName: string
  /** Their notes are this device's own. */
  readonly formerIds: readonly string[]
}

/** Marks are only advisory, so errors of the folder are swallowed here. The mirror runs into the same errors, and reports them. */
export class GroupMarks {
  readonly #folder: MirrorFolder
  readonly #clock: Clock
  readonly #own: string

  constructor(folder: MirrorFolder, install: string, clock: Clock) {
    this.#folder = folder
    this.#clock = clock
    this.#own = memberOf(markFiles, install).path
  }

  async renew({ id, deviceName }: OwnGroup): Promise<void> {
    const day = this.#clock.wall().slice(0, 10)
    const bytes = encodeJsonFile(markFiles, { group: id, name: deviceName, day })
    const stored = await this.#read(this.#own)
    if (stored?.equals(bytes) || isNewer(stored)) return
    await this.#folder.writeHidden(this.#own, bytes).catch(() => undefined)
  }

  async remove(): Promise<void> {
    if (isNewer(await this.#read(this.#own))) return
    await this.#folder.discard(this.#own).catch(() => undefined)
  }

  /** Null: no device of another group mirrors the folder. */
  async warning({ id, formerIds }: OwnGroup): Promise<Text | null> {
    const since = Date.parse(this.#clock.wall()) - groupMarkMs
    for (const mark of await this.ofOtherGroups(id)) {
      if (Date.parse(mark.day) < since || formerIds.includes(mark.group)) continue
      return message(
        'mirror.other-group',
        '“{name}” also mirrors this folder, and isn’t paired with this device. If both use it, each gets a copy of all the other’s notes.',
        { name: mark.name },
      )
    }
    return null
  }

  /** However old they are. */
  async ofOtherGroups(ownId: string): Promise<readonly Mark[]> {
    const marks: Mark[] = []
    for (const name of await this.#folder.names(metaDir).catch(() => [])) {
      const path = `${metaDir}/${name}`
      if (!name.startsWith(prefix) || path === this.#own) continue
      const read = decodeJsonFile(markFiles, (await this.#read(path)) ?? new Uint8Array())
      if (read.ok && read.value.group !== ownId) marks.push(read.value)
    }
    return marks
  }

  async #read(path: string): Promise<Buffer | null> {
    const file = await this.#folder.find(path).catch(() => null)
    if (file === null || file.size > markBytesMax) return null
    return this.#folder.readIfThere(path).catch(() => null)
  }
}

function isNewer(bytes: Uint8Array | null): boolean {
  const read = decodeJsonFile(markFiles, bytes ?? new Uint8Array())
  return !read.ok && read.error.kind === 'newer'
}
