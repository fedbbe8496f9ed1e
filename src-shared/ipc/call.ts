/** One row of the table of calls. */
import type { z } from 'zod'
import type { Outcome } from '../base/outcome.ts'
import type { Translatable } from '../i18n/fields.ts'

/** An error for the user: what happened, what was kept, what to do. */
export interface CallError extends Translatable<'message' | 'warning'> {
  readonly kind: string
  readonly message: string
  /** The part of the message that the user must read before trying again. */
  readonly warning?: string
}

export interface Call<Params, Result> {
  readonly params: z.ZodType<Params>
  /** True: the response is an Outcome, and a malformed request is rejected. False: a malformed request is a bug in the window. */
  readonly mayFail: boolean
  /** Carries the type only; never set. */
  readonly result?: Result
}

export function call<Params>(params: z.ZodType<Params>) {
  return {
    returns: <Result>(): Call<Params, Result> => ({ params, mayFail: false }),
    tries: <Value, Failure = CallError>(): Call<Params, Outcome<Value, Failure>> => ({
      params,
      mayFail: true,
    }),
  }
}
