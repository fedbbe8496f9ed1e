/** [MV10] No picture tells the other collection where it was taken, unless the user has chosen that. */
import { buffer } from 'node:stream/consumers'
import LZString from 'lz-string'
import { afterEach, beforeEach, expect, test } from 'vitest'
import {
  cleanedBytesMax,
  cleaningOf,
  fileToSend,
} from '../../../src-main/features/moving/pictures.ts'
import { orientationOf } from '../../../src-shared/files/exif.ts'
import { withoutMetadata } from '../../../src-shared/files/picture-metadata.ts'
import { errorOf, value, wait } from '../../app/support/devices.ts'
import { pngChunk, samplePicture, withOrientation } from '../../support/sample-pictures.ts'
import { type Collection, Collections } from './collections.ts'

let all: Collections
let home: Collection
let work: Collection

beforeEach(async () => {
  all = new Collections()
  home = await all.open()
  work = await all.open()
})
afterEach(() => all.close())

const place = 'Elm Street 7'
const bytesOf = (text: string) => Buffer.from(text, 'latin1')
const exif = `II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0${place}`
const meadow = Buffer.from(withoutMetadata(samplePicture('meadow.jpg'), ''))
const photo = Buffer.concat([
  meadow.subarray(0, 2),
  bytesOf(`\xff\xe1\0${String.fromCharCode(exif.length + 8)}Exif\0\0${exif}`),
  meadow.subarray(2),
])
const cleaned = withOrientation(meadow, 6, 'MM')
const addressOf = (bytes: Buffer) => `data:image/jpeg;base64,${bytes.toBase64()}`

async function attach(path: string, bytes: Buffer): Promise<void> {
  value(await home.device.files.put(path, [bytes], wait))
}

async function stored({ device }: Collection, path: string): Promise<Buffer> {
  const { info, stream } = value(await device.files.open(path))
  return buffer(stream(0, info.size))
}

test.each([false, true])(
  'a photo arrives without its location, and its original stays (copy: %s)',
  async (isCopy) => {
    await attach('garden.jpg', photo)
    const id = await home.add('Garden ![](garden.jpg)')
    const { digest, ...preview } = await home.preview([id], { isCopy })
    const { result } = await home.send(work.target, [id], isCopy, { previewed: digest })
    expect(value(result)).toEqual({ changed: [] })
    expect(work.holds(place)).toBe(false)
    expect(await stored(work, 'garden.jpg')).toEqual(cleaned)
    expect(preview).toMatchObject({ cleanable: 1, uncleanable: [] })
    if (!isCopy) value(await home.device.notes.mark('purge', id, wait))
    expect(await stored(home, 'garden.jpg')).toEqual(photo)
  },
)

test('a photo arrives unchanged if the user chooses that', async () => {
  await attach('garden.jpg', photo)
  const id = await home.add('![](garden.jpg)')
  value((await home.send(work.target, [id], false, { keepsMetadata: true })).result)
  expect(await stored(work, 'garden.jpg')).toEqual(photo)
})

test('a turned PNG stays turned, and an SVG loses only the metadata of its photos', async () => {
  const receipt = samplePicture('receipt.png')
  const chunk = pngChunk('eXIf', bytesOf(exif))
  await attach('a.png', Buffer.concat([receipt.subarray(0, 33), chunk, receipt.subarray(33)]))
  const svg = (held: Buffer) =>
    bytesOf(`<svg content="scene"><title>Zo\xeb</title><image href="${addressOf(held)}"/></svg>`)
  await attach('b.svg', svg(photo))
  value((await home.send(work.target, [await home.add('![](a.png) ![](b.svg)')])).result)
  expect(work.holds(place)).toBe(false)
  expect(orientationOf(await stored(work, 'a.png'))).toBe(6)
  expect(await stored(work, 'b.svg')).toEqual(svg(cleaned))
})

