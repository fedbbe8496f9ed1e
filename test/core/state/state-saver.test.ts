import { expect, test } from 'vitest'
import { StateSaver, saveAfterMs } from '../../../src-main/core/state/state-saver.ts'
import { EvictionBench } from '../../app/support/eviction.ts'
import { create } from '../../logic/replicated/commands.ts'
import { noteId, settled } from '../../storage/store/examples.ts'

async function started() {
  const bench = await EvictionBench.begin()
  const { machine, clock, files } = bench
  const seen = { needsReplay: false, errors: [] }
  const log = { error: (line) => seen.errors.push(line) }
  const needsReplay = () => seen.needsReplay
  const saver = new StateSaver({ machine, clock, log, file: files.stateFile, needsReplay })
  saver.start()
  const write = async (number) => {
    await bench.run(create({ noteId: noteId(number) }))
    saver.scheduleSave()
  }
  const after = async (ms) => {
    clock.advance(ms)
    await settled()
    return bench.disk.files().has('notes/state.db') ? files.stateFile.stored.index : null
  }
  await write(1)
  return { bench, saver, seen, write, after }
}

test('the state is written after the delay, and an unchanged one is not', async () => {
  const { bench, saver, after } = await started()
  expect(await after(saveAfterMs - 1)).toBe(null)
  expect(await after(1)).toBe(1)
  const { calls } = bench.disk
  saver.scheduleSave()
  await after(saveAfterMs)
  expect(bench.disk.calls).toBe(calls)
})

test('the stored state does not pass entries that a start must replay, also at a close', async () => {
  const { saver, seen, write, after } = await started()
  seen.needsReplay = true
  expect(await after(saveAfterMs)).toBe(null)
  seen.needsReplay = false
  expect(await after(saveAfterMs)).toBe(1)
  await write(2)
  seen.needsReplay = true
  await saver.close(1_000)
  expect(await after(saveAfterMs)).toBe(1)
})

test('a close writes the last changes', async () => {
  const { saver, after } = await started()
  await saver.close(1_000)
  expect(await after(0)).toBe(1)
})

test('erasing removes the file at once, also while it is being written', async () => {
  const { bench, saver, write, after } = await started()
  await after(saveAfterMs)
  await write(2)
  bench.clock.advance(saveAfterMs)
  saver.erase()
  expect(await after(0)).toBe(null)
  expect(await after(saveAfterMs)).toBe(2)
})

test('a state that may be wrong is removed, and never written again', async () => {
  const { saver, write, after } = await started()
  await after(saveAfterMs)
  saver.distrust()
  await write(2)
  await saver.close(1_000)
  expect(await after(saveAfterMs)).toBe(null)
})

test('a full disk delays the write, and a broken one ends the writing', async () => {
  const { bench, seen, write, after } = await started()
  bench.disk.capacity = 0
  expect(await after(saveAfterMs)).toBe(null)
  bench.disk.capacity = Number.POSITIVE_INFINITY
  expect(await after(saveAfterMs)).toBe(1)
  await write(2)
  bench.disk.fault = ({ name }) =>
    name === 'notes/state.db' ? { kind: 'fail', failure: 'broken' } : null
  await after(saveAfterMs)
  bench.disk.fault = () => null
  await write(3)
  expect(await after(saveAfterMs)).toBe(1)
  expect(seen.errors).toHaveLength(1)
})
