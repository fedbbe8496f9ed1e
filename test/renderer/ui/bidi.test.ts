import { expect, test } from 'vitest'
import { escapeBidi } from '../../../src-renderer/ui/bidi.ts'

test('bidi control characters are made visible, and nothing else changes', () => {
  expect(escapeBidi('invoice\u202efdp.exe')).toBe('invoice•fdp.exe')
  expect(escapeBidi('a\u2066b\u2069c\u200fd\u061ce')).toBe('a•b•c•d•e')
  const asTheyAre = 'שלום العربية 👨‍👩‍👧 naïve'
  expect(escapeBidi(asTheyAre)).toBe(asTheyAre)
})
