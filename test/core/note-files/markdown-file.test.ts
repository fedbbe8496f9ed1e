import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkNotePath, encodeMarkdown } from '../../../src-main/core/note-files/markdown-file.ts'
import { decodeText } from '../../../src-main/core/note-files/reading/encoding.ts'
import { decodeFile } from '../../../src-main/features/import/reader/decoded-file.ts'
import { SourceDecoder } from '../../../src-main/features/import/text/source-decoder.ts'
import { nameBytesMax } from '../../../src-shared/notes/file-path.ts'
import { mergedBodyBytesMax, pathLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { cases } from '../../support/volume.ts'

const decodeMarkdown = (bytes: Uint8Array) => decodeFile(bytes, null, new SourceDecoder())

test('valid UTF-8 round-trips byte for byte', async () => {
  const text = fc.string({
    unit: fc.constantFrom(
      'a',
      '\r',
      '\n',
      '\r\n',
      '\0',
      '\ufeff',
      '\u2028',
      'é',
      '日',
      '😀',
      '---\n',
    ),
  })
  await fc.assert(
    fc.property(text, (written) => {
      const bytes = new TextEncoder().encode(written)
      const decoded = decodeText(bytes, { allowsNul: true })
      if (!decoded.ok) return false
      expect(encodeMarkdown(decoded.value.text, decoded.value.bom)).toEqual(bytes)
      expect(decoded.value.bom).toBe(written.startsWith('\ufeff'))
      return true
    }),
  )
})

test('arbitrary bytes round-trip, are rejected, or are listed as converted', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 12 }), (bytes) => {
      const decoded = decodeMarkdown(bytes)
      return (
        !decoded.ok ||
        decoded.value.warnings.length > 0 ||
        Buffer.compare(encodeMarkdown(decoded.value.text, decoded.value.bom), bytes) === 0
      )
    }),
    cases(2_000),
  )
})

test('a byte order mark is stored separately from the text, and a second one counts as text', () => {
  const once = decodeMarkdown(Buffer.from('\ufeff# Title'))
  expect(once).toMatchObject({ ok: true, value: { text: '# Title', bom: true } })
  const twice = decodeMarkdown(Buffer.from('\ufeff\ufeffx'))
  expect(twice).toMatchObject({ ok: true, value: { text: '\ufeffx', bom: true } })
})

test.each([
  ['latin 1', [0x63, 0x61, 0x66, 0xe9], 'UTF-8'],
  ['half a character at the end', [0x61, 0xe6, 0x97], 'UTF-8'],
  ['a surrogate encoded as UTF-8', [0xed, 0xa0, 0x80], 'UTF-8'],
  ['an overlong slash', [0xc0, 0xaf], 'UTF-8'],
  ['UTF-16 that is cut off', [0xff, 0xfe, 0x61, 0, 0x62], 'UTF-16'],
  ['UTF-16 with half a surrogate pair', [0xfe, 0xff, 0xd8, 0, 0, 0x61], 'UTF-16'],
])('%s is rejected', (_, bytes, reason) => {
  const decoded = decodeMarkdown(Uint8Array.from(bytes))
  expect(decoded).toEqual({
    ok: false,
    error: expect.objectContaining({ text: expect.stringContaining(reason) }),
  })
})

test('a file may be as long as a note, and not a byte longer', () => {
  expect(decodeMarkdown(new Uint8Array(mergedBodyBytesMax).fill(0x61)).ok).toBe(true)
  const withMark = new Uint8Array(mergedBodyBytesMax + 3).fill(0x61)
  withMark.set([0xef, 0xbb, 0xbf])
  expect(decodeMarkdown(withMark).ok).toBe(true)
  const longer = decodeMarkdown(new Uint8Array(mergedBodyBytesMax + 1).fill(0x61))
  expect(longer).toEqual({
    ok: false,
    error: expect.objectContaining({ text: 'It is larger than 32 MiB.' }),
  })
})

test.each([
  'README.md',
  'a/b/c.markdown',
  'x.MDOWN',
  '.hidden/.mkd',
  'naïve/日本語/😀.md',
  'a..b/...md.md',
  'What? Why: “quoted” <and> more|.md',
  'con.md',
  ' leading and trailing .md',
])('%j is kept as it is', (path) => {
  expect(checkNotePath(path)).toEqual({ ok: true, value: path })
})

test('superfluous dots and slashes are left out', () => {
  expect(checkNotePath('./a//b/./c.md')).toEqual({ ok: true, value: 'a/b/c.md' })
})

/** Names that have broken out of folders elsewhere, and names that are no notes. */
test.each([
  ['../evil.md', '..'],
  ['a/../../evil.md', '..'],
  ['..', '..'],
  ['/etc/passwd.md', 'absolute'],
  ['//server/share.md', 'absolute'],
  ['C:/windows/x.md', 'drive'],
  ['c:x.md', 'drive'],
  ['..\\..\\evil.md', 'backslash'],
  ['a\\b.md', 'backslash'],
  ['\\\\server\\share\\x.md', 'backslash'],
  ['a\0b.md', 'control'],
  ['a\nb.md', 'control'],
  ['\u007f.md', 'control'],
  ['half \ud83d pair.md', 'Unicode'],
  ['', 'folder'],
  ['.', 'folder'],
  ['folder.md/', 'folder'],
  ['picture.png', 'not Markdown'],
  ['md', 'not Markdown'],
  ['notes.md.exe', 'not Markdown'],
  ['.DS_Store', 'not Markdown'],
])('%j is rejected, saying why', (path, reason) => {
  expect(checkNotePath(path)).toEqual({
    ok: false,
    error: expect.objectContaining({ text: expect.stringContaining(reason) }),
  })
})

test('a path and each name in it are accepted at their length limits and rejected above them', () => {
  const name = (bytes: number) => `${'é'.repeat((bytes - 3) / 2)}.md`
  expect(checkNotePath(name(nameBytesMax)).ok).toBe(true)
  expect(checkNotePath(name(nameBytesMax + 2)).ok).toBe(false)
  const path = (length: number) => `${'a/'.repeat((length - 4) / 2)}x.md`.slice(-length)
  expect(path(pathLengthMax)).toHaveLength(pathLengthMax)
  expect(checkNotePath(path(pathLengthMax)).ok).toBe(true)
  expect(checkNotePath(`b/${path(pathLengthMax)}`).ok).toBe(false)
})
