/** Tags in the texts of notes that are created with tags, or written where a rename is not known yet. */

import { afterEach, expect, test } from 'vitest'
import { addText } from '../../../../src-main/core/attachments/text-files.ts'
import { applied, Household, textOf, value, wait } from '../../../app/support/devices.ts'
import { notesOn } from '../../../app/support/operations.ts'
import { canvasText, card } from '../../../support/canvases.ts'
import { addDataNote } from '../../../support/data-notes.ts'
import { unassignedPort } from '../../../support/tcp-proxy.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const saved = { ms: 0 }
const note = (tags: string, below = 'Text') => `---\ntags: [${tags}]\n---\n${below}`
const soon = (read: () => unknown) => expect.poll(read, { timeout: wait.ms })

test('the tags of a new note are added to its `tags` property, if it has one', async () => {
  const device = await house.start('Laptop')
  const cases = [
    [note('home'), note('home, urgent')],
    [note('Urgent, home'), note('Urgent, home')],
    ['---\ntags:\n  - home\nby: Ann\n---\n', '---\ntags:\n  - home\n  - urgent\nby: Ann\n---\n'],
    ['---\nby: Ann\n---\n', '---\nby: Ann\n---\n'],
    ['Text', 'Text'],
  ]
  for (const [body, stored] of cases) {
    const { id } = applied(await device.notes.create({ body, tags: ['urgent'] }, wait))
    expect(await textOf(device, id)).toBe(stored)
  }
})

test.each([
  ['the writer', 'house'],
  ['the renamer', 'house'],
  ['the writer', 'home/old'],
  ['the renamer', 'home/old'],
])('while %s is offline, a rename to %s reaches the texts written meanwhile', async (who, to) => {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()]
  const ports = [await unassignedPort(), await unassignedPort(), await unassignedPort()]
  const start = (at: number) =>
    house.start(`Device ${at}`, dirs[at], { listen: { host: '127.0.0.1', port: ports[at] } })
  let online = await start(0)
  let third = await start(1)
  let away = await start(2)
  for (const joiner of [third, away]) await house.pair(online, joiner)
  await house.settled([online, third, away])
  const create = async (device, body: string, tags: string[] = []) =>
    value(await device.notes.create({ title: 'Note', body, tags }, saved)).id
  const untagged = await create(online, note('a'))
  const tagged = await create(online, note('home'))
  await soon(() => textOf(away, tagged)).toBe(note('home'))
  await soon(() => textOf(away, untagged)).toBe(note('a'))

  const board = (...tags: string[]) =>
    canvasText(tags.map((tag, at) => card(`c${at}`, { text: `"Fix"\n#${tag}`, y: 100 * at })))
  const base = (tag: string) => `# For #home\nfilters: file.hasTag("${tag}")\n`
  const canvas = await addDataNote(online, 'Plan.canvas', board('home'))
  await soon(() => textOf(away, canvas)).toBe(board('home'))

  const ids = [untagged, tagged]
  const write = async (device) => {
    value(await device.notes.putText(untagged, { body: note('a, home'), baseRev: null }, saved))
    value(await device.notes.putText(tagged, { body: note('home', 'More'), baseRev: null }, saved))
    ids.push(await create(device, note('b'), ['home']))
    ids.push(await create(device, note('home/roof', 'Fix #home `#home`')))
    value(await device.notes.putText(canvas, { body: board('home', 'home'), baseRev: null }, saved))
    const added = await addText(await device.member(), {
      kind: 'base',
      name: 'Jobs',
      text: base('home'),
    })
    ids.push(canvas, value(added).note)
  }
  const rename = async (device) =>
    value(await notesOn(device).renameAll({ what: 'tag', from: 'home', to }, saved))
  const [apart, together] = who === 'the writer' ? [write, rename] : [rename, write]
  for (const device of [online, third]) await house.stop(device)
  await apart(away)
  await house.stop(away)
  online = await start(0)
  third = await start(1)
  await together(online)
  await soon(async () => (await online.status()).outbox.pending).toBe(0)
  away = await start(2)

  const texts = [note(`a, ${to}`), note(to, 'More'), note(`b, ${to}`)]
  texts.push(note(`${to}/roof`, `Fix #${to} \`#home\``), board(to, to), base(to))
  for (const device of [away, online]) {
    await soon(() => Promise.all(ids.map((id) => textOf(device, id)))).toEqual(texts)
    expect((await device.notes.all()).filter(({ reviews }) => reviews > 0)).toEqual([])
  }
  const onPurpose = await create(away, note('home'))
  await soon(() => textOf(online, onPurpose)).toBe(note('home'))
})
