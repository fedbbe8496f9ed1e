import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  clearLengthMin,
  isClearCommand,
} from '../../../src-renderer/editor/formatting/slash-menu.ts'
import { cases } from '../../support/volume.ts'

test('a slash is a command at the start of a line or a cell, or before a clear name', () => {
  expect(isClearCommand('', '')).toBe(true)
  expect(isClearCommand('| a | ', 'd')).toBe(true)
  expect(isClearCommand('Plans ', 'h2')).toBe(true)
  expect(isClearCommand('Dig ', 'table'.slice(0, clearLengthMin))).toBe(true)
})

test('after words, Enter never accepts a menu entry for a slash with only a few letters', async () => {
  const typed = fc.string({ unit: fc.constantFrom(...'hnot'), maxLength: clearLengthMin - 1 })
  await fc.assert(
    fc.property(fc.stringMatching(/^[\w ]*\w $/), typed, (before, letters) => {
      expect(isClearCommand(before, letters)).toBe(false)
    }),
    cases(100, 5),
  )
})
