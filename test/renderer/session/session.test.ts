import { ChangeSet, Text } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { toggleTask } from '../../../src-renderer/editor/markdown-keys.ts'
import { textOf } from '../../../src-renderer/session/difference.ts'
import { pushStepsMax } from '../../../src-renderer/session/resynchronize.ts'
import { NoteSession } from '../../../src-renderer/session/session.ts'
import {
  asOneUndoStep,
  asRestoration,
  redoWithGroups,
  undoWithGroups,
} from '../../../src-renderer/session/undo-groups.ts'
import type { StepBatch } from '../../../src-shared/ipc/contract.ts'
import { cases } from '../../support/volume.ts'
import { Authority, id, openView, View } from './session-scene.ts'

test('typing shows at once and reaches the main process as steps', async () => {
  const authority = new Authority('milk')
  const view = await openView(authority)
  view.type(4, ' and eggs')
  expect(view.text).toBe('milk and eggs')
  expect(authority.text.toString()).toBe('milk')
  await authority.settle()
  expect(authority.text.toString()).toBe('milk and eggs')
  expect(view.session.status.get().unsent).toBe(0)
})

test('a text shown during startup catches up and then accepts edits', async () => {
  const authority = new Authority('milk')
  const session = authority.session('window-1')
  void session.resume()
  const early = session.openEarly()
  authority.waiting.pop()?.()
  await early
  const view = new View(session)
  expect([view.text, session.status.get().isEarly]).toEqual(['milk', true])
  authority.elsewhere(0, 0, 'oat ')
  await authority.settle()
  expect(session.status.get().isEarly).toBe(false)
  view.type(8, ' and eggs')
  await authority.settle()
  expect([view.text, authority.text.toString()]).toEqual(['oat milk and eggs', 'oat milk and eggs'])
})

test('an early text that arrives after the real one is ignored', async () => {
  const authority = new Authority('milk')
  const session = authority.session('window-1')
  const early = session.openEarly()
  const resumed = session.resume()
  authority.waiting.pop()?.()
  await resumed
  new View(session).type(4, '!')
  authority.waiting.shift()?.()
  await early
  expect(session.text).toBe('milk!')
})

test('text typed while a push is in flight goes with the next one, and nothing is sent twice', async () => {
  const authority = new Authority('')
  const view = await openView(authority)
  for (const [at, letter] of [...'hello'].entries()) view.type(at, letter)
  await authority.settle()
  expect(authority.text.toString()).toBe('hello')
  expect(authority.pushes.map(({ steps }) => steps.length)).toEqual([1, 4])
})

test('two people typing at one position both keep their text and converge', async () => {
  const authority = new Authority('ab')
  const view = await openView(authority)
  view.type(1, 'mine')
  authority.elsewhere(1, 1, 'theirs')
  await authority.settle()
  expect(view.text).toBe(authority.text.toString())
  expect(view.text).toMatch(/^a(minetheirs|theirsmine)b$/)
})

test('ticking one box on two devices at once gives one tick and keeps nearby typing', async () => {
  const authority = new Authority('- [ ] tea')
  const view = await openView(authority)
  view.dispatch(view.state.update({ changes: { from: 3, to: 4, insert: 'x' } }))
  view.type(9, '!')
  authority.elsewhere(0, 0, '# Today\n')
  authority.elsewhere(11, 12, 'x')
  await authority.settle()
  expect(view.text).toBe('# Today\n- [x] tea!')
  expect(authority.text.toString()).toBe(view.text)
  expect(view.session.status.get().unsent).toBe(0)
})

test('either device can undo a simultaneous tick, once, for both', async () => {
  const authority = new Authority('- [ ] tea')
  const views = [await openView(authority), await openView(authority, 'window-2')]
  for (const view of views) {
    asOneUndoStep(toggleTask)({ state: view.state, dispatch: (ticked) => view.dispatch(ticked) })
  }
  await authority.settle()
  expect(views.map(({ text }) => text)).toEqual(['- [x] tea', '- [x] tea'])
  for (const view of views) {
    undoWithGroups({
      state: view.state,
      dispatch: (transactions) => {
        for (const transaction of transactions) view.dispatch(transaction)
      },
    })
    await authority.settle()
    expect(views.map(({ text }) => text)).toEqual(['- [ ] tea', '- [ ] tea'])
  }
  expect(authority.text.toString()).toBe('- [ ] tea')
})

