import { ChangeSet, Text } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { mapOnce } from '../../../src-renderer/session/concurrent-steps.ts'
import { cases } from '../../support/volume.ts'
import { Authority, openView } from './session-scene.ts'

const tick = { from: 3, to: 4, insert: 'x' }

test('a tick behind an unconfirmed keystroke is made once', async () => {
  const authority = new Authority('- [ ] tea')
  const view = await openView(authority)
  view.type(9, '!')
  view.dispatch(view.state.update({ changes: tick }))
  authority.elsewhere(3, 4, 'x')
  await authority.settle()
  expect([view.text, authority.text.toString()]).toEqual(['- [x] tea!', '- [x] tea!'])
})

test('a tick inside a larger remote step is made once', async () => {
  const authority = new Authority('- [ ] tea')
  const view = await openView(authority)
  view.dispatch(view.state.update({ changes: tick }))
  authority.apply([{ author: 'other-device', changes: [3, [1, 'x'], 5, [0, '?']] }])
  await authority.settle()
  expect([view.text, authority.text.toString()]).toEqual(['- [x] tea?', '- [x] tea?'])
})

test.each([
  ['at the end of a line', 'Buy tw', 'o', '\n- milk', 'Buy two!\n- milk'],
  ['on an empty line', 'Buy\n', 'two', '- milk\n', 'Buy\n- milk\ntwo!'],
  ['on an empty line, after a pause', 'Buy\n', '', '- milk\n', 'Buy\n- milk\n!'],
  ['at the end of a line, after a pause', 'Buy', '', '\n- milk', 'Buy!\n- milk'],
])('typing %s stays out of a line that arrives there', async (_, text, typed, line, expected) => {
  const authority = new Authority(text)
  const view = await openView(authority)
  const type = (keys: string) => view.dispatch(view.state.update(view.state.replaceSelection(keys)))
  view.dispatch(view.state.update({ selection: { anchor: text.length } }))
  type(typed)
  authority.elsewhere(text.length, text.length, line)
  await authority.settle()
  type('!')
  await authority.settle()
  expect([view.text, authority.text.toString()]).toEqual([expected, expected])
})

test('a line that one window adds stays below the word that another is typing', async () => {
  const authority = new Authority('Buy tw')
  const view = await openView(authority)
  view.type(6, '\n- milk')
  authority.elsewhere(6, 6, 'o')
  await authority.settle()
  expect(view.text).toBe('Buy two\n- milk')
})

test('three windows that tick and type keep every letter, and tick each box once', async () => {
  const action = fc.record({
    who: fc.nat(2),
    line: fc.nat(2),
    ticks: fc.boolean(),
    types: fc.boolean(),
    pause: fc.nat(6),
  })
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 20, size: 'max' }), async (actions) => {
      const authority = new Authority('- [ ] \n- [ ] \n- [ ] ')
      const views = []
      for (const author of ['a', 'b', 'c']) views.push(await openView(authority, author))
      for (const { who, line, ticks, types, pause } of actions) {
        const view = views[who]
        if (view === undefined) continue
        const { from, to, text } = view.state.doc.line(line + 1)
        const changes = [
          ticks && text[3] === ' ' ? { from: from + 3, to: from + 4, insert: 'x' } : [],
          types ? { from: to, insert: 'o' } : [],
        ]
        view.dispatch(view.state.update({ changes }))
        if (pause === 0) await authority.settle()
      }
      await authority.settle()
      const lines = [0, 1, 2].map((line) => {
        const here = actions.filter((each) => each.line === line)
        const typed = 'o'.repeat(here.filter(({ types }) => types).length)
        return `- [${here.some(({ ticks }) => ticks) ? 'x' : ' '}] ${typed}`
      })
      for (const { text } of [authority, ...views]) expect(text.toString()).toBe(lines.join('\n'))
    }),
    cases(100),
  )
})

test('any two changes lead to one text, with all that only one of them inserted', async () => {
  const text = Text.of(['012345'])
  const changesWith = (letter: string) =>
    fc
      .array(fc.tuple(fc.nat(4), fc.nat(2), fc.constantFrom('', 'x', 'x', 'x\n', letter)), {
        maxLength: 4,
      })
      .map((all) => all.map(([from, cut, insert]) => ({ from, to: from + cut, insert })))
      .map((specs) => ChangeSet.of(specs, text.length))
  const times = (doc: Text, letter: string) => doc.toString().split(letter).length
  await fc.assert(
    fc.property(changesWith('A'), changesWith('B'), (local, remote) => {
      const mapped = mapOnce(local, remote)
      const here = local.apply(text)
      const there = remote.apply(text)
      const merged = mapped.remote.apply(here)
      expect(mapped.local.apply(there).toString()).toBe(merged.toString())
      expect([times(merged, 'A'), times(merged, 'B')]).toEqual([
        times(here, 'A'),
        times(there, 'B'),
      ])
      expect(times(merged, 'x')).toBeGreaterThanOrEqual(
        Math.max(times(here, 'x'), times(there, 'x')),
      )
    }),
    cases(3_000),
  )
})
