import { expect, test } from 'vitest'
import { difference, textOf } from '../../../src-renderer/session/difference.ts'
import {
  adding,
  changing,
  elementIn,
  namesIn,
  pluginFile,
  shape,
  stroke,
} from '../../shared/drawings/scenes.ts'
import { canvasText, card, nodeValues } from '../../support/canvases.ts'
import { Authority, openView, type View } from './session-scene.ts'

const base = pluginFile([shape('box')])

function write(view: View, text: string): void {
  view.dispatch(view.state.update({ changes: difference(view.state.doc, textOf(text)) }))
}

test.each(['\n', '\r\n'])('three panes that draw at once keep every stroke: %j', async (end) => {
  const authority = new Authority(base.replaceAll('\n', end))
  const views: View[] = []
  for (const author of ['a', 'b', 'c']) views.push(await openView(authority, author))
  for (const round of [1, 2]) {
    for (const [at, view] of views.entries()) {
      write(view, adding(view.text, stroke(`s${round}${at}`)))
      write(view, changing(view.text, 'box', { x: 100 * round + at, versionNonce: 9 - at }))
    }
    await authority.settle()
  }
  const text = authority.text.toString()
  expect(views.map((view) => view.text)).toEqual([text, text, text])
  expect(namesIn(text).sort()).toEqual(['box', 's10', 's11', 's12', 's20', 's21', 's22'])
  expect(elementIn(text, 'box')?.x).toBe(202)
})

test('strokes that were drawn while the device restarted merge with its text', async () => {
  const authority = new Authority(base)
  const view = await openView(authority)
  authority.isCut = true
  write(view, adding(base, stroke('ours')))
  await authority.settle()
  authority.text = textOf(pluginFile([shape('box'), stroke('theirs')]))
  authority.epoch = 'second'
  authority.isCut = false
  void view.session.resume()
  await authority.settle()
  expect(namesIn(view.text)).toEqual(['box', 'theirs', 'ours'])
  expect(authority.text.toString()).toBe(view.text)
})

test('two windows on one canvas merge by card, and the later push reports the conflict', async () => {
  const board = (text: string, x: number, ...more) => canvasText([card('a', { text, x }), ...more])
  const authority = new Authority(board('Dose 5 mg', 5))
  authority.dataKind = 'canvas'
  const first = await openView(authority, 'a')
  const second = await openView(authority, 'b')
  const ours = board('Dose 15 mg', 15, card('c', { y: 900 }))
  write(first, board('Dose 50 mg', 50, card('b', { y: 500 })))
  write(second, board('Dose 15 mg', 15))
  write(second, ours)
  await authority.settle()
  const text = authority.text.toString()
  expect([first.text, second.text]).toEqual([text, text])
  expect(nodeValues(text, 'text')).toEqual(['Dose 50 mg\nDose 15 mg', 'b', 'c'])
  expect(nodeValues(text, 'x')).toEqual([15, 0, 0])
  expect(authority.pushes.flatMap(({ conflict }) => conflict ?? [])).toEqual([
    { base: board('Dose 5 mg', 5), ours },
  ])
})
