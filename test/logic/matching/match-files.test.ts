import { expect, test } from 'vitest'
import { deriveId } from '../../../src-main/logic/matching/derived-id.ts'
import {
  comparedPairsMax,
  type FileToMatch,
  matchFiles,
  type NoteToMatch,
} from '../../../src-main/logic/matching/match-files.ts'
import { MirrorCounterparts } from '../../../src-main/logic/matching/mirrored-files.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'

const text = 'one two three four five six seven eight nine ten'
const close = text.replace('ten', 'zehn')
const version = 'one two three four five six seven acht neun zehn'
const loose = 'one two three four five sechs sieben acht neun zehn'
const other = 'Minutes of the garden club'

function file(path: string, body: string, more: Partial<FileToMatch> = {}): FileToMatch {
  return { path, hashes: [body], text: async () => body, ...more }
}

function note(
  path: string,
  state: NoteToMatch['file'],
  more: Partial<NoteToMatch> = {},
  body = text,
): NoteToMatch {
  return { paths: [path], file: state, hashes: [body], versions: async () => [body], ...more }
}

/** For each file the index of its note, or -1. */
async function matched(files: FileToMatch[], notes: NoteToMatch[]): Promise<number[]> {
  const matches = await matchFiles(files, notes)
  return files.map((each) => notes.indexOf(matches.get(each) as NoteToMatch))
}

test.each([
  ['a/Plan.md', version, ['present', 'gone', 'none']],
  ['a/Plan.md', loose, []],
  ['b/plan.txt', text, ['gone', 'none']],
  ['b/Plan.md', close, ['gone', 'none']],
  ['b/Plan.md', version, ['gone']],
  ['b/Plan.md', loose, []],
  ['b/Plan.md', 'one two three four', ['gone']],
  ['b/Plan.md', 'one two three', []],
  ['a/Copy.md', 'one two three four', []],
  ['a/Copy.md', text, ['gone']],
  ['a/Copy.md', close, ['gone']],
  ['a/Copy.md', version, []],
])('%s with "%s" is the note a/Plan.md if its file is %j', async (path, body, states) => {
  for (const state of ['present', 'gone', 'none'] as const) {
    const expected = states.includes(state) ? 0 : -1
    expect(await matched([file(path, body)], [note('a/Plan.md', state)])).toEqual([expected])
  }
})

test('the file that a note was imported from matches with less resemblance, but not with none', async () => {
  const imported = note('b/Plan.md', 'none', { originPath: 'a/caf\u00e9.md' })
  expect(await matched([file('a/cafe\u0301.md', loose)], [imported])).toEqual([0])
  expect(await matched([file('a/caf\u00e9.md', other)], [imported])).toEqual([-1])
})

test('an inode decides first, if the note’s file is gone', async () => {
  const files = [file('b.md', other, { inode: '7' })]
  const atPath = note('b.md', 'gone', {}, other)
  expect(await matched(files, [atPath, note('a.md', 'gone', { inode: '7' })])).toEqual([1])
  expect(await matched(files, [atPath, note('a.md', 'present', { inode: '7' })])).toEqual([0])
})

test('a file’s title matches like its name', async () => {
  const files = [file('x.md', text, { title: 'PLAN' })]
  expect(await matched(files, [note('Plan.md', 'none')])).toEqual([0])
})

test('a copy beside its original is new, in either order, and the closest text gets a note', async () => {
  const gone = [note('Plan.md', 'gone')]
  expect(await matched([file('Copy.md', text), file('Plan.md', text)], gone)).toEqual([-1, 0])
  expect(await matched([file('a.md', text), file('b.md', text)], gone)).toEqual([0, -1])
  expect(await matched([file('a.md', close), file('b.md', `${text} more`)], gone)).toEqual([-1, 0])
})

test('a moved file comes before a similar one at its former path, which may be a late save', async () => {
  const files = [file('Plan.md', close), file('Archive/Plan.md', text)]
  const matches = await matchFiles(files, [note('Plan.md', 'gone')])
  expect([...matches.keys()]).toEqual(files.toReversed())
})

test('a note gets further files only at its own paths', async () => {
  const files = [file('New.md', text), file('Old.md', close), file('Third.md', text)]
  const notes = [note('New.md', 'gone', { paths: ['New.md', 'Old.md'] })]
  expect(await matched(files, notes)).toEqual([0, 0, -1])
})

test('texts under other names are compared up to the limit of pairs', async () => {
  const side = Math.sqrt(comparedPairsMax)
  const many = <T>(count: number, make: (n: number) => T) =>
    Array.from({ length: count - 1 }, (_, n) => make(n))
  const notes = [
    note('Plan.md', 'gone'),
    ...many(side, (n) => note(`n${n}.md`, 'gone', {}, `n${n}`)),
  ]
  const files = (count: number) => [
    ...many(count, (n) => file(`f${n}.md`, `f${n}`)),
    file('x.md', close),
  ]
  expect((await matched(files(side), notes)).at(-1)).toBe(0)
  expect((await matched(files(side + 1), notes)).at(-1)).toBe(-1)
})

test('a derived id follows from path and text, avoids given ids, and never changes', () => {
  const id = deriveId('caf\u00e9.md', 'Tea', () => false)
  expect(id).toBe('c3b10b57e33331ca121289bf302c47ad')
  expect(deriveId('cafe\u0301.md', 'Tea', () => false)).toBe(id)
  const others = [
    deriveId('a/caf\u00e9.md', 'Tea', () => false),
    deriveId('caf\u00e9.md', 'Tea\n', () => false),
    deriveId('caf\u00e9.md', 'Tea', (each) => each === id),
  ]
  expect(new Set([id, ...others]).size).toBe(4)
  expect(deriveId('Untitled.md', ' \n', () => false)).toBe(null)
})

test('an attachment has a counterpart only across the mirror’s source, and where no third file could take its links', () => {
  const at = (source: string, path = 'img/a.png', hash = 'one', state = 'active') =>
    ({ source, path, hash, state }) as FileRecord
  const has = (records: FileRecord[], each = at('Vault')) =>
    new MirrorCounterparts(records).has(each)
  expect(has([at('Mirror')])).toBe(true)
  expect(has([at('Vault')], at('Mirror'))).toBe(true)
  expect(has([at('Mirror'), at('Mirror', 'a.png', 'two')])).toBe(true)
  expect(has([at('Other')])).toBe(false)
  expect(has([at('Mirror', 'a.png')])).toBe(false)
  expect(has([at('Mirror', 'img/a.png', 'two')])).toBe(false)
  expect(has([at('Mirror', 'img/a.png', 'one', 'trashed')])).toBe(false)
  expect(has([at('Mirror'), at('Another', 'img/a.png', 'two')])).toBe(false)
  expect(new MirrorCounterparts([at('Mirror')]).hasApartFromTop(at('Zip', 'Top/img/a.png'))).toBe(
    true,
  )
})
