/** Invariant: sentences that two people type at once, each at their own cursor, end whole and once, wherever they pause briefly. */
import { expect, test } from 'vitest'
import { linePauseMs } from '../../../../src-main/core/notes/carrying/typing.ts'
import { mapPosition } from '../../../../src-main/logic/edits/text.ts'
import { stepsSince } from '../../../../src-main/logic/edits/window-steps.ts'
import { replacing } from '../../../../src-shared/notes/replicated/splice.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { seedRange } from '../../../support/volume.ts'
import { id, Stage } from './stage.ts'

const starts = ['# Trip\n\nWe buy red wine.|\n\nThe end.\n', '# Today\n\n|', '# List\n\n- tent|\n']
const sentences = [
  [
    ' Laptop adds a rather long sentence about lemurs and mangos.',
    ' Travel writes on newts and olives.',
  ],
  ['Daily from laptop ferret.', 'Notes of the travel gecko.'],
  ['\n- a stove with gas', '\n- two warm blankets'],
]

function typist(device, start: number, sentence: string) {
  let cursor = start
  let { version } = device.open(id)
  let typed = 0
  return {
    isDone: () => typed === sentence.length,
    key(): void {
      const document = device.documents.get(id)
      for (const { changes } of stepsSince(document, version)) {
        cursor = mapPosition(changes, cursor, -1)
      }
      const changes = replacing(document.text.length, cursor, cursor++, sentence[typed++])
      const steps = [{ author: 'editor', changes }]
      version = device.documents.push({ id, version: document.version, steps }, 'window').value
        .version
    },
  }
}

test.each(seedRange(24))('seed %i', async (seed) => {
  const dice = new Dice(seed)
  const start = starts[seed % 3]
  const typed = sentences[seed % 3]
  const { stage, a, b, home } = await Stage.withNote(start.replace('|', ''))
  if (dice.chance(50)) await stage.write(home, (text) => text.replace('# ', '# Our '))
  await stage.pass(8)
  stage.link(a, b)
  const typists = [a, b].map((device, at) => typist(device, start.indexOf('|'), typed[at]))
  const pauses = [0, 0]
  for (const each of typists) each.key()
  while (typists.some((each) => !each.isDone())) {
    for (const [at, each] of typists.entries()) {
      if (pauses[at]-- > 0 || each.isDone()) continue
      each.key()
      if (dice.chance(10)) pauses[at] = dice.below(linePauseMs / 100 - 10)
    }
    await stage.pass(1, 100)
  }
  await stage.meet(a, b)
  expect(a.textOf(id)).toBe(b.textOf(id))
  const shown = a.textOf(id)
  await stage.lead(dice.pick([a, b]))
  for (const text of [shown, stage.note.body]) {
    const rest = typed.reduce((left, sentence) => left.replace(sentence.trim(), ''), text)
    expect(rest.replace('Our ', '').replace(/\s/g, ''), text).toBe(start.replace(/[\s|]/g, ''))
  }
})

test('an edit of another line arrives at a short pause, and one of the same line at a long one', async () => {
  for (const [from, waits] of [
    ['end', false],
    ['wine', true],
  ] as const) {
    const { stage, a, b } = await Stage.withNote('We buy wine.\n\nSome words.\n\nThe end.\n')
    await stage.pass(8)
    stage.link(a, b)
    await stage.write(a, (text) => text.replace(from, `good ${from}`))
    await stage.write(b, (text) => text.replace('We', 'Today we'))
    await stage.pass(linePauseMs / 100 - 1, 100)
    expect(b.textOf(id).includes('good')).toBe(!waits)
    await stage.pass(10, 100)
    expect(b.textOf(id)).toContain(`good ${from}`)
  }
})

test('two half-typed sentences side by side are finished without a conflict', async () => {
  const { stage, a, b } = await Stage.withNote('Wine. We like lemu They like new\n')
  await stage.write(a, (text) => text.replace('lemu', 'lemurs and mangos.'))
  await stage.write(b, (text) => text.replace('new', 'newts and olives.'))
  await stage.meet(a, b)
  await stage.lead(a)
  const body = 'Wine. We like lemurs and mangos. They like newts and olives.\n'
  expect(stage.note).toMatchObject({ body, conflicts: [] })
})
