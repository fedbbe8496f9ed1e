import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { encodeRename } from '../../../src-main/logic/replicated/command-codec.ts'
import {
  framesInEffect,
  placesOf,
  tookEffect,
} from '../../../src-main/storage/history-files/took-effect.ts'
import { at, noteId, one, two } from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'
import { logAfter, stories, type Turn, writtenEntries } from '../../logic/replicated/stories.ts'
import { cases } from '../../support/volume.ts'

const idle: Turn = { client: one, acts: [] }

function spanAt(entries: readonly Uint8Array[], index: number) {
  const { state, frames } = logAfter(entries)
  const note = state.notes.get(noteId)
  return tookEffect(note, index, placesOf(note, frames))
}

test('[H34] a command takes effect within its span, however much of the history is known', async () => {
  const property = fc.property(stories, fc.nat(), (story, lostCount) => {
    const entries = writtenEntries(story)
    const entryOf = new Map<number, number>()
    const machine = new Entries()
    machine.onApplied = ({ kind }, index) => kind === 'note' && entryOf.set(index, machine.index)
    machine.apply(entries)
    const { state, frames } = logAfter(entries)
    const note = state.notes.get(noteId)
    const someFrames = frames.slice(lostCount % frames.length)
    for (const places of [placesOf(note, frames), placesOf(note, someFrames), []]) {
      for (const [index, entry] of entryOf) {
        const { from, by } = tookEffect(note, index, places)
        const [first] = [...entryOf].find(([, other]) => other === entry)
        expect(by).toBeGreaterThanOrEqual(entry)
        expect(from).toBeLessThanOrEqual(first)
      }
    }
  })
  await fc.assert(property, cases(200))
})

test('[H34] a span ends at an entry that left the note alone, and reaches over commands that changed nothing', () => {
  const bundle: Turn = { client: one, acts: ['pin', 'pin', 'pin', 'milk'] }
  const entries = writtenEntries([idle, bundle, idle, { client: one, acts: ['tea'] }, idle])
  expect([1, 2, 4, 7, 8].map((index) => spanAt(entries, index))).toEqual([
    { from: 1, by: 1 },
    { from: 2, by: 2 },
    { from: 3, by: 6 },
    { from: 7, by: 7 },
    { from: 8, by: 8 },
  ])
})

test('[H34] the move of a rename does not pass for a device’s first command', () => {
  const rename = { id: 'c'.repeat(16), client: two, at, what: 'tag', from: 'shop', to: 'market' }
  const entries = writtenEntries([
    { client: one, acts: ['pin', 'tag'] },
    { client: two, acts: ['pin', 'milk'] },
  ]).toSpliced(3, 0, encodeRename({ kind: 'names.rename', ...rename }, 3))
  expect(logAfter(entries).frames.map(({ index }) => index)).toEqual([1, 2, 3, 4, 6])
  expect(spanAt(entries, 5).by).toBe(6)
})

test('a later history, cut for an earlier state of its note, is the history of that time', async () => {
  const property = fc.property(stories, fc.nat(), (story, end) => {
    const entries = writtenEntries(story)
    const then = logAfter(entries.slice(0, 1 + (end % entries.length)))
    const frames = framesInEffect(then.state.notes.get(noteId), logAfter(entries).frames)
    expect(frames).toEqual(then.frames)
  })
  await fc.assert(property, cases(100))
})
