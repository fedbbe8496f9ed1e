/** Matches regular expressions off the window's thread, where a slow one can be stopped. */
import { matchPattern, type PatternRequest, type PatternResult } from './pattern-matches.ts'

export type PatternMessage = PatternResult | { readonly kind: 'started' }

const scope = globalThis as unknown as {
  postMessage(message: PatternMessage): void
  onmessage: (event: MessageEvent<PatternRequest>) => void
}

scope.onmessage = ({ data }) => {
  scope.postMessage({ kind: 'started' })
  scope.postMessage(matchPattern(data))
}