test('a move that is repeated finds its cleaned photo, also under a number', async () => {
  await work.attach('garden.jpg', 'another garden')
  await attach('garden.jpg', photo)
  const ids = [await home.add('Garden ![](garden.jpg)')]
  const quit = () => Promise.reject(new Error('The target has quit.'))
  for (const broken of [{ addNotes: quit }, { read: quit }])
    errorOf((await home.send({ ...work.target, ...broken }, ids)).result)
  value((await home.send(work.target, ids)).result)
  expect(await work.notes()).toHaveLength(1)
  expect([...(await work.device.member()).attachments.records()]).toHaveLength(2)
})

test('the original stays if the target stores other bytes than the cleaned ones', async () => {
  await attach('garden.jpg', photo)
  const addFile = (name: string) => work.target.addFile(name, [meadow])
  const ids = [await home.add('Garden ![](garden.jpg)')]
  const { result } = await home.send({ ...work.target, addFile }, ids)
  expect(errorOf(result).message).toContain('differs from the original')
  expect(await home.notes()).toHaveLength(1)
})

test.each([
  ['a.heic', `\0\0\0\x18ftypheic${place}`],
  ['a.dng', `II*\0${place}`],
  ['a.mov', `\0\0\0\x14ftypqt  ${place}`],
  ['a.svg', `<svg><image href="data:image/avif;base64,AAAA"/>${place}</svg>`],
])('%s cannot be cleaned, and goes only if the user allows it', async (name, content) => {
  await attach(name, bytesOf(content))
  await attach('garden.jpg', photo)
  const ids = [await home.add(`![](garden.jpg) ![](${name})`)]
  expect(errorOf((await home.send(work.target, ids)).result).message).toContain(`“${name}”`)
  expect([work.holds(place), work.holds('garden')]).toEqual([false, false])
  expect(await home.preview(ids)).toMatchObject({ cleanable: 1, uncleanable: [name] })
  value((await home.send(work.target, ids, false, { sendsUncleanable: true })).result)
  expect(await stored(work, name)).toEqual(bytesOf(content))
  expect(await stored(work, 'garden.jpg')).toEqual(cleaned)
})

test('a photo within a text or a drawing goes only if it is clean, or the user allows it', async () => {
  const files = { a: { dataURL: addressOf(photo) } }
  const scene = LZString.compressToBase64(JSON.stringify({ elements: [], files }))
  const drawing = `---\nexcalidraw-plugin: parsed\n---\n## Drawing\n\`\`\`compressed-json\n${scene}\n\`\`\`\n`
  const ids = [
    await home.add(`Clean\n\n![](${addressOf(cleaned)})`),
    await home.add(`Garden\n\n![][a]\n\n[a]: ${addressOf(photo)}\n\nMore`),
    await home.add(drawing, { title: 'Sketch' }),
  ]
  errorOf((await home.send(work.target, ids)).result)
  expect((await home.preview(ids)).uncleanable).toEqual(['Garden', 'Sketch'])
  const texts = await home.texts()
  value((await home.send(work.target, ids, false, { sendsUncleanable: true })).result)
  expect(await work.texts()).toEqual(texts)
})

test('a picture of up to `cleanedBytesMax` is cleaned', () => {
  const of = (size: number) => cleaningOf({ path: 'a.jpg', type: 'image/jpeg', size })
  expect([of(cleanedBytesMax), of(cleanedBytesMax + 1)]).toEqual(['possible', 'impossible'])
})

test('a picture that holds an editable drawing is not cleaned, which would remove that drawing', () => {
  const paths = ['Plan.excalidraw.png', 'Net.Drawio.PNG', 'Net.drawio-6e9fcfa724.png', 'drawio.png']
  const cleanings = paths.map((path) => cleaningOf({ path, type: 'image/png', size: 9 }))
  expect(cleanings).toEqual(['impossible', 'impossible', 'impossible', 'possible'])
})

test('a picture that is not read as it was stored is not sent', async () => {
  const file = { path: 'a.jpg', type: 'image/jpeg', hash: '0'.repeat(64) }
  const parts = { attachments: { forExport: { stream: () => [photo] } } }
  const sending = fileToSend(parts, file, { cleanable: new Set([file]) }, {})
  await expect(sending).rejects.toThrow('“a.jpg” is damaged')
})
