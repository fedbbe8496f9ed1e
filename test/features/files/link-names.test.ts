import { afterEach, expect, test } from 'vitest'
import { suggestedFilesMax } from '../../../src-main/features/files/link-names.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'

const household = new Household()
afterEach(() => household.close())

async function withFiles(paths: readonly string[]) {
  const device = await household.start('Laptop')
  const { attachments } = await device.member()
  for (const path of paths)
    value(await attachments.put({ source: 'Vault', path }, [Buffer.from(path)]))
  const note = applied(await device.notes.create({ body: 'Tax' }, wait)).id
  const find = async (link: string) => (await device.files.resolveLinks(note, [link]))[0]?.path
  return { device, note, find }
}

test('an attached file does not capture the links to a file of the same name in another folder', async () => {
  const { device, note, find } = await withFiles(['2024/Statement.pdf'])
  const attach = async (content: string) => {
    const bytes = Buffer.from(content).toString('base64')
    const chunk = { run: content, note, name: 'statement.pdf', from: 0, bytes, isLast: true }
    return value(await run(device, 'files/add', chunk)).name
  }
  expect([await attach('new'), await attach('new')]).toEqual(['statement-2.pdf', 'statement-2.pdf'])
  expect(await find('[[Statement.pdf]]')).toBe('Vault/2024/Statement.pdf')
})

test('a suggested name and a copied link find their file', async () => {
  const paths = [
    'a/Lease.pdf',
    'b/old/Lease.pdf',
    'Lease #2 [new].pdf',
    'Release.png',
    'Loss ease.pdf',
  ]
  const { device, note, find } = await withFiles(paths)
  expect(await run(device, 'files/names', { query: 'lease', from: note })).toEqual([
    { path: 'Vault/a/Lease.pdf', name: 'Lease.pdf' },
    { path: 'Vault/b/old/Lease.pdf', name: 'b/old/Lease.pdf' },
    { path: 'Vault/Release.png', name: 'Release.png' },
  ])
  const linkTo = async (path: string) =>
    (await run(device, 'files/page-link', { path: `Vault/${path}`, page: 3 })).link
  expect(await Promise.all([...paths.slice(0, 3), 'Gone.pdf'].map(linkTo))).toEqual([
    '[[Lease.pdf#page=3]]',
    '[[b/old/Lease.pdf#page=3]]',
    '[Lease #2 \\[new\\].pdf](Lease%20%232%20%5Bnew%5D.pdf#page=3)',
    null,
  ])
  expect(await find('Lease%20%232%20%5Bnew%5D.pdf#page=3')).toBe(`Vault/${paths[2]}`)
})

test('a page link whose words start with ^ is no footnote', async () => {
  const { device } = await withFiles(['^[1].pdf'])
  const { link } = await run(device, 'files/page-link', { path: 'Vault/^[1].pdf', page: 3 })
  expect(link).toBe('[\\^\\[1\\].pdf](^%5B1%5D.pdf#page=3)')
})

test('deleted files are not suggested, nor more than the limit', async () => {
  const paths = Array.from({ length: suggestedFilesMax + 1 }, (_, at) => `scan ${at + 10}.png`)
  const { device } = await withFiles(paths)
  const names = (query: string) => run(device, 'files/names', { query, from: null })
  expect(await names('scan')).toHaveLength(suggestedFilesMax)
  value(await device.files.mark('Vault/scan 10.png', 'trashed'))
  expect([await names('scan 10'), await names(' ')]).toEqual([[], []])
})
