/** [I49] Which canvas in Quire a file under another name is. */
import { expect, test } from 'vitest'
import {
  matchDataNotes,
  randomIdLengthMin,
} from '../../../../src-main/features/import/apply/data-note-matcher.ts'
import { fileKey } from '../../../../src-shared/files/file.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { canvasText, card } from '../../../support/canvases.ts'

const source = 'Vault'

function noteAt(path: string, text: string) {
  const key = fileKey({ source, path })
  const keys = { key, fileKey: key, formerKeys: [] }
  return { source, isTrashed: false, ...keys, hasMoved: false, text, hashes: [textHash(text)] }
}

function fileAt(path: string, text: string) {
  return { keys: [fileKey({ source, path })], text, hash: textHash(text), vaults: [source] }
}

function isMatched(id: string, before: string, after: string): boolean {
  const note = noteAt('Untitled.canvas', canvasText([{ ...card(id), text: before }]))
  const file = fileAt('Holiday.canvas', canvasText([{ ...card(id), text: after }, card('new')]))
  return matchDataNotes([file], [note]).get(file) === note
}

test('a random id identifies a card, and a shorter one only together with its words', () => {
  const random = 'a'.repeat(randomIdLengthMin)
  const counted = random.slice(1)
  expect(isMatched(random, 'Pack the tent', 'Book the ferry')).toBe(true)
  expect(isMatched(counted, 'Pack the tent', 'Book the ferry')).toBe(false)
  expect(isMatched(counted, 'Pack the tent', 'Pack the tent')).toBe(true)
})

test('renamed copies of one canvas each keep the note of their folder', () => {
  const text = canvasText([card('tent')])
  const notes = ['Spain', 'Italy'].map((folder) => noteAt(`${folder}/Untitled.canvas`, text))
  const files = ['Italy', 'Spain'].map((folder) => fileAt(`${folder}/Plan.canvas`, text))
  const matches = matchDataNotes(files, notes)
  expect(files.map((file) => matches.get(file))).toEqual(notes.toReversed())
})

function base(filter: string, ...columns: string[]): string {
  const order = ['file.name', 'file.mtime', ...columns].map((column) => `      - ${column}\n`)
  const view = `views:\n  - type: table\n    name: Table\n    order:\n${order.join('')}`
  return `filters:\n  and:\n    - file.ext == "md"\n    - file.hasTag("${filter}")\n${view}`
}

test.for([
  ['a new one has its name', { Untitled: base('film'), Books: base('book', 'year') }, 'Books'],
  ['an empty one has its name', { Untitled: '', Books: base('novel', 'author') }, 'Books'],
  [
    'a copy was made',
    { Untitled: base('book', 'year'), Copy: base('book', 'author', 'a') },
    'Untitled',
  ],
  ['another was added', { Untitled: base('novel'), Films: base('film') }, 'Untitled'],
  ['it was deleted, and another has its columns', { Films: base('film', 'author') }, undefined],
] as const)('a changed base keeps its own file if %s', ([, vault, expected]) => {
  const note = noteAt('Untitled.base', base('book', 'author'))
  const files = Object.entries(vault).map(([name, text]) => ({
    name,
    ...fileAt(`${name}.base`, text),
  }))
  const [file] = matchDataNotes(files, [note]).keys()
  expect(file?.name).toBe(expected)
})
