/** Two panes show one note, each through its own session. */
import { isolateHistory } from '@codemirror/commands'
import { ChangeSet, EditorState, type Transaction } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { WindowBridge } from '../../../src-renderer/bridge/bridge.ts'
import type { NoteSession } from '../../../src-renderer/session/session.ts'
import { cachedSessionsMax, createSessions } from '../../../src-renderer/session/sessions.ts'
import {
  redoWithGroups,
  undoGroupHistory,
  undoWithGroups,
} from '../../../src-renderer/session/undo-groups.ts'
import { cases } from '../../support/volume.ts'
import { Authority, id } from './session-scene.ts'

/** An editor on a session, or on a state of its own. */
class Editor {
  readonly session: Pick<NoteSession, 'state' | 'change'>

  constructor(session: Editor['session']) {
    this.session = session
  }

  get state(): EditorState {
    return this.session.state
  }

  get text(): string {
    return this.state.doc.toString()
  }

  dispatch(transactions: readonly Transaction[]): void {
    for (const transaction of transactions) this.session.change(() => transaction)
  }

  edit(from: number, to: number, insert = ''): void {
    const annotations = isolateHistory.of('full')
    this.dispatch([this.state.update({ changes: { from, to, insert }, annotations })])
  }
}

function loneEditor(doc: string): Editor {
  const session = {
    state: EditorState.create({ doc, extensions: undoGroupHistory() }),
    change: (make: (state: EditorState) => Transaction) => {
      session.state = make(session.state).state
    },
  }
  return new Editor(session)
}

async function twoPanes(text: string) {
  const authority = new Authority(text)
  const closed: string[] = []
  const call = async (name, request) => {
    if (name === 'status/alive') return { window: 'page-1' }
    if (name === 'notes/close') return closed.push(request.id)
    return request.id === id ? authority.call(name, request) : new Promise(() => {})
  }
  const subscribe = (name, receive) => {
    if (name === 'note') authority.sessions.push({ receive } as NoteSession)
    return () => {}
  }
  const connection = { get: () => ({ kind: 'open' }), subscribe: () => () => {} }
  const sessions = createSessions({ call, subscribe, connection } as unknown as WindowBridge)
  sessions.configure(undoGroupHistory())
  const both = [sessions.open(id), sessions.second(id)] as const
  sessions.retain(both)
  await authority.settle()
  const settled = async (): Promise<string> => {
    await authority.settle()
    return authority.text.toString()
  }
  const leave = (...editors: Editor[]): void =>
    sessions.retain(editors.map(({ session }) => session as NoteSession))
  const first = new Editor(both[0])
  const second = new Editor(both[1])
  return { authority, sessions, closed, settled, leave, first, second }
}

test.each([
  ['second', 'first'],
  ['first', 'second'],
] as const)('a cut in the %s pane, which closes, is undone and redone in the %s', async (a, b) => {
  const { settled, leave, [a]: closing, [b]: staying } = await twoPanes('eggs, milk, tea')
  closing.edit(4, 10)
  await settled()
  leave(staying)
  expect(undoWithGroups(staying)).toBe(true)
  expect(staying.text).toBe('eggs, milk, tea')
  expect(await settled()).toBe('eggs, milk, tea')
  redoWithGroups(staying)
  expect(await settled()).toBe('eggs, tea')
})

test('what another device writes before and after the pane closes stays', async () => {
  const { authority, settled, leave, first, second } = await twoPanes('tea, tea, milk, tea')
  second.edit(8, 14)
  await settled()
  authority.elsewhere(0, 0, 'tea, ')
  leave(first)
  authority.elsewhere(0, 0, 'tea, ')
  await settled()
  undoWithGroups(first)
  expect(await settled()).toBe('tea, tea, tea, tea, milk, tea')
  expect(undoWithGroups(first)).toBe(false)
})

test('an edit is undone before it has reached the other pane', async () => {
  const { settled, leave, first, second } = await twoPanes('eggs')
  first.edit(0, 0, 'Buy ')
  await settled()
  second.edit(8, 8, ', milk')
  leave(first)
  undoWithGroups(first)
  expect(await settled()).toBe('Buy eggs')
  redoWithGroups(first)
  expect(await settled()).toBe('Buy eggs, milk')
})

test('a cut can still be undone after typing in a pane that it had not reached', async () => {
  const { settled, leave, first, second } = await twoPanes('eggs, milk, tea')
  second.edit(4, 10)
  leave(first)
  first.edit(0, 0, 'Buy ')
  expect(await settled()).toBe('Buy eggs, tea')
  undoWithGroups(first)
  undoWithGroups(first)
  expect(await settled()).toBe('eggs, milk, tea')
})

test('a change that the device made for the window is one step', async () => {
  const { authority, settled, first, second } = await twoPanes('eggs\n\nmilk')
  second.edit(0, 0, 'Buy ')
  await settled()
  const changes = ChangeSet.of({ from: 10, to: 14, insert: 'tea' }, 14).toJSON()
  authority.apply([{ author: 'page-1', changes }])
  undoWithGroups(first)
  expect(await settled()).toBe('Buy eggs\n\nmilk')
  undoWithGroups(first)
  expect(await settled()).toBe('eggs\n\nmilk')
})

test('the session of a closed pane ends when its note leaves the cache', async () => {
  const { sessions, closed, settled, leave, second } = await twoPanes('eggs')
  second.edit(0, 1)
  await settled()
  leave()
  for (let note = 0; note <= cachedSessionsMax; note++) sessions.open(`note ${note}`)
  leave()
  expect(closed.filter((each) => each === id)).toHaveLength(1)
})

test('edits, undo and redo in two panes give the texts that they give in one editor', async () => {
  const action = fc.record({
    pane: fc.constantFrom('first', 'second'),
    kind: fc.constantFrom('edit', 'edit', 'undo', 'undo', 'redo'),
    at: fc.nat(40),
    length: fc.nat(6),
    insert: fc.constantFrom('', 'tea', '\n- tea'),
  })
  const agrees = fc.property(
    fc.array(action, { size: 'medium', maxLength: 20 }),
    async (actions) => {
      const text = '- tea\n- milk\n- tea\n'
      const panes = await twoPanes(text)
      const lone = loneEditor(text)
      for (const { pane, kind, at, length, insert } of actions) {
        const from = Math.min(at, lone.text.length)
        const to = Math.min(from + length, lone.text.length)
        for (const editor of [lone, panes[pane]]) {
          if (kind === 'edit') editor.edit(from, to, insert)
          else if (kind === 'undo') undoWithGroups(editor)
          else redoWithGroups(editor)
        }
        expect(await panes.settled()).toBe(lone.text)
      }
    },
  )
  await fc.assert(agrees, cases(30, 62))
})
