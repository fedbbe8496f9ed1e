/** A bundle's commands get indices that have passed, so two devices with one log can differ in what they have up to an index. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { contradictsMarks, markLog } from '../../../src-main/core/cluster/forks/log-marks.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand, inFormat4 } from '../../../src-main/logic/replicated/command-codec.ts'
import { copyState, newState } from '../../../src-main/logic/replicated/state.ts'
import { create, one, setting, two } from '../../logic/replicated/commands.ts'
import { cases } from '../../support/volume.ts'

/** Who sets a field to which value. The first creates the note, the same value again changes nothing, and `purge` deletes the note. */
type Write = readonly [client: string, value: string]

/** Makes the entries of two notes, each with a proposer of its own. Several writes at once are a bundle. */
function writer() {
  const seqs = new Map<string, number>()
  const created = new Set<string>()
  let second = 0
  return (name: 'a' | 'b', ...writes: Write[]): Uint8Array[] => {
    const commands = writes.map(([client, value]) => {
      const seq = (seqs.get(name + client) ?? 0) + 1
      seqs.set(name + client, seq)
      const at = new Date(++second * 1_000).toISOString()
      const header = { noteId: name.repeat(32), client, seq, at }
      if (value === 'purge') return { kind: 'note.purge', ...header }
      const isNew = !created.has(name)
      created.add(name)
      return isNew ? create(header) : setting('icon', value, header)
    })
    if (commands.length > 1) return [...encodeBundle(commands, name === 'a' ? one : two).entries]
    const [entry] = encodeCommand(commands[0]).value
    return [commands[0].kind === 'note.purge' ? inFormat4(entry, 1_000) : entry]
  }
}

/** A device after each of the entries. */
function devicesAlong(entries: readonly Uint8Array[]) {
  const state = newState()
  let steps = []
  return entries.map((entry, before) => {
    const at = { index: before + 1, term: 1 }
    const applied = applyEntry(state, entry, at)
    expect(['note', 'part', 'bundle']).toContain(applied.kind)
    const single = applied.kind === 'note' ? [{ ...applied, at }] : []
    for (const { command, result, at } of applied.kind === 'bundle' ? applied.steps() : single) {
      expect(result.kind).toBe('applied')
      steps = [...steps, { kind: 'step', ...at, command }]
    }
    const known = steps
    const frames = async (id) => known.filter(({ command }) => command.noteId === id)
    return { state: copyState(state), index: at.index, frames }
  })
}

const contradicts = (local, other) => contradictsMarks(local, markLog(other.state, other.index))

async function expectNoFork(entries: readonly Uint8Array[]): Promise<void> {
  const devices = devicesAlong(entries)
  for (const local of devices) {
    for (const other of devices)
      expect(await contradicts(local, other), `${local.index} and ${other.index}`).toBe(false)
  }
}

test('[E34] a device in the middle of a bundle has the log of one that is beyond it', async () => {
  const write = writer()
  await expectNoFork([...write('a', [one, '']), ...write('a', [one, 'x'], [two, 'y'], [two, 'z'])])
})

test('[E34] a command that shares its index with one of a bundle is no fork', async () => {
  const write = writer()
  const start = [...write('a', [one, '']), ...write('b', [one, ''])]
  const [first, second, last] = write('a', [two, 'x'], [one, 'y'], [two, 'z'])
  const between = write('b', [one, 'x'])
  await expectNoFork([...start, first, second, ...between, last, ...write('b', [one, 'y'])])
})

test('[E34] no two points of one log with bundles look forked', async () => {
  const client = fc.constantFrom(one, two, '1003')
  const writes = fc.array(fc.tuple(client, fc.constantFrom('x', 'y')), {
    minLength: 1,
    maxLength: 4,
  })
  const note = fc.record({ turns: fc.array(writes, { maxLength: 4 }), isPurged: fc.boolean() })
  const picks = fc.iterator(fc.nat(1), { minLength: Number.POSITIVE_INFINITY })
  await fc.assert(
    fc.property(note, note, picks, async (a, b, picked) => {
      const write = writer()
      const entriesOf = (name, { turns, isPurged }) =>
        [...turns, ...(isPurged && turns.length > 0 ? [[[one, 'purge']]] : [])].flatMap((each) =>
          write(name, ...each),
        )
      const queues = [entriesOf('a', a), entriesOf('b', b)]
      const entries: Uint8Array[] = []
      while (queues.some(({ length }) => length > 0))
        entries.push(...queues[picked.next().value].splice(0, 1))
      await expectNoFork(entries)
    }),
    cases(100),
  )
})

test('[E34] a fork still shows after a bundle, and beside one that is under way', async () => {
  const logWith = (client: string, bundleEntries: number) => {
    const write = writer()
    const start = [...write('a', [one, '']), ...write('b', [one, ''])]
    const bundle = write('a', [one, 'x'], [client, 'y']).slice(0, bundleEntries)
    const after = bundleEntries === 1 ? write('b', [client, 'z']) : []
    return devicesAlong([...start, ...bundle, ...after]).at(-1)
  }
  for (const bundleEntries of [1, 2])
    expect(await contradicts(logWith(one, bundleEntries), logWith(two, bundleEntries))).toBe(true)
})
