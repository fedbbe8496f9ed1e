/** [G11] An edit that was made after seeing another one replaces it, and devices that hold the same edits show the same text. */
import { expect, test } from 'vitest'
import { resolve } from '../../../../src-main/logic/edits/resolving.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { id, parcelsOf, Stage } from './stage.ts'
import { reviewsOf } from './ways.ts'

const list = '- [ ] tea\n'
const milk = '- [ ] milk\n'
const addMilk = (text: string) => text + milk
const swap = (from: string, to: string) => (text: string) => text.replace(from, to)
const deleteMilk = swap(milk, '')

test.each(['a', 'b'])('%s deletes an item that both had added', async (who) => {
  const { stage, ...devices } = await Stage.withNote(list)
  const { a, b } = devices
  await stage.write(a, addMilk)
  await stage.write(b, addMilk)
  await stage.meet(a, b)
  await stage.write(await stage.restart(devices[who]), deleteMilk)
  const both = ['1', '2'].map((each) => stage.devices.get(each))
  await stage.meet(...both)
  expect(both.map((each) => each.textOf(id))).toEqual([list, list])
  await stage.lead(both[0])
  expect(stage.note).toMatchObject({ body: list, conflicts: [] })
})

test('a third device deletes an item that two others had added', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  home.setHasLeader(false)
  await stage.write(a, addMilk)
  await stage.write(b, addMilk)
  await stage.meet(a, b, home)
  await stage.write(home, deleteMilk)
  await stage.meet(home, b)
  await stage.lead(b)
  expect(stage.note).toMatchObject({ body: list, conflicts: [] })
})

test('an item that was added here and at home is deleted after the group’s addition arrived', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(a, addMilk)
  await stage.meet(a, b)
  await stage.write(home, addMilk)
  await stage.pass(2)
  a.learn(stage.log.length)
  await stage.write(a, deleteMilk)
  await stage.meet(a, b)
  expect(b.textOf(id)).toBe(list)
  await stage.lead(b)
  expect(stage.note).toMatchObject({ body: list, conflicts: [] })
})

test.each(['a', 'b'])('%s takes back an item, and one that it has not seen stays', async (who) => {
  const { stage, home, ...devices } = await Stage.withNote(list)
  const { a, b } = devices
  await stage.write(home, addMilk)
  await stage.write(a, addMilk)
  await stage.meet(a, b)
  await stage.write(devices[who], deleteMilk)
  await stage.meet(a, b)
  await stage.lead(b)
  expect(stage.note).toMatchObject({ body: list + milk, conflicts: [] })
})

test('a deletion is not joined to an equal addition when the parcels between them are committed', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  home.setHasLeader(false)
  for (const device of [a, b, home]) await stage.write(device, addMilk)
  await stage.meet(a, b)
  await stage.write(a, (text) => `${text}- [ ] jam\n`)
  await stage.meet(a, b)
  await stage.write(b, swap('- [ ] jam\n', ''))
  await stage.meet(a, b)
  await stage.meet(a, home)
  await stage.write(home, deleteMilk)
  await stage.meet(a, home)
  await stage.lead(b)
  await stage.lead(home)
  expect(stage.note).toMatchObject({ body: list, conflicts: [] })
})

test('a task that both ticked is unticked by a device that has seen both ticks', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  for (const device of [a, b]) await stage.write(device, swap('[ ]', '[x]'))
  await stage.meet(a, b)
  await stage.write(b, swap('[x]', '[ ]'))
  await stage.meet(a, b)
  await stage.lead(a)
  expect([a.textOf(id), b.textOf(id), stage.note.body]).toEqual([list, list, list])
})

test('holders agree when the leader is lost in the middle of a run', async () => {
  const { stage, a, b, home } = await Stage.withNote('Take 5 mg\n')
  await stage.write(home, swap('5', '50'))
  for (const change of [swap('5', '15'), swap('15', '5')]) {
    await stage.write(a, change)
    await stage.meet(a, b)
  }
  stage.isMailHeld = true
  await stage.lead(a)
  a.setHasLeader(false)
  stage.mail = []
  stage.commitFirstOf(a)
  a.learn(stage.log.length)
  stage.isMailHeld = false
  await stage.meet(a, b)
  expect(parcelsOf(a)).toHaveLength(1)
  const shown = b.textOf(id)
  expect([a.textOf(id), shown]).toEqual(['Take 50 mg\nTake 5 mg\n', 'Take 50 mg\nTake 5 mg\n'])
  await stage.lead(a)
  expect(stage.note.body).toBe(shown)
})

test('holders agree on a review choice whose conflict another device has ended', async () => {
  const { stage, a, b, home } = await Stage.withNote('Take 5 mg\n')
  await stage.write(home, swap('5', '50'))
  await stage.write(a, swap('5', '15'))
  await stage.pass(12)
  await stage.lead(a, b)
  a.setHasLeader(false)
  b.setHasLeader(false)
  const both = stage.note.body
  const choose = (device, as, changes) => {
    const open = device.documents.find(id)
    const choice = { receipt: stage.note.conflicts[0].index, as, changes }
    return device.documents.edit(
      open,
      resolve(open.document, choice, '2026-12-02T00:00:00.000Z').value,
    )
  }
  await choose(a, 'mine', diff(both, 'Take 15 mg\n'))
  await choose(home, 'both', null)
  await stage.pass(2)
  a.learn(stage.log.length)
  await stage.meet(a, b)
  expect([a.textOf(id), b.textOf(id)]).toEqual([both, both])
})

test('the ranges of conflicts follow later edits, and are found again after a restart', async () => {
  const { stage, a, b } = await Stage.withNote('Take 5 mg\n')
  await stage.write(a, swap('5', '15'))
  await stage.write(b, swap('5', '50'))
  await stage.meet(a, b)
  await stage.write(a, (text) => `# Pills\n\n${text}`)
  await stage.meet(a, b)
  for (const device of [a, b, await stage.restart(b)]) {
    const { text, replay } = device.documents.get(id)
    const ranges = replay.conflicts.map(({ from, to }) => text.slice(from, to))
    expect(ranges).toEqual([expect.stringMatching(/Take 15 mg\nTake 50 mg$/)])
  }
})

test.each([1, 2])(
  'a conflict from before sealing is kept beside a later one; %i parcels',
  async (count) => {
    const { stage, a, b, home } = await Stage.withNote('Take 5 mg\n\n## Trip\n\nWe leave at 6\n')
    await stage.write(a, (text) => text.replace('5', '15').replace('6', '7'))
    await stage.write(home, swap('5', '50'))
    await stage.pass(12)
    a.learn(stage.log.length)
    await stage.meet(a, b)
    if (count > 1) await stage.write(a, (text) => `${text}\nThe end\n`)
    await stage.meet(a, b)
    await stage.write(home, swap('6', '8'))
    await stage.pass(2)
    await stage.lead(b)
    expect(reviewsOf(stage.note)).toEqual([
      { first: 'Take 50 mg', second: 'Take 15 mg' },
      { first: 'We leave at 8', second: 'We leave at 7' },
    ])
  },
)
