import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { idleMs, loadedLengthMax, pollMs } from '../../../src-main/core/state/text-eviction.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import {
  finishReading,
  noteKey,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze, loadedNote } from '../../../src-main/logic/replicated/state.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { at, EvictionBench } from '../../app/support/eviction.ts'
import { setting } from '../../logic/replicated/commands.ts'
import { noteId } from '../../storage/store/examples.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { cases } from '../../support/volume.ts'

const client = '7'
const headerOf = (number: number) => ({ noteId: noteId(number), client, at })

function create(number: number, body: string): NoteCommand {
  const metadata = { title: null, body, tags: [], fields: {}, origin: null }
  return { kind: 'note.create', seq: 1, ...headerOf(number), ...metadata }
}

/** The next command on a note as the witness has it: a word at its end. */
function typed({ witness }: EvictionBench, number: number, word: string): NoteCommand {
  const note = loadedNote(witness, noteId(number))
  if (note === undefined) return create(number, word)
  const seq = (note.seqs[client]?.seq ?? 0) + 1
  const changes = [...(note.body === '' ? [] : [note.body.length]), [0, word]] as const
  return { kind: 'note.change', seq, base: note.rev, changes, ...headerOf(number) }
}

function fileOf(number: number): string {
  return `notes/${noteId(number)}.json`
}

test('[E15] a text is evicted once the snapshot and its file hold it, and reloaded on read', async () => {
  const bench = await EvictionBench.begin()
  await bench.run(create(1, '# One\nand more of it'), create(2, 'two'))
  await bench.texts.evictIdle()
  expect(bench.evicted()).toEqual([])
  await bench.snapshot()
  await bench.texts.evictIdle()
  expect(bench.evicted()).toEqual([])
  await bench.files.store.flush()
  await bench.texts.evictIdle()
  expect(bench.evicted()).toEqual([noteId(1), noteId(2)])
  const head = { title: 'One', preview: 'and more of it' }
  expect(bench.machine.state.notes.get(noteId(1))?.body).toEqual({
    length: 20,
    head,
    propertyTags: [],
    fileLinks: [],
  })
  expect((await bench.texts.note(noteId(1)))?.body).toBe('# One\nand more of it')
  expect(bench.evicted()).toEqual([noteId(2)])
  expect(await bench.texts.note(noteId(3))).toBeUndefined()
})

test('a text that is open or changed since the snapshot is not evicted', async () => {
  const bench = await EvictionBench.begin()
  await bench.run(create(1, 'one'), create(2, 'two'), create(3, 'three'))
  await bench.snapshot()
  await bench.run(typed(bench, 2, '!'))
  await bench.files.store.flush()
  bench.open.add(noteId(3))
  await bench.texts.evictIdle()
  expect(bench.evicted()).toEqual([noteId(1)])
})

test('a recently used text is evicted exactly when its grace period ends', async () => {
  const bench = await EvictionBench.begin({ pollMs, idleMs, loadedLengthMax: 0 })
  await bench.run(create(1, 'one'))
  await bench.settle()
  expect(bench.evicted()).toEqual([noteId(1)])
  await bench.texts.load(noteId(1))
  bench.clock.advance(idleMs - 1)
  await bench.texts.evictIdle()
  expect(bench.evicted()).toEqual([])
  bench.clock.advance(1)
  await bench.texts.evictIdle()
  expect(bench.evicted()).toEqual([noteId(1)])
  expect(pollMs).toBeLessThan(idleMs)
})

test('texts are evicted only above the limit, and only as many as needed', async () => {
  const bench = await EvictionBench.begin({ pollMs, idleMs: 0, loadedLengthMax })
  const half = loadedLengthMax / 2
  await bench.run(create(1, 'a'.repeat(half)), create(2, 'b'.repeat(half)))
  await bench.settle()
  expect(bench.evicted()).toEqual([])
  await bench.run(create(3, 'c'))
  await bench.settle()
  expect(bench.evicted()).toEqual([noteId(1)])
})

test('a damaged file of a note is written anew from the snapshot', async () => {
  const bench = await EvictionBench.begin()
  await bench.run(create(1, 'one'), create(2, 'two'))
  await bench.settle()
  const whole = bench.disk.files().get(fileOf(1)) as Buffer
  bench.disk.tamper(fileOf(1), whole.subarray(0, whole.length - 9))
  bench.disk.tamper(fileOf(2), null)
  for (const [number, body] of [[1, 'one'] as const, [2, 'two'] as const]) {
    expect((await bench.texts.note(noteId(number)))?.body).toBe(body)
  }
  await bench.files.store.flush()
  expect(bench.disk.files().get(fileOf(1))).toEqual(whole)
  expect(bench.disk.files().has(fileOf(2))).toBe(true)
  expect(bench.failures).toEqual([])
})

