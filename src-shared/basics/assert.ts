/** A bug. It is not recovered from: the member stops, because a stale state is better than a wrong one. */
export class InvariantBroken extends Error {
  override readonly name = 'InvariantBroken'
}

/** `claim` becomes the error message. Write it as the sentence that must be true. */
export function assert(holds: boolean, claim: string): asserts holds {
  if (!holds) throw new InvariantBroken(claim)
}

/** The default of an exhaustive switch: the compiler refuses a case that was forgotten. */
export function unreachable(value: never): never {
  throw new InvariantBroken(`unreachable: ${JSON.stringify(value)}`)
}
