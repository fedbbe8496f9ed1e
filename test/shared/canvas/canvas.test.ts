import { expect, test } from 'vitest'
import {
  canvasDepthMax,
  emptyCanvas,
  readCanvas,
  writeCanvas,
} from '../../../src-shared/canvas/canvas.ts'
import { colorOf, markdownOf } from '../../../src-shared/canvas/cards.ts'
import {
  copyOf,
  excerptOf,
  placing,
  removing,
  selectionOf,
  shiftNodes,
} from '../../../src-shared/canvas/edits.ts'
import { freePlace } from '../../../src-shared/canvas/free-place.ts'
import { boxOf, coordinateMax, routeOf } from '../../../src-shared/canvas/geometry.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { canvasText, card, edge, fileCard, nodeValues } from '../../support/canvases.ts'

test('[F5] a canvas in the layout of Obsidian is written back byte for byte, with unknown keys', () => {
  const text =
    '{\n\t"nodes":[\n\t\t{"type":"text","id":"a","text":"Tent\\n⛺","styleAttributes":{"shape":"pill"},"x":-5},\n\t\t{"id":"b","__proto__":1}\n\t],\n\t"edges":[],\n\t"metadata":{"version":"1.0"}\n}'
  expect(writeCanvas(readCanvas(text))).toBe(text)
  expect(readCanvas(`\ufeff${text.replaceAll('\n', '\r\n')}\r\n`)).toEqual(readCanvas(text))
})

test.each(['', ' \n', '{}', '{"nodes":null}'])('%j is an empty canvas', (text) => {
  expect(readCanvas(text)).toEqual(emptyCanvas)
})

test.each(['[]', 'null', '{"nodes":[', '{"nodes":3}', '{"edges":[1]}'])(
  '%j is no canvas',
  (text) => {
    expect(readCanvas(text)).toBeNull()
  },
)

test('data that is nested too deeply to be written is no canvas', () => {
  expect(readCanvas(`{"a":${'['.repeat(200_000)}${']'.repeat(200_000)}}`)).toBeNull()
})

test('a canvas at the limit of depth is read, written and merged', () => {
  const nested = (depth: number, value: number, b = 0) =>
    `{"b":${b},"a":${'{"a":'.repeat(depth - 1)}${value}${'}'.repeat(depth)}`
  const deepest = (value: number, b = 0) => nested(canvasDepthMax, value, b)
  expect(readCanvas(nested(canvasDepthMax + 1, 1))).toBeNull()
  const { text } = merge(deepest(1), deepest(2), deepest(1, 3), 'canvas')
  expect(writeCanvas(readCanvas(text))).toBe(writeCanvas(readCanvas(deepest(2, 3))))
})

test('ids that are missing, numbers or repeated become distinct', () => {
  const nodes = [{ id: 'a' }, { id: 'a' }, { id: 'a-2' }, {}, { id: 7 }]
  const text = JSON.stringify({ nodes, edges: [{ id: 1, fromNode: 7, toNode: 'a' }] })
  expect(nodeValues(text)).toEqual(['a', 'a-3', 'a-2', '-1', '7'])
  expect(readCanvas(text).edges).toEqual([{ id: '1', fromNode: '7', toNode: 'a' }])
})

test('a box tolerates odd numbers, up to the limit', () => {
  const odd = card('a', { x: '12', y: coordinateMax + 1, width: -30, height: null })
  expect(boxOf(odd)).toEqual({ x: 12, y: coordinateMax, width: 30, height: 80 })
})

test('every kind of card is Markdown', () => {
  const nodes = [
    fileCard('a', 'Trip/Rome.md', { subpath: '#Day 1' }),
    fileCard('b', 'C# notes.md'),
    fileCard('c', 'pics/no #1.png'),
    { id: 'd', type: 'link', url: 'https://example.org/a b>' },
    { id: 'e', type: 'group', label: 'Plans' },
    { id: 'f', type: 'sticker', text: 'Hello' },
  ]
  expect(nodes.map(markdownOf)).toEqual([
    '![[Trip/Rome.md#Day 1]]',
    '![[C notes.md]]',
    '![](pics/no%20%231.png)',
    '<https://example.org/a%20b%3E>',
    '',
    'Hello',
  ])
})

