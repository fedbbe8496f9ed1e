import { expect, test } from 'vitest'
import { sideOf } from '../../../../src-main/core/notes/diverged/note-side.ts'
import {
  lastSharedIndex,
  soughtTextsMax,
} from '../../../../src-main/core/notes/diverged/shared-index.ts'
import { encodeCommand } from '../../../../src-main/logic/replicated/command-codec.ts'
import { create, noteId, versions } from '../../../logic/replicated/commands.ts'
import { logAfter, timeOf } from '../../../logic/replicated/stories.ts'

/** Each text has the index after the one before, as in a bundle. The first has index 1. */
function sideWith(texts: readonly string[], firstMinute: number) {
  const commands = [create(), ...versions(...texts)].map((each, before) => {
    return { ...each, at: timeOf(firstMinute + before) }
  })
  const { state, frames } = logAfter(commands.flatMap((each) => encodeCommand(each).value))
  return sideOf(state.notes.get(noteId), frames)
}

/** Their log had ours up to the last text but one, and their note has none of our times. */
function sharedWith(ours: readonly string[], theirs: readonly string[]): number {
  const other = { theirs: sideWith(theirs, 500), purged: null, hasOurIndices: false }
  return lastSharedIndex(sideWith(ours, 0), other, ours.length)
}

test.each([
  ['has its lines among others', ['Monday\ntea\nmilk\ntea'], 3],
  ['once had them', ['Monday\ntea\nmilk\ntea', 'Monday'], 3],
  ['has a repeated line only once', ['Monday\ntea\nmilk'], 2],
  ['has the lines in another order', ['milk\ntea\ntea'], 1],
  ['had each line, but never all at once', ['tea', 'milk'], 1],
])('[E50] a version in doubt, if their note %s', (_, theirs, index) => {
  expect(sharedWith(['tea\nmilk', 'tea\nmilk\ntea', 'rice'], theirs)).toBe(index)
})

test('[E50] a version that removed a line is not shown by a text that has it', () => {
  const ours = ['tea\nmilk', 'tea', 'rice']
  expect(sharedWith(ours, ['Monday\ntea\nmilk'])).toBe(2)
  expect(sharedWith(ours, ['Monday\ntea'])).toBe(3)
})

test.each([
  [soughtTextsMax - 1, 2],
  [soughtTextsMax, 0],
])('[E50] behind %i later versions in doubt, a text shows index %i', (count, index) => {
  const later = Array.from({ length: count + 1 }, (_, at) => `rice ${at}`)
  expect(sharedWith(['tea', ...later], ['tea'])).toBe(index)
})
