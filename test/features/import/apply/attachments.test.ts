import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { filesLinkedFrom } from '../../../../src-main/core/note-files/export-files.ts'
import { fileKey } from '../../../../src-shared/files/file.ts'
import { type Files, ImportBench } from '../../../app/support/import-bench.ts'
import { missingData } from '../../../support/expected-skips.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { testIf } from '../../../support/skipping.ts'
import { thirdParty } from '../../../support/third-party.ts'
import { withItems } from '../items.ts'

/** What is in the zip besides the manifest, as hashes of the bytes. */
async function unpacked(bytes: AsyncIterable<Uint8Array>): Promise<Record<string, string>> {
  const found: Record<string, string> = {}
  const zip = {
    name: 'a.zip',
    bytes: [await buffer(bytes)] as unknown as AsyncIterable<Uint8Array>,
  }
  await withItems(new LyingDisk(), zip, async (members) => {
    for await (const member of members) {
      if (!('file' in member) || member.file.path === 'quire.json') continue
      const { path, bytes: content } = member.file
      const chunks = content instanceof Uint8Array ? [content] : content
      const sum = createHash('sha256')
      for await (const chunk of chunks) sum.update(chunk)
      found[path] = sum.digest('hex')
    }
  })
  return found
}

function hashed(files: Files): Record<string, string> {
  return Object.fromEntries(
    Object.entries(files).map(([path, bytes]) => [
      path,
      createHash('sha256').update(bytes).digest('hex'),
    ]),
  )
}

const vault = {
  'Soup.md': '![[tomato.png]] and ![](img/onion.png)',
  'Trips/Rome.md': '![](../img/onion.png) ![](forum.jpg) [map](map.pdf)',
  'img/onion.png': 'onion',
  'img/deep/tomato.png': 'tomato',
  'Trips/forum.jpg': 'forum',
  'Trips/map.pdf': '',
  'unused.canvas': 'a drawing',
}

test('a vault with images round-trips byte for byte, and importing it again changes nothing', async () => {
  const bench = await ImportBench.open()
  const report = await bench.import(vault, 'Vault')
  expect(report).toMatchObject({ imported: 2, refused: [] })
  expect([...report.files.attached].sort()).toEqual(Object.keys(vault).slice(2).sort())
  expect(await unpacked(bench.zip())).toEqual(hashed(vault))
  expect(await bench.import(vault, 'Vault')).toMatchObject({
    imported: 0,
    unchanged: 2,
    refused: [],
  })
  const other = await ImportBench.open()
  expect(await other.importZip(bench.zip(), 'Quire')).toMatchObject({ imported: 2, refused: [] })
  expect([...other.desk.machine.state.files.keys()].sort()).toEqual(
    [...bench.desk.machine.state.files.keys()].sort(),
  )
  expect(await unpacked(other.zip())).toEqual(hashed(vault))
})

test('two vaults may use the same image name, a changed image replaces its own, and a name in another case is rejected', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'a.md': '![](image.png)', 'image.png': 'one' }, 'A')
  await bench.import({ 'b.md': '![](image.png)', 'image.png': 'two' }, 'B')
  expect([...bench.desk.machine.state.files.keys()].sort()).toEqual(['a/image.png', 'b/image.png'])
  const changed = await bench.import({ 'image.png': 'three' }, 'A')
  expect(changed).toMatchObject({
    refused: [],
    warnings: [
      {
        path: 'image.png',
        reason: expect.stringMatching(/replaced the attachment.*under Deleted/),
      },
    ],
  })
  const hashes = ['A/image.png', 'B/image.png'].map((path) => bench.attachments.at(path)?.hash)
  expect(hashes).toEqual(Object.values(hashed({ a: 'three', b: 'two' })))
  const cases = await bench.import({ 'x.png': 'x', 'X.png': 'X' }, 'C')
  expect(cases.files.attached).toEqual(['x.png'])
  expect(cases.refused).toMatchObject([
    { path: 'X.png', reason: expect.stringContaining('Another file already has this name') },
  ])
})

test('an added image is exported beside its note', async () => {
  const bench = await ImportBench.open()
  const note = { title: 'Soup', body: '![](photo.png)', tags: [], origin: null }
  await bench.desk.writes.create({ ...note, fields: { notebook: 'Food' } }, { ms: 0 })
  const file = { source: '', path: 'photo.png' }
  const added = bench.attachments.put(file, [Buffer.from('x')])
  await bench.settleUntil(added)
  expect(bench.desk.machine.state.files.has(fileKey(file))).toBe(true)
  expect(Object.keys(await unpacked(bench.zip())).sort()).toEqual([
    'Food/Soup.md',
    'Food/photo.png',
  ])
})

const joplin = thirdParty('import/joplin/md_frontmatter')

