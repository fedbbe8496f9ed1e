import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { DrawingElement } from '../../../src-shared/drawings/element.ts'
import { layoutOf } from '../../../src-shared/drawings/layout.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { cases } from '../../support/volume.ts'
import {
  adding,
  changing,
  drawingOf,
  edited,
  elementIn,
  idOf,
  label,
  namesIn,
  pluginFile,
  read,
  removing,
  retyping,
  shape,
  stroke,
  textsIn,
} from '../drawings/scenes.ts'

const start = [
  shape('box'),
  label('day', 'Monday'),
  shape('photo', { type: 'image', fileId: 'f1' }),
]
const options = { markdown: 'We leave at noon.\n', files: ['f1: [[Tent.png]]'] }
const base = pluginFile(start, options)

/** Merges in both directions, without a conflict. */
function merged(one: string, other: string, from = base): string {
  const forth = merge(from, one, other)
  const back = merge(from, other, one)
  expect([forth.conflicts, back.conflicts]).toEqual([[], []])
  const sorted = (text: string) => read(text).elements.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  expect(sorted(forth.text)).toEqual(sorted(back.text))
  return forth.text
}

test('two compressed scenes keep both strokes', () => {
  const [one, other] = ['one', 'other'].map((name) => pluginFile([...start, stroke(name)], options))
  expect(namesIn(merged(one, other))).toEqual(['box', 'day', 'photo', 'one', 'other'])
})

test('of two changes to one element the higher version wins, then the lower nonce', () => {
  const moved = (x: number, version: number, versionNonce: number) =>
    changing(base, 'box', { x, version, versionNonce })
  expect(elementIn(merged(moved(1, 3, 9), moved(2, 2, 1)), 'box')?.x).toBe(1)
  expect(elementIn(merged(moved(1, 3, 9), moved(2, 3, 1)), 'box')?.x).toBe(2)
})

test('an edit beats a deletion, and a picture comes back with its file', () => {
  const text = merged(removing(base, 'box', 'photo'), changing(base, 'photo', { x: 0 }))
  expect(namesIn(text)).toEqual(['day', 'photo'])
  expect(read(text).embeds.get('f1')).toEqual({ kind: 'link', link: 'Tent.png' })
  const marked = pluginFile([{ ...start[0], isDeleted: true, version: 9 }], options)
  expect(namesIn(merged(marked, changing(base, 'box', { x: 0 })))).toEqual(['box'])
})

test('saving again in the plug-in is no edit', () => {
  const loaded = start.map((each, at) => ({
    ...each,
    index: `a${at}`,
    version: 9,
    boundElements: [],
  }))
  const text = merged(pluginFile(loaded, options), changing(removing(base, 'day'), 'box', { x: 0 }))
  expect(namesIn(text)).toEqual(['box', 'photo'])
  expect(elementIn(text, 'box')?.x).toBe(0)
})

test('a shape and its label come back together', () => {
  const bound = { boundElements: [{ type: 'text', id: idOf('name') }] }
  const from = drawingOf([shape('box', bound), label('name', 'Ann', { containerId: idOf('box') })])
  for (const edit of [retyping(from, 'name', 'Bob'), changing(from, 'box', { strokeColor: 'red' })])
    expect(namesIn(merged(removing(from, 'box', 'name'), edit, from))).toEqual(['box', 'name'])
})

test('an element that both only saved again keeps the higher version', () => {
  const saved = (version: number, ...more: DrawingElement[]) =>
    pluginFile([shape('box', { version }), ...more], {})
  expect(elementIn(merged(saved(9), saved(5, stroke('one')), saved(1)), 'box')?.version).toBe(9)
})

test('a link that only the loser set is kept', () => {
  const from = drawingOf([shape('box')])
  const linked = changing(from, 'box', { link: '[[Map]]' })
  const text = merged(linked, changing(from, 'box', { x: 5, version: 9 }), from)
  expect(elementIn(text, 'box')).toMatchObject({ x: 5, link: '[[Map]]' })
})

