import { expect, test } from 'vitest'
import { carriedConflictsOf } from '../../../../src-main/features/history/carried-conflicts.ts'
import { withMerges } from '../../../../src-main/features/history/recorded-merges.ts'
import { reviewsOf } from '../../../../src-main/features/history/reviews.ts'
import { hasCarriedConflicts } from '../../../../src-main/logic/edits/carried-conflicts.ts'
import { noOffload } from '../../../../src-main/logic/scheduling/offload.ts'
import { historyOf } from '../../../../src-main/storage/history-files/note-history.ts'
import type { Device } from '../../../sim/carrying/device.ts'
import { blank, id, now, parcelsOf, Stage } from './stage.ts'

const plan = '# Trip\n\nWe meet at noon.\n\n- tent\n\nWe leave on Monday.\n'
const swap = (from: string, to: string) => (text: string) => text.replace(from, to)

/** The text of each marked conflict. */
async function marksOn(device: Device, noteId = id) {
  const document = device.open(noteId)
  const history = document.note && (await withMerges(historyOf(document.note, []), noOffload))
  const carried = await carriedConflictsOf(history, document, noOffload)
  if (carried.length > 0) expect(hasCarriedConflicts(document)).toBe(true)
  const reviews = history === null ? [] : reviewsOf(history, document)
  const places = reviews.flatMap((review) => (review.kind === 'text' ? (review.places ?? []) : []))
  return { carried: carried.map(({ now }) => now), committed: places.map(({ now }) => now) }
}

const both = (one: string, other: string) =>
  expect.stringMatching(new RegExp(`^[^#-]*(${one}[^#-]*${other}|${other}[^#-]*${one})[^#-]*$`))

async function apart() {
  const scene = await Stage.withNote(plan)
  await scene.stage.write(scene.a, swap('noon', 'ten'))
  await scene.stage.write(scene.b, swap('noon', 'three'))
  await scene.stage.meet(scene.a, scene.b)
  return scene
}

test('a conflict on a trip is marked on both devices, follows typing, and survives a restart', async () => {
  const { stage, a, b } = await apart()
  const marks = await marksOn(a)
  expect(marks).toEqual({ carried: [both('ten', 'three')], committed: [] })
  expect(await marksOn(b)).toEqual(marks)
  await stage.write(a, swap('# Trip', '# Our trip\n\nBy train.'))
  expect(await marksOn(a)).toEqual(marks)
  const restarted = await stage.restart(a)
  expect(await marksOn(restarted)).toEqual(marks)
  await stage.meet(restarted, b)
  expect([await marksOn(restarted), await marksOn(b)]).toEqual([marks, marks])
})

test('edits that merge cleanly are not marked', async () => {
  const { stage, a, b } = await Stage.withNote(plan)
  await stage.write(a, swap('noon', 'ten'))
  await stage.write(b, swap('Monday', 'Sunday'))
  await stage.meet(a, b)
  expect(parcelsOf(a)).toHaveLength(2)
  expect(hasCarriedConflicts(a.open(id))).toBe(false)
})

test('while the parcels are committed one by one, the conflict has exactly one mark', async () => {
  const { stage, a, b } = await apart()
  for (const item of ['stove', 'mats']) {
    await stage.write(a, swap('- tent', `- tent\n- ${item}`))
    await stage.meet(a, b)
  }
  let isCommittedEarly = false
  for (let round = 0; round < 50 && parcelsOf(a).length > 0; round++) {
    stage.commitFirstOf(a)
    a.learn(stage.log.length)
    await stage.pass(1)
    const { carried, committed } = await marksOn(a)
    expect([...carried, ...committed]).toEqual([both('ten', 'three')])
    isCommittedEarly ||= committed.length > 0 && parcelsOf(a).length > 0
  }
  expect(isCommittedEarly).toBe(true)
  await stage.lead(b)
  for (const device of [a, b]) {
    expect(await marksOn(device)).toEqual({ carried: [], committed: [both('ten', 'three')] })
    expect(hasCarriedConflicts(device.open(id))).toBe(false)
  }
})

test('a conflict with an edit that the other device got from the group is marked too', async () => {
  const { stage, a, b, home } = await Stage.withNote(plan)
  await stage.write(a, swap('noon', 'ten'))
  await stage.write(home, swap('noon', 'three'))
  await stage.lead(b)
  b.setHasLeader(false)
  await stage.meet(a, b)
  const marks = { carried: [both('ten', 'three')], committed: [] }
  expect([await marksOn(a), await marksOn(b)]).toEqual([marks, marks])
  await stage.lead(b)
  expect(await marksOn(b)).toEqual({ carried: [], committed: [both('ten', 'three')] })
})

test('three versions of one sentence have one mark', async () => {
  const { stage, a, b, home } = await apart()
  home.setHasLeader(false)
  await stage.write(home, swap('noon', 'five'))
  await stage.meet(a, b, home)
  const { carried } = await marksOn(a)
  expect(carried).toHaveLength(1)
  for (const word of ['ten', 'three', 'five']) expect(carried[0]).toContain(word)
})

test('a conflict in a note that was created on the trip is marked', async () => {
  const { stage, a, b } = await Stage.withNote(plan)
  const card = '2'.repeat(32)
  await a.writes.create({ ...blank, body: plan }, now, card)
  await stage.meet(a, b)
  await stage.write(a, swap('noon', 'ten'), card)
  await stage.write(b, swap('noon', 'three'), card)
  await stage.meet(a, b)
  expect(await marksOn(b, card)).toEqual({ carried: [both('ten', 'three')], committed: [] })
})
