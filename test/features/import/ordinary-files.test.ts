import iconv from 'iconv-lite'
import { expect, test } from 'vitest'
import { readDate } from '../../../src-main/core/note-files/reading/dates.ts'
import { decodeText } from '../../../src-main/core/note-files/reading/encoding.ts'
import { tagLengthMax, tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import { ImportBench } from '../../app/support/import-bench.ts'
import { rawZip } from '../export/raw-zip.ts'
import { read } from './items.ts'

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

test.each([
  ['windows-1252', 'Café “naïve” – 5 €', 'en'],
  ['windows-1252', 'Größe', 'ru'],
  ['utf-16le', 'Café 笔记', 'en'],
  ['utf-16be', 'Café 笔记', 'en'],
  ['windows-1250', 'Zażółć gęślą jaźń, to jest zdanie', 'pl'],
  ['windows-1251', 'Завтра нужно купить молоко и хлеб, а потом позвонить маме.', 'en'],
  ['gbk', '这是我的笔记，明天要去买牛奶和面包，然后给妈妈打电话。', 'en'],
  ['shift_jis', 'これは私のノートです。明日は牛乳とパンを買います。', 'en'],
  // It has bytes that Windows-1253, the first guess, lacks.
  ['shift_jis', '会議は、月曜日です。', 'en'],
])('decodes %s: %s', (encoding, text, language) => {
  expect(decodeText(iconv.encode(text, encoding), language)?.text).toBe(text)
})

test('keeps the accents of UTF-8 that has one stray byte, and rejects what is not text', () => {
  expect(
    decodeText(Buffer.concat([Buffer.from('Größe Caf'), Buffer.from([0xe9])]), 'en')?.text,
  ).toBe('Größe Café')
  expect(decodeText(Buffer.from('\x89PNG\r\n\x1a\n\0\0\0\rIHDR', 'latin1'), 'en')).toBeNull()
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
  expect(bench.titles).toEqual(Array(9).fill('Café'))
  for (const note of bench.notes()) expect(note).toMatchObject({ tags: ['a', 'b'], createdAt: utc })
  expect(bench.notes().filter(({ body }) => body === clean)).toHaveLength(4)
  expect(report.warnings).toMatchObject([
    { path: 'notepad.md', reason: 'It was read as UTF-16LE and converted to UTF-8.' },
    { path: 'ansi.md', reason: 'It was read as Windows-1252 and converted to UTF-8.' },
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

function explorerZip(codePage: string, files: Record<string, string>): Uint8Array {
  return rawZip(
    Object.entries(files).map(([name, data]) => ({
      name: iconv.encode(name, codePage),
      data,
      flags: 0,
      system: 0,
    })),
  )
}

test.each([
  ['cp850', 'Reunião', 'pt-BR'],
  ['gbk', '笔记', 'zh-CN'],
  ['shift_jis', '予定表', 'ja'],
  ['cp949', '회의록', 'ko'],
  ['big5', '筆記', 'zh-TW'],
  ['cp866', 'Заметки', 'ru'],
  ['cp852', 'Książka', 'pl'],
])(
  'reads names in %s by a link to them, or by the language of the user',
  async (codePage, name, language) => {
    const linked = await read(
      'a.zip',
      explorerZip(codePage, { 'a.md': `![](${encodeURI(name)}.png)`, [`${name}.png`]: '' }),
    )
    expect(Object.keys(linked.files)).toEqual(['a.md', `${name}.png`])
    expect(linked.codePage?.isSure).toBe(true)
    const alone = await read('a.zip', explorerZip(codePage, { [`${name}\\a.md`]: '' }), {
      language,
    })
    expect(Object.keys(alone.files)).toEqual([`${name}/a.md`])
  },
)

test('offers no code page that lacks a byte of a name', async () => {
  const offered = async (name: string) =>
    (await read('a.zip', explorerZip('cp850', { [name]: '' }))).codePage?.choices.map(
      (choice) => choice.name,
    )
  expect(await offered('Größe.md')).toContain('windows-1252')
  expect(await offered('Müller.md')).not.toContain('windows-1252')
})

test('guesses from the names alone, says when it is unsure, and follows a choice', async () => {
  expect(
    Object.keys((await read('a.zip', explorerZip('cp850', { 'Reunião.md': '' }))).files),
  ).toEqual(['Reunião.md'])
  const zip = explorerZip('gbk', { '笔记.md': '' })
  const guessed = await read('a.zip', zip)
  expect(Object.keys(guessed.files)).toEqual(['笔记.md'])
  expect(guessed.lines).toEqual([expect.stringContaining('If they look wrong')])
  expect(Object.keys((await read('a.zip', zip, { codePage: 'cp437' })).files)).toEqual(['▒╩╝╟.md'])
  await expect(read('a.zip', zip, { codePage: 'morse' })).rejects.toThrow('codePage')
})
