/** A note keeps a limited number of conflict records. */
import { expect, test } from 'vitest'
import { liveMs } from '../../../../src-main/core/notes/documents/group-contact.ts'
import { conflictRecordsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { applied, errorOf, until, value, wait } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { atRest } from '../past/support.ts'
import { Pair, shownText } from './pair.ts'

test('[H33] a merge that displaces a record keeps the note under Conflicts until that is reviewed', async () => {
  const rooms = Array.from({ length: conflictRecordsMax + 2 }, (_, at) => `Room${at} costs 100`)
  const { pair, ids } = await Pair.withNotes(rooms.join('\n\nAsk Ann\n\n'))
  const [id] = ids
  const { laptop, desktop } = pair
  const receiptsOn = async (device) =>
    value(await run(device, 'GET /v1/notes/{id}/receipts', { id })).receipts
  const countOn = async (device) =>
    (await device.notes.all()).find((each) => each.id === id).reviews
  const resolve = (review: string, as: string) =>
    run(laptop, 'POST /v1/notes/{id}/receipts/{review}', { id, review, resolve: as }, wait)
  const clash = async (room: string) => {
    const base = await shownText(laptop, id)
    const priced = (price: string) => base.replace(room, room.replace('100', price))
    const { rev } = applied(
      await laptop.notes.putText(id, { body: priced('200'), baseRev: null }, wait),
    )
    await atRest(laptop, desktop)
    pair.clock.skip(liveMs + 1)
    applied(await desktop.notes.putText(id, { body: priced('300'), baseRev: rev - 1 }, wait))
    await atRest(laptop, desktop)
  }
  for (const room of rooms.slice(0, conflictRecordsMax)) await clash(room)
  const full = await receiptsOn(laptop)
  expect(full.map(({ isDisplaced }) => isDisplaced)).toEqual(
    Array(conflictRecordsMax).fill(undefined),
  )

  await clash(rooms[conflictRecordsMax])
  await until('the note has the field', async () => (await countOn(laptop)) > conflictRecordsMax)
  const [displaced, ...rest] = await receiptsOn(laptop)
  expect(displaced).toMatchObject({ isDisplaced: true, rev: full[0].rev, places: null })
  for (const review of rest) applied(await resolve(review.id, 'mine'))
  await atRest(laptop, desktop)
  expect(await countOn(desktop)).toBe(1)
  expect(errorOf(await resolve(displaced.id, 'mine'))).toMatchObject({ kind: 'not-now' })
  applied(await resolve(displaced.id, 'done'))
  await atRest(laptop, desktop)
  expect([await countOn(desktop), await receiptsOn(desktop)]).toEqual([0, []])

  await clash(rooms.at(-1))
  expect(await countOn(laptop)).toBe(1)
})
