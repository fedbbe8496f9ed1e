/** A script reads a text, adds a tag with PATCH, and PUTs its edited text. */
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../src-main/app/device/open-device.ts'
import { tagLengthMax, tagsMax } from '../../src-shared/notes/replicated/limits.ts'
import { DeskWindow } from './support/desk-window.ts'
import { applied, Household, textOf, until, wait } from './support/devices.ts'
import { run } from './support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const body = (tags: string, text = 'Text') => `---\ntags: [${tags}]\n---\n${text}`

function scriptOn(device: Device, id: string) {
  const read = () => run(device, 'GET /v1/notes/{id}', { id })
  return {
    read,
    tags: async () => (await read()).tags.toSorted(),
    patch: async (tags: readonly string[]) =>
      applied(await run(device, 'PATCH /v1/notes/{id}', { id, tags }, wait)),
    put: async (text: string, baseRev?: number) =>
      applied(await run(device, 'PUT /v1/notes/{id}', { id, body: text, baseRev }, wait)),
  }
}

/** As an import leaves it: the tags of the property are also the note's own. */
async function taggedNote() {
  const device = await house.start('Laptop')
  const note = { body: body('home, old'), tags: ['home', 'old'] }
  const { id, rev } = applied(await device.notes.create(note, wait))
  return { device, id, rev, script: scriptOn(device, id) }
}

test('a PUT keeps the tag that a PATCH added, and removes the others that its text lacks', async () => {
  const { device, id, script } = await taggedNote()
  await script.patch(['home', 'old', 'seen'])
  expect(await textOf(device, id)).toBe(body('home, old, seen'))
  await script.put(body('home', 'Edited'))
  expect(await script.read()).toMatchObject({
    body: body('home', 'Edited'),
    tags: ['home', 'seen'],
  })
  await script.patch(['home', 'seen', 'twice'])
  await script.put(body('home', 'Edited again'))
  expect(await script.tags()).toEqual(['home', 'seen', 'twice'])
})

test('with `baseRev` the tag also stays in the property', async () => {
  const { script, rev } = await taggedNote()
  await script.patch(['home', 'old', 'seen'])
  await script.put(body('old', 'Edited'), rev)
  expect(await script.read()).toMatchObject({
    body: body('old, seen', 'Edited'),
    tags: ['old', 'seen'],
  })
})

test('the tags of several PATCHes survive, as many and as long as a note can have', async () => {
  const { script } = await taggedNote()
  const many = Array.from({ length: tagsMax - 2 }, (_, at) => `t${at}`.padEnd(tagLengthMax, 'x'))
  await script.patch(['home', 'seen'])
  await script.patch(['home', 'seen', ...many])
  await script.put(body('home'))
  expect(await script.tags()).toEqual(['home', 'seen', ...many].toSorted())
})

test('a PATCH removes the tag again, and so does typing in the property', async () => {
  const { device, id, script } = await taggedNote()
  await script.patch(['home', 'seen', 'plan'])
  await script.patch(['home', 'plan'])
  await script.put(body('home, plan', 'Edited'))
  expect(await script.tags()).toEqual(['home', 'plan'])
  const window = await DeskWindow.open(device, id)
  window.goBehind('plan')
  window.type('ts')
  await until('the tags', async () => (await script.tags()).join() === 'home,plants')
  window.close()
})

test('a tag that the window added is removed by a PUT', async () => {
  const { device, id, script } = await taggedNote()
  await run(device, 'notes/edit', { id, tags: { add: ['trip'], remove: [] } }, wait)
  expect(await script.tags()).toContain('trip')
  await script.put(body('home, old'))
  expect(await script.tags()).toEqual(['home', 'old'])
})

test('the tag survives a PUT on another device', async () => {
  const { device, id, script } = await taggedNote()
  const desktop = await house.start('Desktop')
  await house.pair(device, desktop)
  await script.patch(['home', 'old', 'seen'])
  await until('the tag', async () => (await textOf(desktop, id)) === body('home, old, seen'))
  const other = scriptOn(desktop, id)
  await desktop.notes.read(id, { linearizable: true })
  await other.put(body('home, old', 'Edited'))
  expect(await other.tags()).toEqual(['home', 'old', 'seen'])
})