test('a text whose lines end with a carriage return alone shows as lines, and keeps its line ends', async () => {
  const authority = new Authority('one\rtwo')
  const view = await openView(authority)
  expect(view.text).toBe('one\ntwo')
  view.dispatch(view.state.update(view.state.replaceSelection('zero\n')))
  authority.apply([{ author: 'other-device', changes: [3, [0, '\rand a half'], 4] }])
  await authority.settle()
  expect(view.text).toBe('zero\none\nand a half\ntwo')
  expect(authority.text.toString()).toBe('zero\rone\rand a half\rtwo')
  expect(view.session.text).toBe(authority.text.toString())
  expect(view.session.status.get().unsent).toBe(0)
})

test('a remote change moves the cursor with its text', async () => {
  const authority = new Authority('one two')
  const view = await openView(authority)
  view.dispatch(view.state.update({ selection: { anchor: 4 } }))
  authority.elsewhere(0, 0, 'zero ')
  expect(view.text).toBe('zero one two')
  expect(view.state.selection.main.head).toBe(9)
})

test('undo and redo change local typing and no remote edit', async () => {
  const authority = new Authority('base')
  const view = await openView(authority)
  const textAfter = async (command: typeof undoWithGroups): Promise<string> => {
    command({
      state: view.state,
      dispatch: (transactions) => {
        for (const transaction of transactions) view.dispatch(transaction)
      },
    })
    await authority.settle()
    return authority.text.toString()
  }
  view.type(4, ' mine')
  await authority.settle()
  authority.elsewhere(0, 0, 'theirs ')
  expect(await textAfter(undoWithGroups)).toBe('theirs base')
  expect(await textAfter(undoWithGroups)).toBe('theirs base')
  expect(await textAfter(redoWithGroups)).toBe('theirs base mine')
})

test('remote writers are reported periodically, not on each keystroke', async () => {
  const authority = new Authority('')
  const view = await openView(authority)
  let notifications = 0
  view.session.status.subscribe(() => {
    notifications++
  })
  for (const letter of 'abc') authority.elsewhere(0, 0, letter)
  expect(view.text).toBe('cba')
  expect(notifications).toBe(1)
})

test('a remote change waits for the end of a composition, and is then applied', async () => {
  const authority = new Authority('x')
  const view = await openView(authority)
  view.composing = true
  view.type(1, 'に')
  authority.elsewhere(0, 0, 'far ')
  await authority.settle()
  expect(view.text).toBe('xに')
  view.type(2, 'ほ')
  view.composing = false
  view.session.onCompositionEnd()
  await authority.settle()
  expect(view.text).toBe('far xにほ')
  expect(authority.text.toString()).toBe('far xにほ')
})

test('keystrokes of a lost connection are kept and sent on return', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  authority.isCut = true
  view.type(1, 'b')
  view.type(2, 'c')
  await authority.settle()
  expect(view.session.status.get().unsent).toBe(2)
  authority.isCut = false
  authority.apply([
    { author: 'other-device', changes: ChangeSet.of({ from: 0, insert: '>' }, 1).toJSON() },
  ])
  void view.session.resume()
  await authority.settle()
  expect(view.text).toBe('>abc')
  expect(authority.text.toString()).toBe('>abc')
})

test('a push whose response was lost is not applied twice', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  authority.isMute = true
  view.type(1, 'b')
  await authority.settle()
  expect(authority.text.toString()).toBe('ab')
  expect(view.session.status.get().unsent).toBe(1)
  authority.isMute = false
  void view.session.resume()
  await authority.settle()
  expect(authority.text.toString()).toBe('ab')
  expect(view.session.status.get().unsent).toBe(0)
})

test('steps that were not durable when the main process was killed are resent after its restart', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  view.type(1, 'b')
  // Its windows see the step at once; the disk is still busy, and there is no answer.
  const [push] = authority.waiting.splice(0)
  authority.answer('notes/push', {
    id,
    version: view.session.version,
    steps: [{ author: 'window-1', changes: [1, [0, 'b']] }],
  })
  expect(authority.text.toString()).toBe('ab')
  expect(view.session.status.get().unsent).toBe(1)
  authority.isCut = true
  push?.()
  await authority.settle()
  authority.isCut = false
  authority.epoch = 'second'
  authority.since = 900
  authority.steps = []
  authority.text = Text.of(['a'])
  void view.session.resume()
  await authority.settle()
  expect(view.text).toBe('ab')
  expect(authority.text.toString()).toBe('ab')
  expect(view.session.status.get().unsent).toBe(0)
})

