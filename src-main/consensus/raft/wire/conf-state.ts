import type { ConfState, NodeId } from '../entry.ts'
import type { Reader } from './reader.ts'
import { idSize, type Writer } from './writer.ts'

const lastField = 5

/** A ConfState being decoded. Protobuf merges repeated occurrences of a nested message. */
export interface ConfStateParts {
  readonly voters: NodeId[]
  readonly learners: NodeId[]
  readonly votersOutgoing: NodeId[]
  readonly learnersNext: NodeId[]
  autoLeave: boolean
}

export function confStateSize(state: ConfState): number {
  const { voters, learners, votersOutgoing, learnersNext } = state
  return idsSize(voters) + idsSize(learners) + idsSize(votersOutgoing) + idsSize(learnersNext) + 2
}

export function writeConfState(writer: Writer, state: ConfState): void {
  writer.flag(0x28, state.autoLeave)
  writer.ids(0x20, state.learnersNext)
  writer.ids(0x18, state.votersOutgoing)
  writer.ids(0x10, state.learners)
  writer.ids(0x08, state.voters)
}

export function noConfState(): ConfStateParts {
  return { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false }
}

/** Accepts packed and unpacked ids, and appends them to `into`. */
export function readConfState(
  reader: Reader,
  into: ConfStateParts = noConfState(),
): ConfStateParts {
  const listsByField = [into.voters, into.learners, into.votersOutgoing, into.learnersNext]
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === 0x28) {
      into.autoLeave = reader.flag()
      continue
    }
    const ids = listsByField[(tag >>> 3) - 1]
    if (ids !== undefined && (tag & 7) === 0) ids.push(reader.id())
    else if (ids !== undefined && (tag & 7) === 2) reader.packedIds(ids)
    else reader.skip(tag, lastField)
  }
  return into
}

function idsSize(ids: readonly NodeId[]): number {
  let size = ids.length
  for (const id of ids) size += idSize(id)
  return size
}
