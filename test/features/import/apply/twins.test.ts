/** [I20] Notes that an export tells apart only by their order. */
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { heldLengthMax } from '../../../../src-main/features/import/apply/held-items.ts'
import { sureWordsMin } from '../../../../src-main/logic/matching/match-twins.ts'
import { ImportBench } from '../../../app/support/import-bench.ts'
import { cases } from '../../../support/volume.ts'
import { type Files, zipOf } from '../exports.ts'
import { read } from '../items.ts'
import { exporters, exportOf, gas, rent, type Twin, water, wordFiles } from '../twin-exports.ts'

function importTwins(bench: ImportBench, app: string, twins: readonly Twin[], source = 'Notes') {
  const { name, bytes } = exportOf(app, twins)
  return bench.importZip(Readable.from([bytes]), source, name)
}

async function benchWith(app: string, twins: readonly Twin[], source = 'Notes') {
  const bench = await ImportBench.open()
  await importTwins(bench, app, twins, source)
  return bench
}

const noteWith = (bench: ImportBench, word: string) =>
  bench.notes().find(({ body }) => body.includes(word))!
const bodies = (bench: ImportBench) =>
  bench
    .notes()
    .map(({ body }) => body.trim())
    .sort()
const unsure = { reason: expect.stringContaining('added as a new note') }

const topics = ['Gas', 'Rent', 'Water', 'Power', 'Phone', 'Milk']

/** All come from one template. */
function billOf(topic: number, amount: number, isPaid = false): Twin {
  const middle = isPaid ? ['Paid by transfer'] : []
  const lines = [
    `${topics[topic]} for the flat`,
    `Pay ${amount} euros`,
    ...middle,
    'Call back',
    'Call back',
  ]
  return { id: String(topic), lines }
}

const anyBill = fc.record({
  topic: fc.nat(5),
  amount: fc.constantFrom(40, 40, 40, 45, 900),
  isPaid: fc.constantFrom(false, false, false, true),
  isEditedInQuire: fc.boolean(),
})
const anyExport = (minLength: number) =>
  fc.uniqueArray(anyBill, { selector: ({ topic }) => topic, minLength, maxLength: 5 })

async function checkHistories(hasIds: boolean, importAll) {
  const history = fc.tuple(anyExport(2), anyExport(1), anyExport(1))
  const property = fc.property(history, fc.constantFrom('Notes', ''), async (exports, source) => {
    const bench = await ImportBench.open()
    const topicsIn = (text: string) => topics.filter((topic) => text.includes(topic))
    const editsIn = (text: string) => text.match(/Mine \d/g) ?? []
    for (const [round, bills] of exports.entries()) {
      const twins = bills.map(({ topic, amount, isPaid }) => ({
        ...billOf(topic, amount, isPaid),
        rev: 10 * round + 1,
      }))
      const before = bench.notes()
      const { warnings, refused, again } = await importAll(bench, twins, source)
      expect(refused).toEqual([])
      const after = new Map(bench.notes().map(({ id, body }) => [id, body]))
      for (const { id, body } of before) {
        expect(topicsIn(after.get(id)!)).toEqual(topicsIn(body))
        expect(editsIn(after.get(id)!)).toEqual(editsIn(body))
      }
      const known = before.flatMap(({ body }) => topicsIn(body))
      const added = bills.filter(({ topic }) => !known.includes(topics[topic]!))
      const doubled = after.size - before.length - added.length
      expect(doubled).toBeLessThanOrEqual(hasIds ? 0 : warnings.length)
      for (const [at, { lines }] of twins.entries()) {
        const [id, body] = [...after].find(([, text]) =>
          lines.every((line) => text.includes(line)),
        )!
        if (bills[at]!.isEditedInQuire) await bench.write(id, `${body}\nMine ${round}\n`)
      }
      expect(await again()).toMatchObject({ imported: 0 })
    }
  })
  await fc.assert(property, cases(8, 79))
}

describe.each(Object.entries(exporters))('%s', (app, { format, hasIds }) => {
  test.each(['Notes', ''])(
    'an export named %j that lacks the first twin changes nothing',
    async (source) => {
      const { name, bytes } = exportOf(app, [gas])
      expect((await read(name, bytes)).formats).toEqual([format])
      const bench = await benchWith(app, [gas, rent, water], source)
      const { id, body } = noteWith(bench, 'Rent')
      await bench.write(id, `${body}\nPaid\n`)
      const before = bench.notes()
      const report = await importTwins(bench, app, [rent, water], source)
      expect(report).toMatchObject({ imported: 0, unchanged: 2, warnings: [] })
      expect(bench.notes()).toEqual(before)
    },
  )

  test('a changed twin in another place updates its own note, and a new one replaces none', async () => {
    const bench = await benchWith(app, [billOf(0, 40), billOf(1, 900), billOf(2, 25)])
    const before = bench.notes()
    const report = await importTwins(bench, app, [billOf(1, 950), billOf(2, 25), billOf(3, 40)])
    expect(report.warnings).toMatchObject(hasIds ? [] : [unsure])
    expect(bench.notes()).toHaveLength(4)
    for (const { id, body } of before)
      expect(bench.notes().find((note) => note.id === id)?.body).toBe(body.replace('900', '950'))
  })

  test('however twins are deleted, added, changed and reordered, none gets another’s text or loses an edit', async () => {
    await checkHistories(hasIds === true, async (bench, twins, source) => {
      const { warnings = [], refused } = await importTwins(bench, app, twins, source)
      return { warnings, refused, again: () => importTwins(bench, app, twins.toReversed(), source) }
    })
  })
})

