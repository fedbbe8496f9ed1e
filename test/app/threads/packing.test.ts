import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { pack, unpack } from '../../../src-main/app/threads/packing.ts'

const lines = Array.from({ length: 2_000 }, (_, at) => (at % 7 === 0 ? '' : `Line ${at}\r`))
const sent = <T>(value: T): T => unpack(structuredClone(pack(value)))

test('a long insertion is sent as one string, and keeps its object identity on arrival', () => {
  const changes = [3, [2, ...lines]]
  const value = { commands: [{ changes }], result: changes, bytes: Uint8Array.of(1, 2) }
  const before = structuredClone(value)
  expect(pack(value).value.result).toEqual([3, [2, lines.join('\n')]])
  const arrived = sent(value)
  expect([value, arrived]).toEqual([before, before])
  expect(arrived.commands[0]?.changes).toBe(arrived.result)
})

test('a long list that is not an insertion arrives unchanged', () => {
  for (const list of [lines, [0, ...lines, 'two\nlines'], [0, ...lines, 1]]) {
    expect(sent(list)).toEqual(list)
  }
})

test('any other value arrives as its structured clone', async () => {
  const values = fc.anything({ withMap: true, withSet: true, withTypedArray: true })
  await fc.assert(fc.property(values, (value) => void expect(sent(value)).toEqual(value)))
})