testIf(existsSync(joplin), missingData(joplin))(
  'a Joplin export is imported with its attachments and exported unchanged',
  async () => {
    const all = readdirSync(joplin, { recursive: true, withFileTypes: true }).filter((each) =>
      each.isFile(),
    )
    const files = Object.fromEntries(
      all.map((file) => {
        const path = join(file.parentPath, file.name)
        return [relative(joplin, path).replaceAll('\\', '/'), readFileSync(path)]
      }),
    )
    const bench = await ImportBench.open()
    const { refused, files: fileReport } = await bench.import(files, 'md_frontmatter')
    expect(refused.map(({ path }) => path)).toEqual(['Garden/HTML note.html'])
    expect(fileReport.attached.length).toBeGreaterThan(0)
    const { 'Garden/HTML note.html': _page, ...rest } = files
    expect(await unpacked(bench.zip())).toEqual(hashed(rest))
  },
)

/** The export has these files, changes nothing where it came from, and gives an empty group the same notes and files. */
async function expectExport(bench: ImportBench, files: Files): Promise<void> {
  expect(await unpacked(bench.zip())).toEqual(hashed(files))
  expect(await bench.importZip(bench.zip(), 'Quire')).toMatchObject({ imported: 0, refused: [] })
  const other = await ImportBench.open()
  expect(await other.importZip(bench.zip(), 'Quire')).toMatchObject({ refused: [] })
  expect(other.files()).toEqual(bench.files())
  expect(await unpacked(other.zip())).toEqual(hashed(files))
}

test('where two vaults use one path, each exported note shows its own picture', async () => {
  const bench = await ImportBench.open()
  const first = { 'a.md': '![](img/a.png)', 'img/a.png': 'one', 'x.png': 'x', 'logo.png': 'logo' }
  await bench.import(first, 'A')
  const text = '![](img/a.png) ![](./img/a.png#top) ![[a.png|30]] ![[x.png]] ![](logo.png)'
  await bench.import(
    { 'b.md': text, 'img/a.png': 'two', 'img/x.png': 'y', 'logo.png': 'logo' },
    'My B',
  )
  await expectExport(bench, {
    ...first,
    'b.md':
      '![](My%20B/img/a.png) ![](My%20B/img/a.png#top) ![[My B/img/a.png|30]] ![[img/x.png]] ![](logo.png)',
    'My B/img/a.png': 'two',
    'My B/logo.png': 'logo',
    'img/x.png': 'y',
  })
})

test('a link that would point outside the export is rewritten to its image', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'Trips/Rome.md': '', 'img/a.png': 'a', 'Trips/b.png': 'b' }, 'A')
  const { origin } = bench.note('Rome')
  const moved = { title: null, body: '![](../img/a.png) ![](b.png)', tags: [], origin, fields: {} }
  await bench.desk.writes.create(moved, { ms: 0 })
  await bench.settle()
  await expectExport(bench, {
    'Trips/Rome.md': '',
    'Rome.md': '![](img/a.png) ![](b.png)',
    'img/a.png': 'a',
    'Trips/b.png': 'b',
    'b.png': 'b',
  })
})

test('names that are invalid on Windows are changed in the export, with their links', async () => {
  const bench = await ImportBench.open()
  const pictures = { 'img/a:b?.png': 'a', 'img/a_b_.png': 'b', 'aux/CON.png': 'c' }
  await bench.import({ 'a.md': '![](img/a:b%3F.png) ![[CON.png]]', ...pictures }, 'A')
  await expectExport(bench, {
    'a.md': '![](A/img/a%5Fb%5F.png) ![[aux_/CON_.png]]',
    'A/img/a_b_.png': 'a',
    'img/a_b_.png': 'b',
    'aux_/CON_.png': 'c',
  })
})

test('links as other editors write them go out byte for byte, with their files', async () => {
  const files = {
    'Garden/Beds.md':
      '| a |\n|-|\n| ![[cell.png\\|120]] |\n\n<a href="lease.pdf">a</a> <img src="q&amp;a.png">\n![](img/two words.png) ![](img\\back.png) ![](my%20scan.png) ![[image.png]]',
    ...Object.fromEntries(
      [
        'cell.png',
        'lease.pdf',
        'q&a.png',
        'Garden/img/two words.png',
        'img/back.png',
        'my%20scan.png',
        'Garden/attachments/image.png',
        'Car/attachments/image.png',
      ].map((path) => [path, path]),
    ),
  }
  const bench = await ImportBench.open()
  await bench.import(files, 'Vault')
  expect(await unpacked(bench.zip())).toEqual(hashed(files))
  const embedded = filesLinkedFrom(bench.notes(), bench.desk.machine.state.files.values())
  expect(embedded.map(({ path }) => path)).toEqual(Object.keys(files).slice(1, -1))
})

test('a note address is exported as a path and imported as an address again', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'Work/My plan.md': 'Plan.', 'Journal/Monday.md': 'Monday.' }, 'Vault')
  const body = `See [the plan](quire-note:${bench.note('My plan').id}).`
  await bench.write(bench.note('Monday').id, body)
  expect(await unpacked(bench.zip())).toMatchObject(
    hashed({ 'Journal/Monday.md': 'See [the plan](../Work/My%20plan.md).' }),
  )
  expect(await bench.importZip(bench.zip(), 'Quire')).toMatchObject({ imported: 0, unchanged: 2 })
  const other = await ImportBench.open()
  await other.importZip(bench.zip(), 'Quire')
  expect([other.note('Monday').body, other.note('My plan').id]).toEqual([
    body,
    bench.note('My plan').id,
  ])
})
