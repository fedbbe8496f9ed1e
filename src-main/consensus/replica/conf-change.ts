import { InvariantBroken } from '../../../src-shared/basics/assert.ts'
import { asV2 } from '../raft/confchange/transition.ts'
import type { ConfChangeV2, Entry } from '../raft/entry.ts'
import { decodeConfChange, decodeConfChangeV2 } from '../raft/wire/conf-change.ts'

/** Decodes a committed configuration change as V2. A V2 entry without data leaves a joint configuration. */
export function confChangeOf(entry: Entry): ConfChangeV2 {
  const data = entry.data ?? new Uint8Array(0)
  const decode = entry.type === 'EntryConfChangeV2' ? decodeConfChangeV2 : decodeConfChange
  const decoded = decode(data)
  if (decoded.ok) return asV2(decoded.value)
  throw new InvariantBroken(`the configuration change committed at ${entry.index} can be read`)
}
