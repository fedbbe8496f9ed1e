import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Entry } from '../entry.ts'
import {
  type Message,
  type MessageFields,
  type MessageType,
  messageTypes,
  newMessage,
} from '../message.ts'
import { encodedEntrySize, readEntry, writeEntry } from './entry.ts'
import type { WireError } from './errors.ts'
import { decode, type Reader } from './reader.ts'
import { readSnapshot, type SnapshotParts, snapshotSize, writeSnapshot } from './snapshot.ts'
import { idSize, lengthDelimitedSize, numberSize, typeSize, Writer } from './writer.ts'

const lastField = 14

export function encodeMessage(message: Message): Uint8Array {
  const writer = new Writer(encodedMessageSize(message))
  writeMessage(writer, message)
  return writer.finish()
}

export function decodeMessage(bytes: Uint8Array): Outcome<Message, WireError> {
  return decode(bytes, readMessage)
}

export function encodedMessageSize(message: Message): number {
  const { entries, snapshot, context, responses } = message
  let size = 11 + scalarsSize(message)
  for (const entry of entries) size += lengthDelimitedSize(encodedEntrySize(entry))
  if (snapshot !== null) size += lengthDelimitedSize(snapshotSize(snapshot))
  if (context !== null) size += lengthDelimitedSize(context.length)
  for (const response of responses) size += lengthDelimitedSize(encodedMessageSize(response))
  return size
}

function scalarsSize(message: Message): number {
  return (
    typeSize +
    idSize(message.to) +
    idSize(message.from) +
    numberSize(message.term) +
    numberSize(message.logTerm) +
    numberSize(message.index) +
    numberSize(message.commit) +
    numberSize(message.rejectHint) +
    idSize(message.vote)
  )
}

function writeMessage(writer: Writer, message: Message): void {
  for (const response of message.responses.toReversed()) writer.nested(0x72, response, writeMessage)
  writer.id(0x68, message.vote)
  writer.bytes(0x62, message.context)
  writer.number(0x58, message.rejectHint)
  writer.flag(0x50, message.reject)
  if (message.snapshot !== null) writer.nested(0x4a, message.snapshot, writeSnapshot)
  writer.number(0x40, message.commit)
  for (const entry of message.entries.toReversed()) writer.nested(0x3a, entry, writeEntry)
  writer.number(0x30, message.index)
  writer.number(0x28, message.logTerm)
  writer.number(0x20, message.term)
  writer.id(0x18, message.from)
  writer.id(0x10, message.to)
  writer.type(0x08, messageTypes, message.type)
}

/** Fields may come in any order. For a repeated scalar the last value wins; repeated snapshots are merged. */
function readMessage(reader: Reader): Message {
  let type: MessageType = 'MsgHup'
  let snapshot: SnapshotParts | undefined
  const entries: Entry[] = []
  const responses: Message[] = []
  const fields: { -readonly [Name in keyof MessageFields]?: MessageFields[Name] } = {
    entries,
    responses,
  }
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x08:
        type = reader.type(messageTypes)
        break
      case 0x10:
        fields.to = reader.id()
        break
      case 0x18:
        fields.from = reader.id()
        break
      case 0x20:
        fields.term = reader.number('term')
        break
      case 0x28:
        fields.logTerm = reader.number('logTerm')
        break
      case 0x30:
        fields.index = reader.number('index')
        break
      case 0x3a:
        entries.push(reader.nested(readEntry))
        break
      case 0x40:
        fields.commit = reader.number('commit')
        break
      case 0x4a:
        snapshot = reader.nested(() => readSnapshot(reader, snapshot))
        fields.snapshot = snapshot
        break
      case 0x50:
        fields.reject = reader.flag()
        break
      case 0x58:
        fields.rejectHint = reader.number('rejectHint')
        break
      case 0x62:
        fields.context = reader.bytes()
        break
      case 0x68:
        fields.vote = reader.id()
        break
      case 0x72:
        responses.push(reader.nested(readMessage))
        break
      default:
        reader.skip(tag, lastField)
    }
  }
  return newMessage(type, fields)
}
