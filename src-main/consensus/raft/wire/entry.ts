import { type Entry, type EntryType, entryTypes } from '../entry.ts'
import type { Reader } from './reader.ts'
import { lengthDelimitedSize, numberSize, typeSize, Writer } from './writer.ts'

const lastField = 4

/** The size counted by the limits on messages and on applying. */
export function encodedEntrySize({ term, index, data }: Entry): number {
  const head = 3 + typeSize + numberSize(term) + numberSize(index)
  return data === null ? head : head + lengthDelimitedSize(data.length)
}

export function encodeEntry(entry: Entry): Uint8Array {
  const writer = new Writer(encodedEntrySize(entry))
  writeEntry(writer, entry)
  return writer.finish()
}

export function writeEntry(writer: Writer, { type, term, index, data }: Entry): void {
  writer.bytes(0x22, data)
  writer.number(0x18, index)
  writer.number(0x10, term)
  writer.type(0x08, entryTypes, type)
}

export function readEntry(reader: Reader): Entry {
  let type: EntryType = 'EntryNormal'
  let term = 0
  let index = 0
  let data: Uint8Array | null = null
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x08:
        type = reader.type(entryTypes)
        break
      case 0x10:
        term = reader.number('term')
        break
      case 0x18:
        index = reader.number('index')
        break
      case 0x22:
        data = reader.bytes()
        break
      default:
        reader.skip(tag, lastField)
    }
  }
  return { type, term, index, data }
}
