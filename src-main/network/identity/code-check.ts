import { equalBytes } from '@noble/curves/utils.js'
import { assert } from '../../../src-shared/basics/assert.ts'
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import type { Binding, CodeCheck } from './pairing.ts'
import { type Context, exchange, randomScalar, wordScalar } from './spake2.ts'

const encoder = new TextEncoder()
const salt = 'quire-pairing.1 code'
const exporterLabel = 'EXPERIMENTAL quire-pairing.1'
const exporterBytes = 32

/**
 * Verifies the pairing code with SPAKE2. The device where the code is typed is side A, the device that shows it is side B. Both
 * pins and the channel's exported secret are inputs. A man in the middle has two channels with different secrets, so relaying
 * fails even when the code is right.
 */
export function codeCheck(random: Random): CodeCheck {
  return {
    typed: (code, channel) => {
      const ours = exchange('a', wordScalar(code, salt), randomScalar(random), contextOf(channel))
      let expected: Uint8Array | null = null
      return {
        share: ours.share,
        prove: (share) => {
          const confirmations = ours.finish(share)
          expected = confirmations?.b ?? null
          return confirmations?.a ?? null
        },
        accepts: (proof) => expected !== null && equalBytes(proof, expected),
      }
    },
    responder: (code, channel) => {
      const ours = exchange('b', wordScalar(code, salt), randomScalar(random), contextOf(channel))
      let confirmations: ReturnType<typeof ours.finish> = null
      return {
        respond: (share) => {
          confirmations = ours.finish(share)
          return confirmations === null ? null : ours.share
        },
        check: (proof) =>
          confirmations !== null && equalBytes(proof, confirmations.a) ? confirmations.b : null,
      }
    },
  }
}

function contextOf({ typedPin, shownPin, exported }: Binding): Context {
  const secret = exported(exporterLabel, exporterBytes)
  assert(secret.length === exporterBytes, 'the channel exports as many bytes as it was asked for')
  return {
    nameA: encoder.encode('quire member'),
    nameB: encoder.encode('quire newcomer'),
    associated: concatBytes([secret, encoder.encode(typedPin), encoder.encode(shownPin)]),
  }
}
