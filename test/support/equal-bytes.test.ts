import { expect, test } from 'vitest'

test('buffers are equal only with the same bytes and, strictly, the same type', () => {
  const files = (text: string) => new Map([['note', Buffer.from(text)]])
  expect(files('tea')).toEqual(files('tea'))
  expect(files('tea')).not.toEqual(files('ten'))
  expect(files('tea')).not.toEqual(files('teas'))
  expect(Buffer.from('xtea').subarray(1)).toStrictEqual(Buffer.from('tea'))
  expect(Buffer.from([1])).not.toStrictEqual(Uint8Array.of(1))
})
