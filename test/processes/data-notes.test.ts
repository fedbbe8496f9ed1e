/** Canvases and bases that 0.5.0 has stored as attachments. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { get } from '../features/upgrade/observe.ts'
import {
  board,
  books,
  foreignCanvas,
  readFile as read,
  replaceFile as replace,
  runScript,
  writeVault,
} from '../features/upgrade/stories/canvas-texts.ts'
import { readStory, unpackMirrored } from '../features/upgrade/stories/story.ts'
import { nodeValues } from '../support/canvases.ts'
import type { HeadlessDevice } from '../support/headless-device.ts'
import { devicesPerTest } from './upgrade-devices.ts'

const { pathOf, start, resume } = devicesPerTest()
const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 100 })
const cardsOn = async (device: HeadlessDevice, path = 'Plan.canvas') =>
  nodeValues(await read(device, path))
    ?.toSorted()
    .join('')

async function dataNotesOn(device: HeadlessDevice) {
  const { notes } = await get(device, '/v1/notes?dataNotes=true')
  return notes.map(({ title, dataKind }) => `${title}.${dataKind}`).sort()
}

test('what a device has changed offline is merged after the update of its group', async () => {
  const story = readStory('attached-canvases-0.5.0')
  // Its folder opens whole, also before it meets the group.
  const [old] = await resume(story, 'Old')
  expect([
    await cardsOn(old),
    await cardsOn(old, 'Train.canvas'),
    await read(old, 'Books.base'),
  ]).toEqual(['bcd', 'y', books(50, 'read')])
  await old.end('SIGKILL')

  const [one, two] = await resume(story, 'One', 'Two')
  await soon(() => cardsOn(one)).toBe('ab')
  expect([
    await replace(one, 'Plan.canvas', board('abe')),
    await replace(one, 'Books.base', books(5, 'lent')),
  ]).toEqual([201, 201])
  await old.start()
  for (const device of [one, two, old]) {
    await soon(() => cardsOn(device)).toBe('bcde')
    await soon(() => cardsOn(device, 'Train.canvas')).toBe('y')
    await soon(() => read(device, 'Books.base')).toBe(books(50, 'lent'))
    await soon(() => dataNotesOn(device)).toEqual(['Books.base', 'Plan.canvas', 'Train.canvas'])
  }
  expect(await replace(old, 'Plan.canvas', board('cde'))).toBe(201)
  await soon(() => cardsOn(two)).toBe('cde')
})

/** A replaced content's number and place in a list depend on whether the stored one was replaced on the same day. */
function onAnyDay(line: string): string {
  const [, start, body] = /^(GET files: 200 )(.*)$/s.exec(line) ?? []
  if (body === undefined) return line
  const { files } = JSON.parse(body.replace(/(?<=\(replaced \))-\d+/g, ''))
  return `${start}${files.map((file) => JSON.stringify(file)).sort()}`
}

test('a script gets the answers of 0.5.0 after the conversion of its folder', async () => {
  const story = readStory('scripted-canvases-0.5.0')
  const [device] = await resume(story, 'Laptop')
  await soon(() => dataNotesOn(device)).toEqual(['Books.base', 'Plan.canvas'])
  expect((await runScript(device)).map(onAnyDay)).toEqual(story.answers.map(onAnyDay))
})

test('a mirror keeps its files, and what changed there during the update is merged', async () => {
  const { dataDir, dir } = unpackMirrored(readStory('mirrored-attachments-0.5.0'), pathOf('root'))
  const mirrored = (path: string) => readFileSync(join(dir, path), 'utf8')
  const paths = () =>
    readdirSync(dir, { recursive: true, encoding: 'utf8' })
      .filter((path) => /^[^.].*\./.test(path))
      .sort()
  writeVault(dir, { 'Plan.canvas': board('bc'), 'Books.base': books(50, 'read') })
  const device = await start('Laptop', { dir: dataDir })
  await soon(() => dataNotesOn(device)).toEqual(['Books.base', 'Plan.canvas', 'Route.canvas'])
  await soon(() => cardsOn(device)).toBe('bc')
  await soon(() => read(device, 'Books.base')).toBe(books(50, 'read'))
  await replace(device, 'Plan.canvas', board('bcd'))
  await soon(() => nodeValues(mirrored('Plan.canvas'))).toEqual(['b', 'c', 'd'])
  expect(paths()).toEqual(['Books.base', 'Plan.canvas', 'Trip/Route.canvas'])
  expect(mirrored('Trip/Route.canvas')).toBe(foreignCanvas)
})
