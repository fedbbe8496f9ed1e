import { z } from 'zod'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { membersSchema } from '../../network/identity/schemas.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import type { Roster } from './roster.ts'

/** Newest first; more are forgotten. */
export const unconfirmedMax = 8

/** Stored with the identity, so that it ends with the membership. */
export const unconfirmedFile: JsonFile<{ readonly members: readonly MemberRecord[] }> = {
  path: 'identity/unconfirmed.json',
  version: 1,
  schema: z.object({ members: membersSchema }),
}

/** A damaged file counts as empty, which costs another code. */
export async function readUnconfirmed(disk: Disk): Promise<readonly MemberRecord[]> {
  return (await readJsonFileOrNull(disk, unconfirmedFile))?.members ?? []
}

export interface UnconfirmedMembersPorts {
  readonly disk: Disk
  readonly stored: readonly MemberRecord[]
  readonly roster: Pick<Roster, 'setUnconfirmed' | 'listUnconfirmed'>
  /** The address book has changed. */
  changed(): void
}

/**
 * The members that this device knows only from a code, because they were added while it was away [E35]. A record stays in the file
 * after the log has decided on it: a power cut may take the commit index back.
 */
export class UnconfirmedMembers {
  readonly #ports: UnconfirmedMembersPorts
  #stored: readonly MemberRecord[]
  #undecidedCount: number

  constructor(ports: UnconfirmedMembersPorts) {
    this.#ports = ports
    this.#stored = ports.stored
    this.#undecidedCount = ports.stored.length
    ports.roster.setUnconfirmed(ports.stored)
  }

  /** Resolves when the record is durable. Rejects if the disk fails, and nothing has changed then. */
  async add(record: MemberRecord): Promise<void> {
    const { disk, roster, changed } = this.#ports
    const others = this.#stored.filter(({ id }) => id !== record.id)
    const members = [record, ...others].slice(0, unconfirmedMax)
    await writeJsonFile(disk, unconfirmedFile, { members })
    this.#stored = members
    roster.setUnconfirmed(members)
    this.#undecidedCount = roster.listUnconfirmed().length
    changed()
  }

  /** Call when entries were applied. The link to a device that the log has not confirmed must close [N3]. */
  check(): void {
    if (this.#undecidedCount === 0) return
    const count = this.#ports.roster.listUnconfirmed().length
    if (count === this.#undecidedCount) return
    this.#undecidedCount = count
    this.#ports.changed()
  }
}
