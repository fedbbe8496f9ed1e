/** [ER1] The text of a PDF and of a picture, on a real device: the simulator reads neither. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { Household, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { filesWithWord } from '../../support/marker-words.ts'
import { pdfOf } from '../../support/sample-pdfs.ts'
import { samplePicture } from '../../support/sample-pictures.ts'

const house = new Household()
afterAll(() => house.close())

function filesIn(dir: string): [string, Buffer][] {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => [relative(dir, path), readFileSync(path)])
}

test('erasing at once takes the bytes and the text of a deleted PDF and picture', async () => {
  const dataDir = await house.newDir()
  const device = await house.start('Laptop', dataDir)
  const files = { 'lease.pdf': pdfOf(['zqpdfxv']), 'receipt.png': samplePicture('receipt.png') }
  const words = ['zqpdfxv', 'loaves']
  const find = () => words.map((word) => filesWithWord(filesIn(dataDir), word))
  for (const [path, bytes] of Object.entries(files))
    value(await device.files.put(path, [bytes], wait))
  await run(device, 'PUT /v1/picture-text', { languages: ['eng'] })
  await until('both are read', async () => {
    const request = { query: words.join(' OR '), limit: 10, pictures: true }
    return (await run(device, 'GET /v1/search', request, wait)).unlinkedFiles?.length === 2
  })
  for (const paths of find()) expect(paths).toContainEqual(expect.stringMatching(/^files.text/))

  for (const path of Object.keys(files))
    for (const as of ['trashed', 'purged'])
      value(await run(device, 'files/mark', { path, as }, wait))
  value(await (await device.member()).eraser.eraseNow())
  expect(find()).toEqual([[], []])
  expect(filesIn(join(dataDir, 'files'))).toEqual([])
}, 300_000)
