import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import {
  type ConfChange,
  type ConfChangeSingle,
  type ConfChangeTransition,
  type ConfChangeType,
  type ConfChangeV2,
  confChangeTransitions,
  confChangeTypes,
  nobody,
} from '../entry.ts'
import type { WireError } from './errors.ts'
import { decode, type Reader } from './reader.ts'
import { idSize, lengthDelimitedSize, typeSize, Writer } from './writer.ts'

const lastField = 4
const lastSingleField = 2
const lastV2Field = 3

export function encodeConfChange({ id, type, nodeId, context }: ConfChange): Uint8Array {
  const head = 3 + idSize(id) + typeSize + idSize(nodeId)
  const writer = new Writer(context === null ? head : head + lengthDelimitedSize(context.length))
  writer.bytes(0x22, context)
  writer.id(0x18, nodeId)
  writer.type(0x10, confChangeTypes, type)
  writer.id(0x08, id)
  return writer.finish()
}

export function decodeConfChange(bytes: Uint8Array): Outcome<ConfChange, WireError> {
  return decode(bytes, readConfChange)
}

export function encodeConfChangeV2(change: ConfChangeV2): Uint8Array {
  const { transition, changes, context } = change
  let size = 1 + typeSize
  for (const each of changes) size += lengthDelimitedSize(singleSize(each))
  if (context !== null) size += lengthDelimitedSize(context.length)
  const writer = new Writer(size)
  writer.bytes(0x1a, context)
  for (const each of changes.toReversed()) writer.nested(0x12, each, writeSingle)
  writer.type(0x08, confChangeTransitions, transition)
  return writer.finish()
}

/** Empty input decodes to the empty change, which leaves a joint configuration. */
export function decodeConfChangeV2(bytes: Uint8Array): Outcome<ConfChangeV2, WireError> {
  return decode(bytes, readConfChangeV2)
}

function readConfChange(reader: Reader): ConfChange {
  let id = 0n
  let type: ConfChangeType = 'ConfChangeAddNode'
  let nodeId = nobody
  let context: Uint8Array | null = null
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x08:
        id = reader.id()
        break
      case 0x10:
        type = reader.type(confChangeTypes)
        break
      case 0x18:
        nodeId = reader.id()
        break
      case 0x22:
        context = reader.bytes()
        break
      default:
        reader.skip(tag, lastField)
    }
  }
  return { kind: 'v1', id, type, nodeId, context }
}

export function readConfChangeSingle(reader: Reader): ConfChangeSingle {
  let type: ConfChangeType = 'ConfChangeAddNode'
  let nodeId = nobody
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x08:
        type = reader.type(confChangeTypes)
        break
      case 0x10:
        nodeId = reader.id()
        break
      default:
        reader.skip(tag, lastSingleField)
    }
  }
  return { type, nodeId }
}

function readConfChangeV2(reader: Reader): ConfChangeV2 {
  let transition: ConfChangeTransition = 'ConfChangeTransitionAuto'
  const changes: ConfChangeSingle[] = []
  let context: Uint8Array | null = null
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x08:
        transition = reader.type(confChangeTransitions)
        break
      case 0x12:
        changes.push(reader.nested(readConfChangeSingle))
        break
      case 0x1a:
        context = reader.bytes()
        break
      default:
        reader.skip(tag, lastV2Field)
    }
  }
  return { kind: 'v2', transition, changes, context }
}

export function singleSize({ nodeId }: ConfChangeSingle): number {
  return 2 + typeSize + idSize(nodeId)
}

export function writeSingle(writer: Writer, { type, nodeId }: ConfChangeSingle): void {
  writer.id(0x10, nodeId)
  writer.type(0x08, confChangeTypes, type)
}