test('Word documents that are numbered anew get no other’s text and lose no edit', async () => {
  await checkHistories(false, async (bench, twins, source) => {
    const importAll = async () => {
      const reports = []
      for (const [name, bytes] of Object.entries(wordFiles(twins)))
        reports.push(await bench.importZip(Readable.from([Buffer.from(bytes)]), source, name))
      return {
        warnings: reports.flatMap(({ warnings = [] }) => warnings),
        refused: reports.flatMap(({ refused }) => refused),
        imported: reports.reduce((sum, { imported }) => sum + imported, 0),
      }
    }
    return { ...(await importAll()), again: importAll }
  })
})

test.each(['Evernote', 'HTML'])(
  '%s: a new twin before a note that had none leaves it alone',
  async (app) => {
    const bench = await benchWith(app, [billOf(1, 900)])
    const { id } = noteWith(bench, 'Rent')
    await importTwins(bench, app, [billOf(0, 40), billOf(1, 950)])
    expect(noteWith(bench, '950').id).toBe(id)
    expect(bench.notes()).toHaveLength(2)
  },
)

test.each(['Evernote', 'HTML'])(
  '%s: twins with one text stay two, and one can grow',
  async (app) => {
    const bench = await benchWith(app, [gas, gas])
    expect(await importTwins(bench, app, [gas, gas])).toMatchObject({ unchanged: 2 })
    await importTwins(bench, app, [{ ...gas, lines: ['Gas', 'Paid'] }, gas])
    expect(bodies(bench)).toEqual(['Gas', 'Gas\n\nPaid'])
  },
)

test.each([
  [sureWordsMin, 2],
  [sureWordsMin - 1, 3],
])('a twin that keeps %i own words and has one replaced leaves %i notes', async (kept, count) => {
  const dueOn = (day: string) => ({ id: 'b', lines: [...topics.slice(1, kept + 1), day] })
  const bench = await benchWith('Evernote', [gas, dueOn('Monday')])
  await importTwins(bench, 'Evernote', [dueOn('Friday')])
  expect(bench.notes()).toHaveLength(count)
})

test('the counter in the link to a Word original is no word of its note', async () => {
  const bench = await ImportBench.open()
  for (const second of [billOf(1, 40, true), billOf(2, 40, true)])
    for (const [name, bytes] of Object.entries(wordFiles([billOf(0, 40), second])))
      await bench.importZip(Readable.from([Buffer.from(bytes)]), 'Notes', name)
  expect(bodies(bench).map((body) => body.split(' ')[0])).toEqual(['Gas', 'Rent', 'Water'])
})

test('a note without twins is updated however much it has changed', async () => {
  const bench = await benchWith('Evernote', [gas])
  await importTwins(bench, 'Evernote', [rent])
  expect(bodies(bench)).toEqual(['Rent'])
})

test('a twin that is in the trash here does not take the note that is left', async () => {
  const bench = await benchWith('Evernote', [billOf(0, 40), billOf(1, 40)])
  await bench.desk.writes.editMetadata(noteWith(bench, 'Gas').id, { kind: 'trash' }, { ms: 0 })
  await bench.settle()
  const { files } = await importTwins(bench, 'Evernote', [billOf(0, 40)])
  expect(files).toMatchObject({ created: ['Home/Bill.md'], changed: [] })
})

test('a twin in the other app’s trash comes once, wherever it stands', async () => {
  const trashed = { ...gas, isTrashed: true }
  const bench = await benchWith('Keep', [trashed, rent])
  const { files } = await importTwins(bench, 'Keep', [{ ...water, isTrashed: true }, rent, trashed])
  expect([files.trashed?.length, files.unchanged.length, bodies(bench)]).toEqual([1, 2, ['Rent']])
})

test.each<[string, string, Files]>([
  ['Chapter 1.md', 'Chapter 2.md', {}],
  ['2025-06.md', '2025-06-15.md', {}],
  ['Taxes.md', 'Taxes 2025.md', {}],
  ['Untitled.md', 'Untitled 1.md', { '.obsidian/app.json': '{}' }],
])('%s and %s are no twins, so a rewritten file keeps its note', async (one, other, more) => {
  const bench = await ImportBench.open()
  for (const text of ['Rent', 'Water'])
    await bench.importZip(Readable.from([zipOf({ [one]: 'Gas', [other]: text, ...more })]), 'Notes')
  expect(bodies(bench)).toEqual(['Gas', 'Water'])
})

test('a changed twin that is too long to wait is added, and the report says so', async () => {
  const app = 'Simplenote without ids'
  const bench = await benchWith(app, [gas, rent])
  const long = { ...rent, lines: ['Rent', 'x'.repeat(heldLengthMax)] }
  const report = await importTwins(bench, app, [long, gas])
  expect(report).toMatchObject({ unchanged: 1, files: { changed: [] }, warnings: [unsure] })
})
