import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import {
  type KnownRename,
  type RenameFeed,
  unloggedRequest,
  unloggedSchema,
} from '../../core/notes/renaming/rename-feed.ts'
import { notAllowed } from '../../features/guests/protocol.ts'
import type { Guest } from './guest.ts'

const requestMs = 10_000

interface Fetched {
  readonly hostId: DeviceId
  /** Null: the host runs a release that refuses the request. */
  readonly unlogged: readonly KnownRename[] | null
}

/** The renames that a guest's window follows: those in the log, and those that only the host has recorded. Nothing is stored. */
export class HostRenames {
  readonly #guest: Pick<Guest, 'current'>
  readonly #changed: () => void
  #last: Fetched | null = null

  constructor(guest: Pick<Guest, 'current'>, changed: () => void) {
    this.#guest = guest
    this.#changed = changed
  }

  get feed(): RenameFeed {
    const fetched = this.#fetched
    if (fetched === null) return { device: null, renames: [] }
    const { selfId, hostId, renames } = this.#guest.current
    // A host that is updated, or changes its group, reveals old renames, which must not pass for new ones.
    const device = [selfId, hostId, fetched.unlogged === null ? 'logged' : 'all'].join()
    return { device, renames: [...(fetched.unlogged ?? []), ...renames.recent] }
  }

  /** Changes whenever `feed` does. */
  get stamp(): string {
    const { device, renames } = this.feed
    return [device, renames.length, renames.at(-1)?.id].join()
  }

  /** Call whenever the guest has caught up with its host's log, which also repeats a failed request. */
  async fetch(): Promise<void> {
    const { hostId, peers } = this.#guest.current
    const newest = this.#fetched?.unlogged?.at(-1)?.id ?? null
    const response = await peers.request(hostId, unloggedRequest, { newest }, requestMs)
    const before = this.stamp
    if (response.ok) {
      const unlogged = unloggedSchema.safeParse(response.value).data
      if (unlogged) this.#last = { hostId, unlogged }
    } else if (
      response.error.kind === 'rejected' &&
      response.error.error.kind === notAllowed.kind
    ) {
      this.#last = { hostId, unlogged: null }
    }
    if (this.stamp !== before) this.#changed()
  }

  get #fetched(): Fetched | null {
    return this.#last?.hostId === this.#guest.current.hostId ? this.#last : null
  }
}
