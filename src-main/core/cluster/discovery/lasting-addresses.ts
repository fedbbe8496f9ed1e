import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { addressLengthMax } from '../../../../src-shared/members/member.ts'
import { deviceIdSchema, textSchema } from '../../../network/identity/schemas.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { syncDirOrFail } from '../../../storage/disk/durable.ts'
import { type JsonFile, readJsonFile, writeJsonFile } from '../../../storage/disk/json-file.ts'
import type { FilePorts } from '../file-ports.ts'

/** More than a group can have, because a joiner's address is stored before its addition, which may never commit. */
export const lastingMembersMax = 64

const addressSchema = textSchema(addressLengthMax).nullable()
const entrySchema = z.object({
  id: deviceIdSchema,
  /** Typed on this device, or the address over which a code was proven. */
  typed: addressSchema,
  /** The public address in the member's last hello. */
  named: addressSchema,
})
type Entry = Readonly<z.infer<typeof entrySchema>>
export type LastingChange = Pick<Entry, 'typed'> | Pick<Entry, 'named'>

/** Stored with the identity, so that both move together. Not part of the cache of reported addresses, which any release replaces. */
export const lastingAddressesFile: JsonFile<{ readonly members: readonly Entry[] }> = {
  path: 'identity/lasting-addresses.json',
  version: 1,
  schema: z.object({ members: z.array(entrySchema).max(lastingMembersMax) }),
}

/** Loopback, and the wildcards, which a dial takes for it. `parseAddress` cannot be used, because a phone loads this file too. */
const machineLocal = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[[0:]*:0*1?\]):\d+$/i

/** Whether a valid address means this machine wherever it is dialed, as that of an SSH tunnel does. */
export function isMachineLocal(address: string): boolean {
  return machineLocal.test(address)
}

/** For a membership that is not open yet: the joiner's first address of its host. */
export function writeHostAddress(disk: Disk, id: DeviceId, typed: string): Promise<void> {
  return writeJsonFile(disk, lastingAddressesFile, { members: [{ id, typed, named: null }] })
}

/** The addresses that a user has typed or named. They last until the user replaces them, or the member is removed [N17]. */
export class LastingAddresses {
  readonly #disk: Disk
  readonly #lock = new Lock()
  /** Oldest first. */
  #entries: readonly Entry[]
  #stored: readonly Entry[]
  #isClosed = false

  private constructor(disk: Disk, entries: readonly Entry[]) {
    this.#disk = disk
    this.#entries = entries
    this.#stored = entries
  }

  /** A damaged file is set aside. A start has refused a newer one before this. */
  static async open({ disk, log }: Pick<FilePorts, 'disk' | 'log'>): Promise<LastingAddresses> {
    const read = await readJsonFile(disk, lastingAddressesFile)
    if (!read.ok && read.error.kind === 'unreadable') {
      const { file } = read.error
      log.warn(`app: ${file} cannot be read; renamed to ${file}.unreadable`)
      await disk.rename(file, `${file}.unreadable`)
      await syncDirOrFail(disk, 'identity')
    }
    return new LastingAddresses(disk, (read.ok && read.value?.members) || [])
  }

  /** The typed address, then the named one. */
  of(id: DeviceId): readonly string[] {
    const { typed, named } = this.entryOf(id)
    return [...new Set([typed, named])].filter((address) => address !== null)
  }

  entryOf(id: DeviceId): Entry {
    return this.#entries.find((entry) => entry.id === id) ?? { id, typed: null, named: null }
  }

  /**
   * Takes effect at once, and resolves when it is durable. If the disk fails it rejects, and the next call writes again. At the limit,
   * the oldest entry that is not a member's gives way.
   */
  change(id: DeviceId, change: LastingChange, isMember: (id: DeviceId) => boolean): Promise<void> {
    const before = this.entryOf(id)
    const entry = { ...before, ...change }
    if (entry.typed !== before.typed || entry.named !== before.named) {
      const others = this.#entries.filter((each) => each.id !== id)
      const isFull = others.length >= lastingMembersMax
      const evicted = isFull ? (others.find((each) => !isMember(each.id)) ?? others[0]) : null
      this.#entries = [...others.filter((each) => each !== evicted), entry]
    }
    return this.#save()
  }

  /** The file follows at the next change or at the close: a removed member is not dialed anyway. */
  forget(id: DeviceId): void {
    if (this.#entries.some((entry) => entry.id === id))
      this.#entries = this.#entries.filter((entry) => entry.id !== id)
  }

  /** Nothing is written afterwards, because the directory may belong to another membership by then. */
  close(): Promise<void> {
    const saved = this.#save()
    this.#isClosed = true
    return saved
  }

  #save(): Promise<void> {
    if (this.#isClosed) return Promise.reject(new Error('the device is closing'))
    return this.#lock.run(async () => {
      const members = this.#entries
      if (members === this.#stored) return
      await writeJsonFile(this.#disk, lastingAddressesFile, { members })
      this.#stored = members
    })
  }
}
