/** 0.6.0 recorded one ancestor of a recovered group, and a device that returns may need an earlier one. */
import { readFileSync } from 'node:fs'
import { join as joinPath } from 'node:path'
import { expect, test } from 'vitest'
import { edit, get, join, settled } from '../features/upgrade/observe.ts'
import { readStory } from '../features/upgrade/stories/story.ts'
import { devicesPerTest } from './upgrade-devices.ts'

const { start } = devicesPerTest()

test('a device returns to one that has recovered twice under 0.6.0, and undoes nothing', async () => {
  const { devices: stored, bill } = readStory('two-recoveries-0.6.0')
  expect(JSON.parse(atob(stored.Desk.files['identity/parent.json'])).version).toBe(1)
  const [desk, laptop] = await Promise.all(
    ['Desk', 'Laptop'].map((name) => start(name, { stored: stored[name] })),
  )
  const parent = () =>
    JSON.parse(readFileSync(joinPath(desk.dataDir, 'identity/parent.json'), 'utf8'))
  await get(desk, '/v1/status') // it answers once the notes are open
  expect(parent()).toMatchObject({ version: 3, earlier: [{}] })
  await edit(laptop, bill, (text) => `${text} for May`, '?wait=0')
  await join(desk, laptop)
  await settled(desk, laptop)
  const { notes } = await get(desk, '/v1/notes')
  expect(notes).toMatchObject([{ id: bill, tags: [], pinned: false }])
  expect((await get(desk, `/v1/notes/${bill}`)).body).toBe('Bill for May')
})
