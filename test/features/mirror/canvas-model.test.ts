/** `RUNS=500 SEED=7 npx vitest run test/features/mirror/canvas-model.test.ts` tries other seeds. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const step = fc.record({
  side: fc.constantFrom('quire', 'stale', 'reloaded'),
  edit: fc.constantFrom('add', 'dose', 'move', 'delete'),
  pick: fc.nat(5),
  mishap: fc.constantFrom('none', 'none', 'crash', 'cut', 'rename'),
})

const dose = (mg: number) => `Dose ${mg} mg\n- [ ] ask\n- [ ] ask`
const cardsIn = (text: string) => readCanvas(text).nodes
const textsIn = (text: string) => new Map(cardsIn(text).map((each) => [each.id, each.text]))

/** Each side edits its own cards, so there is one right result. Doses and places repeat, so changes are also taken back. */
function edited(text: string, owner: string, { edit, pick }, at: number): string {
  const cards = cardsIn(text)
  const own = cards.filter(({ id }) => id.startsWith(owner))
  const chosen = own[pick % own.length]
  if (edit === 'add' || chosen === undefined)
    return canvasText([...cards, card(`${owner}${at}`, { text: dose(pick), x: 300 * at })])
  const change = edit === 'dose' ? { text: dose(pick) } : { y: 100 * pick }
  const after = edit === 'delete' ? [] : [{ ...chosen, ...change }]
  return canvasText(cards.flatMap((each) => (each === chosen ? after : each)))
}

async function run(steps): Promise<void> {
  const device = await MirroredDesk.open()
  const { files } = device
  let path = 'Plan.canvas'
  let buffer = canvasText(['q', 'o', 'title'].map((id) => card(id, { text: dose(5), x: -300 })))
  files.save(`${root}/${path}`, buffer)
  await device.choose(root)
  await device.settle()
  const [id] = device.ids()
  const conflicts = () => device.desk.machine.state.notes.get(id).conflicts.length
  for (const [at, { side, mishap, ...change }] of steps.entries()) {
    const before = device.note(id).text
    const expected = textsIn(before)
    const listed = conflicts()
    if (side === 'quire') await device.put(id, edited(before, 'q', change, at))
    else {
      const loaded = side === 'stale' ? buffer : before
      buffer = edited(loaded, 'o', change, at)
      for (const key of expected.keys()) if (key.startsWith('o')) expected.delete(key)
      for (const [key, text] of textsIn(buffer)) {
        if (textsIn(loaded).get(key) !== text) expected.set(key, text)
      }
      if (mishap === 'cut') {
        files.save(`${root}/${path}`, buffer.slice(0, -9))
        await device.pass(3_000)
        expect(device.note(id).text).toBe(before)
      }
      files.save(`${root}/${path}`, buffer)
    }
    if (mishap === 'rename') {
      files.rename(`${root}/${path}`, `${root}/Plan ${at}.canvas`)
      path = `Plan ${at}.canvas`
    }
    if (mishap === 'crash') {
      await device.pass(400 * change.pick)
      device.crash()
    }
    await device.settle()
    const { text } = device.note(id)
    expect([device.ids(), files.paths(root), files.text(`${root}/${path}`)]).toEqual([
      [id],
      [path],
      text,
    ])
    if (side === 'quire') expect(text).toBe(edited(before, 'q', change, at))
    else if (conflicts() === listed)
      expect(Object.fromEntries(textsIn(text))).toMatchObject(Object.fromEntries(expected))
    else if (change.edit === 'add')
      expect([...textsIn(text).keys()]).toEqual(expect.arrayContaining([...expected.keys()]))
  }
}

test(
  '[I7] [I13] a canvas stays one readable note, and a save loses no card or word without a conflict',
  { timeout: 3_600_000 },
  () => fc.assert(fc.property(fc.array(step, { minLength: 3, maxLength: 10 }), run), cases(25)),
)
