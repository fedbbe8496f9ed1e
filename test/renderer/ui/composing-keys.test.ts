import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { expect, test } from 'vitest'
import { isComposingKey } from '../../../src-renderer/ui/composing-keys.ts'

test.each([
  ['Chromium’s Enter within a composition', 'Enter', 229, true, true],
  ['Safari’s Enter after a composition', 'Enter', 229, false, true],
  ['Safari’s Escape after a composition', 'Escape', 229, false, true],
  ['Safari’s Backspace over the last composed letter', 'Backspace', 229, false, true],
  ['a plain Enter, also Android’s', 'Enter', 13, false, false],
  ['most other keys of Android', 'Unidentified', 229, false, false],
  ['a shortcut on a dead key', 'Dead', 229, false, false],
])('tells whether the input method owns %s', (_name, key, keyCode, isComposing, expected) => {
  expect(isComposingKey({ key, keyCode, isComposing })).toBe(expected)
})

const root = join(import.meta.dirname, '../../../src-renderer')

function linkersWith(pattern: RegExp): string[] {
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name) && pattern.test(readFileSync(join(root, name), 'utf8')))
    .map((name) => name.replaceAll(sep, '/'))
    .sort()
}

test('no handler has a test of its own for composing keys', () => {
  expect(linkersWith(/\.isComposing\b|\bisComposing\b.*\}(?::| =|\))|keyCode [!=]==/)).toEqual([
    'ui/composing-keys.ts',
    // It must also tell the key that starts a composition.
    'ui/held-keys/capture.ts',
  ])
})

test('both pages hide composing keys from their handlers', () => {
  expect(linkersWith(/^ *hideComposingKeys\(\)/m)).toEqual(['main.tsx', 'phone-main.ts'])
})
