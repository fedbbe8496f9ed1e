import { moveLineDown, moveLineUp } from '@codemirror/commands'
import { EditorState, type StateCommand, Text, Transaction } from '@codemirror/state'
import { expect, test } from 'vitest'
import { toggleTask } from '../../../src-renderer/editor/markdown-keys.ts'
import { difference } from '../../../src-renderer/session/difference.ts'
import {
  asOneUndoStep,
  asUndoGroup,
  recordUndoGroup,
  redoWithGroups,
  undoGroupHistory,
  undoWithGroups,
} from '../../../src-renderer/session/undo-groups.ts'

/** An editor without a screen, and others who write in the same text. */
class Desk {
  state: EditorState
  constructor(doc: string) {
    this.state = EditorState.create({ doc, extensions: undoGroupHistory() })
  }
  get text(): string {
    return this.state.doc.toString()
  }
  dispatch = (transactions: Transaction | readonly Transaction[]): void => {
    this.state = [transactions].flat().at(-1)?.state ?? this.state
  }
  run(command: StateCommand, behind: string): this {
    const anchor = this.text.indexOf(behind) + behind.length
    this.dispatch(this.state.update({ selection: { anchor } }))
    command({ state: this.state, dispatch: this.dispatch })
    return this
  }
  type(text: string, behind: string): this {
    const from = this.text.indexOf(behind) + behind.length
    const userEvent = 'input.type'
    this.dispatch(this.state.update({ changes: { from, insert: text }, userEvent }))
    return this
  }
  /** As another device does. */
  elsewhere(old: string, now: string): this {
    expect(this.text).toContain(old)
    const from = this.text.indexOf(old)
    const changes = { from, to: from + old.length, insert: now }
    const annotations = Transaction.addToHistory.of(false)
    this.dispatch(this.state.update({ changes, annotations }))
    return this
  }
  become(text: string): this {
    const changes = difference(this.state.doc, Text.of(text.split('\n')))
    this.dispatch(asUndoGroup(this.state, changes))
    return this
  }
  undo(): string {
    undoWithGroups(this)
    return this.text
  }
  redo(): string {
    redoWithGroups(this)
    return this.text
  }
}

test('one undo reverts a restored version, and the next reverts earlier typing', () => {
  const desk = new Desk('alpha').type(' beta', 'alpha').become('alpha, and omega')
  expect(desk.undo()).toBe('alpha beta')
  expect(desk.redo()).toBe('alpha, and omega')
  expect(desk.undo()).toBe('alpha beta')
  expect(desk.undo()).toBe('alpha')
  expect(desk.redo()).toBe('alpha beta')
})

test('undoing a restore keeps remote edits inside it', () => {
  const now = 'One fine day.\n\nThe new ending is longer.\n'
  const old = 'One day.\n\nThe old ending.\n'
  const desk = new Desk(now).become(old)
  desk
    .elsewhere('One day.', 'One day in May.')
    .elsewhere('ending.\n', 'ending.\n\nAnd a line of mine.\n')
  const undone = desk.undo()
  expect(undone).toContain('One fine day in May.')
  expect(undone).toContain('The new ending is longer.')
  expect(undone).toContain('And a line of mine.')
  const redone = desk.redo()
  expect(redone).toContain('One day in May.')
  expect(redone).toContain('The old ending.')
  expect(redone).toContain('And a line of mine.')
})

test('undoing a line move keeps remote edits in the line', () => {
  const desk = new Desk('- one\n- two\n- three').run(asOneUndoStep(moveLineUp), '- two')
  expect(desk.text).toBe('- two\n- one\n- three')
  desk.elsewhere('- two', '- two apples').elsewhere('- one', '- one pear')
  expect(desk.undo()).toBe('- one pear\n- two apples\n- three')
  expect(desk.redo()).toBe('- two apples\n- one pear\n- three')
})

test('each move is a step of its own', () => {
  const desk = new Desk('a\nb\nc')
    .run(asOneUndoStep(moveLineDown), 'a')
    .run(asOneUndoStep(moveLineDown), 'a')
  expect(desk.text).toBe('b\nc\na')
  expect(desk.undo()).toBe('b\na\nc')
  expect(desk.undo()).toBe('a\nb\nc')
})

test('a task that somebody else unticked meanwhile is not unticked twice', () => {
  const desk = new Desk('- [ ] call Ann\n- [ ] eggs').run(asOneUndoStep(toggleTask), 'call')
  expect(desk.text).toBe('- [x] call Ann\n- [ ] eggs')
  desk.elsewhere('[x]', '[ ]').elsewhere('Ann', 'Ann and Bo')
  expect(desk.undo()).toBe('- [ ] call Ann and Bo\n- [ ] eggs')
})

test('a change that the device made for this window can be undone in it', () => {
  const desk = new Desk('before').type('hand', 'before')
  const before = desk.state.doc
  desk.elsewhere('beforehand', 'imported anew')
  desk.dispatch(recordUndoGroup(desk.state, { before, after: desk.state.doc }))
  desk.elsewhere('anew', 'anew and read')
  expect(desk.undo()).toContain('beforehand')
  expect(desk.text).toContain('read')
  expect(desk.redo()).toContain('imported anew')
})
