import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type Canvas,
  canvasLengthMax,
  endsOf,
  readCanvas,
  textOf,
  writeCanvas,
} from '../../../src-shared/canvas/canvas.ts'
import { adding, removing, selectionOf, setting } from '../../../src-shared/canvas/edits.ts'
import { mergeCanvas } from '../../../src-shared/merging/merge.ts'
import { canvasText, card, edge, nodeValues } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'

function mergedCard(base: object, theirs: object, ours: object) {
  const [before, other, own] = [base, theirs, ours].map((more) => canvasText([card('a', more)]))
  return readCanvas(mergeCanvas(before, other, own)).nodes[0]
}

test('changes to different keys of a card both apply, and a position is one value', () => {
  expect(
    mergedCard({ color: '1' }, { x: 5, width: 9 }, { color: '1', y: 7, shape: 'pill' }),
  ).toEqual(card('a', { x: 0, y: 7, width: 9, shape: 'pill' }))
})

test('texts merge by words, and both versions stay where a word would be lost', () => {
  const textFrom = (...texts: string[]) => mergedCard(...texts.map((text) => ({ text }))).text
  expect(textFrom('- tent\n- stove', '- red tent\n- stove', '- tent\n- stove\n- map')).toBe(
    '- red tent\n- stove\n- map',
  )
  const matter = (status: string) => `---\nstatus: ${status}\n---\n`
  expect(textFrom(matter('open'), matter('done'), matter('late'))).toMatch(/done.*late/s)
})

test('an edit or a new edge restores a deleted card, with its edges', () => {
  const nodes = [card('a'), card('b'), card('c'), card('d')]
  const base = canvasText(nodes, [edge('a', 'b'), edge('a', 'd')])
  const ours = canvasText(nodes.with(1, card('b', { x: 9 })), [
    edge('a', 'b'),
    edge('a', 'd'),
    edge('a', 'c'),
  ])
  const merged = readCanvas(mergeCanvas(base, canvasText([card('a')]), ours))
  expect(merged.nodes.map(({ id }) => id)).toEqual(['a', 'b', 'c'])
  expect(merged.edges.map(({ id }) => id)).toEqual(['a-b', 'a-c'])
})

test('another layout or order of keys is no edit, and an order of cards is kept', () => {
  const base = canvasText([card('a'), card('b'), card('c')])
  const reversed = (id: string) => Object.fromEntries(Object.entries(card(id)).reverse())
  const theirs = JSON.stringify({ nodes: ['c', 'a', 'b'].map(reversed) }, null, 2)
  expect(nodeValues(mergeCanvas(base, theirs, canvasText([card('a'), card('c')])))).toEqual([
    'c',
    'a',
  ])
  expect(mergeCanvas(base, theirs, base)).toBe(theirs)
})

test('there is no merge of what is no canvas, or beyond the limit', () => {
  const empty = canvasText([])
  expect(mergeCanvas(empty, '{"nodes":[', empty)).toBeNull()
  const room = canvasLengthMax - canvasText([card('a'), card('b', { x: 900, text: '' })]).length
  const merged = (length: number) =>
    mergeCanvas(
      empty,
      canvasText([card('a')]),
      canvasText([card('b', { x: 900, text: 'x'.repeat(length) })]),
    )
  expect(merged(room)).toHaveLength(canvasLengthMax)
  expect(merged(room + 1)).toBeNull()
})

const start: Canvas = {
  nodes: ['a', 'b', 'c', 'd', 'e'].map((id) =>
    card(id, {
      text: '# Pack\n\n- [ ] the tent\n- [ ] the tent\n\nWe leave at noon.',
      own: { id },
    }),
  ),
  edges: [edge('a', 'b', { label: 'then' }), edge('b', 'c'), edge('d', 'd')],
  rest: { metadata: { version: '1.0' } },
}

const step = fc.record({
  action: fc.constantFrom(
    'add',
    'connect',
    'type',
    'retype',
    'label',
    'move',
    'delete',
    'cut',
    'raise',
  ),
  at: fc.nat(20),
  other: fc.nat(20),
})

/** `word` is new, and also serves as an id. */
function after(canvas: Canvas, { action, at, other }, word: string): Canvas {
  const node = canvas.nodes[at % canvas.nodes.length]
  const y = word.startsWith('new0') ? 1000 : 2000
  if (action === 'add' || node === undefined) return adding([card(word, { y })])(canvas)
  const ofNode = selectionOf([node.id])
  const ofEdge = selectionOf([], [canvas.edges[at % canvas.edges.length]?.id])
  const words = textOf(node, 'text').split(' ')
  const place = other % words.length
  const target = canvas.nodes[other % canvas.nodes.length].id
  return {
    connect: adding([], [edge(node.id, target, { id: word })]),
    type: setting(ofNode, { text: words.toSpliced(place + 1, 0, word).join(' ') }),
    retype: setting(ofNode, { text: words.with(place, word).join(' ') }),
    label: setting(ofEdge, { label: word }),
    move: setting(ofNode, { x: at + 1, y: y + other }),
    delete: removing(ofNode),
    cut: removing(ofEdge),
    raise: (): Canvas => adding([node])({ ...removing(ofNode)(canvas), edges: canvas.edges }),
  }[action](canvas)
}

test('[F6] random edits on two sides lose no item and no word, and leave a valid canvas', async () => {
  const steps = fc.array(step, { maxLength: 8 })
  const property = fc.property(fc.tuple(steps, steps), (both) => {
    const sides = both.map((each, side) =>
      each.reduce((canvas, one, at) => after(canvas, one, `new${side}x${at}`), start),
    )
    const [base, theirs, ours] = [start, ...sides].map(writeCanvas)
    const text = mergeCanvas(base, theirs, ours)
    const merged: Canvas = JSON.parse(text)
    expect(merged).toMatchObject(start.rest)
    for (const word of `${theirs}${ours}`.match(/new\dx\d/g) ?? []) expect(text).toContain(word)
    const nodeIds = merged.nodes.map(({ id }) => id)
    expect(nodeIds).toEqual(expect.arrayContaining(merged.edges.flatMap(endsOf)))
    for (const kind of ['nodes', 'edges'] as const) {
      const itemIn = (canvas: Canvas, id: string) => canvas[kind].find((each) => each.id === id)
      expect(new Set(merged[kind].map(({ id }) => id)).size).toBe(merged[kind].length)
      for (const { id } of sides.flatMap((side) => side[kind])) {
        const versions = sides.map((side) => itemIn(side, id))
        const edited = versions.filter(
          (each) => each && JSON.stringify(each) !== JSON.stringify(itemIn(start, id)),
        )
        const result = itemIn(merged, id)
        if (edited.length === 2) expect(result.own).toEqual(edited[0].own)
        else if (edited.length === 1) expect(result).toEqual(edited[0])
        else if (versions.every(Boolean)) expect(result).toEqual(versions[0])
        else if (kind === 'nodes' && !merged.edges.flatMap(endsOf).includes(id))
          expect(result).toBeUndefined()
      }
    }
  })
  await fc.assert(property, cases(300, 66))
})
