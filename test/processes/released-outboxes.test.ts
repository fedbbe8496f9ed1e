/** Edits that earlier releases have left waiting, after the update of every device. */
import { expect, test } from 'vitest'
import { edit, get, observe, versionsOf } from '../features/upgrade/observe.ts'
import {
  diary,
  expectVersions,
  longDiary,
  merged,
  pendingVersions,
} from '../features/upgrade/stories/diary.ts'
import { readStory } from '../features/upgrade/stories/story.ts'
import { agreed, atOnce, textOn } from '../support/meetings.ts'
import { devicesPerTest } from './upgrade-devices.ts'

const { devices, resume } = devicesPerTest()

test('parcels of 0.4.0 are committed once, and under their authors', async () => {
  const story = readStory('parcels-0.4.0')
  const { id, meeting, postcard } = story
  const [laptop] = await resume(story, 'Laptop')
  const onTrip = '# Trip\n\n- tent\n- gas stove\n- 3 mats\n\nWe leave on Monday.\n'
  expect(await textOn(laptop, id)).toBe(onTrip)
  const [desktop] = await resume(story, 'Desktop', 'Server')
  const notes = await agreed(devices)
  expect(notes).toEqual({
    [id]: onTrip.replace('Monday', 'Sunday'),
    [meeting]: expect.stringMatching(/ten.*three|three.*ten/s),
    [postcard]: 'Postcard',
  })
  expect(await get(desktop, `/v1/notes/${id}`)).toMatchObject({
    title: 'Camping',
    tags: ['summer'],
  })
  expect(await get(desktop, `/v1/notes/${postcard}`)).toMatchObject({ notebook: 'Trips' })
  expect((await get(desktop, `/v1/notes/${id}/receipts`)).receipts).toEqual([])
  expect((await get(desktop, `/v1/notes/${meeting}/receipts`)).receipts).toHaveLength(1)
  const versions = await versionsOf(desktop, id)
  const authors = versions.map(({ device }) => device)
  expect(authors.sort()).toEqual(['Desktop', 'Desktop', 'Laptop', 'Tablet', 'Tablet'])

  // The other holder has the same parcels.
  await resume(story, 'Tablet')
  expect(await agreed(devices)).toEqual(notes)
  expect(await versionsOf(desktop, id)).toEqual(versions)
})

test('an outbox of 0.6.0 opens whole, with its own edits and the parcels that it carries', async () => {
  const story = readStory('outbox-0.6.0')
  const { carried, own, trashed, postcard, fresh } = story
  const shown = story.devices.Laptop.notes
  const [laptop] = await resume(story, 'Laptop')
  expect(await observe(laptop)).toEqual(shown)
  const { versions } = await get(laptop, `/v1/notes/${carried}/history?pending=true`)
  expect(versions.map(({ deviceId }) => deviceId === laptop.deviceId)).toEqual([true, false, true])
  await edit(laptop, own, (text) => `${text}- map\n`, atOnce)

  const [desktop] = await resume(story, 'Desktop', 'Server')
  expect(await agreed(devices)).toEqual({
    [carried]:
      '# Trip\n\nWe leave on Monday.\n\nThe ferry was late, and we waited for hours.\nIt rained all day in the old town.\n',
    [own]: 'Packing\n- socks\n- tent\n- map\n',
    [postcard]: 'Postcard',
    [fresh]: 'Route\n- [ ] book the ferry\n',
  })
  const metadataOf = (notes) =>
    notes.map(({ id, title, tags, notebook, trashed }) => ({ id, title, tags, notebook, trashed }))
  expect(metadataOf(await observe(desktop))).toEqual(metadataOf(shown))
  expect(await textOn(desktop, trashed)).toBe('Old plan')
})

test('an outbox of 0.7.0 opens with all its waiting versions, and they reach the other device', async () => {
  const story = readStory('waiting-versions-0.7.0')
  const { shared, long, fresh, onLaptop, onDesktop } = story
  const [laptop] = await resume(story, 'Laptop')
  expect(await observe(laptop)).toEqual(story.devices.Laptop.notes)
  for (const each of onLaptop) expect(await pendingVersions(laptop, each.id)).toEqual(each)

  await resume(story, 'Desktop')
  expect(await agreed(devices)).toEqual({
    [shared]: merged,
    [long]: longDiary.at(-1),
    [fresh]: diary.at(-1),
  })
  for (const device of devices) await expectVersions(device, [...onLaptop, onDesktop])
})

test('versions that 0.7.0 carries outlast its update, and none is lost with their author', async () => {
  const story = readStory('carried-versions-0.7.0')
  const { id, written } = story
  const [tablet] = await resume(story, 'Tablet')
  expect(await textOn(tablet, id)).toBe(diary.at(-1))
  const [desktop] = await resume(story, 'Desktop', 'Server')
  expect(await agreed(devices)).toEqual({ [id]: merged })
  await expectVersions(desktop, [written])
})
