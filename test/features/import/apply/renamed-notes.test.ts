/** Invariant [I70]: a newer export with other titles, tags or notebooks updates its notes, and keeps what was done in Quire. */
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { ImportBench } from '../../../app/support/import-bench.ts'
import { cases } from '../../../support/volume.ts'
import { enexNote, enexOf, enexResource, md5, zipOf } from '../exports.ts'

const timeOf = ({ second = 0 }) => `2020-03-04T05:06:0${second}.000Z`
const markdown = ({ lines }) => `${lines.join('\n\n')}\n`

function enex(notes) {
  const noteOf = (note) => {
    const html = note.lines.map((line) => `<p>${line}</p>`).join('')
    const tags = (note.tags ?? []).map((tag) => `<tag>${tag}</tag>`).join('')
    return enexNote(note.title, html, tags).replace('050600Z', `05060${note.second ?? 0}Z`)
  }
  return enexOf(...notes.map(noteOf))
}

function simplenote(hasIds) {
  const noteOf = (note) => ({
    id: hasIds ? note.id : undefined,
    content: `${note.title}\n\n${markdown(note)}`,
    creationDate: timeOf(note),
    tags: note.tags,
  })
  return (notes) => ({ 'notes.json': JSON.stringify({ activeNotes: notes.map(noteOf) }) })
}

function filesOf(each) {
  return (notes) => Object.assign({}, ...notes.map(each))
}

const apps = {
  Evernote: (notes) => ({ 'Home.enex': enex(notes) }),
  Simplenote: simplenote(true),
  'Simplenote without ids': simplenote(false),
  Keep: filesOf((note, at) => ({
    [`Takeout/Keep/${at}.json`]: JSON.stringify({
      title: note.title,
      textContent: markdown(note),
      isTrashed: false,
      labels: note.tags?.map((name) => ({ name })),
      createdTimestampUsec: Date.parse(timeOf(note)) * 1000,
      userEditedTimestampUsec: Date.parse(timeOf(note)) * 1000,
    }),
  })),
  'Standard Notes': (notes) => {
    const items = notes.flatMap((note) => [
      { uuid: note.id, content_type: 'Note', content: { title: note.title, text: markdown(note) } },
      ...(note.tags ?? []).map((title) => ({
        uuid: title + note.id,
        content_type: 'Tag',
        content: { title, references: [{ uuid: note.id, content_type: 'Note' }] },
      })),
    ])
    return { 'Backup.txt': JSON.stringify({ version: '004', items }) }
  },
}

const importFiles = (bench, files) => bench.importZip(Readable.from([zipOf(files)]))
const importNotes = (bench, notes, app = 'Evernote') => importFiles(bench, apps[app](notes))
const titleOf = ({ title, body, origin }) => title ?? derivedTitle(body, origin?.path)

async function benchWith(notes, app = 'Evernote') {
  const bench = await ImportBench.open()
  await importNotes(bench, notes, app)
  return bench
}

async function edit(bench, id, change) {
  expect((await bench.desk.writes.editMetadata(id, change, { ms: 0 })).ok).toBe(true)
  await bench.settle()
}

const soup = {
  id: 'a',
  title: 'Soup',
  tags: ['food', 'quick', 'winter'],
  lines: ['Two leeks and four potatoes', 'Simmer for twenty minutes'],
}
const rome = { id: 'b', title: 'Rome', lines: ['Book the night train', 'Go to the Forum early'] }

test.each(Object.keys(apps))(
  '%s: a changed title and changed tags reach the same note',
  async (app) => {
    const bench = await benchWith([soup, rome], app)
    const { id } = bench.note('Soup')
    await edit(bench, id, { kind: 'tags', add: ['mine'], remove: ['quick'] })
    const newer = [{ ...soup, title: 'Leek soup: A/B', tags: ['quick', 'vegan', 'winter'] }, rome]
    expect(await importNotes(bench, newer, app)).toMatchObject({ imported: 1, unchanged: 1 })
    expect(bench.note('Leek soup: A/B')).toMatchObject({ id, tags: ['mine', 'vegan', 'winter'] })
    expect(await importNotes(bench, newer, app)).toMatchObject({ imported: 0, unchanged: 2 })
    await importNotes(bench, [soup, rome], app)
    expect(bench.note('Soup')).toMatchObject({ id, tags: ['food', 'mine', 'winter'] })
    expect(bench.notes()).toHaveLength(2)
  },
)

