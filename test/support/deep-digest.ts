import { addToDigest, digestHex, newDigest } from '../../src-main/logic/replicated/digest.ts'
import type { FrozenNotesState } from '../../src-main/logic/replicated/state.ts'
import { encodeState } from './encode-state.ts'

/** A hash over everything, texts included; costs as much as writing a snapshot. */
export function deepDigest(state: FrozenNotesState): string {
  const digest = newDigest()
  for (const { bytes } of encodeState(state)) addToDigest(digest, bytes)
  return digestHex(digest)
}
