import { expect, test } from 'vitest'
import { dataIn } from '../../../src-shared/basics/data-address.ts'

test.each([
  ['data:IMAGE/png;name=a;base64,+/8A', 'image/png', 'fbff00'],
  ['data:image/png;BASE64,-_8A', 'image/png', 'fbff00'],
  ['data:image/png;base64,%2B/\r\n 8%3D', 'image/png', 'fbff'],
  ['data:image/png;base64,+/8AQ', 'image/png', 'fbff00'],
  ['data:image/png,%89P%00', 'image/png', '895000'],
  ['data:,é%C3%A9,5%', '', 'c3a9c3a92c3525'],
])('reads %j', (address, type, hex) => {
  expect(dataIn(address)).toEqual({ type, bytes: Uint8Array.fromHex(hex) })
})
