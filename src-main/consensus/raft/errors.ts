import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'

/** Why a message was rejected. The state is unchanged. */
export type StepError =
  /** A local message type came from a peer. */
  | { readonly kind: 'local-message' }
  /** A response came from a peer outside the configuration. */
  | { readonly kind: 'peer-not-found' }
  /** There is no leader, the leader is leaving, or too much is uncommitted. Retry later. */
  | { readonly kind: 'proposal-dropped' }
  /** No correct member sends such a message. `claim` is the violated rule. */
  | { readonly kind: 'malformed'; readonly claim: string }

export type Stepped = Outcome<void, StepError>

export const accepted: Stepped = ok(undefined)
export const dropped: Stepped = fail({ kind: 'proposal-dropped' })

export function rejectMalformed(claim: string): Stepped {
  return fail({ kind: 'malformed', claim })
}
