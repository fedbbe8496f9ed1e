/** [E22] Whatever the stored state holds or lacks, a start ends with the state that the log gives. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import { freeze, loadedNote } from '../../../src-main/logic/replicated/state.ts'
import { growthBytesMin } from '../../../src-main/storage/store/state-file.ts'
import { noteOfRow, rowOf } from '../../../src-main/storage/store/state-rows.ts'
import { trashRecordOf } from '../../../src-shared/notes/edited-in-trash.ts'
import { asEvicted, isHeldEditedInTrash } from '../../../src-shared/notes/evicted-text.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { at, EvictionBench } from '../../app/support/eviction.ts'
import { originAt, setting } from '../../logic/replicated/commands.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { cases, firstSeed, seedRange, stride } from '../../support/volume.ts'
import { noteId } from './examples.ts'

const name = 'notes/state.db'
const client = '7'
const keepAll = { pollMs: 1e9, idleMs: 1e9, loadedLengthMax: 1e9 }
const headerOf = (number) => ({ noteId: noteId(number), client, at })
const nextSeq = ({ witness }, number) =>
  (witness.notes.get(noteId(number))?.seqs[client]?.seq ?? 0) + 1

/** Creates the note, or adds to its end. */
function typed(bench, number, word) {
  const note = loadedNote(bench.witness, noteId(number))
  const header = { ...headerOf(number), seq: nextSeq(bench, number) }
  if (note === undefined) {
    const metadata = { title: null, tags: ['t'], fields: {}, origin: null }
    return { kind: 'note.create', ...header, ...metadata, body: word }
  }
  return { kind: 'note.change', ...header, base: note.rev, changes: [note.body.length, [0, word]] }
}

const type = (bench, number, word) => bench.run(typed(bench, number, word))
const stored = ({ disk }) => disk.files().get(name) ?? Buffer.alloc(0)

/** Notes 1 and 2 are in the snapshot, and 3 is newer. */
async function saved() {
  const bench = await EvictionBench.begin(keepAll)
  await type(bench, 1, `# One\n${'first '.repeat(40)}hidden`)
  await type(bench, 2, 'two')
  await bench.snapshot()
  await type(bench, 3, 'three')
  await bench.machine.db.write()
  return bench
}

async function expectRight(bench) {
  expect(digestHex(bench.machine.state.digest)).toBe(digestHex(bench.witness.digest))
  await bench.texts.loadAll()
  expect(deepDigest(freeze(bench.machine.state))).toBe(deepDigest(freeze(bench.witness)))
  expect(bench.failures).toEqual([])
}

test('the state is the data of one lowdb, through applying, writing and a new snapshot', async () => {
  const bench = await saved()
  const { db } = bench.machine
  expect(db.data.notes.get(noteId(3)).body).toBe('three')
  await type(bench, 3, '!')
  expect(db.data).toMatchObject({ index: 4, term: 1 })
  expect(bench.machine.state).toBe(db.data)
  await bench.snapshot()
  const reader = await bench.files.journal.openSnapshot()
  await bench.machine.restore(reader.metadata, reader.records())
  expect(bench.machine.db).toBe(db)
  expect(db.data.notes.get(noteId(3)).body).toBe('three!')
})

test('a start reads no text that the snapshot holds, and replays only the tail', async () => {
  const bench = await saved()
  expect(stored(bench).includes('hidden')).toBe(false)
  await type(bench, 2, ' more')
  await bench.restart()
  expect(bench.startedAt).toBe(3)
  expect(bench.evicted()).toEqual([noteId(1)])
  await expectRight(bench)
})

test('the files that evicted notes lack are written from the snapshot', async () => {
  const bench = await saved()
  await bench.startOn(bench.disk.copy())
  expect(bench.evicted().sort()).toEqual([noteId(1), noteId(2)])
  await bench.files.store.flush()
  expect((await bench.files.store.read(noteId(2))).note.body).toBe('two')
  expect(bench.evicted()).toHaveLength(2)
})

test('a write appends only what has changed, and drops the texts that a new snapshot holds', async () => {
  const bench = await saved()
  const before = stored(bench)
  await type(bench, 2, ' changed')
  await bench.machine.db.write()
  expect(stored(bench).subarray(0, before.length)).toEqual(before)
  const added = stored(bench).subarray(before.length)
  expect([1, 2, 3].map((number) => added.includes(noteId(number)))).toEqual([false, true, false])
  await bench.snapshot()
  await bench.machine.db.write()
  await bench.restart()
  expect(bench.evicted()).toHaveLength(3)
  await expectRight(bench)
})

test('the file is written anew only once it has grown by more than the limit', async () => {
  const bench = await saved()
  const sizes = [stored(bench).length]
  while (sizes.length < 2 || sizes.at(-1) > sizes.at(-2)) {
    await type(bench, 3, sizes.length === 1 ? 'x'.repeat(growthBytesMin / 8) : 'y')
    await bench.machine.db.write()
    sizes.push(stored(bench).length)
  }
  expect(sizes.at(-3) - sizes[0]).toBeLessThanOrEqual(growthBytesMin)
  expect(sizes.at(-2) - sizes[0]).toBeGreaterThan(growthBytesMin)
  await bench.restart()
  await expectRight(bench)
})

