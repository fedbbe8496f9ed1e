/** One row of the table of calls. */
import type { z } from 'zod'
import type { Outcome } from '../base/outcome.ts'
import type { Refusal } from './contract.ts'

export interface Call<Ask, Answer> {
  readonly ask: z.ZodType<Ask>
  /** True: the response is an Outcome, and a malformed request is refused. False: a malformed request is a bug in the window. */
  readonly mayRefuse: boolean
  /** Carries the type only; never set. */
  readonly answer?: Answer
}

export function call<Ask>(ask: z.ZodType<Ask>) {
  return {
    answers: <Answer>(): Call<Ask, Answer> => ({ ask, mayRefuse: false }),
    tries: <Value, Failure = Refusal>(): Call<Ask, Outcome<Value, Failure>> => ({
      ask,
      mayRefuse: true,
    }),
  }
}
