/** [I21] The pictures of twins, and the links to them, in exports that number them anew. */
import { posix } from 'node:path'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { ExportedNote } from '../../../../src-main/core/note-files/export-paths.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { linksOf } from '../../../../src-shared/markdown/links.ts'
import { PathIndex } from '../../../../src-shared/markdown/paths.ts'
import { Household, value } from '../../../app/support/devices.ts'
import { ImportBench } from '../../../app/support/import-bench.ts'
import { cases } from '../../../support/volume.ts'
import {
  enexNote,
  enexOf,
  enexResource,
  type Files,
  joplinItem,
  md5,
  notesOn,
  upload,
  zipOf,
} from '../exports.ts'

type Exporter = (topics: readonly string[]) => Files

/** Each is a twin's text and its picture's content, so most pictures have one size. */
const topics = ['Fuel', 'Rent', 'Milk', 'Water']
const nameAt = (at: number) => (at === 0 ? 'Bill' : `Bill-${at}`)
const idOf = (topic: string) => String(topics.indexOf(topic))

function each(filesOf: (topic: string, name: string) => Files): Exporter {
  return (some) => Object.assign({}, ...some.map((topic, at) => filesOf(topic, nameAt(at))))
}

function index(some: readonly string[], linkTo: (topic: string, name: string) => string): string {
  return ['Index', ...some.map((topic, at) => linkTo(topic, nameAt(at)))].join('\n\n')
}

const exporters: Readonly<Record<string, Exporter>> = {
  TextBundle: each((topic, name) => ({
    [`${name}.textbundle/text.md`]: `# Bill\n\n${topic}\n\n![](assets/scan.png)\n`,
    [`${name}.textbundle/assets/scan.png`]: topic,
  })),
  Evernote: (some) => ({
    'Home.enex': enexOf(
      ...some.map((topic) => enexNote('Bill', topic, enexResource('scan.png', topic))),
    ),
  }),
  Keep: each((topic, name) => ({
    [`Keep/${name}.json`]: JSON.stringify({
      title: 'Bill',
      textContent: topic,
      isTrashed: false,
      createdTimestampUsec: 1.6e15,
      userEditedTimestampUsec: 1.6e15,
      attachments: [{ filePath: `${md5(topic)}.png` }],
    }),
    [`Keep/${md5(topic)}.png`]: topic,
  })),
  HTML: (some) => ({
    'All.html': index(some, (topic, name) => `<p><a href="${name}.html">${topic}</a></p>`),
    ...each((topic, name) => ({
      [`${name}.html`]: `<p>${topic}</p><img src="${name}_files/scan.png">`,
      [`${name}_files/scan.png`]: topic,
    }))(some),
  }),
  Markdown: (some) => ({
    'Home/All.md': index(some, (topic, name) => `[${topic}](${name}.md#top) [[${name}|${topic}]]`),
    ...each((topic, name) => ({
      [`Home/${name}.md`]: `${topic}\n\n![](../images/${name}.png)\n`,
      [`images/${name}.png`]: topic,
    }))(some),
  }),
  Joplin: (some) => ({
    ...joplinItem(
      'a',
      1,
      `All\n\n${index(some, (topic) => `[${topic}](:/${idOf(topic).repeat(32)})`)}`,
    ),
    ...each((topic) => joplinItem(idOf(topic), 1, `Bill\n\n${topic} of ${some.length}`))(some),
  }),
}

function importFiles(bench: ImportBench, files: Files, source = 'Notes') {
  return bench.importZip(Readable.from([zipOf(files)]), source, 'Notes.zip')
}

const topicIn = (words: string) => topics.find((topic) => words.includes(topic))

/** For each link, the topics of all notes and pictures at its path. */
function reachedFrom(bench: ImportBench, { body, origin }: ExportedNote) {
  const reached = linksOf(body).map(async (link) => {
    const name = link.kind === 'wiki' ? `${link.path}.md` : link.path
    const path = posix.join(posix.dirname(origin!.path), name)
    const notes = bench.notes().filter((note) => note.origin?.path === path)
    const files = [...bench.attachments.records()].filter((file) => file.path === path)
    const pictures = files.map(({ hash, size }) => text(bench.attachments.stream(hash, 0, size)))
    return [...notes.map((note) => topicIn(note.body)), ...(await Promise.all(pictures))].join()
  })
  return Promise.all(reached)
}