const unusable = {
  missing: (bench) => bench.disk.tamper(name, null),
  'older than the snapshot': async (bench) => {
    await type(bench, 1, ' later')
    await bench.snapshot()
  },
  'of another release': (bench) => {
    bench.version = '1.0.1'
  },
  'of another log': async (bench) => {
    bench.files.stateFile.follow({ logId: 'other', snapshotIndex: () => 2 })
    await bench.files.stateFile.remove()
    await bench.machine.db.write()
  },
  'ahead of the log': async (bench) => {
    bench.machine.state.index += 1
    await bench.machine.db.write()
  },
  'of another term': async (bench) => {
    bench.machine.state.term += 1
    await bench.machine.db.write()
  },
  'without texts that only a damaged snapshot has': (bench) => {
    const snapshot = [...bench.disk.files().keys()].find((each) => each.startsWith('snap/'))
    bench.disk.tamper(snapshot, Buffer.from('damaged'))
  },
}

test.each(Object.keys(unusable))('a stored state that is %s is rebuilt', async (what) => {
  const bench = await saved()
  await unusable[what](bench)
  await bench.restart()
  expect(bench.startedAt).toBe(bench.files.storage.snapshotMetadata().index)
  expect(bench.disk.files().has(name)).toBe(false)
  await expectRight(bench)
  await bench.machine.db.write()
  await bench.restart()
  expect(bench.startedAt).toBe(bench.files.storage.lastIndex())
})

test('after a flipped byte or a cut at any place, a start has the right state', async () => {
  const bench = await saved()
  await type(bench, 2, ' more')
  await bench.machine.db.write()
  await bench.restart()
  const disk = bench.disk.copy()
  const bytes = stored(bench)
  const starts = new Set()
  for (let offset = 0; offset < bytes.length; offset += 7 * stride) {
    const flipped = Buffer.from(bytes)
    flipped[offset] ^= 1 << (offset % 8)
    const damaged = disk.copy()
    damaged.tamper(name, offset % 3 === 0 ? bytes.subarray(0, offset) : flipped)
    await bench.startOn(damaged)
    starts.add(bench.startedAt)
    await expectRight(bench)
    await bench.machine.db.write()
    await bench.restart()
    expect(bench.startedAt).toBe(4)
  }
  expect([...starts]).toEqual([2, 3])
})

const writes = {
  'a new file': (bench) => bench.files.stateFile.remove().then(() => bench.machine.db.write()),
  'an append': (bench) => bench.machine.db.write(),
}

test.each(Object.keys(writes))(
  'a kill or a power cut at each step of %s loses nothing',
  async (what) => {
    let isDone = false
    let step = 0
    for (; !isDone; step++) {
      const bench = await saved()
      await type(bench, 1, ' later')
      await bench.files.store.flush()
      const { disk } = bench
      const cutAt = disk.calls + step + 1
      disk.fault = ({ number }) => (number === cutAt ? { kind: 'cut' } : null)
      isDone = await writes[what](bench).then(
        () => true,
        () => false,
      )
      const crashes = seedRange(4).map((seed) => disk.crash(luck(seededRandom(step * 10 + seed))))
      for (const after of [disk.copy(), ...crashes]) {
        await bench.startOn(after)
        if (isDone) expect(bench.startedAt).toBe(4)
        await expectRight(bench)
      }
    }
    expect(step).toBeGreaterThan(2)
  },
)

test('a write that a full disk has cut short is made again', async () => {
  const bench = await saved()
  await type(bench, 3, 'x'.repeat(5_000))
  const used = [...bench.disk.files().values()].reduce((sum, { length }) => sum + length, 0)
  bench.disk.capacity = used + 2_000
  await expect(bench.machine.db.write()).rejects.toMatchObject({ failure: 'full' })
  bench.disk.capacity = Number.POSITIVE_INFINITY
  await bench.machine.db.write()
  await bench.restart()
  expect(bench.startedAt).toBe(4)
  await expectRight(bench)
})

test('under any edits, snapshots, writes and crashes, a start has the right state', async () => {
  const step = fc.record({
    kind: fc.constantFrom('type', 'type', 'pin', 'purge', 'snapshot', 'save', 'files', 'crash'),
    number: fc.integer({ min: 1, max: 4 }),
    word: fc.string({ minLength: 1, maxLength: 8, unit: fc.constantFrom('a', '\n', 'ü', '😀') }),
  })
  await fc.assert(
    fc.property(fc.array(step, { minLength: 20, maxLength: 50 }), async (steps) => {
      const bench = await EvictionBench.begin(keepAll)
      for (const { kind, number, word } of steps) {
        const header = { ...headerOf(number), seq: nextSeq(bench, number) }
        if (kind === 'type') await type(bench, number, word)
        if (kind === 'pin') await bench.run({ ...setting('pinned', true, header), ...header })
        if (kind === 'purge') await bench.run({ kind: 'note.purge', ...header })
        if (kind === 'snapshot') await bench.snapshot()
        if (kind === 'save') await bench.machine.db.write()
        if (kind === 'files') await bench.files.store.flush()
        if (kind === 'crash')
          await bench.startOn(bench.disk.crash(luck(seededRandom(firstSeed(0) + number))))
        expect(digestHex(bench.machine.state.digest)).toBe(digestHex(bench.witness.digest))
      }
      await expectRight(bench)
    }),
    cases(60),
  )
})

