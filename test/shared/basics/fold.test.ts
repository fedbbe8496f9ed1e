import { expect, test } from 'vitest'
import { foldCase } from '../../../src-shared/basics/fold.ts'

test('upper and lower case of a letter fold to the same value', () => {
  const odd: string[] = []
  // No letter behind these has a case.
  for (let code = 0; code < 0x1f000; code++) {
    if (code >= 0xd800 && code < 0xe000) continue
    const letter = String.fromCodePoint(code)
    const upper = letter.toUpperCase()
    const lower = letter.toLowerCase()
    if ([...upper].length > 1 || [...lower].length > 1) continue
    const isOne = foldCase(upper) === foldCase(letter) && foldCase(lower) === foldCase(letter)
    if (!isOne) odd.push(code.toString(16))
  }
  expect(odd).toEqual([])
})

test('caseless characters are unchanged, and folding is idempotent', () => {
  expect(foldCase('Straße 東京 📷 №5.PNG')).toBe('straße 東京 📷 №5.png')
  for (const name of ['ΣΑΣ', 'ǅ', 'İstanbul', 'K'])
    expect(foldCase(foldCase(name))).toBe(foldCase(name))
})
