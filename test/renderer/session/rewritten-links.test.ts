import { isolateHistory } from '@codemirror/commands'
import { type ChangeSpec, Text, type Transaction } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { collab } from '../../../src-renderer/session/collab.ts'
import { rewrittenLineLengthMax } from '../../../src-renderer/session/rewritten-links.ts'
import { sharedHistory } from '../../../src-renderer/session/shared-history.ts'
import { SyncedDocument } from '../../../src-renderer/session/synced-document.ts'
import {
  redoWithGroups,
  undoGroupHistory,
  undoWithGroups,
} from '../../../src-renderer/session/undo-groups.ts'

/** An editor whose device confirms each step at once. */
class Desk {
  readonly #synced = new SyncedDocument(
    [collab('me'), undoGroupHistory(), sharedHistory(() => [])],
    () => undefined,
  )
  constructor(text = '') {
    this.#synced.reset(this.#synced.stateOf(Text.of(text.split('\n'))))
  }
  get state() {
    return this.#synced.state
  }
  get text(): string {
    return this.state.doc.toString()
  }
  dispatch = (transactions: readonly Transaction[]): void => {
    this.#synced.state = transactions.at(-1).state
    this.#synced.receive(this.#synced.stepsToPush())
  }
  /** One undo step. */
  edit(changes: ChangeSpec): this {
    this.dispatch([this.state.update({ changes, annotations: isolateHistory.of('full') })])
    return this
  }
  type(insert: string, from = this.text.length): this {
    return this.edit({ from, insert })
  }
  /** As the device does. Each edit is the text before it, what it removes, and what it inserts. */
  receive(...edits: readonly (readonly [string, string, string])[]): this {
    const specs = edits.map(([behind, old, insert]) => {
      const from = this.text.indexOf(behind + old) + behind.length
      return { from, to: from + old.length, insert }
    })
    this.#synced.receive([{ author: 'device', changes: this.state.changes(specs).toJSON() }])
    return this
  }
  /** The texts that the command leads through. */
  all(command = undoWithGroups): string[] {
    const texts = [this.text]
    while (command(this)) texts.push(this.text)
    return texts
  }
}

test.each([
  ['[[Slides]]', [['[[', '', 'Plugins/']], '[[Plugins/Slides]]'],
  ['[[Slides]]', [['[[', 'Slides', 'Plugins/Slides']], '[[Plugins/Slides]]'],
  ['![[Slides#End]]', [['#', 'End', 'Close']], '![[Slides#Close]]'],
  ['[[Talk]]', [['[[', 'Talk', 'Slides|Talk']], '[[Slides|Talk]]'],
  [
    '[Slides](Slides.md)',
    [
      ['[', 'Slides', 'Deck'],
      ['(', 'Slides', 'Deck'],
    ],
    '[Deck](Deck.md)',
  ],
  [' #urgent', [['#', 'urgent', 'soon']], ' #soon'],
  ['\n\t- #work', [['#work', '', '/old']], '\n\t- #work/old'],
])('undoing the typing of %j removes all that it has become', (typed, edits, rewritten) => {
  const desk = new Desk()
    .type('Hello.')
    .type(typed)
    .type(' Bye.')
    .receive(...edits)
  const texts = [`Hello.${rewritten} Bye.`, `Hello.${rewritten}`, 'Hello.', '']
  expect(desk.all()).toEqual(texts)
  expect(desk.all(redoWithGroups)).toEqual(texts.toReversed())
})

test.each([
  ['[[Slides]]', { from: 8, insert: 'Plugins/' }],
  ['[[Slides]]', { from: 8, to: 14, insert: 'Plugins/Slides' }],
  [' #urgent', { from: 8, to: 14, insert: 'soon' }],
])('an undo of %j that crosses its rewrite leaves nothing of it', (typed, rewrite) => {
  const synced = new SyncedDocument(collab('me'), () => undefined)
  synced.reset(synced.stateOf(Text.of([`Hello.${typed} Bye.`])))
  const changes = synced.state.changes(rewrite).toJSON()
  const onDevice = synced.state.update({ changes: rewrite }).newDoc
  synced.state = synced.state.update({ changes: { from: 6, to: 6 + typed.length } }).state
  synced.receive([{ author: 'device', changes }])
  expect(synced.state.doc.toString()).toBe('Hello. Bye.')
  expect(synced.unconfirmed[0].apply(onDevice).toString()).toBe('Hello. Bye.')
})

