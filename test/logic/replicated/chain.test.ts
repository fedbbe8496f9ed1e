/** A note's hash chain: its newest link is enough to verify a history. */
import { expect, test } from 'vitest'
import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { newState } from '../../../src-main/logic/replicated/state.ts'
import { change, command, create, Log, noteId, setting } from './commands.ts'

test('every command that changes the note adds a link', () => {
  const log = new Log()
  log.apply(create())
  const chains = new Set([log.note.chain])
  const commands = [
    change(),
    command('note.title', { seq: 3, title: 'T', before: null }),
    command('note.tags', { seq: 4, add: ['x'], remove: [] }),
    setting('pinned', true, { seq: 5 }),
    setting('notebook', 'N', { seq: 6 }),
    command('note.trash', { seq: 7 }),
    command('note.restore', { seq: 8 }),
  ]
  for (const each of commands) {
    expect(log.apply(each).result.kind).toBe('applied')
    chains.add(log.note.chain)
  }
  expect(chains.size).toBe(1 + commands.length)
})

test('two histories with the same text and last command have different chains', () => {
  const chains = ['x', 'z'].map((body) => {
    const log = new Log()
    log.apply(create({ body }))
    log.apply(change({ changes: [[1, 'y']] }))
    expect(log.note.body).toBe('y')
    return log.note.chain
  })
  expect(chains[0]).not.toBe(chains[1])
})

test('a chain link covers the index and term of its command', () => {
  const positions = [
    { index: 1, term: 1 },
    { index: 2, term: 1 },
    { index: 1, term: 2 },
  ]
  const chains = positions.map((position) => {
    const state = newState()
    applyNote(state, create(), position)
    return state.notes.get(noteId)?.chain
  })
  expect(new Set(chains).size).toBe(positions.length)
})
