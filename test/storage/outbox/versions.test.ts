/** The fixtures are logs as each version wrote them. They never change. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import { decodeHeader, headerBytes } from '../../../src-main/storage/outbox/frame.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { dir, noteId, opened, pendingNote, reopened, typed } from './examples.ts'

const committed = { index: 9, term: 2, reporterTerm: 3 }
const a = noteId(1)
const b = noteId(2)
const header = { client: '7', seq: 2, at: '2026-01-01T00:00:00.000Z' }
const purge = { kind: 'note.purge', noteId: a, ...header } as const
const move = { kind: 'note.tags', noteId: b, ...header, add: ['new'], remove: ['old'] } as const

/** A file's name has the generation of its header. */
function fileOf(version: number): string {
  return `${dir}/000000000${version < 6 ? 1 : 2}.log`
}

function fixture(version: number): Buffer {
  const path = join(import.meta.dirname, `version-${version}.base64`)
  return Buffer.from(readFileSync(path, 'utf8'), 'base64')
}

/** Two notes in full, then a delta that retains a command. From version 4 on, then two deltas with parcels. From version 6 on, two with a merge. */
function states(version: number): PendingNote[] {
  const seen = version === 2 ? {} : { seen: 8, chain: 'c' }
  const covers = version < 5 ? {} : { covers: 2 }
  const rename = version === 2 ? {} : { replaces: 'old', renameId: 'r' }
  const edit = typed(b, 1, 1, [1_100, [0, 'x']])
  const long = pendingNote(b, { baseText: 'a'.repeat(1_100), commands: [edit] })
  const moved = { ...long, commands: [edit, { ...move, ...rename }] }
  const first = { command: edit, clock: 1, rev: 1 }
  const command = { ...edit, client: '8' }
  const second = { command, clock: 1, isDisplaced: true, from: [1_100, [1]] } as const
  const carried = { start: long.baseText, parcels: [first], shownCount: 1, holders: ['8'] }
  const sealed = [carried, { ...carried, parcels: [first, second], holders: [] }].map((each) => {
    return { ...moved, sentCount: 1, carried: each }
  })
  const purged = pendingNote(a, { commands: [{ ...purge, ...seen, ...covers }] })
  const written = [1_101, [0, 'x']] as const
  const parts = [
    { written, origin: { base: 1, from: 2, edit: written }, result: edit.changes },
    { written: [[1], 1_101], result: [1_101] },
  ] as const
  const merges = [{ start: `b${long.baseText}`, parts, isRemainder: false }]
  const merged = [long, moved].map((each) => ({ ...each, merges }))
  return [purged, long, moved, ...(version < 4 ? [] : sealed), ...(version < 6 ? [] : merged)]
}

async function diskWith(file: string, bytes: Uint8Array): Promise<WatchedDisk> {
  const disk = new WatchedDisk()
  await disk.makeDir(dir)
  disk.put(file, bytes)
  return disk
}

test('a log is written as exactly the bytes of version 6', async () => {
  const disk = new WatchedDisk()
  const { outbox } = await opened(disk)
  outbox.recordApplied(committed)
  for (const state of states(5)) await outbox.put(state)
  const written = Buffer.from(disk.get(fileOf(5)))
  expect(written.subarray(headerBytes)).toEqual(fixture(5).subarray(headerBytes))
  expect(decodeHeader(written)?.version).toBe(6)

  // The fixture with the merges is a log that was compacted at the first of them.
  const later = await diskWith(fileOf(5), written)
  const restarted = await opened(later)
  for (const state of states(6).slice(states(5).length)) await restarted.outbox.put(state)
  expect(Buffer.from(later.get(fileOf(6))).toString('latin1')).toBe(fixture(6).toString('latin1'))
})

test.each([2, 3, 4, 5, 6])(
  'a log of version %i opens unchanged, and the first write makes it version 6',
  async (version) => {
    const file = fileOf(version)
    const disk = await diskWith(file, fixture(version))
    expect(decodeHeader(disk.get(file))?.version).toBe(version)
    const purged = states(version)[0]
    const moved = states(version).at(-1)
    const first = await opened(disk)
    expect([first.pending, first.committed, first.notices]).toEqual([
      [purged, moved],
      committed,
      [],
    ])
    expect(Buffer.from(disk.get(file))).toEqual(fixture(version))
    const added = pendingNote(noteId(3))
    await first.outbox.put(added)
    const versions = disk.fileNames().map((name) => decodeHeader(disk.get(name))?.version)
    expect(versions).toEqual([6])
    const second = await reopened(first.outbox, disk)
    expect([second.pending, second.committed]).toEqual([[purged, moved, added], committed])
  },
)
