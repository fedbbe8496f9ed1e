import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { headChecksum } from '../../../src-main/storage/framing/head-checksum.ts'

test('the checksum of a header is the one that zip uses', async () => {
  expect(headChecksum(new TextEncoder().encode('-123456789-'), 1, 10)).toBe(0xcbf43926)
  const bytes = fc.uint8Array({ maxLength: 300 })
  await fc.assert(fc.property(bytes, (all) => headChecksum(all, 0, all.length) === crc32(all)))
})
