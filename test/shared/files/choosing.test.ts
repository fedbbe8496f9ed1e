import { expect, test } from 'vitest'
import {
  addHashSuffix,
  numberUntilFree,
  portableFileName,
  withoutHashSuffix,
} from '../../../src-shared/files/choosing.ts'
import { validateFile } from '../../../src-shared/files/file.ts'

test.each([
  ['photo.png', 'photo.png'],
  ['Urlaub 2026 (1).JPG', 'Urlaub 2026 (1).JPG'],
  ['../../etc/passwd', 'etc passwd'],
  ['C:\\temp\\a.png', 'C temp a.png'],
  ['a\nb\0c.png', 'a b c.png'],
  ['con.png', 'con_.png'],
  ['con.tar.gz', 'con_.tar.gz'],
  ['LPT1', 'LPT1_'],
  ['.png', 'png'],
  ['. .', 'file'],
  ['', 'file'],
  ['\ud800.png', 'png'],
])('%j becomes %j', (given, name) => {
  expect(portableFileName(given)).toBe(name)
})

test('the longest name keeps its ending, and fits with a number too', () => {
  const name = portableFileName(`${'語'.repeat(300)}.jpeg`)
  const path = addHashSuffix(
    numberUntilFree(name, () => false),
    'f'.repeat(64),
  )
  const file = { source: '', path, hash: 'f'.repeat(64), size: 1, type: 'image/jpeg' }
  expect([name.endsWith('.jpeg'), validateFile(file)]).toEqual([true, null])
})

test('only the suffix of a file’s own content is left out of its name', () => {
  const hash = '4d9666c46b'.padEnd(64, '0')
  expect(withoutHashSuffix(addHashSuffix('Papers/spec.pdf', hash), hash)).toBe('Papers/spec.pdf')
  expect(withoutHashSuffix('invoice-2027010500.pdf', hash)).toBe('invoice-2027010500.pdf')
})

test('a name that is taken gets the first number that is free', () => {
  const used = ['photo.png', 'photo-2.png']
  expect(numberUntilFree('photo.png', (name) => used.includes(name))).toBe('photo-3.png')
  expect(numberUntilFree('notes', () => false)).toBe('notes')
})
