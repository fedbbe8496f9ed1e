/** An offline edit may be merged several times before it is applied. Its conflict must still be listed then. */
import { expect, test } from 'vitest'
import { Stage } from '../carrying/stage.ts'

const list = '# Trip\n\n- tent\n\nWe leave on Monday.\n'
const swap = (from: string, to: string) => (text: string) => text.replace(from, to)

test('a conflict keeps its record when its first command is applied alone', async () => {
  const { stage, a, home } = await Stage.withNote(list)
  await stage.write(home, swap('Monday', 'Friday'))
  await stage.write(a, swap('Monday', 'Sunday'))
  await stage.write(a, swap('tent', 'big tent'))
  await stage.pass(12)
  stage.isMailHeld = true
  await stage.lead(a)
  stage.log.append(stage.mail[0])
  stage.mail = []
  home.learn(stage.log.length)
  await stage.write(home, swap('# Trip', '# Our trip'))
  await stage.pass(1)
  stage.isMailHeld = false
  await stage.lead(a)
  expect(stage.note.body).toMatch(/Our trip.*big tent.*Friday.*Sunday/s)
  expect(stage.note.conflicts).toHaveLength(1)
})

test('a conflict keeps its record through typing and later merges', async () => {
  const { stage, a, home } = await Stage.withNote(list)
  await stage.write(a, swap('Monday', 'Sunday'))
  for (const [from, to] of [
    ['Monday', 'Friday'],
    ['# Trip', '# Our trip'],
    ['Our', 'My'],
  ]) {
    await stage.write(home, swap(from, to))
    await stage.pass(2)
    a.learn(stage.log.length)
    if (to === 'Friday') await stage.write(a, swap('tent', 'big tent'))
  }
  await stage.lead(a)
  expect(stage.note.body).toMatch(/My trip.*big tent.*Friday.*Sunday/s)
  expect(stage.note.conflicts).toHaveLength(1)
})
