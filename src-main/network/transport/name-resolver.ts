import { lookup } from 'node:dns/promises'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { hostsPerNameMax, lookupMs, lookupsWaitingMax } from './limits.ts'

/** The IP addresses of a name, best first. Rejects if it has none. */
export type Lookup = (name: string) => Promise<readonly string[]>

/** The error of a connection whose host name led to no IP address. */
export const unresolved = 'its name does not resolve'

/**
 * Turns host names into IP addresses, and remembers none [N18]. One lookup runs at a time: it cannot be canceled, and one that
 * hangs holds one of libuv's four threads, which fsync needs too.
 */
export class NameResolver {
  readonly #lookup: Lookup
  readonly #lock = new Lock()
  /** The running lookup and those that wait. Callers with the same name share one. */
  readonly #pending = new Map<string, Promise<readonly string[]>>()

  constructor(lookup: Lookup) {
    this.#lookup = lookup
  }

  /** Resolves to at least one address, or fails within `lookupMs`. */
  resolve(name: string, clock: Clock): Promise<Outcome<readonly string[], string>> {
    return new Promise((settle) => {
      const stopClock = clock.after(lookupMs, () => settle(fail(unresolved)))
      void this.#enqueue(name).then((hosts) => {
        stopClock()
        settle(hosts.length === 0 ? fail(unresolved) : ok(selectHosts(hosts)))
      })
    })
  }

  async #enqueue(name: string): Promise<readonly string[]> {
    const shared = this.#pending.get(name)
    if (shared !== undefined) return shared
    if (this.#pending.size >= lookupsWaitingMax) return []
    const found = this.#lock
      .run(() => this.#lookup(name))
      .catch(() => [])
      .finally(() => this.#pending.delete(name))
    this.#pending.set(name, found)
    return found
  }
}

/** The best address of each family comes first, because a device may listen on only one of them. */
function selectHosts(hosts: readonly string[]): readonly string[] {
  const firsts = [
    hosts.find((host) => host.includes(':')),
    hosts.find((host) => !host.includes(':')),
  ]
  const ordered = [...hosts.filter((host) => firsts.includes(host)), ...hosts]
  return [...new Set(ordered)].slice(0, hostsPerNameMax)
}

/** Asks the system, so the hosts file, `.local` and a VPN's names count. There is one for the process, as there is one thread pool. */
export const systemResolver: NameResolver = new NameResolver(async (name) => {
  const found = await lookup(name, { all: true })
  return found.map(({ address }) => address)
})