test('Logseq, which has no keys, brings its changed tags too', async () => {
  const bench = await ImportBench.open()
  for (const tags of ['food, quick', 'food, vegan'])
    await importFiles(bench, {
      'logseq/config.edn': '{}',
      'pages/Soup.md': `tags:: ${tags}\n\n- Leeks\n`,
    })
  expect(bench.notes()).toMatchObject([{ tags: ['food', 'vegan'] }])
})

test.each([
  ['Graph', 'Graph'],
  ['Roam-Export-1612137600000', 'Roam-Export-1614556800000'],
])('Roam: a renamed page keeps its note from %s to %s', async (...sources) => {
  const bench = await ImportBench.open()
  const page = ({ title, lines }) => ({
    title,
    'edit-time': 1.6e12,
    children: lines.map((string) => ({ string })),
  })
  const bring = (at, notes) => {
    const zip = zipOf({ 'Graph.json': JSON.stringify(notes.map(page)) })
    return bench.importZip(Readable.from([zip]), sources[at], `${sources[at]}.zip`)
  }
  await bring(0, [soup, rome])
  const { id } = bench.note('Soup')
  await bring(1, [{ ...soup, title: 'Stew', lines: [...soup.lines, 'Add cream'] }, rome])
  expect(bench.titles).toEqual(['Rome', 'Stew'])
  expect(bench.note('Stew').id).toBe(id)
  const otherGraph = ['Taxes', 'Garden'].map((title) => ({ title, lines: [`About ${title}`] }))
  await bring(1, [{ title: 'Rome', lines: ['A film by Fellini'] }, ...otherGraph])
  expect(bench.titles).toEqual(['Garden', 'Rome', 'Rome', 'Stew', 'Taxes'])
})

test('without a record of the last import, tags are only added, and the next import has one', async () => {
  const bench = await benchWith([soup])
  const { id } = bench.note('Soup')
  await edit(bench, id, { kind: 'set', field: 'importedDetails', value: null })
  await importNotes(bench, [{ ...soup, title: 'Stew', tags: ['food', 'vegan'] }])
  expect(bench.note('Stew')).toMatchObject({ id, tags: ['food', 'quick', 'vegan', 'winter'] })
  await importNotes(bench, [{ ...soup, title: 'Stew', tags: ['food'] }])
  expect(bench.note('Stew').tags).toEqual(['food', 'quick', 'winter'])
})

test('an import that only makes the record does not count as an edit', async () => {
  const bench = await benchWith([soup])
  const { id, updatedAt } = bench.note('Soup')
  await edit(bench, id, { kind: 'set', field: 'importedDetails', value: null })
  await edit(bench, id, { kind: 'dates', updatedAt })
  expect(await importNotes(bench, [soup])).toMatchObject({ imported: 0, unchanged: 1 })
  expect(bench.note('Soup').updatedAt).toBe(updatedAt)
  await importNotes(bench, [{ ...soup, tags: [] }])
  expect(bench.note('Soup').tags).toEqual([])
})

test.each([true, false])(
  'a title that was given in Quire stays (recorded: %s)',
  async (isRecorded) => {
    const bench = await benchWith([soup])
    const { id } = bench.note('Soup')
    await edit(bench, id, { kind: 'title', title: 'Dinner' })
    if (!isRecorded) await edit(bench, id, { kind: 'set', field: 'importedDetails', value: null })
    await importNotes(bench, [{ ...soup, title: 'Stew' }])
    expect(bench.titles).toEqual(['Dinner'])
  },
)

test('new tags fill a note up to the limit, and the rest is listed', async () => {
  const bench = await benchWith([{ ...soup, tags: [] }])
  const own = Array.from({ length: tagsMax - 1 }, (_, at) => `own${at}`)
  await edit(bench, bench.note('Soup').id, { kind: 'tags', add: own, remove: [] })
  const report = await importNotes(bench, [{ ...soup, tags: ['fits', 'over'] }])
  expect(bench.note('Soup').tags).toEqual([...own, 'fits'].sort())
  expect(report).toMatchObject({
    refused: [],
    warnings: [{ reason: expect.stringContaining('over') }],
  })
})

test.each([
  [
    'some words changed',
    { lines: ['Three leeks and four potatoes', 'Boil for twenty minutes'] },
    1,
  ],
  ['other words', { lines: ['Two leeks', 'Ask the plumber about a new boiler'] }, 2],
  ['another time', { second: 1 }, 2],
])('under another title, a note with %s leaves %3$i', async (_, change, count) => {
  const bench = await benchWith([soup])
  await importNotes(bench, [{ ...soup, title: 'Stew', ...change }])
  expect(bench.notes()).toHaveLength(count)
})

