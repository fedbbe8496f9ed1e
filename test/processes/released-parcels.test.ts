/** Carrying beside the first release that carries, and after an update from it. */

import { expect, test } from 'vitest'
import { create, edit, get, send, versionsOf } from '../features/upgrade/observe.ts'
import {
  adding,
  drawingOf,
  label,
  namesIn,
  shape,
  stroke,
  textsIn,
} from '../shared/drawings/scenes.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { atOnce, isCarried, reunited, shows, textOn, votersOf } from '../support/meetings.ts'
import { releaseOrSkip } from '../support/releases.ts'

const plan = '# Trip\n\n- tent\n- 2 mats\n\nWe leave on Monday.\n'

function replace(device: HeadlessDevice, id: string, from: string, to: string): Promise<void> {
  return edit(device, id, (text) => text.replace(from, to), atOnce)
}

/** Four devices, of which the two at home are a majority. `released` names those that run the release. */
async function travelers(context: Parameters<typeof releaseOrSkip>[0], released: string[]) {
  const program = await releaseOrSkip(context, '7250330')
  const programs = Object.fromEntries(released.map((name) => [name, program]))
  const group = await startGroup(['Desktop', 'Server', 'Laptop', 'Tablet'], separable, programs)
  const [desktop, server, laptop, tablet] = group.devices
  return { group, desktop, home: [desktop, server], laptop, tablet }
}

test.concurrent('parcels that 7250330 stored are committed after the update, once and under their authors', async (context) => {
  const { group, desktop, home, laptop, tablet } = await travelers(context, ['Laptop', 'Tablet'])
  context.onTestFinished(group.close)
  expect(await votersOf(group)).toEqual([...home, laptop])
  const id = await create(desktop, { body: plan })
  const meeting = await create(desktop, { body: 'We meet at noon.\n' })
  await reunited(group)

  await onlyWithin(group, home)
  await replace(desktop, id, 'Monday', 'Sunday')
  await replace(laptop, id, '- tent', '- tent\n- stove')
  await replace(tablet, id, '2 mats', '3 mats')
  await replace(laptop, meeting, 'noon', 'ten')
  await replace(tablet, meeting, 'noon', 'three')
  await onlyWithin(group, home, [laptop, tablet])
  await Promise.all([shows(tablet, id, 'stove'), shows(laptop, id, '3 mats')])
  await replace(tablet, id, 'stove', 'gas stove')
  await send(tablet, 'PATCH', `/v1/notes/${id}${atOnce}`, { title: 'Camping', tags: ['summer'] })
  const postcard = await create(tablet, { body: 'Postcard', notebook: 'Trips' }, atOnce)
  for (const note of [id, meeting, postcard]) await isCarried(tablet, note, laptop)
  await isCarried(laptop, meeting, tablet)
  await Promise.all([laptop.end('SIGKILL'), tablet.end('SIGKILL')])

  await laptop.use(undefined).start()
  const onTrip = '# Trip\n\n- tent\n- gas stove\n- 3 mats\n\nWe leave on Monday.\n'
  expect(await textOn(laptop, id)).toBe(onTrip)
  const notes = await reunited(group, [...home, laptop])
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

  // The other holder has the same parcels, and still runs the release.
  await tablet.start()
  expect(await reunited(group)).toEqual(notes)
  expect(await versionsOf(desktop, id)).toEqual(versions)
})

test.concurrent('a device of 7250330 and a current one carry each other’s edits, and either commits them', async (context) => {
  const { group, desktop, home, laptop, tablet } = await travelers(context, ['Tablet'])
  context.onTestFinished(group.close)
  expect(await votersOf(group)).toEqual([...home, laptop])
  const id = await create(desktop, { body: plan })
  let expected = plan
  for (const [carrier, author] of [
    [tablet, laptop],
    [laptop, tablet],
  ]) {
    await reunited(group)
    await onlyWithin(group, home, [laptop, tablet])
    for (const [writer, reader] of [
      [carrier, author],
      [author, carrier],
    ]) {
      const line = `${writer.name} writes while ${carrier.name} carries.\n`
      await edit(writer, id, (text) => text + line, atOnce)
      expected += line
      await shows(reader, id, expected)
    }
    const card = await create(author, { body: `Card from ${author.name}` }, atOnce)
    for (const note of [id, card]) await isCarried(author, note, carrier)
    await send(author, 'DELETE', `/v1/notes/${card}${atOnce}`)
    await until('the card to be in Trash', async () => {
      return (await get(carrier, `/v1/notes/${card}`)).trashed
    })
    expect(await reunited(group, [...home, carrier])).toEqual({ [id]: expected })
    const trashed = await get(desktop, `/v1/notes/${card}`)
    expect(trashed).toMatchObject({ body: `Card from ${author.name}`, trashed: true })
    expect(trashed).not.toHaveProperty('editedInTrash')
  }
  expect(await reunited(group)).toEqual({ [id]: expected })
  expect((await get(desktop, `/v1/notes/${id}/receipts`)).receipts).toEqual([])

  // Two devices draw apart. The release merges its own edit as text, and then one that it only carries.
  const sketch = await create(desktop, { body: drawingOf([shape('house'), label('name', 'Home')]) })
  const drawn = ['house', 'name']
  for (const author of [tablet, laptop]) {
    await reunited(group)
    await onlyWithin(group, home, [laptop, tablet])
    for (const device of [desktop, author]) {
      const [line, word] = ['line', 'word'].map((name) => `${name}${drawn.length}`)
      const added = [stroke(line), label(word, `From ${device.name}`)]
      await edit(device, sketch, (text) => adding(text, ...added), atOnce)
      drawn.push(line, word)
    }
    if (author === laptop) await isCarried(laptop, sketch, tablet)
    const notes = await reunited(group, [...home, tablet])
    expect(namesIn(notes[sketch]).sort()).toEqual(drawn.toSorted())
  }
  const texts = textsIn((await reunited(group))[sketch])
  expect(texts.sort()).toEqual([
    'From Desktop',
    'From Desktop',
    'From Laptop',
    'From Tablet',
    'Home',
  ])
})
