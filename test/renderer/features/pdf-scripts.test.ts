import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { locate, textOf, wholePage } from '../../../src-renderer/features/pdf/quotes/passages.ts'
import {
  scriptGapMax,
  scriptShift,
  scriptSize,
  withScripts,
} from '../../../src-renderer/features/pdf/quotes/scripts.ts'
import { cases } from '../../support/volume.ts'

/** All in heights of the running text. */
type Piece = string | readonly [text: string, up: number, size?: number, gap?: number]

/** The pieces side by side on one line, which is turned by `angle`. */
function drawn(pieces: readonly Piece[], angle = 0) {
  const cos = Math.cos(angle)
  const sin = Math.sin(angle)
  let end = 0
  return pieces.map((piece) => {
    const [str, up, size = 0.6, gap = 0] = typeof piece === 'string' ? [piece, 0, 1] : piece
    const x = end + 100 * gap
    const y = 100 * up
    const height = 100 * size
    const width = (height * str.length) / 2
    end = x + width
    const turn = [cos, sin, -sin, cos].map((each) => each * height)
    const transform = [...turn, x * cos - y * sin, x * sin + y * cos]
    return { str, hasEOL: false, transform, width, height }
  })
}

function quoted(pieces: readonly Piece[], angle = 0): string {
  const items = withScripts(drawn(pieces, angle))
  return textOf(items, wholePage(items))
}

test.each<[string, Piece[]]>([
  ['10⁶ cells', ['10', ['6', 0.33], ' cells']],
  ['1850¹²', ['1850', ['12', 0.33]]],
  ['H₂O', ['H', ['2', -0.1], 'O']],
  ['10⁻³ mol', ['10', ['−', 0.33], ['3', 0.33], ' mol']],
  ['SO₄²⁻', ['SO', ['4', -0.15], ['2−', 0.33, 0.6, -0.3]]],
  ['Na⁺', ['Na', ['+', 0.33]]],
  ['¹⁴C', [['14', 0.33], 'C']],
  ['later.³,⁴', ['later.', ['3,4', 0.33]]],
  ['x²ⁿ', ['x', ['2', 0.33], ['n', 0.33]]],
  ['m²', ['m', ['2', 0.33, 1]]],
  ['1st', ['1', ['st', 0.33]]],
  ['small 12', ['small ', ['12', 0]]],
  ['In 1850', ['I', ['n 1850', 0.4, 0.35]]],
  ['Total12', ['Total', ['12', 0.33, 0.6, 2]]],
  ['√2', [['√', 0.8, 1], '2']],
])('%s is quoted so, also on a turned page', (words, pieces) => {
  expect([quoted(pieces), quoted(pieces, Math.PI / 2)]).toEqual([words, words])
})

test.each<[string, number, (value: number) => Piece, number]>([
  ['smallest size', scriptSize.min, (size) => ['2', 0.3, size], -1],
  ['largest size', scriptSize.max, (size) => ['2', 0.2, size], 1],
  ['least rise', scriptShift.raised.min, (up) => ['2', up], -1],
  ['highest rise', scriptShift.raised.max, (up) => ['2', up], 1],
  ['least drop', scriptShift.lowered.min, (down) => ['2', -down], -1],
  ['deepest drop', scriptShift.lowered.max, (down) => ['2', -down], 1],
  ['least rise at full size', scriptShift.fullSize.min, (up) => ['2', up, 1], -1],
  ['highest rise at full size', scriptShift.fullSize.max, (up) => ['2', up, 1], 1],
  ['widest gap above', scriptGapMax.raised, (gap) => ['2', 0.3, 0.6, gap], 1],
  ['widest gap below', scriptGapMax.lowered, (gap) => ['2', -0.2, 0.6, gap], 1],
])('beyond the %s a digit stays plain', (_, limit, piece, outward) => {
  const isPlain = (by: number) => quoted(['x', piece(limit + by * outward)]) === 'x2'
  expect([isPlain(-0.01), isPlain(0.01)]).toEqual([false, true])
})

test('a quote is found on its page with raised digits, and with the plain ones of an older quote', () => {
  const items = withScripts(drawn(['About 10', ['6', 0.33], ' cells']))
  for (const words of ['10⁶ cells', '106 cells'])
    expect(locate(items, '9,0,9,9', words)).toEqual([0, 6, 2, 6])
})

test('every text keeps its length, letters and digits, and what stands on one baseline stays as it is', async () => {
  const piece = fc.tuple(
    fc.constantFrom('10', '6', '2n', 'cells', ' ', '', '+', '𝑥', '3,4'),
    fc.constantFrom(0, 0, 0.33, -0.2, 1.2),
    fc.constantFrom(1, 1, 0.6, 0),
  )
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 8 }), (pieces) => {
      const read = (all: readonly { str: string }[]) =>
        all.map(({ str }) => [str.length, str.normalize('NFKC')])
      expect(read(withScripts(drawn(pieces)))).toEqual(read(drawn(pieces)))
      const level = drawn(pieces.map(([text, , size]) => [text, 0, size]))
      expect(withScripts(level)).toEqual(level)
    }),
    cases(500),
  )
})
