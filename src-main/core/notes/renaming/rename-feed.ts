/** The latest renames of notebooks and tags, as windows and guests get them. */
import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'

export interface KnownRename extends NameChange {
  readonly id: string
}

export interface RenameFeed {
  /** Whose list it is. A window follows only what is added under the same value. Null: the list is not known yet. */
  readonly device: string | null
  readonly renames: readonly KnownRename[]
}

export const unloggedRequest = 'renames/read'

/** A phone of 0.8.0 asks for the renames that are no entries of the log. Its window follows no rename until it has an answer. */
export function serveUnlogged(peers: Pick<Peers, 'on'>): void {
  peers.on(unloggedRequest, z.unknown(), () => ok([]))
}

/** Leaves out the other fields of a job or a log entry. */
export function knownRenameOf({ id, what, from, to }: KnownRename): KnownRename {
  return { id, what, from, to }
}
