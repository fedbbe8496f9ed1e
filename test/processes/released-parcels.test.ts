/** Carrying beside the previous release. */
import { expect, test } from 'vitest'
import { create, edit, get, send } from '../features/upgrade/observe.ts'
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
import { startGroup, until } from '../support/headless-device.ts'
import { atOnce, isCarried, reunited, shows, votersOf } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const plan = '# Trip\n\n- tent\n- 2 mats\n\nWe leave on Monday.\n'

test('a device of the previous release and a current one carry each other’s edits, and either commits them', async (context) => {
  const programs = { Tablet: await releaseOrSkip(context, previousRelease) }
  const group = await startGroup(['Desktop', 'Server', 'Laptop', 'Tablet'], separable, programs)
  const [desktop, server, laptop, tablet] = group.devices
  const home = [desktop, server]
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

  // Two devices draw apart. The release merges its own edit, and then one that it only carries.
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
