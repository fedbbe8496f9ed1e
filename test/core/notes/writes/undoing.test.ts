import { afterEach, expect, test } from 'vitest'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { DeskWindow } from '../../../app/support/desk-window.ts'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'
import { versionsOf } from '../../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('an import over a note is one undo step in the requesting window only', async () => {
  const device = await house.start('Laptop')
  const calls = handlers(device)
  const importList = async (text: string, window: string) => {
    const run = 'run'
    const bytes = Buffer.from(text).toString('base64')
    const parts = [{ source: 'Notes', path: 'list.md', from: 0, bytes, isLast: true }]
    value(await calls['imports/add']({ run, isFirst: true, parts }, window))
    value(await calls['imports/preview']({ run, language: 'en' }, window))
    return value(await calls['imports/start']({ run }, window))
  }
  expect(await importList('eggs\nmilk\n', 'somebody')).toMatchObject({ imported: 1 })
  const [note] = await device.notes.all()
  const id = note?.id ?? ''
  const requester = await DeskWindow.open(device, id)
  const other = await DeskWindow.open(device, id)
  await importList('bread\nmilk\n', requester.name)
  await until(
    'all see it',
    () => requester.text === 'bread\nmilk\n' && other.text === requester.text,
  )
  applied(await device.notes.putText(id, { body: 'bread\nmilk\ntea\n', baseRev: null }, wait))
  await until('and more', () => requester.text.endsWith('tea\n'))
  expect(other.undo()).toBe(false)
  expect(requester.undo()).toBe(true)
  expect(requester.text).toBe('eggs\nmilk\ntea\n')
  await until('the other sees that', () => other.text === requester.text)
  requester.redo()
  expect(requester.text).toBe('bread\nmilk\ntea\n')
  requester.close()
  other.close()
})

test('a choice in a review is one undo step in its window, and undoing it keeps later remote edits', async () => {
  const dirs = [await house.newDir(), await house.newDir()] as const
  let laptop = await house.start('Laptop', dirs[0])
  let desktop = await house.start('Desktop', dirs[1])
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const { id } = applied(await laptop.notes.create({ body: 'Total 120\nmilk\n' }, wait))
  await until('the note is on both', async () => (await textOf(desktop, id)) !== null)
  await house.stop(desktop)
  value(await laptop.notes.putText(id, { body: 'Total 135\nmilk\n', baseRev: null }, { ms: 0 }))
  await house.stop(laptop)
  desktop = await house.start('Desktop', dirs[1])
  value(await desktop.notes.putText(id, { body: 'Total 142\nmilk\n', baseRev: null }, { ms: 0 }))
  laptop = await house.start('Laptop', dirs[0])
  const [review] = await until('the merge waits for a review', async () => {
    const reviews = value(await versionsOf(laptop).reviews(id))
    return reviews.length > 0 ? reviews : null
  })
  const window = await DeskWindow.open(laptop, id)
  const both = window.text
  expect(both.split('\n').sort()).toEqual(['', 'Total 135', 'Total 142', 'milk'])
  const choice = { id, review: review?.id ?? '', as: 'mine' } as const
  value(await handlers(laptop)['notes/resolve'](choice, window.name))
  await until('the choice shows', () => /^Total (135|142)\nmilk\n$/.test(window.text))
  applied(await desktop.notes.putText(id, { body: `${window.text}tea\n`, baseRev: null }, wait))
  await until('more is written', () => window.text.endsWith('tea\n'))
  expect(window.undo()).toBe(true)
  expect(window.text).toBe(`${both}tea\n`)
  expect(window.undo()).toBe(false)
  await until('the other has it', async () => (await textOf(desktop, id)) === `${both}tea\n`)
  window.close()
})
