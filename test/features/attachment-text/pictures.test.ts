/** Real pictures on a real device. They are few and small, because recognition is slow. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { searchOperations } from '../../../src-main/entry/operations/tables/search.ts'
import { pdfLimits } from '../../../src-main/features/attachment-text/limits.ts'
import { PdfReader } from '../../../src-main/features/attachment-text/reader.ts'
import { textFileOf } from '../../../src-main/features/attachment-text/text-dir.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { startReader } from '../../support/built-reader.ts'
import { pdfOf, type RawPage } from '../../support/sample-pdfs.ts'
import { blankPng, samplePicture, withOrientation } from '../../support/sample-pictures.ts'
import { hashOf } from './support.ts'

const house = new Household()
afterAll(() => house.close())
let device: Device
let dataDir: string

/** The page turns the picture upright. */
const scannedPage: RawPage = {
  stream: Buffer.concat([
    Buffer.from('0 -334 595 0 0 800 cm BI /W 78 /H 139 /CS /RGB /BPC 8 /F /DCT ID '),
    samplePicture('sideways.jpg'),
    Buffer.from(' EI'),
  ]),
}
const receipt = samplePicture('receipt.png')
const files = {
  'receipt.png': receipt,
  'photo.jpg': withOrientation(samplePicture('sideways.jpg'), 6, 'II'),
  'chinese.png': samplePicture('chinese.png'),
  'meadow.jpg': samplePicture('meadow.jpg'),
  'blank.png': blankPng(40, 30),
  'huge.png': blankPng(20_000, 20_000),
  'damaged.png': receipt.subarray(0, 600),
  'scan.pdf': pdfOf([scannedPage]),
  'outlines.pdf': pdfOf([{ stream: Buffer.from('10 10 50 50 re f') }]),
}

const search = (query: string, more: object = { pictures: true }) =>
  run(device, 'GET /v1/search', { query, limit: 100, ...more }, wait)
const list = (more: object) => run(device, 'GET /v1/files', { note: null, unused: null, ...more })
const textOf = (name: keyof typeof files) =>
  run(device, 'pictures/text', { hash: hashOf(files[name]) })

beforeAll(async () => {
  dataDir = await house.newDir()
  device = await house.start('Laptop', dataDir)
  for (const [path, bytes] of Object.entries(files))
    value(await device.files.put(path, [bytes], wait, true))
  applied(await device.notes.create({ body: 'Saturday\n![[meadow.jpg]] ![[receipt.png]]' }, wait))
  await run(device, 'PUT /v1/picture-text', { languages: ['chi_sim', 'eng', 'deu'] })
  await until('all are read', async () => {
    const { pendingFiles, pendingPictures } = await search('bread')
    return pendingFiles + pendingPictures === 0
  })
}, 300_000)

test('a hit names the picture and its line', async () => {
  const hit = { path: 'receipt.png', page: 1, picture: hashOf(receipt) }
  expect((await search('saturday loaves')).notes).toMatchObject([
    { title: 'Saturday', files: [{ ...hit, excerpt: 'Two loaves of rye bread' }] },
  ])
  expect((await search('"bakery two"')).notes).toMatchObject([{ files: [hit] }])
  expect(await textOf('receipt.png')).toEqual({
    kind: 'text',
    text: 'Harbor Bakery\nTwo loaves of rye bread\nThank you for coming',
  })
})

test('a turned photo, a turned scan and light Chinese on dark are read', async () => {
  const paths = async (query: string) => (await search(query)).unlinkedFiles.map(({ path }) => path)
  expect(await paths('fähre norden')).toEqual(['photo.jpg', 'scan.pdf'])
  expect(await paths('星期四')).toEqual(['chinese.png'])
})

test('a meadow and a blank picture have no text, and what cannot be read is marked', async () => {
  for (const name of ['meadow.jpg', 'blank.png'] as const)
    expect(await textOf(name), name).toEqual({ kind: 'text', text: '' })
  const { files: listed } = await list({ pictures: true })
  const marked = listed.filter(({ search }) => search.state !== 'searchable')
  expect(Object.fromEntries(marked.map(({ path, search }) => [path, search.reason]))).toEqual({
    'damaged.png': 'damaged',
    'huge.png': 'too-large',
    'outlines.pdf': 'scanned',
  })
})

test('a script gets pictures only by asking, and never within a limit to notebooks', async () => {
  expect(await search('loaves', { files: true })).toEqual({
    notes: [],
    hasMore: false,
    unlinkedFiles: [],
    pendingFiles: 0,
  })
  const { files: listed } = await list({})
  const withState = listed.filter((file) => 'search' in file).map(({ path }) => path)
  expect(withState.sort()).toEqual(['outlines.pdf', 'scan.pdf'])
  const [, , { http }] = searchOperations
  const request = { query: 'loaves', limit: 100, pictures: true }
  const limited = http.run(request as never, device, { wait, within: ['Work'] } as never)
  await expect(limited).rejects.toThrow('either this or `pictures`')
})

test('the choice and the texts outlast a restart, and a permanent deletion removes a text', async () => {
  await house.stop(device)
  device = await house.start('Laptop', dataDir)
  expect(await run(device, 'GET /v1/picture-text', {})).toEqual({
    languages: ['deu', 'eng', 'chi_sim'],
    total: 9,
    pending: 0,
    isPaused: false,
  })
  const file = join(dataDir, textFileOf(hashOf(receipt)))
  value(await device.files.mark('receipt.png', 'trashed'))
  expect([(await search('loaves')).notes, existsSync(file)]).toEqual([[], true])
  value(await device.files.mark('receipt.png', 'purged'))
  await until('the text is gone', () => !existsSync(file))
})

test('the limits on pixels and on scanned pages hold at their edges', async () => {
  const limits = { ...pdfLimits, pixelsMax: 40 * 30, scannedPagesMax: 2 }
  const ports = { clock: new ManualClock(), limits, startProcess: startReader, warn: () => {} }
  const reader = new PdfReader(ports)
  const reasonOf = async (bytes: Buffer, isPicture: boolean) => {
    const recognition = { languages: 'eng', isPicture }
    return (await reader.read(bytes, () => {}, new AbortController().signal, recognition)).reason
  }
  try {
    expect(await reasonOf(blankPng(40, 30), true)).toBeNull()
    expect(await reasonOf(blankPng(40 * 30 + 1, 1), true)).toBe('too-large')
    expect(await reasonOf(pdfOf([scannedPage, scannedPage]), false)).toBe('scanned')
    expect(await reasonOf(pdfOf(['', '', '']), false)).toBe('too-large')
  } finally {
    reader.endIdleProcess()
  }
})
