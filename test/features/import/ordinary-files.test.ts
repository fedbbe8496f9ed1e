import { expect, test } from 'vitest'
import { readDate } from '../../../src-main/core/note-files/reading/dates.ts'
import { tagLengthMax, tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import { ImportBench } from '../../app/support/import-bench.ts'

const local = (hours = 0, minutes = 0, day = 4) =>
  new Date(2020, 2, day, hours, minutes).toISOString()
const utc = '2020-03-04T05:06:00.000Z'

test.each([
  ...[
    '2020-03-04',
    '2020/03/04',
    '2020-3-4',
    '2020.03.04',
    '20200304',
    '04.03.2020',
    '4. 3. 2020',
    'March 4, 2020',
    'Mar. 4th 2020',
    '4 March 2020',
    '04-Mar-2020',
    '4. März 2020',
    '4 de marzo de 2020',
    '2020年3月4日',
    '[[2020-03-04]]',
    '2020-03-04 12:00 AM',
  ].map((each) => [each, local()]),
  ...['25.03.2020', '25/03/2020', '03/25/2020', '3-25-2020'].map((each) => [each, local(0, 0, 25)]),
  ...[
    '2020-03-04 5:06',
    '2020-03-04T05:06',
    '202003040506',
    '04.03.2020, 05:06',
    'Wed Mar 4 05:06:00 2020',
  ].map((each) => [each, local(5, 6)]),
  ...[
    '2020-03-04 05:06 PM',
    'Wednesday, March 4th 2020, 5:06:00 pm',
    'March 4, 2020 at 5:06\u202fp.m.',
  ].map((each) => [each, local(17, 6)]),
  ...[
    '2020-03-04 05:06:00Z',
    '20200304T050600Z',
    '2020-03-04T10:36:00+0530',
    '2020-03-04T07:06+02',
    '2020-03-04 00:06:00 -05:00',
    'Wed, 04 Mar 2020 05:06:00 GMT',
    'Wed Mar 04 2020 06:06:00 GMT+0100 (CET)',
    '1583298360',
    '1583298360000',
  ].map((each) => [each, utc]),
])('reads the date %s', (written, time) => {
  expect(readDate(written)).toEqual({ kind: 'time', time })
})

test.each([
  ['03/04/2020', 'ambiguous'],
  ['04-03-2020 10:00', 'ambiguous'],
  ['20/03/04', 'ambiguous'],
  ['2020-02-30', 'unreadable'],
  ['2020-03-04 25:00', 'unreadable'],
  ['yesterday', 'unreadable'],
])('takes %s for %s', (written, kind) => {
  expect(readDate(written)).toEqual({ kind })
})

const clean = '---\ntitle: Café\ntags: [a, b]\ncreated: 2020-03-04T05:06:00Z\n---\nText\n'

test('files in other spellings give the same title, tags and date as a clean one', async () => {
  const bench = await ImportBench.open()
  const report = await bench.import({
    'clean.md': clean,
    'notepad.md': Buffer.from(`\ufeff${clean}`, 'utf16le'),
    'ansi.md': Buffer.from(clean, 'latin1'),
    'toml.md': '+++\ntitle = "Café"\ntags = ["a", "b"]\ndate = 2020-03-04T05:06:00Z\n+++\nText\n',
    'blank.md': `\r\n${clean}`,
    'no-break.md': clean.replaceAll(': ', ':\u00a0'),
    'spaces.md': clean.replace('[a, b]', 'a b'),
    'semicolons.md': clean.replace('[a, b]', 'a; b'),
    'A: plan.md': clean,
  })
  expect(bench.titles).toEqual(Array(8).fill('Café'))
  for (const note of bench.notes()) expect(note).toMatchObject({ tags: ['a', 'b'], createdAt: utc })
  expect(bench.notes().filter(({ body }) => body === clean)).toHaveLength(3)
  expect(report.warnings).toMatchObject([
    { path: 'notepad.md', reason: 'It was read as UTF-16LE and converted to UTF-8.' },
  ])
  expect(report.refused).toMatchObject([
    { path: 'ansi.md', reason: expect.stringContaining('UTF-8') },
  ])
})

test('the report names an ambiguous date and the tags that were cut or left out', async () => {
  const bench = await ImportBench.open()
  const tags = (count: number) =>
    `---\ntags: [${Array.from({ length: count }, (_, at) => `t${at}`).join(', ')}]\n---\n`
  const report = await bench.import({
    'null.md': '---\ntags: null\ncreated: "{{date}}"\n---\n',
    'commas.md': '---\ntags: a b, c\n---\n',
    'all.md': tags(tagsMax),
    'date.md': '---\ncreated: 03/04/2020\n---\n',
    'more.md': tags(tagsMax + 1),
    'long.md': `---\ntags: ${'x'.repeat(tagLengthMax + 1)}\n---\n`,
  })
  expect(['null', 'commas'].map((title) => bench.note(title).tags)).toEqual([[], ['a b', 'c']])
  expect(bench.note('more').tags).toHaveLength(tagsMax)
  expect(report.warnings).toMatchObject([
    { path: 'date.md', reason: expect.stringContaining('“created: 03/04/2020” is ambiguous') },
    {
      path: 'more.md',
      reason: 'It has 101 tags, and a note can have at most 100. Left out: “t100”.',
    },
    { path: 'long.md', reason: expect.stringContaining('Shortened') },
  ])
})
