/** The latest renames of notebooks and tags, as windows and guests get them. */
import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import { renameEntrySchema } from './rename-job.ts'

export interface KnownRename extends NameChange {
  readonly id: string
}

export interface RenameFeed {
  /** Whose list it is. A window follows only what is added under the same value. Null: the list is not known yet. */
  readonly device: string | null
  readonly renames: readonly KnownRename[]
}

/** A guest's request for the renames that its host has made in format 1, where they are no log entries. */
export const unloggedRequest = 'renames/read'

/** `newest`: the id of the last one that the guest has. */
const requestSchema = z.object({ newest: z.string().nullable() })

/** All of them, oldest first. Null: the guest has them already, or the host has not read them yet. */
export const unloggedSchema = z
  .array(renameEntrySchema.pick({ id: true, what: true, from: true, to: true }))
  .nullable()

export function serveUnlogged(
  peers: Pick<Peers, 'on'>,
  unlogged: () => readonly KnownRename[] | null,
): void {
  peers.on(unloggedRequest, requestSchema, ({ newest }) => {
    const renames = unlogged()
    return ok(renames === null || renames.at(-1)?.id === newest ? null : renames.map(knownRenameOf))
  })
}

/** Leaves out the other fields of a job or a log entry. */
export function knownRenameOf({ id, what, from, to }: KnownRename): KnownRename {
  return { id, what, from, to }
}