test('remote steps that arrive during a pending push are applied after it, in order', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  view.type(1, 'b')
  const push: StepBatch = {
    id,
    version: view.session.version,
    steps: [{ author: 'window-1', changes: [1, [0, 'b']] }],
  }
  const [pending] = authority.waiting.splice(0)
  authority.answer('notes/push', push)
  authority.elsewhere(2, 2, 'c')
  expect(view.text).toBe('ab')
  // The same push again: it is told that it is behind, and finds its own step in what it missed.
  pending?.()
  await authority.settle()
  expect(view.text).toBe('abc')
  expect(authority.text.toString()).toBe('abc')
})

test('versions of a restarted main process are not confused with earlier ones of the same number', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  authority.isCut = true
  view.type(1, 'b')
  await authority.settle()
  authority.isCut = false
  // It was restarted: the same number of versions, another history.
  authority.epoch = 'second'
  authority.since = 2
  authority.steps = [
    { author: 'other-device', changes: ChangeSet.of({ from: 0, insert: 'zz' }, 1).toJSON() },
  ]
  authority.text = Text.of(['zza'])
  void view.session.resume()
  await authority.settle()
  expect(view.text).toBe('zzab')
  expect(authority.text.toString()).toBe('zzab')
})

test('a push whose response was lost is not applied twice after a restart', async () => {
  const authority = new Authority('first line\nsecond')
  const view = await openView(authority)
  authority.isMute = true
  view.type(10, ', longer')
  await authority.settle()
  expect(authority.text.toString()).toBe('first line, longer\nsecond')
  authority.isMute = false
  authority.epoch = 'second'
  authority.since = 900
  authority.steps = []
  void view.session.resume()
  await authority.settle()
  expect(view.text).toBe('first line, longer\nsecond')
  expect(authority.text.toString()).toBe('first line, longer\nsecond')
  expect(view.session.version).toBe(authority.version)
})

test('the start of a longer push is not applied twice if an earlier push delivered it', async () => {
  const authority = new Authority('Hanging')
  const view = await openView(authority)
  // The main process hangs: the first push waits in a socket that the window gives up.
  view.type(7, ' ')
  const [first] = authority.waiting
  authority.isCut = true
  await authority.settle()
  for (const letter of 'by a thread') view.type(view.text.length, letter)
  await authority.settle()
  authority.isCut = false
  void view.session.resume()
  while (authority.waiting.length > 0 && view.session.unsentEdits?.sent !== 12) {
    authority.waiting.shift()?.()
    await new Promise((resume) => setImmediate(resume))
  }
  // The first push arrives after all. The second is refused, and its answer is lost with the steps.
  authority.isMute = true
  first?.()
  await authority.settle()
  expect(authority.text.toString()).toBe('Hanging ')
  Object.assign(authority, { isMute: false, since: 900, steps: [] })
  void view.session.resume()
  await authority.settle()
  expect(authority.text.toString()).toBe('Hanging by a thread')
})

test('a title that was typed without a connection is kept, and given with the next one', async () => {
  const authority = new Authority('a')
  const { session } = await openView(authority)
  authority.isCut = true
  expect(await session.retitle('Given')).toBe(null)
  expect([session.title.get(), session.status.get().unsent]).toEqual(['Given', 1])
  authority.isCut = false
  void session.resume()
  await authority.settle()
  expect(authority.titles).toEqual(['Given'])
  expect([session.title.get(), session.status.get().unsent]).toEqual([null, 0])
})

test('titles that waited for a connection name the title that the first was typed over', async () => {
  const authority = new Authority('a')
  const { session } = await openView(authority)
  authority.isCut = true
  await session.retitle('Loft', 'Roof')
  await session.retitle('Garage', 'Loft')
  authority.isCut = false
  void session.resume()
  await authority.settle()
  void session.retitle('Shed', 'Garage')
  await authority.settle()
  expect(authority.titles).toEqual(['Garage', 'Shed'])
  expect(authority.titlesBefore).toEqual(['Roof', 'Garage'])
})

test('a title turns a tentative note into one note, at once or after reconnecting', async () => {
  for (const isCut of [false, true]) {
    const authority = new Authority('')
    const session = authority.session('window-1', true)
    authority.isCut = isCut
    const given = session.retitle('Given')
    await authority.settle()
    authority.isCut = false
    if (isCut) void session.resume()
    await authority.settle()
    expect(await given).toBe(null)
    expect(session.id).toBe(id)
    expect(authority.titles).toEqual(['Given'])
  }
})

test('a rejected title is reported and returned to the field', async () => {
  const authority = new Authority('a')
  const { session } = await openView(authority)
  authority.refusal = { kind: 'does-not-fit', message: 'A title is short.' }
  const rejected = session.retitle('x'.repeat(900))
  await authority.settle()
  expect(await rejected).toEqual(authority.refusal)
  expect([session.title.get(), session.status.get().unsent]).toEqual([null, 0])
})

