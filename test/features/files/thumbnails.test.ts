import { afterAll, expect, test } from 'vitest'
import {
  thumbnailBytesMax,
  thumbnailChoicesMax,
} from '../../../src-main/features/files/thumbnails.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'

const household = new Household()
afterAll(() => household.close())

const png = (size: number): Buffer => Buffer.alloc(size, '\x89PNG\r\n\x1a\n', 'latin1')

test('a thumbnail is the first attached picture that is within the limit, not in the trash, and no icon', async () => {
  const device = await household.start('Laptop')
  const put = async (name: string, bytes: Buffer) =>
    value(await device.files.put(name, [bytes], wait)).info.hash
  const create = async (body: string) => applied(await device.notes.create({ body }, wait)).id
  await put('words.png', Buffer.from('Only named like a picture'))
  await put('huge.png', png(thumbnailBytesMax + 1))
  const large = await put('large.png', png(thumbnailBytesMax))
  const small = await put('small.png', png(9))
  const web = '![](https://example.org/small.png)'
  const ids = [
    await create(`${web} ![](words.png) ![](huge.png) ![[large.png]] ![](small.png)`),
    await create(`${web} \`![](small.png)\``),
  ]
  const hashes = async () => (await device.files.thumbnails(ids)).map((each) => each?.hash)
  expect(await hashes()).toEqual([large, undefined])
  value(await device.files.mark('large.png', 'trashed'))
  applied(await device.notes.appendText(ids[1] as string, '\n\n![](small.png)', wait))
  expect(await hashes()).toEqual([small, small])

  const photo = await put('photo.png', png(10))
  const icons = '![[small.png|32]] ![[small.png#icon]] <img src="small.png" width="16">'
  const withIcons = [
    await create(icons),
    await create(`${icons} ![[photo.png|33]]`),
    await create(`${icons} ![[small.png]] ![[photo.png]]`),
  ]
  const type = 'image/png'
  expect(await device.files.thumbnails(withIcons)).toEqual([
    null,
    { hash: photo, type },
    { hash: small, type, others: [{ hash: photo, type }] },
  ])

  const names = Array.from({ length: thumbnailChoicesMax + 1 }, (_, at) => `${at}.png`)
  await Promise.all(names.map((name, at) => put(name, png(20 + at))))
  const [many] = await device.files.thumbnails([await create(`![[${names.join(']] ![[')}]]`)])
  expect(many?.others).toHaveLength(thumbnailChoicesMax - 1)
})
