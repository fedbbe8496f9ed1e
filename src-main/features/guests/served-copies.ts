/**
 * A host whose folder was put back from a backup writes other entries at the same indices, often in the same terms, and may have
 * compacted them since. So it records how far it has served each guest: one that has more got it from a log that is lost [V20].
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { contradictsLog, type LogTerms } from '../../core/cluster/forks/forked-log.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { GuestTable, Served } from './guest-table.ts'
import type { LogCopy, Verdict } from './protocol.ts'

export interface ServedLog {
  readonly selfId: DeviceId
  readonly machine: Pick<StateMachine, 'index' | 'hashes'>
  readonly files: { readonly storage: LogTerms & { lastIndex(): number } }
}

type ServedById = Readonly<Record<string, Served>>

export class ServedCopies {
  readonly #table: GuestTable

  constructor(table: GuestTable) {
    this.#table = table
  }

  /** Call before the log grows. Whatever an earlier run has served is in it now, or is lost. */
  begin(guest: DeviceId, log: ServedLog): Promise<void> {
    const end = log.files.storage.lastIndex()
    return this.#change(
      guest,
      (served) =>
        served.hostId === log.selfId
          ? { ...served, index: Math.min(served.index ?? end, end) }
          : served,
      this.#table.get(guest)?.served ?? this.#beforeRecords(guest, log),
    )
  }

  judge(guest: DeviceId, copy: LogCopy, log: ServedLog): Verdict {
    const served = this.#of(guest)[copy.id]
    const reach = served === undefined ? 0 : (served.index ?? log.files.storage.lastIndex())
    const comparison = compare(copy, log)
    if (comparison === 'same') return { kind: 'fits', isCompared: true }
    if (copy.index > reach) return { kind: 'forked', shared: served?.isCompared ? reach : 0 }
    if (comparison === 'differs') return { kind: 'forked', shared: 0 }
    return { kind: 'fits', isCompared: served?.isCompared ?? copy.index === 0 }
  }

  /** Await it before a copy that fits is served. A fork is recorded too, because the hash that proves it will be forgotten. */
  record(guest: DeviceId, { id, hostId }: LogCopy, verdict: Verdict): Promise<void> {
    const served: Served =
      verdict.kind === 'fits'
        ? { hostId, index: null, isCompared: verdict.isCompared }
        : { hostId, index: verdict.shared, isCompared: true }
    return this.#put(guest, { ...this.#of(guest), [id]: served })
  }

  /** The guest has no other copies any more. */
  retain(guest: DeviceId, copies: readonly LogCopy[]): Promise<void> {
    const all = Object.entries(this.#of(guest))
    return this.#put(
      guest,
      Object.fromEntries(all.filter(([id]) => copies.some((copy) => copy.id === id))),
    )
  }

  /** The guest's connection has ended, and has given it nothing beyond `index`. */
  end(guest: DeviceId, index: number): Promise<void> {
    return this.#change(guest, (served) => ({ ...served, index: served.index ?? index }))
  }

  #of(guest: DeviceId): ServedById {
    return this.#table.get(guest)?.served ?? {}
  }

  /** An earlier release may have served all of each log that this device has had. */
  #beforeRecords(guest: DeviceId, { selfId }: ServedLog): ServedById {
    const hostIds = [...Object.keys(this.#table.get(guest)?.brought ?? {}), selfId]
    const index = Number.MAX_SAFE_INTEGER
    return Object.fromEntries(
      hostIds.map((hostId) => [hostId, { hostId, index, isCompared: false }]),
    )
  }

  #change(
    guest: DeviceId,
    change: (served: Served) => Served,
    all = this.#of(guest),
  ): Promise<void> {
    const changed = Object.entries(all).map(([id, served]) => [id, change(served)] as const)
    return this.#put(guest, Object.fromEntries(changed))
  }

  /** A failed write stops nobody. The table repeats it, and a record that claims too little costs only a needless move. */
  async #put(guest: DeviceId, served: ServedById): Promise<void> {
    const record = this.#table.get(guest)
    if (record?.isRevoked !== false || JSON.stringify(record.served) === JSON.stringify(served))
      return
    await this.#table.put({ ...record, served }).catch(() => undefined)
  }
}

function compare(
  copy: LogCopy,
  { selfId, machine, files }: ServedLog,
): 'same' | 'differs' | 'unknown' {
  const { hostId, index, term, state } = copy
  if (hostId !== selfId) return 'unknown'
  if (term !== undefined && contradictsLog({ index, term }, files.storage)) return 'differs'
  const own = machine.hashes.find((each) => each.index === state?.index)
  if (own === undefined) return 'unknown'
  if (own.hash !== state?.hash) return 'differs'
  return own.index === index ? 'same' : 'unknown'
}