test('a text that the loser emptied leaves no copy', () => {
  const text = merged(retyping(base, 'day', ''), retyping(base, 'day', 'Friday', { version: 9 }))
  expect(textsIn(text)).toEqual(['Friday'])
})

test('the comment begins once if one side moves its start above the sections', () => {
  const from = drawingOf([shape('box')])
  const hidden = adding(from, stroke('one'))
    .replace('%%\n## Drawing', '## Drawing')
    .replace('# Excalidraw Data', '%%\n$&')
  expect(merged(hidden, adding(from, stroke('other')), from).match(/^%%$/gm)).toHaveLength(2)
})

test('arrows that both attached stay attached', () => {
  const attached = (id: string) => changing(base, 'box', { boundElements: [{ type: 'arrow', id }] })
  expect(elementIn(merged(attached('a'), attached('b')), 'box')?.boundElements).toHaveLength(2)
})

test('of two new texts the loser stays as a copy below, once', () => {
  const one = retyping(base, 'day', 'Sunday', { version: 5 })
  const other = retyping(base, 'day', 'Friday')
  const text = merged(one, other)
  expect(textsIn(text)).toEqual(['Sunday', 'Friday'])
  expect(read(text).elements[2]).toMatchObject({ id: expect.stringMatching(/^\w{8}$/), y: 70 })
  expect(textsIn(merged(text, other))).toEqual(['Sunday', 'Friday'])
})

test('a change in a section reaches an element that the other side moved', () => {
  const renamed = base.replace('Monday', 'Sunday').replace('Tent.png', 'Camp.png')
  const text = merged(renamed, changing(base, 'day', { x: 0 }))
  expect(read(text).elements).toMatchObject([{}, { x: 0, text: 'Sunday' }, {}])
  expect(read(text).embeds.get('f1')).toEqual({ kind: 'link', link: 'Camp.png' })
})

test('the Markdown merges as usual, and a scene that one side changed keeps its bytes', () => {
  const drawn = pluginFile([...start, stroke('one')], options)
  const withNotes = (text: string) => `${text.replace('noon', 'ten').replace('tags', 'topics')}\nPS`
  expect(merged(withNotes(base), drawn)).toBe(withNotes(drawn))
})

test('conflicts lie in the Markdown alone', () => {
  const from = `${base}\n\nBring 2 mats.`
  const side = (name: string, time: string, mats: string) =>
    adding(retyping(from, 'day', name), stroke(name))
      .replace('noon', time)
      .replace('2 mats', mats)
  const sides = [side('one', 'ten', '3 mats'), side('other', 'three', '4 mats')] as const
  const { text, conflicts } = merge(from, ...sides)
  const slice = (whole: string, { from, to }) => whole.slice(from, to)
  expect(conflicts.map(({ ours }) => slice(sides[1], ours))).toEqual([
    'We leave at three.',
    'Bring 4 mats.',
  ])
  expect(conflicts.map((each) => slice(text, each.merged))).toEqual([
    expect.stringMatching(/^We leave at ten\.\sWe leave at three\.$/),
    expect.stringMatching(/^Bring 3 mats\.\sBring 4 mats\.$/),
  ])
})

test('the background and unknown keys merge by key', () => {
  const color = edited(base, (all) => all, { appState: { viewBackgroundColor: 'red' } })
  const grid = edited(base, (all) => all, { appState: { gridSize: 20 } })
  const text = merged(color, grid.replace('\n,"files"', '\n,"future":1$&'))
  expect(read(text).appState).toMatchObject({ viewBackgroundColor: 'red', gridSize: 20 })
  expect(text).toContain('"future":1')
})

test('a damaged scene is kept below the readable one', () => {
  const damaged = adding(base, label('more', 'Stove')).replace('\n,{', '\n{')
  const text = merged(damaged, adding(base, stroke('one')))
  expect(namesIn(text)).toEqual(['box', 'day', 'photo', 'one'])
  expect(text.slice(layoutOf(text).scene.to)).toContain('> Stove ^more')
})

