import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Entry } from '../../src-main/consensus/raft/entry.ts'
import { StateMachine } from '../../src-main/core/state/machine.ts'
import { encodeCommand } from '../../src-main/logic/replicated/command-codec.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { NoteStore } from '../../src-main/storage/store/note-store.ts'
import type { NoteCommand } from '../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'
import { note, noteId } from '../storage/store/examples.ts'

/** About 2.3 KB of text each, as in a store of 10,000 notes and 23 MB. */
const body = 'Some words of a note of middling length, a line of it.\n'.repeat(42)
const many = 10_000
const few = 100

/** The projection on a real disk: what a reflection costs its caller, and what the writing behind costs the disk. */
export async function benchStore(print: (line: object) => void): Promise<void> {
  const large = await filled(many)
  const small = await filled(few)
  print({ figure: 'all notes written, and read back', notes: many, ...large.figures })
  const [costMany, costFew] = alternately(large, small)
  print({ figure: 'reflections per second, written behind', perSecond: await behind(large) })
  print({ figure: 'ns a reflection', notes: many, value: rounded(costMany) })
  print({ figure: 'ns a reflection', notes: few, value: rounded(costFew) })
  print({
    figure: 'ratio of a reflection, 10,000 to 100 notes',
    value: rounded(costMany / costFew),
  })
  const [editMany, editFew] = await edits(large, small)
  print({ figure: 'ms until one edit is on the disk', notes: many, value: rounded(editMany) })
  print({ figure: 'ms until one edit is on the disk', notes: few, value: rounded(editFew) })
  print({ figure: 'ratio of an edit, 10,000 to 100 notes', value: rounded(editMany / editFew) })
  for (const each of [large, small]) await each.end()
  await benchApply(print)
}

/** Committed edits through the machine, with the projection coalescing behind. */
async function benchApply(print: (line: object) => void): Promise<void> {
  const large = await applying(many)
  const small = await applying(few)
  const costs: [number[], number[]] = [[], []]
  for (let round = 0; round < 21; round++) {
    for (const [at, each] of [large, small].entries()) costs[at]?.push(await each.edits(1_000))
  }
  const costMany = median(costs[0])
  const costFew = median(costs[1])
  const perSecond = (cost: number) => Math.round(1e6 / cost)
  print({
    figure: 'edits applied per second of processor time',
    notes: many,
    perSecond: perSecond(costMany),
    goal: 20_000,
  })
  print({
    figure: 'edits applied per second of processor time',
    notes: few,
    perSecond: perSecond(costFew),
  })
  print({
    figure: 'ratio of an apply, 10,000 to 100 notes',
    value: rounded(costMany / costFew),
    goal: 1.3,
  })
  for (const each of [large, small]) await each.end()
}

/** Answers the µs that an edit took, in a run of so many. */
async function applying(notes: number) {
  const root = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const disk = new NodeDisk(root)
  const store = open(disk)
  store.reconcile([], 0)
  const machine = new StateMachine({
    applied: (applied) => {
      if (applied.kind === 'note' && applied.note !== null) store.reflect(applied.note)
    },
    settled: () => undefined,
    members: () => undefined,
    restored: () => undefined,
    outdated: () => undefined,
  })
  const client = '7'
  let index = 0
  const entry = (command: NoteCommand): Entry => {
    const encoded = encodeCommand(command)
    if (!encoded.ok) throw new Error(encoded.error.kind)
    return { type: 'EntryNormal', term: 1, index: ++index, data: encoded.value[0] }
  }
  const headerOf = (number: number) => ({
    noteId: noteId(number),
    client,
    at: '2026-01-01T00:00:00.000Z',
  })
  const content = { title: null, body, tags: [], fields: {}, origin: null }
  for (let n = 0; n < notes; n++) {
    await machine.apply([entry({ kind: 'note.create', seq: 1, ...headerOf(n), ...content })])
  }
  const revs = Array.from({ length: notes }, () => 1)
  let next = 0
  const edit = (): Entry => {
    // As many notes are edited, whatever lies beside them: what differs is their number alone.
    const n = next++ % few
    const base = revs[n] as number
    revs[n] = base + 1
    // One letter more at the end, and one less: the text stays as long as it is.
    const changes = base % 2 === 1 ? [body.length, [0, 'x']] : [body.length, [1]]
    return entry({
      kind: 'note.change',
      seq: base + 1,
      base,
      changes,
      ...headerOf(n),
    } as NoteCommand)
  }
  const edits = async (count: number): Promise<number> => {
    const entries = Array.from({ length: count }, edit)
    // Of the processor, so that what others do to the machine at the time is not in it.
    const began = process.cpuUsage()
    await machine.apply(entries)
    const { user, system } = process.cpuUsage(began)
    return (user + system) / count
  }
  const end = async () => {
    await store.close()
    await disk.close()
    rmSync(root, { recursive: true })
  }
  return { edits, end }
}

