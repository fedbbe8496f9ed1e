import { expect, test } from 'vitest'
import { applyEntry, applyMembers } from '../../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../../src-main/logic/replicated/digest.ts'
import {
  fileCommandFrom,
  fileCommandToTuple,
  recordFrom,
  recordToTuple,
} from '../../../../src-main/logic/replicated/files/codec.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../../src-main/logic/replicated/snapshot-codec.ts'
import {
  freeze,
  type NotesState,
  newState,
  recount,
} from '../../../../src-main/logic/replicated/state.ts'
import type { FileCommand } from '../../../../src-shared/files/command.ts'
import { addressOf, fileKey, type NamedFile } from '../../../../src-shared/files/file.ts'
import { encodeState } from '../../../support/encode-state.ts'

const at = '2026-05-01T10:00:00.000Z'
const later = '2026-05-01T10:00:01.000Z'
const one = 'a'.repeat(64)
const other = 'b'.repeat(64)

function named(path: string, hash = one, source = ''): NamedFile {
  return { source, path, hash, size: 3, type: 'image/png' }
}

function add(...files: NamedFile[]): FileCommand {
  return { kind: 'files.add', client: '1', at, files }
}

function world() {
  const state = newState()
  let index = 0
  const give = (command: FileCommand) => {
    const entries = encodeCommand(command)
    if (!entries.ok) throw new Error('too long')
    const applied = applyEntry(state, entries.value[0], { index: ++index, term: 1 })
    return applied.kind === 'files' ? applied.result : applied
  }
  return { state, give, formatted: () => formatFiles(state) }
}

function formatFiles(state: NotesState): string[] {
  return [...state.files.values()].map(
    (file) => `${addressOf(file)} ${file.hash[0]} ${file.state} ${file.changedAt}`,
  )
}

test('[F1] a name belongs to one content, whatever its case', () => {
  const { give, formatted } = world()
  expect(give(add(named('Über/Photo.PNG')))).toMatchObject({ kind: 'applied', index: 1 })
  give({ ...add(named('über/photo.png', other), named('new.png', other)), at: later })
  expect(formatted()).toEqual(['Über/Photo.PNG a active 1', 'new.png b active 2'])
})

test('two imported folders may use one path for two images', () => {
  const { give, formatted } = world()
  give(add(named('image.png', one, 'Vault'), named('image.png', other, 'Work')))
  expect(formatted()).toEqual(['Vault/image.png a active 1', 'Work/image.png b active 1'])
})

test('[F2] a file is trashed or restored only by a command that saw its current state', () => {
  const { state, give, formatted } = world()
  give(add(named('photo.png')))
  const mark = { kind: 'files.mark', client: '2', at, source: '', path: 'photo.png' } as const
  expect(give({ ...mark, base: 0, as: 'trashed' })).toEqual({ kind: 'stale' })
  give({ ...mark, base: 1, as: 'trashed' })
  expect(formatted()).toEqual(['photo.png a trashed 3'])
  give({ ...add(named('photo.png')), client: '3' })
  expect(formatted(), 'an addition brings nothing back').toEqual(['photo.png a trashed 3'])
  give({ ...mark, base: 3, as: 'active' })
  expect(give({ ...mark, base: 3, as: 'trashed' })).toEqual({ kind: 'stale' })
  expect(state.files.get(fileKey(named('PHOTO.png')))?.state).toBe('active')
  expect(give({ ...mark, path: 'other.png', base: 3, as: 'trashed' })).toEqual({ kind: 'no-file' })
})

test('[F3] a late duplicate of an addition does not restore a purged file; a new addition does', () => {
  const { give, formatted } = world()
  const first = add(named('photo.png'))
  give(first)
  give({ ...first, kind: 'files.mark', source: '', path: 'photo.png', base: 1, as: 'purged' })
  give(first)
  expect(formatted()).toEqual(['photo.png a purged 2'])
  give({ ...add(named('photo.png', other)), at: later })
  expect(formatted()).toEqual(['photo.png b active 4'])
})

test('a name that is invalid on file systems rejects the whole command on every member', () => {
  const { give, formatted } = world()
  const long = `${'ä'.repeat(128)}.png`
  const odd = ['', '/a.png', 'a//b.png', '../a.png', 'a/.', 'a\\b.png', 'a\nb.png', '\ud800', long]
  for (const path of odd) {
    expect(give(add(named('fine.png'), named(path))), path).toMatchObject({ kind: 'invalid' })
  }
  expect(give(add(named('a.png', 'none')))).toMatchObject({ kind: 'invalid' })
  expect(give(add(named('a.png', one, 'a/b')))).toMatchObject({ kind: 'invalid' })
  expect(give(add({ ...named('a.png'), size: 2 ** 32 + 1 }))).toMatchObject({ kind: 'invalid' })
  expect(formatted()).toEqual([])
  expect(give(add({ ...named('ä'.repeat(127)), size: 2 ** 32 }))).toMatchObject({ kind: 'applied' })
})

test('a removed device cannot add file names', () => {
  const { state, give, formatted } = world()
  const context = { id: '1', name: null, addresses: null, pin: null, by: '2' }
  applyMembers(state, { added: [], removed: ['1'], kept: [] }, context, 1)
  expect(give(add(named('photo.png')))).toEqual({ kind: 'removed' })
  expect(formatted()).toEqual([])
})

test('[S2] the names come back from a snapshot, and the digest covers them', () => {
  const { state, give } = world()
  const before = digestHex(state.digest)
  give(add(named('photo.png'), named('b.png', other, 'Vault')))
  expect(digestHex(state.digest)).not.toBe(before)
  const reading = snapshotReader()
  for (const { bytes } of encodeState(freeze(state)))
    expect(readRecord(reading, bytes).ok).toBe(true)
  const read = finishReading(reading)
  expect(read.ok && [...read.value.files]).toEqual([...state.files])
  const counting = recount(freeze(state))
  let step = counting.next()
  while (!step.done) step = counting.next()
  expect(step.value).toBe(true)
})

test('an active file is spelled "kept" in commands and snapshots, as in every release', () => {
  const at = '2026-01-01T00:00:00.000Z'
  const stored = ['', 'a.png', 'a'.repeat(64), 1, 'image/png', 'kept', '1', at, 7]
  expect(recordFrom(stored)?.state).toBe('active')
  expect(recordToTuple(recordFrom(stored))).toEqual(stored)
  expect(recordFrom(stored.with(5, 'active'))).toBe(null)
  const fields = ['1', at, '', 'a.png', 7, 'kept']
  expect(fileCommandFrom('file', fields)).toMatchObject({ as: 'active' })
  expect(fileCommandToTuple(fileCommandFrom('file', fields))).toEqual(['file', ...fields])
  expect(fileCommandFrom('file', fields.with(5, 'active'))).toBe(null)
})
