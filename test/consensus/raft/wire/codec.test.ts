import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  decodeConfChange,
  decodeConfChangeV2,
  encodeConfChange,
  encodeConfChangeV2,
} from '../../../../src-main/consensus/raft/wire/conf-change.ts'
import { encodedEntrySize, encodeEntry } from '../../../../src-main/consensus/raft/wire/entry.ts'
import type { WireError } from '../../../../src-main/consensus/raft/wire/errors.ts'
import {
  decodeHardState,
  encodeHardState,
} from '../../../../src-main/consensus/raft/wire/hard-state.ts'
import {
  decodeMessage,
  encodedMessageSize,
  encodeMessage,
} from '../../../../src-main/consensus/raft/wire/message.ts'
import {
  decodeSnapshotMetadata,
  encodeSnapshotMetadata,
} from '../../../../src-main/consensus/raft/wire/snapshot.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import {
  presenceConfState,
  presenceEntry,
  presenceMessage,
  presenceSnapshot,
} from '../../../support/presence-style.ts'
import * as any from '../../../support/raft-arbitraries.ts'
import { cases } from '../../../support/volume.ts'
import {
  decodeConfChangeSingle,
  decodeConfState,
  decodeEntry,
  decodeSnapshot,
  encodeConfChangeSingle,
  encodeConfState,
  encodeSnapshot,
} from '../../../support/wire-parts.ts'

type Decode = (bytes: Uint8Array) => Outcome<unknown, WireError>

interface Kind {
  readonly name: string
  readonly values: fc.Arbitrary<unknown>
  readonly encode: (value: never) => Uint8Array
  readonly decode: Decode
}

const kinds: readonly Kind[] = [
  { name: 'Entry', values: any.entries, encode: encodeEntry, decode: decodeEntry },
  { name: 'HardState', values: any.hardStates, encode: encodeHardState, decode: decodeHardState },
  { name: 'ConfState', values: any.confStates, encode: encodeConfState, decode: decodeConfState },
  {
    name: 'SnapshotMetadata',
    values: any.snapshotMetadata,
    encode: encodeSnapshotMetadata,
    decode: decodeSnapshotMetadata,
  },
  { name: 'Snapshot', values: any.snapshots, encode: encodeSnapshot, decode: decodeSnapshot },
  {
    name: 'ConfChange',
    values: any.confChanges,
    encode: encodeConfChange,
    decode: decodeConfChange,
  },
  {
    name: 'ConfChangeSingle',
    values: any.confChangeSingles,
    encode: encodeConfChangeSingle,
    decode: decodeConfChangeSingle,
  },
  {
    name: 'ConfChangeV2',
    values: any.confChangesV2,
    encode: encodeConfChangeV2,
    decode: decodeConfChangeV2,
  },
  { name: 'Message', values: any.messages, encode: encodeMessage, decode: decodeMessage },
]

function encodeAs(kind: Kind, value: unknown): Uint8Array {
  return kind.encode(value as never)
}

test.each(kinds)('encoding and decoding round-trips: $name', async (kind) => {
  await fc.assert(
    fc.property(kind.values, (value) => {
      expect(kind.decode(encodeAs(kind, value))).toEqual({ ok: true, value })
    }),
    cases(300),
  )
})

test.each(kinds)('decoding arbitrary bytes never throws: $name', async (kind) => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 120 }), (bytes) => {
      expect(typeof kind.decode(bytes).ok).toBe('boolean')
    }),
    cases(1000),
  )
})

test.each(kinds)(
  'damaged bytes never throw, and decoded values round-trip: $name',
  async (kind) => {
    const damage = fc.record({ at: fc.nat(), to: fc.nat({ max: 255 }), cut: fc.option(fc.nat()) })
    await fc.assert(
      fc.property(kind.values, damage, (value, { at, to, cut }) => {
        const bytes = encodeAs(kind, value)
        if (bytes.length > 0) bytes[at % bytes.length] = to
        const decoded = kind.decode(
          cut === null ? bytes : bytes.subarray(0, cut % (bytes.length + 1)),
        )
        if (!decoded.ok) return
        expect(kind.decode(encodeAs(kind, decoded.value))).toEqual(decoded)
      }),
      cases(1000),
    )
  },
)

test('encodings that omit unset fields decode the same, with packed or unpacked ids', async () => {
  await fc.assert(
    fc.property(any.messages, fc.boolean(), (message, packed) => {
      expect(decodeMessage(presenceMessage(message, packed))).toEqual({ ok: true, value: message })
    }),
    cases(300),
  )
  await fc.assert(
    fc.property(any.snapshots, any.entries, fc.boolean(), (snapshot, entry, packed) => {
      const { confState } = snapshot.metadata
      expect(decodeSnapshot(presenceSnapshot(snapshot, packed))).toEqual({
        ok: true,
        value: snapshot,
      })
      expect(decodeConfState(presenceConfState(confState, packed))).toEqual({
        ok: true,
        value: confState,
      })
      expect(decodeEntry(presenceEntry(entry))).toEqual({ ok: true, value: entry })
    }),
    cases(),
  )
})

test('[B42] the size used for limits equals the encoded length', async () => {
  await fc.assert(
    fc.property(any.entries, any.messages, (entry, message) => {
      expect(encodedEntrySize(entry)).toBe(encodeEntry(entry).length)
      expect(encodedMessageSize(message)).toBe(encodeMessage(message).length)
    }),
    cases(300),
  )
})

test('a decoded value does not change when the buffer is reused', () => {
  const entry = { type: 'EntryNormal', term: 1, index: 2, data: Uint8Array.of(3, 4) } as const
  const bytes = encodeEntry(entry)
  const decoded = decodeEntry(bytes)
  bytes.fill(0xff)
  expect(decoded).toEqual({ ok: true, value: entry })
})

test('a part of a larger buffer is read within its bounds', () => {
  const bytes = encodeHardState({ term: 1, vote: 2n, commit: 3 })
  const larger = new Uint8Array(bytes.length + 20).fill(0x08)
  larger.set(bytes, 10)
  const part = Buffer.from(larger.buffer).subarray(10, 10 + bytes.length)
  expect(decodeHardState(part)).toEqual({ ok: true, value: { term: 1, vote: 2n, commit: 3 } })
})

test('a missing bytes field and an empty one stay distinct', () => {
  const base = { type: 'EntryNormal', term: 1, index: 1 } as const
  const [none, empty] = [null, new Uint8Array()].map((data) => encodeEntry({ ...base, data }))
  expect(none?.length).toBe(6)
  expect(empty?.length).toBe(8)
  expect(decodeEntry(none ?? new Uint8Array())).toEqual({
    ok: true,
    value: { ...base, data: null },
  })
  expect(decodeEntry(empty ?? new Uint8Array())).toMatchObject({
    value: { data: new Uint8Array() },
  })
})
