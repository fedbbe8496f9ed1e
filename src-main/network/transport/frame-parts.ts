import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { decodeFrame, type FramePart, type WholeFrame } from './frame.ts'
import { frameBytesMax } from './limits.ts'

/** Reassembles a long frame from its parts. Parts of different frames never interleave. */
export class FrameParts {
  #parts: Uint8Array[] = []
  #bytes = 0

  /** Returns the frame after its last part, else null. An error is the reason to close the link. */
  add({ bytes, isLast }: FramePart): Outcome<WholeFrame | null, string> {
    this.#bytes += bytes.length
    if (this.#bytes > frameBytesMax) return fail('frame parts that exceed the frame size limit')
    this.#parts.push(bytes)
    if (!isLast) return ok(null)
    const whole = concatBytes(this.#parts)
    this.#parts = []
    this.#bytes = 0
    const frame = decodeFrame(whole)
    if (!frame.ok) return frame
    return frame.value.kind === 'part' ? fail('a nested frame part') : ok(frame.value)
  }
}
