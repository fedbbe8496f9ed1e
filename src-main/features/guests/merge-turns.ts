/**
 * Several guests may hold the same lost edit, and each leaves out only what the host's log has when it moves. So they merge in
 * turns, and one whose pending edits another guest may have brought meanwhile moves once more [V21].
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { GuestTable, MergeTurn } from './guest-table.ts'

type Connections = ReadonlyMap<DeviceId, { readonly channel: { close(): void } }>

export class MergeTurns {
  readonly #table: GuestTable
  readonly #connections: Connections

  constructor(table: GuestTable, connections: Connections) {
    this.#table = table
    this.#connections = connections
  }

  /** For a copy that fits the log: whether its pending edits must be compared with the log before they are handed over. */
  mustMove(guest: DeviceId, copy: string): boolean {
    const turn = this.#table.get(guest)?.turn
    return turn?.kind === 'overtaken' || turn?.from === copy
  }

  /** False: a connected guest has the turn. `hasForked`: the copy has lost entries, of which any guest may have some pending. */
  async take(guest: DeviceId, from: string, hasForked: boolean): Promise<boolean> {
    const own = this.#table.get(guest)?.turn
    if (own?.kind === 'merging' && own.from === from) return true
    const others = this.#table.all().filter(({ id }) => id !== guest)
    const merging = others.filter(({ turn }) => turn?.kind === 'merging')
    if (merging.some(({ id }) => this.#connections.has(id))) return false
    const saving = [this.#set(guest, { kind: 'merging', from })]
    for (const { id } of hasForked ? others : merging) saving.push(this.requireMove(id))
    await Promise.all(saving)
    return true
  }

  /** The guest hands nothing over until it has moved, or has nothing pending. */
  requireMove(guest: DeviceId): Promise<void> {
    const saving = this.#set(guest, { kind: 'overtaken' })
    this.#connections.get(guest)?.channel.close()
    return saving
  }

  /** The guest has the host's log, and nothing pending. */
  end(guest: DeviceId): Promise<void> {
    return this.#set(guest, undefined)
  }

  async #set(guest: DeviceId, turn: MergeTurn | undefined): Promise<void> {
    const record = this.#table.get(guest)
    if (record?.isRevoked !== false || record.turn === turn) return
    await this.#table.put({ ...record, turn }).catch(() => undefined) // the table repeats its write
  }
}
