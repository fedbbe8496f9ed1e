import { expect, test } from 'vitest'
import { cleanName, nameLengthMax } from '../../../src-main/network/identity/name.ts'

test('device names cannot contain control, invisible or bidi characters', () => {
  expect(cleanName('  Anna’s\tThinkPad \n')).toBe('Anna’s ThinkPad')
  expect(cleanName('safe\u202Etxt.exe')).toBe('safe txt.exe')
  expect(cleanName('a\u0000\u001b[31mb\u200b\u2028c\ufeff')).toBe('a [31mb c')
  expect(cleanName('\u202e\u200f')).toBe('')
  expect(cleanName('书房 🖥️')).toBe('书房 🖥️')
})

test('a name is cut to 64 UTF-16 units, never inside a character', () => {
  expect(cleanName('x'.repeat(nameLengthMax))).toHaveLength(nameLengthMax)
  expect(cleanName('x'.repeat(nameLengthMax + 1))).toHaveLength(nameLengthMax)
  const cut = cleanName(`${'x'.repeat(nameLengthMax - 1)}😀`)
  expect(cut).toBe('x'.repeat(nameLengthMax - 1))
})