test('a rejected push keeps the edits and reports the reason', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  authority.refusal = { kind: 'stopped', message: 'The disk is full.' }
  view.type(1, 'b')
  await authority.settle()
  expect(view.text).toBe('ab')
  expect(view.session.status.get()).toMatchObject({ unsent: 1, problem: 'The disk is full.' })
  authority.refusal = null
  void view.session.resume()
  await authority.settle()
})

test('a tentative note becomes a real one with its first keystroke, and not before', async () => {
  const authority = new Authority('')
  const session = authority.session('window-1', true)
  const view = new View(session)
  await authority.settle()
  expect(session.id).toBe(null)
  for (const [at, letter] of [...'Hi!'].entries()) view.type(at, letter)
  await authority.settle()
  expect(session.id).toBe(id)
  expect(view.text).toBe('Hi!')
  expect(authority.text.toString()).toBe('Hi!')
})

test('a tentative note that is written without a connection becomes a note when there is one', async () => {
  const authority = new Authority('')
  const session = authority.session('window-1', true)
  const view = new View(session)
  authority.isCut = true
  view.type(0, 'Hi')
  await authority.settle()
  view.type(2, '!')
  await authority.settle()
  authority.isCut = false
  void session.resume()
  await authority.settle()
  expect(authority.text.toString()).toBe('Hi!')
})

test('a purged note ends the session, which keeps its text if there was any', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  view.session.onPurged()
  expect(view.session.status.get().phase).toBe('gone')
  const other = authority.session('window-2')
  other.onPurged()
  expect(other.status.get().phase).toBe('missing')
})

test.each([
  ['took', null, 0],
  ['refused', { kind: 'not-found', message: 'gone' }, 1],
])('a purge waits for the push under way, which the device %s', async (_, refusal, unsent) => {
  const authority = new Authority('a')
  const view = await openView(authority)
  // The purge overtakes the event of these steps.
  authority.sessions.length = 0
  authority.refusal = refusal
  view.type(1, 'b')
  view.session.onPurged()
  await authority.settle()
  expect(view.session.status.get()).toMatchObject({ phase: 'gone', unsent })
  expect(view.text).toBe('ab')
})

test('a push carries at most its limit of steps, and the rest follows', async () => {
  const authority = new Authority('')
  const view = await openView(authority)
  authority.isCut = true
  for (let at = 0; at < pushStepsMax + 1; at += 1) view.type(at, 'x')
  await authority.settle()
  authority.isCut = false
  void view.session.resume()
  await authority.settle()
  expect(authority.pushes.map(({ steps }) => steps.length)).toEqual([pushStepsMax, 1])
  expect(authority.text.length).toBe(pushStepsMax + 1)
})

test('an event that was missed is noticed and fetched', async () => {
  const authority = new Authority('a')
  const view = await openView(authority)
  authority.isMute = true
  authority.elsewhere(1, 1, 'b')
  authority.isMute = false
  authority.elsewhere(2, 2, 'c')
  await authority.settle()
  expect(view.text).toBe('abc')
})

test('a step that arrives both as an event and in a response is applied once', async () => {
  const authority = new Authority('abc')
  const view = await openView(authority)
  // As long as before, so that nothing but its number tells the second one.
  view.dispatch(
    view.state.update({
      changes: [
        { from: 0, to: 1 },
        { from: 3, insert: 'a' },
      ],
      userEvent: 'move',
    }),
  )
  await authority.settle()
  expect(view.text).toBe('bca')
  expect(authority.text.toString()).toBe('bca')
  expect(view.session.version).toBe(authority.version)
})

test('a carriage return counts as an ordinary character', async () => {
  const authority = new Authority('one\r\ntwo\r\n')
  const view = await openView(authority)
  expect(view.state.doc.lines).toBe(3)
  view.type(0, '>')
  await authority.settle()
  expect(authority.text.toString()).toBe('>one\r\ntwo\r\n')
})