test('a scene that one side edited stays when the other empties the note', () => {
  for (const emptied of ['', base.slice(0, layoutOf(base).sections.from)])
    expect(namesIn(merged(emptied, adding(base, stroke('one'))))).toHaveLength(4)
})

test('without a base, and from a note with only the property, all elements stay', () => {
  for (const from of ['', '---\nexcalidraw-plugin: parsed\n---\n']) {
    const text = merged(drawingOf([stroke('one')]), drawingOf([stroke('other')]), from)
    expect(text).toBe(drawingOf([stroke('one'), stroke('other')]))
  }
})

const action = fc.record({
  kind: fc.constantFrom('draw', 'write', 'move', 'retype', 'delete', 'raise'),
  at: fc.nat(20),
  words: fc.constantFrom('milk', 'milk\n\neggs', '[[Plan]] 5%', '```', '# Drawing'),
  nonce: fc.nat(3),
})
const side = fc.record({
  actions: fc.array(action, { minLength: 1, maxLength: 6 }),
  writer: fc.constantFrom('quire', 'compressed', 'indented'),
})

function played(from: string, name: string, { actions, writer }): string {
  let text = from
  for (const [step, { kind, at, words, nonce }] of actions.entries()) {
    text = edited(text, (all): readonly DrawingElement[] => {
      const target = all[at % Math.max(1, all.length)]
      const others = all.filter((each) => each !== target)
      const set = (values: object) =>
        all.map((each) => (each === target ? { ...each, ...values, versionNonce: nonce } : each))
      if (kind === 'draw' || target === undefined) return [...all, stroke(name + step)]
      if (kind === 'write') return [...all, label(name + step, words)]
      if (kind === 'delete') return others
      if (kind === 'raise') return [...others, target]
      const isRetyped = kind === 'retype' && target.type === 'text'
      return set(isRetyped ? { text: words, originalText: words } : { x: 100 + at })
    })
  }
  if (writer === 'quire' || textsIn(text).includes('# Drawing')) return text
  return pluginFile(read(text).elements, { isCompressed: writer === 'compressed' })
}

test('random edits on two sides lose no element and no text, and leave a valid file', async () => {
  const from = pluginFile([shape('a'), label('b', 'tea'), stroke('c'), label('d', 'tea')])
  const byId = (text: string) => new Map(read(text).elements.map((each) => [each.id, each]))
  const before = byId(from)
  const look = (element?: DrawingElement) => element && `${element.x} ${element.originalText}`
  await fc.assert(
    fc.property(side, side, (one, other) => {
      const texts = [played(from, 'one', one), played(from, 'two', other)] as const
      const text = merged(...texts, from)
      const sides = texts.map(byId)
      const after = byId(text)
      const ids = new Set([before, ...sides].flatMap((each) => [...each.keys()]))
      const copies = [...after.values()].filter(({ id }) => !ids.has(id))
      for (const id of ids) {
        const old = before.get(id)
        const versions = sides.map((each) => each.get(id))
        const edits = versions.filter((each) => each !== undefined && look(each) !== look(old))
        const result = after.get(id)
        if (edits.length === 0)
          expect(look(result)).toBe(versions.includes(undefined) ? undefined : look(old))
        else expect(edits.map(({ x }) => x)).toContain(result?.x)
        if (edits.length === 1) expect(look(result)).toBe(look(edits[0]))
        for (const { originalText } of edits.filter((each) => each.text !== old?.text))
          expect([result, ...copies].map((each) => each.originalText)).toContain(originalText)
      }
      expect(copies.length).toBeLessThanOrEqual(2)
      expect(text.match(/^#+ (?:Text Elements|Excalidraw Data)$/gm)).toHaveLength(2)
      expect(merge(from, text, texts[1]).conflicts).toEqual([])
    }),
    cases(120),
  )
})