test('a text that is in no file any more stops the member, and is never guessed', async () => {
  const bench = await EvictionBench.begin()
  await bench.run(create(1, 'one'))
  await bench.settle()
  bench.disk.tamper(fileOf(1), null)
  for (const [name, bytes] of bench.disk.files()) {
    if (!name.startsWith('snap/')) continue
    bench.disk.tamper(
      name,
      bytes.map((byte, index) => (index === bytes.length >> 1 ? ~byte : byte)),
    )
  }
  await expect(bench.texts.note(noteId(1))).rejects.toThrow(DiskFailed)
  await expect(bench.run(typed(bench, 1, '!'))).rejects.toThrow(DiskFailed)
  expect(bench.failures).not.toEqual([])
})

test('a frozen state returns evicted texts as they were when it was frozen', async () => {
  const bench = await EvictionBench.begin()
  await bench.run(create(1, 'one'), create(2, 'two'), create(3, 'three'))
  await bench.settle()
  const before = deepDigest(freeze(bench.witness))
  const frozen = bench.machine.freeze()
  await bench.run(typed(bench, 1, '!'))
  await bench.run({ kind: 'note.purge', seq: 2, ...headerOf(2) })
  await bench.settle()
  const reading = snapshotReader()
  for (const { bytes } of await Promise.all(frozen.records(0)))
    readRecord(reading, bytes as Uint8Array)
  const copy = finishReading(reading)
  expect(copy.ok && deepDigest(freeze(copy.value))).toBe(before)
})

test('[W2] under any evictions, restarts and faults, texts and digests match those of a machine without eviction', async () => {
  const step = fc.record({
    kind: fc.constantFrom(
      'type',
      'pin',
      'purge',
      'settle',
      'read',
      'all',
      'restart',
      'damage',
      'save',
    ),
    number: fc.integer({ min: 1, max: 4 }),
    word: fc.string({ minLength: 1, maxLength: 8, unit: fc.constantFrom('a', '\n', 'ü', '😀') }),
  })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), async (steps) => {
      const bench = await EvictionBench.begin()
      for (const { kind, number, word } of steps) {
        const id = noteId(number)
        const note = loadedNote(bench.witness, id)
        const seq = (note?.seqs[client]?.seq ?? 0) + 1
        if (kind === 'type') await bench.run(typed(bench, number, word))
        if (kind === 'pin')
          await bench.run({ ...setting('pinned', true, { seq }), ...headerOf(number) })
        if (kind === 'purge') await bench.run({ kind: 'note.purge', seq, ...headerOf(number) })
        if (kind === 'settle') await bench.settle()
        if (kind === 'read') expect(await bench.texts.note(id)).toEqual(note)
        if (kind === 'all') await bench.texts.loadAll()
        if (kind === 'all') expect(bench.evicted()).toEqual([])
        if (kind === 'save') await bench.machine.db.write()
        if (kind === 'restart') await bench.restart()
        if (kind === 'damage' && bench.disk.files().has(fileOf(number))) {
          bench.disk.tamper(fileOf(number), new TextEncoder().encode(word))
        }
        expect(digestHex(bench.machine.state.digest)).toBe(digestHex(bench.witness.digest))
      }
      await bench.texts.loadAll()
      const texts = [bench.machine.state, bench.witness].map((state) => deepDigest(freeze(state)))
      expect(texts[0]).toBe(texts[1])
      expect(bench.failures).toEqual([])
    }),
    cases(60),
  )
})

test.each([3, 40])('%i evicted texts are read in one go, and stay out of memory', async (count) => {
  const bench = await EvictionBench.begin()
  const numbers = Array.from({ length: count }, (_, index) => index + 1)
  await bench.run(...numbers.map((number) => create(number, `text ${number}`)))
  await bench.settle()
  const bodies = []
  const evicted = [...bench.machine.state.notes.values()]
  for await (const { body } of bench.texts.readEvicted(evicted)) bodies.push(body)
  expect(bodies.sort()).toEqual(numbers.map((number) => `text ${number}`).sort())
  expect(bench.evicted()).toHaveLength(count)
})

test('a text without a file is still read while a newer snapshot is about to replace the state', async () => {
  const bench = await EvictionBench.begin()
  await bench.run(create(1, 'one'))
  await bench.settle()
  bench.disk.tamper(fileOf(1), null)
  const { journal } = bench.files
  const { index, term } = bench.machine.state
  const without = { records: () => [{ key: noteKey(noteId(1)), bytes: null }] }
  await bench.machine.replacing(async () => {
    await journal.saveSnapshot({ index: index + 1, term, confState: emptyConfState }, without, 0)
    expect((await bench.texts.note(noteId(1)))?.body).toBe('one')
  })
  expect(bench.failures).toEqual([])
})