interface Filled {
  readonly store: NoteStore
  readonly notes: number
  readonly figures: object
  next(number: number): Note
  end(): Promise<void>
}

async function filled(notes: number): Promise<Filled> {
  const root = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const disk = new NodeDisk(root)
  let index = 0
  const next = (number: number) => {
    index += 1
    return note(number, index, { body })
  }
  const store = open(disk)
  store.reconcile([], 0)
  const began = performance.now()
  for (let number = 0; number < notes; number++) store.reflect(next(number))
  await store.flush()
  const written = performance.now()
  await store.close()
  const again = open(disk)
  const reading = performance.now()
  await again.read(noteId(1))
  const read = performance.now()
  const stats = {
    writeMs: rounded(written - began),
    notesPerSecond: Math.round((notes / (written - began)) * 1000),
    scanMs: rounded(read - reading),
  }
  const end = async () => {
    await again.close()
    await disk.close()
    rmSync(root, { recursive: true })
  }
  return { store: again, notes, figures: stats, next, end }
}

function open(disk: NodeDisk): NoteStore {
  return new NoteStore(disk, { clock: systemClock, dir: 'notes' })
}

/** In turns, so that what the machine does besides hits both alike; the median of each. */
function alternately(a: Filled, b: Filled): [number, number] {
  const costs: [number[], number[]] = [[], []]
  for (let round = 0; round < 41; round++) {
    for (const [at, each] of [a, b].entries()) costs[at]?.push(reflections(each, 1_000))
  }
  return [median(costs[0]), median(costs[1])]
}

/** Edits that go through all notes, a few at a time in the same one. */
function reflections({ store, notes, next }: Filled, count: number): number {
  const states = Array.from({ length: count }, (_, n) => next((n >> 2) % notes))
  const began = performance.now()
  for (const state of states) store.reflect(state)
  return ((performance.now() - began) * 1e6) / count
}

/** For some seconds, as from an apply that yields between batches: the disk works all the while. */
async function behind({ store, notes, next }: Filled): Promise<number> {
  const began = performance.now()
  let count = 0
  while (performance.now() - began < 4_000) {
    for (let n = 0; n < 100; n++) store.reflect(next(count++ % notes))
    await new Promise((resolve) => setImmediate(resolve))
  }
  return Math.round((count / (performance.now() - began)) * 1000)
}

/** One edit at a time until it is on the disk; in turns again, for the disk is not alone either. */
async function edits(a: Filled, b: Filled): Promise<[number, number]> {
  const costs: [number[], number[]] = [[], []]
  for (const { store } of [a, b]) await store.flush()
  for (let n = 0; n < 100; n++) {
    for (const [at, { store, next, notes }] of [a, b].entries()) {
      const began = performance.now()
      store.reflect(next(n % notes))
      await store.flush()
      costs[at]?.push(performance.now() - began)
    }
  }
  return [median(costs[0]), median(costs[1])]
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] ?? Number.NaN
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100
}
