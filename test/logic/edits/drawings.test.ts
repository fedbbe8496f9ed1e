/** Every way in which two edits of one drawing meet on a device. */
import { describe, expect, test } from 'vitest'
import { reinsertPassage } from '../../../src-main/features/history/deleted/reinsertion.ts'
import { revertChange } from '../../../src-main/features/history/revert-change.ts'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { rebaseEdit } from '../../../src-main/logic/edits/rebase.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import {
  adding,
  changing,
  drawingOf,
  elementIn,
  label,
  namesIn,
  pluginFile,
  removing,
  retyping,
  shape,
  stroke,
  textsIn,
} from '../../shared/drawings/scenes.ts'
import { Log } from '../replicated/commands.ts'
import { Desk } from './desk.ts'
import { started } from './document-scene.ts'

const start = [shape('box'), label('day', 'Monday')]

function write(desk: Desk, text: string): Desk {
  return desk.edit(diff(desk.text, text))
}

describe.each([
  ['compressed', pluginFile(start)],
  ['in lines', drawingOf(start)],
])('a drawing that is %s', (_, base) => {
  const theirs = adding(changing(base, 'box', { x: 110, version: 3 }), stroke('theirs'))
  const ours = adding(changing(base, 'box', { x: 105 }), stroke('ours'))
  const expectBoth = (text: string) => {
    expect(namesIn(text).sort()).toEqual(['box', 'day', 'ours', 'theirs'])
    expect(elementIn(text, 'box')?.x).toBe(110)
  }

  test.each(['live', 'sent', 'offline', 'after a restart'])('merges with an edit: %s', (when) => {
    const log = started(base)
    const desk = write(Desk.open(log, '2'), ours)
    if (when === 'sent') desk.send()
    write(Desk.open(log, '3'), theirs).settle()
    if (when === 'offline') desk.document = advance(desk.document, log.note, [], 9)
    if (when === 'after a restart') desk.restart()
    desk.settle()
    expectBoth(log.note.body)
    expect([desk.text, log.note.conflicts]).toEqual([log.note.body, []])
  })

  test.each(['own', 'live', 'apart'] as const)('merges with a script’s older text: %s', (kind) => {
    const changes = [diff(base, theirs)] as const
    const since = { base, changes, kind, revs: { base: 1, over: [2, 2] as const }, rewrites: [] }
    for (const edit of [ours, diff(base, ours)])
      expectBoth(splice(theirs, rebaseEdit(theirs, edit, since).changes))
  })

  test('is created on two devices', () => {
    const log = new Log()
    const desk = Desk.create(log, '2', base)
    desk.send()
    write(desk, ours)
    Desk.create(log, '3', theirs).settle()
    desk.settle()
    expectBoth(log.note.body)
  })

  test('loses only the stroke whose version is undone', () => {
    const first = adding(base, stroke('first'))
    const now = adding(retyping(first, 'day', 'Sunday'), stroke('second'))
    const text = splice(now, revertChange(base, [diff(base, first)], [diff(first, now)]).changes)
    expect([namesIn(text), textsIn(text)]).toEqual([['box', 'day', 'second'], ['Sunday']])
  })

  test('gets a deleted text back as an element', () => {
    const from = base.indexOf('Monday')
    const putBack = (now: string) =>
      splice(now, reinsertPassage(base, { from, to: from + 6 }, [diff(base, now)], []).changes)
    expect(textsIn(putBack(removing(base, 'day')))).toEqual(['Monday'])
    expect(textsIn(putBack(retyping(base, 'day', 'Sunday')))).toEqual(['Sunday', 'Monday'])
  })
})

test('live typing in the Markdown of a drawing is still mapped by characters', () => {
  const log = started(pluginFile(start, { markdown: 'Bring tea\n' }))
  const desk = Desk.open(log, '2').type('Bring tea', 'm')
  const other = Desk.open(log, '3').type('Bring tea', 's')
  write(other, adding(other.text, stroke('theirs'))).settle()
  desk.settle()
  expect(log.note.body).toContain('Bring teams\n')
})