describe.each(Object.entries(exporters))('%s', (_, exporter) => {
  test('however twins are deleted, added and reordered, pictures and links stay their own', async () => {
    const anyExport = (minLength: number) => fc.shuffledSubarray(topics, { minLength })
    const history = fc.tuple(anyExport(2), anyExport(1), anyExport(1))
    const property = fc.property(history, async (exports) => {
      const bench = await ImportBench.open()
      for (const some of exports) {
        expect((await importFiles(bench, exporter(some))).refused).toEqual([])
        for (const note of bench.notes()) {
          const meant = linksOf(note.body).map(({ isEmbed, from, to }) =>
            topicIn(isEmbed ? note.body : note.body.slice(from, to)),
          )
          expect(await reachedFrom(bench, note), note.body).toEqual(meant)
        }
        expect(await importFiles(bench, exporter(some))).toMatchObject({ imported: 0 })
      }
      const twins = bench.notes().filter(({ body }) => !body.includes('Index'))
      expect(twins).toHaveLength(new Set(exports.flat()).size)
    })
    await fc.assert(property, {
      ...cases(5, 79),
      endOnFailure: true,
    })
  })
})

/** Exports whose index has the same text, however the twins are numbered. */
const withOneIndex = (path: string, link: string): Exporter => {
  const bills = each((topic, name) => ({ [`Home/${name}.md`]: `${topic}\n` }))
  return (some) => ({ [path]: `Index ${link}\n`, 'Soup.md': 'Leeks', ...bills(some) })
}

test.each(
  Object.entries<Exporter>({
    'a Markdown link': withOneIndex('Home/All.md', '[second](Bill-1.md)'),
    'a wiki link': withOneIndex('Home/All.md', '[[Bill-1]]'),
    'a name in another folder': withOneIndex('Lists/All.md', '[[Bill-1]]'),
    'a path from the top': withOneIndex('Lists/All.md', '[[Home/Bill-1]]'),
    'a link by id': (some) => ({
      ...joplinItem('a', 1, `All\n\nIndex [second](:/${idOf(some[1]).repeat(32)})`),
      ...each((topic) => joplinItem(idOf(topic), 1, `Bill\n\n${topic}`))(some),
    }),
  }),
)('%s in an unchanged file reaches the twin that it means in each export', async (_, exporter) => {
  const bench = await ImportBench.open()
  const exports = [
    ['Fuel', 'Rent', 'Milk'],
    ['Rent', 'Milk'],
    ['Water', 'Fuel', 'Milk'],
    ['Fuel', 'Rent', 'Milk'],
  ]
  for (const some of exports) {
    await importFiles(bench, exporter(some))
    const paths = new PathIndex<string>()
    for (const { origin, body } of bench.notes()) paths.add({ source: '', path: origin.path }, body)
    const { origin, body } = bench.notes().find((note) => note.body.includes('Index'))
    const [{ path }] = linksOf(body)
    const home = { source: '', folder: folderOf(origin.path) }
    expect(paths.find([path, `${path}.md`], home, 'root-first'), body).toContain(some[1])
    expect(await importFiles(bench, exporter(some))).toMatchObject({ imported: 0 })
  }
})

test.each(['Notes', ''])(
  'twins from %j that differ only in their pictures keep them',
  async (source) => {
    const scans = each((topic, name) => ({
      [`Top/${name}.html`]: `<img src="${name}_files/scan.png">`,
      [`Top/${name}_files/scan.png`]: topic,
    }))
    const bench = await ImportBench.open()
    const pictures = () => Promise.all(bench.notes().map((note) => reachedFrom(bench, note)))
    await importFiles(bench, scans(['Fuel', 'Rent', 'Milk']), source)
    const before = await pictures()
    await importFiles(bench, scans(['Rent', 'Milk']), source)
    expect(await pictures()).toEqual(before)
    await importFiles(bench, scans(['Water', 'Rent', 'Milk']), source)
    expect(await pictures()).toEqual([...before, ['Water']])
  },
)

test('a twin whose picture has changed shows the new one', async () => {
  const bench = await ImportBench.open()
  const fuel = 'Fuel for the old tractor in March'
  const files = exporters.TextBundle!([fuel, 'Rent'])
  await importFiles(bench, files)
  await importFiles(bench, { ...files, 'Bill.textbundle/assets/scan.png': fuel.toUpperCase() })
  const pictures = await Promise.all(bench.notes().map((note) => reachedFrom(bench, note)))
  expect(pictures.flat().sort()).toEqual([fuel.toUpperCase(), 'Rent'])
})

test('a renumbered twin keeps the picture that has replaced its own in Quire', async () => {
  const house = new Household()
  onTestFinished(() => house.close())
  const device = await house.start('Solo')
  const { attachments } = await device.member()
  const importTwins = async (some: readonly string[]) =>
    value(await upload(device, 'Notes.zip', zipOf(exporters.HTML!(some)), { source: 'Notes' }))
  const pictures = () => [...attachments.records()].map(({ path, hash }) => [path, hash]).sort()
  const twins = async () =>
    (await notesOn(device)).flatMap((note) => (note.title === 'All' ? [] : note.text)).sort()
  await importTwins(['Fuel', 'Rent'])
  value(await attachments.replace('Notes/Bill-1_files/scan.png', [Buffer.from('Mine')]))
  await expect.poll(pictures).toHaveLength(3)
  const before = [await twins(), pictures()]
  await importTwins(['Rent'])
  expect([await twins(), pictures()]).toEqual(before)
})