test('only presets and hex values are colors', () => {
  const colors = ['1', 6, '#FFAA00', '7', 'url(https://example.org)']
  expect(colors.map((color) => colorOf(card('a', { color })))).toEqual([
    'var(--canvas-red)',
    'var(--canvas-purple)',
    '#FFAA00',
    undefined,
    undefined,
  ])
})

test('an edge without sides joins the facing ones, and has an arrow only at its end', () => {
  const from = { x: 0, y: 0, width: 100, height: 100 }
  const route = (more: object) => routeOf(edge('a', 'b', more), from, { ...from, x: 300 })
  expect(route({}).line).toMatch(/^M100,50C.* 286,50$/)
  expect(route({}).heads).toBe('M300,50 286,43 286,57Z')
  expect(route({ toEnd: 'none' }).heads).toBe('')
  expect(route({ fromEnd: 'arrow', fromSide: 'top' }).heads).toMatch(/^M50,0 .*M300,50 /)
})

test('a group moves what lies in it, to whole numbers, and deleting it leaves that', () => {
  const group = { id: 'g', type: 'group', x: 0, y: 0, width: 300, height: 300 }
  const canvas = readCanvas(
    canvasText(
      [group, card('in'), card('across', { x: 100 })],
      [edge('g', 'across'), edge('in', 'across')],
    ),
  )
  const moved = placing(shiftNodes(canvas, new Set(['g']), { x: 10.4, y: 0 }))(canvas)
  expect(moved.nodes.map(({ x }) => x)).toEqual([10, 10, 100])
  expect(removing(selectionOf(['g']))(canvas)).toMatchObject({
    nodes: [{ id: 'in' }, { id: 'across' }],
    edges: [{ id: 'in-across' }],
  })
})

test('a copy of a group has what lies in it and the edges inside, with new ids and unknown keys', () => {
  const group = { id: 'g', type: 'group', x: 0, y: 0, width: 300, height: 300 }
  const nodes = [group, card('a', { shape: 'pill' }), card('b', { y: 99 }), card('out', { x: 400 })]
  const canvas = readCanvas(canvasText(nodes, [edge('a', 'b', { label: 'to' }), edge('a', 'out')]))
  let count = 0
  const copy = copyOf(excerptOf(canvas, new Set(['g'])), { x: 10, y: 0 }, () => `n${++count}`)
  expect(copy.nodes).toEqual(
    nodes.slice(0, 3).map((node, at) => ({ ...node, id: `n${at + 1}`, x: 10 })),
  )
  expect(copy.edges).toEqual([{ id: 'n4', fromNode: 'n2', toNode: 'n3', label: 'to' }])
})

test('new cards of any size that are all wanted at one point cover no other', () => {
  const boxes = []
  for (let count = 0; count < 40; count++) {
    const wanted = { x: 0, y: 0, width: 100 + (count % 3) * 130, height: 80 + (count % 4) * 80 }
    const nodes = boxes.map((box, at) => card(String(at), box))
    const { x, y, width, height } = freePlace(nodes, wanted, 20)
    const covered = boxes.filter(
      (box) =>
        x < box.x + box.width && box.x < x + width && y < box.y + box.height && box.y < y + height,
    )
    expect(covered).toEqual([])
    boxes.push({ x, y, width, height })
  }
})

test('a new card stays in a group, and goes to the nearest side of a card in its way', () => {
  const group = { id: 'g', type: 'group', x: -200, y: -200, width: 900, height: 900 }
  const wanted = { x: 0, y: 20, width: 260, height: 80 }
  expect(freePlace([group], wanted, 20)).toEqual(wanted)
  const other = card('a', { ...wanted, y: 0 })
  expect(freePlace([group, other], wanted, 20)).toEqual({ ...wanted, y: 100 })
  expect(freePlace([group], boxOf(group), 20)).toMatchObject({ x: 720, y: -200 })
})
