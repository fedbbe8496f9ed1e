import { randomBytes, randomInt } from 'node:crypto'
import type { Random } from '../../../src-shared/basics/random.ts'

/** Cryptographically secure, so suitable for keys. */
export const systemRandom: Random = {
  below: (bound) => randomInt(bound),
  bytes: (length) => randomBytes(length),
}