test('any order of typing, disconnects, lost responses and remote changes converges with no word lost', async () => {
  const action = fc.oneof(
    fc.record({ kind: fc.constant('type' as const), who: fc.nat(1), at: fc.nat() }),
    fc.record({ kind: fc.constant('foreign' as const), at: fc.nat() }),
    fc.record({ kind: fc.constant('settle' as const) }),
    fc.record({ kind: fc.constant('cut' as const) }),
    fc.record({ kind: fc.constant('mute' as const) }),
    fc.record({ kind: fc.constant('heal' as const) }),
    fc.record({ kind: fc.constant('compose' as const), who: fc.nat(1) }),
  )
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 40 }), async (actions) => {
      const authority = new Authority('start')
      const views = [await openView(authority, 'w0'), await openView(authority, 'w1')]
      const heal = async () => {
        authority.isCut = false
        authority.isMute = false
        for (const view of views) {
          view.composing = false
          view.session.onCompositionEnd()
          void view.session.resume()
        }
        await authority.settle()
      }
      let word = 0
      const words: string[] = []
      for (const step of actions) {
        word += 1
        const view = views['who' in step ? step.who : 0]!
        if (step.kind === 'type') {
          words.push(`<${word}>`)
          view.type(step.at % (view.state.doc.length + 1), `<${word}>`)
        } else if (step.kind === 'foreign') {
          words.push(`<${word}>`)
          const at = step.at % (authority.text.length + 1)
          authority.elsewhere(at, at, `<${word}>`)
        } else if (step.kind === 'settle') await authority.settle()
        else if (step.kind === 'cut') authority.isCut = true
        else if (step.kind === 'mute') authority.isMute = true
        else if (step.kind === 'compose') view.composing = true
        else await heal()
      }
      await authority.settle()
      await heal()
      await heal()
      const text = authority.text.toString()
      for (const view of views) expect(view.text).toBe(text)
      // Words may stand inside of others, so letters are counted.
      for (const letter of '<>0123456789') {
        const expected = words.join('').split(letter).length
        expect(text.split(letter).length).toBe(expected)
      }
    }),
    cases(150),
  )
})

test.each([
  [0, pushStepsMax],
  [0, 2 * pushStepsMax],
  [1, 1 + pushStepsMax],
  [1, pushStepsMax],
])(
  'stored with %i steps in flight, %i arrived before the reload: each keystroke appears once',
  async (sent, arrived) => {
    const authority = new Authority('Title\n')
    const view = await openView(authority)
    authority.isCut = true
    for (let n = 0; n < 2 * pushStepsMax + 50; n++) view.type(view.text.length, `${n} `)
    const edits = view.session.unsentEdits
    if (edits === null) throw new Error('nothing is unsent')
    const typed = view.text.slice('Title\n'.length)
    // The device has restarted, with a part of the steps and another device's edit.
    const restarted = new Authority(
      `The title\n${typed.slice(0, typed.indexOf(` ${arrived} `) + 1)}`,
    )
    restarted.epoch = 'second'
    const session = NoteSession.restore(restarted.ports('window-1'), { ...edits, sent })
    void session.resume()
    await restarted.settle()
    expect(restarted.text.toString()).toBe(`The title\n${typed}`)
  },
)

test.each([0, pushStepsMax])(
  'stored with %i steps in flight, none arrived: edits survive although another device made the same deletion',
  async (sent) => {
    const deleted = '-'.repeat(pushStepsMax - 8)
    const typed = 'PIN 4711 and what was typed after it'
    const authority = new Authority(`Title\n${deleted}`)
    const view = await openView(authority)
    authority.isCut = true
    for (const _ of deleted) view.dispatch(view.state.update({ changes: { from: 6, to: 7 } }))
    for (const letter of typed.repeat(9)) view.type(view.text.length, letter)
    const edits = view.session.unsentEdits
    if (edits === null) throw new Error('nothing is unsent')
    const restarted = new Authority('The title\n')
    void NoteSession.restore(restarted.ports('window-1'), {
      ...edits,
      sent,
      epoch: 'old',
    }).resume()
    await restarted.settle()
    expect(restarted.text.toString()).toBe(`The title\n${typed.repeat(9)}`)
  },
)

test('the text of an unanswered push is kept where it differs from another device’s edit', async () => {
  const authority = new Authority('an old line')
  const view = await openView(authority)
  authority.isCut = true
  view.dispatch(view.state.update({ changes: { from: 0, to: 11, insert: 'Call Anna 4711' } }))
  await authority.settle()
  Object.assign(authority, { isCut: false, epoch: 'second' })
  authority.text = textOf('Call Anna 9999')
  void view.session.resume()
  await authority.settle()
  expect(authority.text.toString()).toContain('4711')
  expect(authority.text.toString()).toContain('9999')
})

test('only the push of a restored part says so, also after it was rebased', async () => {
  const authority = new Authority('House')
  const view = await openView(authority)
  view.session.change((state) =>
    asRestoration(state, state.changes({ from: 5, insert: '\nPaint' })),
  )
  authority.elsewhere(0, 0, 'My ')
  await authority.settle()
  view.type(view.text.length, '!')
  await authority.settle()
  expect(authority.text.toString()).toBe('My House\nPaint!')
  expect(authority.pushes.map((push) => push.isRestoration)).toEqual([true, true, undefined])
})
