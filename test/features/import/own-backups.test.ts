import { expect, test } from 'vitest'
import { rawZip } from '../export/raw-zip.ts'
import { read } from './items.ts'

const hash = 'c3'.repeat(32)
const time = '2026-05-03T04-10-00-000Z'
const within = (folder: string, paths: readonly string[]) =>
  paths.map((path) => `${folder}/${path}`)
const plain = ['manifest.json', 'index.json', 'data']
const secrets = ['identity.age', 'recovery.json']
const encrypted = ['manifest.json', 'manifest.age', 'index.age', 'data/0000000.age', ...secrets]
const plainSet = [...within(time, plain), `files/${hash}`]
const encryptedSet = [...within(time, encrypted), `files/${hash}.age`, ...secrets]
const interrupted = ['2026-05-04T04-10-00-000Z.partial/data', `files/${hash}.tmp`]
const disk = [
  ...within('quire-backups-0000000a', [...plainSet, ...interrupted]),
  ...within('quire-backups-0000000b', encryptedSet),
]
const zipOf = (paths: readonly string[]) => rawZip(paths.map((name) => ({ name, data: 'text' })))
const refusal = /This is a Quire backup.*File → Restore a backup….*quire restore/

test.each([
  ['one backup', plain],
  ['one encrypted backup', within(time, encrypted)],
  ['a set', plainSet],
  ['an encrypted set', encryptedSet],
  ['a disk', within('USB', [...disk, 'photo.jpg'])],
])('a zip of %s is refused, with the way to restore it', async (_, paths) => {
  await expect(read('Backups.zip', zipOf(paths))).rejects.toThrow(refusal)
})

test('a zipped backup in a zip is refused', async () => {
  const outer = rawZip([{ name: 'Backups.zip', data: zipOf(plainSet) }])
  await expect(read('Download.zip', outer)).rejects.toThrow(refusal)
})

test('notes beside backups are imported, and each backup is a line in the report', async () => {
  const own = ['Note.md', 'photo.jpg', 'files/scan.pdf', `files/${hash}`, 'data']
  const { files, lines } = await read('USB.zip', zipOf([...disk, ...own]))
  expect(Object.keys(files)).toEqual(own)
  expect(lines).toEqual(
    ['a', 'b'].map((set) =>
      expect.stringContaining(
        `refused quire-backups-0000000${set}/${time}: This is a Quire backup`,
      ),
    ),
  )
})

test('another program’s manifest makes no backup', async () => {
  const own = ['plugin/main.js', 'plugin/data/table.csv']
  const { files } = await read('Plugin.zip', zipOf(['plugin/manifest.json', ...own]))
  expect(Object.keys(files)).toEqual(own)
})
