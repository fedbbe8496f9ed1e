import type { EventName, Events } from './contract.ts'
import type { GuestCalls } from './guest.ts'

/**
 * Every call that a window may make, by name, as `{ params, result }`. The tables of operations declare the members
 * (src-main/entry/operations/operations.ts), so the window gets their types and none of their code.
 */
export interface Calls extends GuestCalls {}

export type CallName = keyof Calls

export interface Bridge {
  call<N extends CallName>(name: N, request: Calls[N]['params']): Promise<Calls[N]['result']>
  subscribe<N extends EventName>(name: N, listener: (event: Events[N]) => void): () => void
}
