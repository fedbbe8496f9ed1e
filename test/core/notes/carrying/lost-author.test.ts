/** Found by `npm run sim -- carrying`, in seed 805509873 of 0.4.0. */
import { expect, test } from 'vitest'
import { Stage } from './stage.ts'
import { reviewsOf } from './ways.ts'

test.each([0, 1])(
  'without bundles, a conflict is listed although its device is lost before a later edit arrives; %i more remote edits',
  async (more) => {
    const { stage, a, home } = await Stage.withNote('Take 5 mg\n\n## List\n\n- milk\n')
    await stage.write(a, (text) => text.replace('5', '15'))
    await stage.pass(1)
    await stage.write(a, (text) => `${text}- tea\n`)
    await stage.write(home, (text) => text.replace('5', '50'))
    await stage.pass(12)
    a.learn(stage.log.length)
    if (more > 0) {
      await stage.write(a, (text) => `${text}- jam\n`)
      await stage.write(home, (text) => text.replace('List', 'Shop'))
      await stage.pass(12)
    }
    stage.isMailHeld = true
    await stage.lead(a)
    stage.commitFirstOf(a)
    a.stop()
    expect(stage.note.body).toMatch(/^Take 50 mg\nTake 15 mg\n\n## \w+\n\n- milk\n$/)
    expect(reviewsOf(stage.note)).toEqual([{ first: 'Take 50 mg', second: 'Take 15 mg' }])
  },
)