test('a copy with the same time is a new note, also if only the original was edited', async () => {
  const bench = await benchWith([soup])
  const { id } = bench.note('Soup')
  const edited = { ...soup, lines: [...soup.lines, 'Add cream'] }
  await importNotes(bench, [{ ...soup, title: 'Soup copy' }, edited])
  expect(bench.titles).toEqual(['Soup', 'Soup copy'])
  expect(bench.note('Soup')).toMatchObject({ id, body: markdown(edited) })
})

test('notes of one second with one text, or with nothing but a scan, do not replace each other', async () => {
  const blank = (title) => ({ title, lines: ['Nothing to report'] })
  const bench = await benchWith([blank('Monday'), blank('Tuesday')])
  await importNotes(bench, [blank('Friday')])
  expect(bench.titles).toEqual(['Friday', 'Monday', 'Tuesday'])

  const scans = await ImportBench.open()
  for (const title of ['Gas', 'Rent']) {
    const scan = enexResource('scan of the bill.pdf', title, 'application/pdf')
    const note = enexNote(title, `<en-media hash="${md5(title)}"/>`, scan)
    await importFiles(scans, { 'Scans.enex': enexOf(note) })
  }
  expect(scans.titles).toEqual(['Gas', 'Rent'])
})

test('a new note in the other app’s trash arrives, though another has its time', async () => {
  const bench = await benchWith([soup], 'Simplenote without ids')
  const trashedNotes = [{ content: 'Rome\n\nGo early', creationDate: timeOf(rome) }]
  const report = await importFiles(bench, {
    'notes.json': JSON.stringify({ activeNotes: [], trashedNotes }),
  })
  expect(report.files.trashed).toEqual(['Rome.md'])
})

test('a note follows into another notebook, unless its own is missing from the export', async () => {
  const bench = await benchWith([soup, rome])
  const { id } = bench.note('Rome')
  await importFiles(bench, { 'Home.enex': enex([soup]), 'Trips.enex': enex([rome]) })
  expect(bench.note('Rome')).toMatchObject({ id, notebook: 'Trips' })

  const copied = await benchWith([soup, rome])
  await importFiles(copied, { 'Trips.enex': enex([rome]) })
  expect(copied.titles).toEqual(['Rome', 'Rome', 'Soup'])
})

test('a notebook that is exported under another name keeps its notes', async () => {
  const bench = await benchWith([soup, rome])
  await importFiles(bench, { 'Private.enex': enex([soup, rome]) })
  expect(bench.notes().map(({ notebook }) => notebook)).toEqual(['Private', 'Private'])
})

test.each(['Evernote', 'Keep', 'Simplenote without ids'])(
  '%s: an edited note stays one when another of its second is renamed to its title',
  async (app) => {
    const bench = await benchWith([soup, rome], app)
    const ids = bench.notes().map(({ id }) => id)
    const edited = { ...soup, lines: [soup.lines[0], 'Simmer for thirty minutes'] }
    const newer = [edited, { ...rome, title: 'Soup' }]
    expect(await importNotes(bench, newer, app)).toMatchObject({ imported: 2, warnings: [] })
    expect(bench.titles).toEqual(['Soup', 'Soup'])
    expect(bench.notes().map(({ id }) => id)).toEqual(ids)
    expect(bench.notes().filter(({ body }) => body.includes('thirty'))).toHaveLength(1)
    expect(await importNotes(bench, newer, app)).toMatchObject({ imported: 0 })
  },
)

const topics = ['soup', 'rome', 'garden', 'taxes', 'books']
const anyTitle = fc.constantFrom('Plan', 'Ideas', 'Log', 'Re: a/b')
const anyTags = fc.subarray(['home', 'urgent', 'work'])
const anyVersion = fc.record({
  title: anyTitle,
  tags: anyTags,
  word: fc.constantFrom('soon', 'later'),
})

/** Each export has one of a note's few versions, so that changes are taken back. */
const anyNote = fc.record({
  second: fc.nat(1),
  versions: fc.array(anyVersion, { minLength: 2, maxLength: 2 }),
  rounds: fc.array(
    fc.record({
      version: fc.nat(1),
      order: fc.nat(9),
      isWritten: fc.boolean(),
      toggledTag: fc.option(fc.constantFrom('mine', 'work'), { freq: 2 }),
      isRetitled: fc.constantFrom(false, false, false, true),
    }),
    { minLength: 4, maxLength: 4 },
  ),
})

