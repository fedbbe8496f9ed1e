import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { applyEntry } from '../../../../src-main/logic/replicated/apply-entry.ts'
import { decodeEntry, encodeReplace } from '../../../../src-main/logic/replicated/command-codec.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../../src-main/logic/replicated/snapshot-codec.ts'
import {
  freeze,
  newState,
  putFile,
  recount,
  switchToFormat,
} from '../../../../src-main/logic/replicated/state.ts'
import { fileNameBytesMax, filePathLengthMax } from '../../../../src-shared/files/file.ts'
import { replaceCommand } from '../../../../src-shared/files/replacing.ts'
import { encodeState } from '../../../support/encode-state.ts'

const at = '2026-05-03T04:10:00.000Z'
const fileWith = (letter: string, path = 'Board.canvas') => ({
  source: 'Vault',
  path,
  hash: letter.repeat(64),
  size: 3,
  type: 'text/plain',
})
const storedEntry = Buffer.from(
  `\x03["replace","1","${at}",["Vault","Board.canvas","${'b'.repeat(64)}",3,"text/plain"],5,"Board (replaced 2026-05-03).canvas","trashed"]`,
)

function stateWith(fileState = 'active', path?: string) {
  const state = newState()
  putFile(state, { ...fileWith('a', path), state: fileState, client: '2', at, changedAt: 5 })
  return state
}
const entryFor = (state, base: string, path?: string) =>
  encodeReplace(
    replaceCommand(state.files, {
      client: '1',
      at,
      file: fileWith('b', path),
      baseHash: base.repeat(64),
    }),
  )
const apply = (state, entry: Uint8Array, index = 6) => applyEntry(state, entry, { index, term: 1 })
const shown = (state) =>
  [...state.files.values()].map(({ path, hash, state }) => `${path} ${hash[0]} ${state}`)

test('a stored entry of format 3 replaces the content, trashes the former one, and its duplicate changes nothing', () => {
  const state = stateWith()
  expect(Buffer.from(entryFor(state, 'a'))).toEqual(storedEntry)
  apply(state, storedEntry)
  expect(apply(state, storedEntry, 7).result).toEqual({ kind: 'stale' })
  expect(shown(state)).toEqual([
    'Board.canvas b active',
    'Board (replaced 2026-05-03).canvas a trashed',
  ])
})

test.for([
  ['active', ['Board (conflict 2026-05-03).canvas a active']],
  ['trashed', ['Board (replaced 2026-05-03).canvas a trashed']],
  ['purged', []],
])('content that the writer has not seen stays %s', ([fileState, former]) => {
  const state = stateWith(fileState)
  apply(state, entryFor(state, 'c'))
  expect(shown(state)).toEqual(['Board.canvas b active', ...former])
})

test.for([
  `${'n'.repeat(fileNameBytesMax - 4)}.png`,
  `${'d/'.repeat(filePathLengthMax / 2 - 3)}ab.png`,
])('a name or path of the greatest length can be replaced (%#)', (path) => {
  const state = stateWith('active', path)
  expect(apply(state, entryFor(state, 'a', path)).result.changed).toHaveLength(2)
})

test('a replacement that would overwrite another file, or is cut off, changes nothing', () => {
  const state = stateWith()
  const entry = entryFor(state, 'a')
  const taken = fileWith('c', 'board (REPLACED 2026-05-03).canvas')
  putFile(state, { ...taken, state: 'active', client: '2', at, changedAt: 6 })
  expect(apply(state, entry, 7).result).toEqual({ kind: 'stale' })
  for (let length = 1; length < entry.length; length++)
    expect(decodeEntry(entry.slice(0, length)).error.kind).toBe('malformed')
  expect(decodeEntry(Uint8Array.of(1, ...entry.subarray(1))).error.kind).toBe('malformed')
})

test.for([1, 2])('a group in format %i switches to 3 for good, also in its snapshots', (format) => {
  const state = stateWith()
  switchToFormat(state, format)
  apply(state, storedEntry)
  switchToFormat(state, 2)
  const records = [...encodeState(freeze(state))]
  expect(records[0].bytes[0]).toBe(3)
  const reading = snapshotReader()
  for (const { bytes } of records) readRecord(reading, bytes)
  expect(finishReading(reading).value).toMatchObject({ format: 3, files: state.files })
  const counting = recount(freeze(state))
  let step = counting.next()
  while (!step.done) step = counting.next()
  expect(step.value).toBe(true)
})

test('a stored snapshot of format 3 opens with the replaced file and its former content', () => {
  const records = JSON.parse(readFileSync(new URL('snapshot-3.json', import.meta.url), 'utf8'))
  const reading = snapshotReader()
  for (const record of records)
    expect(readRecord(reading, Buffer.from(record, 'base64')).ok).toBe(true)
  const state = finishReading(reading).value
  expect(state.format).toBe(3)
  expect(shown(state).sort()).toEqual([
    'Board (replaced 2026-05-03).canvas a trashed',
    'Board.canvas b active',
  ])
  expect(apply(state, storedEntry, 7).result).toEqual({ kind: 'stale' })
})