test('undoing a completion gives back what was typed, also after two renames', () => {
  const desk = new Desk().type('[[]]').type('Sli', 2).edit({ from: 2, to: 5, insert: 'Slides' })
  desk.receive(['[[', 'Slides', 'Deck']).receive(['[[', '', 'Talks/'])
  expect(desk.all()).toEqual(['[[Talks/Deck]]', '[[Sli]]', '[[]]', ''])
})

test('a word that was made a link comes back', () => {
  const desk = new Desk('Slides').edit([
    { from: 0, insert: '[[' },
    { from: 6, insert: ']]' },
  ])
  expect(desk.receive(['[[', 'Slides', 'Deck']).all()).toEqual(['[[Deck]]', 'Slides'])
})

test('a link that was there before keeps its new name, beside one that was typed', () => {
  const desk = new Desk('1 [[Slides]]').type(' 2 [[Slides]]')
  desk.receive(['1 [[', 'Slides', 'Deck'], ['2 [[', 'Slides', 'Deck'])
  expect(desk.all()).toEqual(['1 [[Deck]] 2 [[Deck]]', '1 [[Deck]]'])
})

test.each([
  ['#work', ['#work', '', ' is done'], ' is done'],
  ['[[Slides|our]]', ['our', '', ' talk'], ' talk'],
  ['[[]]', ['[[', '', 'Slides'], 'Slides'],
])('what somebody else writes at %j stays', (typed, edit, left) => {
  expect(new Desk().type(typed).receive(edit).all().at(-1)).toBe(left)
})

test('a rewrite keeps the steps that can be redone', () => {
  const desk = new Desk().type('[[Slides]]').type(' One.').type(' Two.')
  undoWithGroups(desk)
  undoWithGroups(desk)
  desk.receive(['[[', 'Slides', 'Deck'])
  expect(desk.all(redoWithGroups)).toEqual(['[[Deck]]', '[[Deck]] One.', '[[Deck]] One. Two.'])
  expect(desk.all().at(-1)).toBe('')
})

test.each([
  [0, ''],
  [1, 'b'],
])('a line %i above the limit leaves %j', (above, left) => {
  const long = 'x'.repeat(rewrittenLineLengthMax - '[[a]]'.length + above)
  const desk = new Desk(long).type('[[a]]').receive(['[[', 'a', 'b'])
  expect(desk.all().at(-1)).toBe(long + left)
})

test('after any typing and renames, Undo leaves the first text with its own links renamed', async () => {
  const piece = fc.constantFrom('[[Plan]]', '[[Work/Plan|it]]', '#work', 'Plan', '\n')
  const step = fc.tuple(fc.option(piece, { freq: 4 }), fc.nat())
  await fc.assert(
    fc.property(fc.array(piece), fc.array(step, { maxLength: 20 }), (first, steps) => {
      let expected = first.map((each) => `${each} `).join('')
      const desk = new Desk(expected)
      const names = /(?<=\[\[)[^\]|]+|(?<=#)\S+/g
      for (const [typed, number] of steps) {
        const gaps = [0, ...[...desk.text.matchAll(/ /g)].map(({ index }) => index + 1)]
        if (typed !== null) desk.type(`${typed} `, gaps[number % gaps.length])
        else {
          const all = [...desk.text.matchAll(names)]
          desk.receive(
            ...all.map(({ 0: name, index }) => [desk.text.slice(0, index), name, `new/${name}`]),
          )
          expected = expected.replace(names, 'new/$&')
        }
      }
      const texts = desk.all()
      expect(texts.at(-1)).toBe(expected)
      expect(desk.all(redoWithGroups)).toEqual(texts.toReversed())
    }),
  )
})