function exported(topic, { second, versions, rounds }, round) {
  const { title, tags, word } = versions[rounds[round].version]
  const own = [1, 2, 3, 4, 5].map((n) => topic + n).join(' ')
  const lines = ['Meeting notes', own, `Call back ${word}`, 'Nothing else']
  return { id: topic, second, title, tags, lines, order: rounds[round].order }
}

test.each(['Evernote', 'Standard Notes'])(
  '[I70] %s: through any newer exports, each note stays one, with the changes of both sides',
  async (app) => {
    const story = fc.array(anyNote, { minLength: 1, maxLength: topics.length })
    const check = async (notes) => {
      const bench = await ImportBench.open()
      const expected = notes.map(() => ({ tags: new Set(), imported: [], written: [] }))
      for (let round = 0; round < 4; round++) {
        const files = notes.map((note, at) => exported(topics[at], note, round))
        const inOrder = files.toSorted((a, b) => a.order - b.order)
        expect(await importNotes(bench, inOrder, app)).toMatchObject({ refused: [], warnings: [] })
        expect((await importNotes(bench, inOrder, app)).imported).toBe(0)
        expect(bench.notes()).toHaveLength(notes.length)
        for (const [at, file] of files.entries()) {
          const model = expected[at]
          for (const tag of model.imported) if (!file.tags.includes(tag)) model.tags.delete(tag)
          for (const tag of file.tags) if (!model.imported.includes(tag)) model.tags.add(tag)
          model.imported = file.tags
          const note = bench.notes().find(({ body }) => body.includes(`${file.id}1`))
          model.id ??= note.id
          expect([note.id, titleOf(note), note.tags]).toEqual([
            model.id,
            model.title ?? file.title,
            [...model.tags].sort(),
          ])
          expect(note.body.trim().split('\n\n')).toEqual([...model.written, ...file.lines])

          const { isWritten, toggledTag, isRetitled } = notes[at].rounds[round]
          if (isWritten) {
            model.written.unshift(`Mine ${round}`)
            await bench.write(note.id, `Mine ${round}\n\n${note.body}`)
          }
          if (toggledTag !== null) {
            const had = model.tags.delete(toggledTag)
            if (!had) model.tags.add(toggledTag)
            const change = { add: [], remove: [], [had ? 'remove' : 'add']: [toggledTag] }
            await edit(bench, note.id, { kind: 'tags', ...change })
          }
          if (isRetitled) {
            model.title = 'My title'
            await edit(bench, note.id, { kind: 'title', title: model.title })
          }
        }
      }
    }
    await fc.assert(fc.asyncProperty(story, check), cases(40))
  },
)

test.each(['Keep', 'Evernote'])(
  '%s: a note that shares only its time with an imported one is a second note',
  async (app) => {
    const bench = await benchWith([soup], app)
    const { id, body } = bench.note('Soup')
    expect(await importNotes(bench, [rome], app)).toMatchObject({ imported: 1 })
    expect([bench.note('Soup'), bench.notes().length]).toMatchObject([{ id, body }, 2])
    for (const notes of [[soup], [rome], [rome, soup]])
      expect(await importNotes(bench, notes, app)).toMatchObject({ imported: 0 })
  },
)

test.each(['Keep', 'Evernote'])(
  '%s: the time and the title, or the time and most words, find a note',
  async (app) => {
    const bench = await benchWith([soup], app)
    const { id } = bench.note('Soup')
    await importNotes(bench, [{ ...soup, lines: rome.lines }], app)
    await importNotes(bench, [{ ...rome, lines: [...rome.lines, 'Pack a hat'] }], app)
    expect(bench.notes()).toMatchObject([{ id, body: expect.stringContaining('Pack a hat') }])
  },
)

test.each(['Keep', 'Evernote'])(
  '%s: another note with the first title and the time of a renamed one does not replace it',
  async (app) => {
    const bench = await benchWith([soup], app)
    await importNotes(bench, [{ ...soup, title: 'Leeks' }], app)
    await importNotes(bench, [{ ...rome, title: 'Soup' }], app)
    expect(bench.note('Leeks').body).toContain('four potatoes')
    expect(bench.notes()).toHaveLength(2)
  },
)
