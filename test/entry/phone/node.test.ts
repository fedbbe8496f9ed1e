/** The stand-ins for Node's modules must agree with Node, or a phone could not read what its host sends. */
import { createHash } from 'node:crypto'
import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Buffer as OwnBuffer } from '../../../src-main/entry/phone/node/buffer.ts'
import { createHash as ownHash } from '../../../src-main/entry/phone/node/crypto.ts'
import { PassThrough } from '../../../src-main/entry/phone/node/stream.ts'
import { crc32 as ownCrc32 } from '../../../src-main/entry/phone/node/zlib.ts'

const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('\ufeffTee', 'a\ud800b'))
const bytes = fc
  .tuple(fc.uint8Array({ size: 'medium' }), fc.nat(3))
  .map(([all, at]) => all.subarray(at))

test('checksums and hashes equal those of Node, also in parts', async () => {
  await fc.assert(
    // For no bytes at all, zlib may forget the preceding checksum.
    fc.property(
      fc.oneof(text, bytes),
      bytes.filter(({ length }) => length > 0),
      (first, second) => {
        expect(ownCrc32(second, ownCrc32(first))).toBe(crc32(second, crc32(first)))
        const [own, node] = [ownHash, createHash].map((make) =>
          make('sha256').update(first).update(second).digest('hex'),
        )
        expect(own).toBe(node)
      },
    ),
  )
})

test('a Buffer encodes and decodes as that of Node does', async () => {
  const encoding = fc.constantFrom(undefined, 'utf8', 'latin1', 'hex', 'base64', 'base64url')
  await fc.assert(
    fc.property(text, bytes, encoding, fc.nat(9), fc.nat(99), (words, data, as, from, to) => {
      const resultsOf = (Each: typeof Buffer) => [
        [...Each.from(words)],
        Each.from(words).toString(),
        Each.byteLength(words),
        Each.from(data.buffer, data.byteOffset, data.length).toString(as, from, to),
        [...Each.from(Buffer.from(data).toString(as), as)],
      ]
      expect(resultsOf(OwnBuffer)).toEqual(resultsOf(Buffer))
    }),
  )
})

test('a Buffer is compared with, joined to and copied into plain bytes, as a disk reads them', async () => {
  await fc.assert(
    fc.property(bytes, bytes, (one, other) => {
      const resultsOf = (Each: typeof Buffer) => {
        const buffer = Each.from(one)
        const target = other.slice()
        return [
          buffer.equals(one),
          buffer.equals(other),
          Each.compare(buffer, other),
          [...Each.concat([buffer, other])],
          buffer.copy(target, 1),
          target,
          buffer.subarray(1).indexOf('\n'),
        ]
      }
      expect(resultsOf(OwnBuffer)).toEqual(resultsOf(Buffer))
    }),
  )
})

test('a stream confirms a chunk when its reader has it, and passes on its end or its error', async () => {
  const stream = new PassThrough()
  const taken: number[] = []
  for (const byte of [1, 2]) stream.write(Uint8Array.of(byte), () => taken.push(byte))
  const reader = stream[Symbol.asyncIterator]()
  expect([(await reader.next()).value, taken]).toEqual([Uint8Array.of(1), [1]])
  stream.end()
  expect((await reader.next()).value).toEqual(Uint8Array.of(2))
  expect((await reader.next()).done).toBe(true)

  const aborted = new PassThrough()
  const reading = aborted[Symbol.asyncIterator]().next()
  aborted.destroy(new Error('aborted'))
  await expect(reading).rejects.toThrow('aborted')
})