test.each([undefined, null, [5, [0, '!']]])('a row keeps every field (changes: %j)', (changes) => {
  const { imported, ...origin } = originAt('a/b.md', true)
  const later = '2031-01-01T00:00:00.000Z'
  const note = asEvicted({
    id: noteId(1),
    rev: 3,
    index: 9,
    chain: 'c'.repeat(64),
    title: 'Title',
    trashed: true,
    tags: ['a'],
    fields: { pinned: true },
    createdAt: at,
    updatedAt: later,
    recent: [],
    body: '---\ntags: [b]\n---\n![](pic.png) [web](https://example.com)',
    origin: { ...origin, imported: changes === undefined ? imported : { ...imported, changes } },
    seqs: { 7: { seq: 1, at, rev: 1, index: 2 }, 8: { seq: 2, at: later, rev: 3, index: 9 } },
    conflicts: [{ kind: 'title', rev: 1, index: 3, client, at, lost: 'Old' }],
    historyStart: { rev: 2, text: 'd'.repeat(64) },
  })
  expect(note.body).toMatchObject({ propertyTags: ['b'], fileLinks: ['pic.png'] })
  expect(noteOfRow(JSON.parse(JSON.stringify(rowOf(note))))).toStrictEqual(note)
})

test('a row tells without the text that its note was edited in Trash', () => {
  const trashedAs = (text: string) =>
    asEvicted({
      id: noteId(1),
      rev: 2,
      index: 9,
      chain: 'c'.repeat(64),
      title: null,
      trashed: true,
      tags: [],
      createdAt: at,
      updatedAt: at,
      recent: [],
      origin: null,
      conflicts: [],
      body: 'Take 6 mg',
      fields: withField({}, trashRecordOf({ title: null, text })),
      seqs: { 7: { seq: 2, at, rev: 2, index: 2 }, 8: { seq: 2, at, rev: 2, index: 9 } },
    })
  const stored = ['Take 5 mg', 'Take 6 mg'].map((text) => JSON.stringify(rowOf(trashedAs(text))))
  expect(stored.map((row) => isHeldEditedInTrash(noteOfRow(JSON.parse(row))))).toEqual([
    true,
    false,
  ])
})

test('a note that is longer than a read, and a command that has half arrived, are stored', async () => {
  const bench = await saved()
  await type(bench, 4, 'long '.repeat(120_000))
  const [first, ...rest] = bench.entriesOf(typed(bench, 2, 'x'.repeat(100_000)))
  await bench.append([first])
  await bench.machine.db.write()
  await bench.restart()
  expect([bench.startedAt, bench.machine.state.series.size]).toEqual([first.index, 1])
  await bench.append(rest)
  await bench.machine.db.write()
  await bench.restart()
  expect([bench.startedAt, bench.machine.state.series.size]).toEqual([rest.at(-1).index, 0])
  await expectRight(bench)
})

test('a snapshot after a start drops the parts of a command that was completed before it', async () => {
  const bench = await saved()
  const [first, ...rest] = bench.entriesOf(typed(bench, 2, 'x'.repeat(100_000)))
  await type(bench, 4, 'long '.repeat(200_000)) // so that the next snapshot builds on this one
  const moved = (entry) => ({ ...entry, index: bench.files.storage.lastIndex() + 1 })
  await bench.append([moved(first)])
  await bench.snapshot()
  for (const entry of rest) await bench.append([moved(entry)])
  await bench.machine.db.write()
  await bench.restart()
  await bench.snapshot()
  bench.disk.tamper(name, null)
  await bench.restart()
  await expectRight(bench)
})

test('a start from the stored state saves its commit index, so that losing the file does not lower it', async () => {
  const bench = await saved()
  await bench.append(bench.entriesOf(typed(bench, 3, '!')), 3)
  await bench.machine.db.write()
  await bench.startOn(bench.disk.copy())
  expect(bench.startedAt).toBe(4)
  const after = bench.disk.crash(() => false)
  after.tamper(name, null)
  await bench.startOn(after)
  expect(bench.files.storage.initialState().hardState.commit).toBe(4)
})

test('after a start, notes with equal fields share them', async () => {
  const bench = await EvictionBench.begin(keepAll)
  const given = [{ size: 1 }, { size: '1' }, { size: 1 }]
  for (const [n, fields] of given.entries())
    await bench.run({ ...typed(bench, n + 1, 'text'), fields })
  await bench.snapshot()
  await bench.machine.db.write()
  await bench.restart()
  const read = given.map((_, n) => bench.machine.state.notes.get(noteId(n + 1)).fields)
  expect(read).toEqual(given)
  expect(read[2]).toBe(read[0])
  await expectRight(bench)
})
