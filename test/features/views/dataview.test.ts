/** The rules of Dataview in docs/dataview.md, one by one, over the notes of a device. */
import { readFileSync } from 'node:fs'
import { afterAll, describe, expect, test } from 'vitest'
import { deriveText, signedLengthMax } from '../../../src-main/core/derived/derive-text.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'

const { files } = JSON.parse(
  readFileSync(new URL('../../logic/evaluator/dataview/cases.json', import.meta.url), 'utf8'),
)
const more = {
  'Books.md': 'A note with the name of a folder. [[Unwritten]]',
  'Misc/Fields.md': `---
ate: soup
Long Name: 1
span: 2 days
month: 2024-03
tags: solo
aliases: [Extras]
up: "[[Amber#Plot|the plot]]"
home: {town: Graz}
---
ate:: pears
> quoted:: yes
1. numbered:: 1
- **Bold Key**:: 2
__Under__:: 3
**Inside::** 4
A [square:: [[Ines|I., the writer]]] and a (round:: a (nested) text)[next:: 5].
number:: -1.5
flag:: true
when:: 2024-03-01T09:30
took:: 1 hour, 5 min
numbers:: 1, 2, 3
people:: [[Ines]], [[Otto|O., too]]
mixed:: 2024-03-01, "a, b", false, #solo
words:: salt, pepper
id:: 12345678901234567890
empty::
Case:: upper
case:: lower
%% hidden:: 6 %%

Not \`code:: 1\` or \`[span2:: 1]\`.

\`\`\`cpp
std::vector
\`\`\`
`,
  'Misc/Tasks.md': `---
owner: Ines
due: 2030-01-01
---
## Home
- [ ] Paint #house/hall [owner:: Otto] (Cost:: 30)
  with [[Otto]] [coats:: 2]
  - [X] Buy paint ✅ 2024-03-02
- [x] Sweep due:2024-04-01
  - [/] Stairs

> - [ ] Quoted 📅 2024-05-01
`,
  'Days/20240229 leap.md': 'Text',
  'Days/2024-01-01 moved.md': '---\nDate: 2024-06-01\n---\n',
  'Days/Inline.md': 'day:: 2024-07-01',
  'Days/2024-02-30.md': '---\ndate: soon\n---\n',
  'Order/note 10.md': '',
  'Order/Note 9.md': '',
  'Order/apple.md': '',
}

const house = new Household()
afterAll(() => house.close())
const device = await house.start('Laptop')
const ids: Record<string, string> = {}

async function create(path: string, body: string): Promise<void> {
  const [, notebook, title] = /^(?:(.*)\/)?(.*)\.md$/.exec(path)
  ids[title] = applied(await device.notes.create({ title, notebook, body }, wait)).id
}
await Promise.all(
  Object.entries<string>({ ...files, ...more })
    .filter(([path]) => path.endsWith('.md'))
    .map(([path, body]) => create(path, body)),
)

const ask = (source: string, self?: string) =>
  run(device, 'POST /v1/views/query', { source, language: 'dataview', this: ids[self] })
const rowsOf = async (source: string, self?: string) => value(await ask(source, self)).rows
const names = async (source: string, self?: string) =>
  (await rowsOf(source, self)).map(({ path }) => path.replace(/.*\/|\.md$/g, '')).join(' ')
const cellsOf = async (source: string) => (await rowsOf(source)).map(({ cells }) => cells)
const shown = (source: string, more = {}) =>
  run(device, 'views/query', { source, language: 'dataview', offset: 0, limit: 50, ...more })

/** A test for each expression, in the row of this note. `this` is Otto. */
function values(note: string, cases: readonly (readonly [string, unknown])[]): void {
  test.each(cases)('%s', async (expression, expected) => {
    const source = `TABLE ${expression} AS it WHERE file.name = "${note}"`
    const { rows, problems } = value(await ask(source, 'Otto'))
    expect(problems).toEqual([])
    expect(rows[0].cells.it).toEqual(expected)
  })
}

function lists(cases: readonly (readonly [string, string])[]): void {
  test.each(cases)('%s', async (source, expected) =>
    expect(await names(source, 'Otto')).toBe(expected),
  )
}

describe('grammar', () => {
  lists([
    ['lIsT fRoM #book wHeRe rating aNd pages > 300 SoRt rating dEsCeNdInG LiMiT 1', 'Dune'],
    ['// first\nLIST\n// FROM #shop\nFROM #loan\n  // WHERE false\nWHERE "a//b"', 'Birch'],
    ['LIST FROM #book WHERE rating WHERE rating < 5 SORT rating SORT status DESC', 'Amber Cedar'],
    ['LIST FROM #book LIMIT 2 SORT file.name DESC', 'Birch Amber'],
    ['LIST FROM #book SORT file.name DESC LIMIT 1 + 1', 'Dune Cedar'],
    ['LIST FROM #book LIMIT 0', ''],
    ['LIST\r\nSORT pages DESC\r\nLIMIT 1', 'Dune'],
    ['LIST FROM #shop OR #book AND #loan', 'Birch'],
    ['LIST FROM #shop OR (#book AND #loan)', 'Birch Elm'],
    ['LIST FROM #shop | #loan & #book', 'Birch'],
  ])
  values('Amber', [
    ['shelf-code', 'a-1'],
    ['pages-1', null],
    ['pages - 1', 319],
    ['row["Shelf Code"]', 'a-1'],
    ['row.pages', 320],
    ['true OR true AND false', false],
    ['false AND false OR true', true],
    ['1 + 2 * 3 - 7 % 4 = 4', true],
    ['-2 * (1 + 2)', -6],
    ['!rating', false],
    ['[[Ines]]', '[[Ines]]'],
    ['date(2024-03-01)', '2024-03-01'],
    ['date(today) <= date(now) AND date(now) < date(tomorrow)', true],
    ['date(today) - date(yesterday) = dur(1 day)', true],
    ['[date(sow).weekday, date(eow).weekday, date(som).day, date(end-of-year).day]', [1, 7, 1, 31]],
    ['dur(2 days)', 2 * 86_400_000],
    [String.raw`"a \"b\" \\ \d"`, String.raw`a "b" \ \d`],
    ['[1, 2][1]', 2],
    ['genres[5]', null],
    ['[constructor, file.constructor, row["__proto__"]]', [null, null, null]],
  ])
})

describe('FROM', () => {
  lists([
    ['LIST FROM "Books"', 'Amber Birch Cedar Dune'],
    ['LIST FROM "Books/Old/"', 'Dune'],
    ['LIST FROM "Books.md"', 'Books'],
    ['LIST FROM "Books/Amber" OR "People/Ines.md"', 'Amber Ines'],
    ['LIST FROM "Book" OR "Old" OR "Amber" OR "books"', ''],
    ['LIST FROM "Books" AND -#fiction', 'Birch Dune'],
    ['LIST FROM "Books" AND !(#fiction OR #loan)', 'Dune'],
    ['LIST FROM #FICTION', 'Amber Cedar'],
    ['LIST FROM #fiction/crime', 'Amber'],
    ['LIST FROM #crime', ''],
    ['LIST FROM [[Cedar]]', 'Elm Otto'],
    ['LIST FROM [[Cedar|a label]] AND -"People"', 'Elm'],
    ['LIST FROM [[]] AND #book', 'Birch Cedar'],
    ['LIST FROM [[#]] AND #book', 'Birch Cedar'],
    ['LIST FROM [[Unwritten]]', 'Books'],
    ['LIST FROM outgoing([[Amber]])', 'Birch Ines'],
    ['LIST FROM outgoing([[]])', 'Cedar Dune'],
    ['LIST FROM outgoing([[Unwritten]])', ''],
  ])
  test('an empty path, and no FROM, are all notes', async () => {
    expect(await rowsOf('LIST FROM ""')).toHaveLength(Object.keys(ids).length)
    expect(await names('LIST')).toBe(await names('LIST FROM ""'))
  })
})

describe('null is less than everything', () => {
  values('Amber', [
    ['[missing < 3, missing < "", missing < false, missing < []]', [true, true, true, true]],
    ['[missing > 3, missing = null, missing = 0, missing != ""]', [false, true, false, true]],
  ])
  lists([
    ['LIST FROM #book SORT rating', 'Birch Cedar Amber Dune'],
    ['LIST FROM #book SORT rating DESC', 'Dune Amber Cedar Birch'],
  ])
})

describe('equality and order', () => {
  values('Amber', [
    ['[1 = "1", status = "done", ["a"] = "a", begun = "2024-01-15"]', [false, false, false, false]],
    ['[1 = 1.0, begun = date("2024-01-15"), [1, "a"] = [1, "a"]]', [true, true, true]],
    [
      'sort(["a", 1, [[Ines]], dur(1 s), date(2024-01-01), true, [0], null])',
      [null, [0], true, '2024-01-01', 1_000, '[[Ines]]', 1, 'a'],
    ],
    ['sort(["b", "C", "a", "10", "9"])', ['10', '9', 'a', 'b', 'C']],
    ['[writer = [[People/Ines|her]], writer = [[Otto]], writer = "Ines"]', [true, false, false]],
    ['[[[Amber#Plot]] = [[Books/Amber#Plot|x]], [[Amber#Plot]] = file.link]', [true, false]],
    ['[[[Nobody]] = [[Nobody|x]], [[Nobody]] = [[Other]]]', [true, false]],
  ])
})

describe('contains', () => {
  values('Amber', [
    [
      '[contains(status, "Do"), contains(status, "do"), icontains(status, "dO")]',
      [true, false, true],
    ],
    ['[contains(genres, "stor"), contains([[1], ["ab"]], "b")]', [true, true]],
    ['[econtains(genres, "stor"), econtains(genres, "crime")]', [false, true]],
    ['[icontains(genres, "CRI"), econtains(status, "on")]', [true, true]],
    [
      '[contains(missing, "a"), econtains(missing, ""), contains(null, null)]',
      [false, false, false],
    ],
    ['[contains([12], 1), contains([12], 12), contains(writer, [[Ines]])]', [false, true, true]],
    ['[contains(file, "path"), contains(file, "day")]', [true, false]],
  ])
})

describe('functions', () => {
  values('Birch', [
    [
      '[lower(["A", null]), upper(["a", "b"])]',
      [
        ['a', null],
        ['A', 'B'],
      ],
    ],
    ['replace(["a.a", "b"], ".", "$&")', ['a$&a', 'b']],
    [
      '[startswith(["ab", "b"], "a"), endswith(["ab", "B"], "b")]',
      [
        [true, false],
        [true, false],
      ],
    ],
    ['[round([1.5, 2.44]), round([2.46], 1), round(15, -1)]', [[2, 2], [2.5], 15]],
    ['[default([1, null], 0), default(0, 1), default("", 1)]', [[1, 0], 0, '']],
    ['writer.town', ['Porto', 'Graz']],
    ['writer.file.name', ['Ines', 'Otto']],
    [
      '[lower(null), replace(null, "a", "b"), round(null), sum(null), sort(null)]',
      Array(5).fill(null),
    ],
    ['[link(null), date(null), dur(null), dateformat(null, "y"), null.x]', Array(5).fill(null)],
    ['[length(null), length("abc"), length(writer), length([])]', [0, 3, 2, 0]],
    ['["p" + pages, pages + "p", "" + true, "" + [1, [2]]]', ['p96', '96p', 'true', '1, [2]']],
    [
      '["" + begun, "2024-01-01" + dur(1h 5m)]',
      ['February 28, 2024', '2024-01-011 hour, 5 minutes'],
    ],
    ['["by " + writer[0], "a" + null, "ab" * 2]', ['by [[People/Ines.md|Ines]]', 'a-', 'abab']],
    ['[choice(0, 1, 2), choice("a", 1, 2), choice(dur(0 s), 1, 2)]', [2, 1, 2]],
    [
      '[join([1, "a"]), join(["a", "b"], "/"), join("a", "/"), string(1.5)]',
      ['1, a', 'a/b', 'a', '1.5'],
    ],
    ['[sum([1, null, 2]), sum([]), sum(3), sum([dur(1 s), dur(2 s)])]', [3, null, 3, 3_000]],
    [
      '[link("Ines"), link(writer[0], "I."), link("Ines").town]',
      ['[[Ines]]', '[[Ines|I.]]', 'Porto'],
    ],
    ['[date("x"), date(2024-02-30), date([[2024-03-12 review]])]', [null, null, '2024-03-12']],
    ['[dur("3 h") = dur(180 min), dur("x"), 2 * dur(1 s), 1 / 0]', [true, null, 2_000, null]],
    ['[rating + 1, begun - missing]', [null, null]],
  ])
  lists([['LIST FROM #book WHERE rating * 2 < 5', 'Cedar']])
})

describe('links, this and file', () => {
  values('Amber', [
    [
      '[writer.budget, [[Otto]].town, [[Nobody]].town, [[Birch]].shelf-code]',
      [100, 'Graz', null, 'b-2'],
    ],
    ['[this.town, this.file.name, this["budget"], [[]].town]', ['Graz', 'Otto', 400, 'Graz']],
    ['sort(file.tags)', ['#book', '#fiction', '#fiction/crime']],
    ['file.etags', ['#book', '#fiction/crime']],
    ['tags', ['book', 'fiction/crime']],
    ['[file.name, file.path, file.folder]', ['Amber', 'Books/Amber.md', 'Books']],
    ['file.link', '[[Books/Amber]]'],
    ['file.inlinks.file.name', ['Elm', 'Fields']],
    ['[contains(file.outlinks, [[Birch]]), contains(file.outlinks, writer)]', [true, true]],
    ['file.cday <= file.ctime AND file.ctime < file.cday + dur(1 day)', true],
    ['file.mday <= file.mtime AND file.mtime < file.mday + dur(1 day)', true],
    ['[file.cday.hour, file.mday.minute, file.day]', [0, 0, null]],
  ])
  test('file.day is a date or day field, or else a date in the name', async () => {
    expect(await cellsOf('TABLE WITHOUT ID file.day AS d FROM "Days"')).toEqual(
      ['2024-06-01', null, '2024-02-29', '2024-07-01'].map((d) => ({ d })),
    )
  })
  test('without a note, `this` has no fields', async () => {
    expect(await names('LIST WHERE this.file.name')).toBe('')
    expect(await names('LIST FROM [[]]')).toBe('')
  })
})

describe('dates and durations', () => {
  values('Fields', [
    ['dateformat(when, "yyyy MM M dd d")', '2024 03 3 01 1'],
    ['dateformat(when, "YYYY DD")', 'YYYY Mar 1, 2024'],
    ['dateformat(when, "EEE cccc MMM MMMM yy HH:mm h a")', 'Fri Friday Mar March 24 09:30 9 AM'],
    [`dateformat([when], "kkkk-'W'WW 'day' o")`, ['2024-W09 day 61']],
    ['[took.minutes, dur(90 min).hours, dur(1 week).days, dur(1 month).days]', [65, 1.5, 7, 30]],
    ['(date(2024-03-01) - date(2024-02-27)).days', 3],
    ['[(date(2024-11-03) - date(2024-09-06)).days, dur("28 days").days]', [58, 28]],
    ['(date(2024-03-01) - date(2022-03-01)).years', 2],
    ['date(2024-01-31) + dur(1 month)', '2024-02-29'],
    ['[when.year, when.month, when.day, when.hour, when.weekyear]', [2024, 3, 1, 9, 9]],
  ])
})

describe('keys', () => {
  values('Fields', [
    ['[row["Long Name"], long-name, row["long name"], Long-Name]', [1, 1, null, null]],
    ['[Ate, Case, case, home.town, home.Town]', [null, 'upper', 'lower', 'Graz', null]],
    ['[span.days, month.day, tags, file.aliases]', [2, 1, 'solo', ['Extras']]],
  ])
})

describe('sorting is stable, and starts from the order of names', () => {
  lists([
    ['LIST FROM "Order"', 'apple Note 9 note 10'],
    ['LIST FROM #book SORT lower(status) DESC', 'Birch Amber Cedar Dune'],
    ['LIST FROM #book SORT file.name DESC SORT lower(status)', 'Dune Cedar Amber Birch'],
    ['LIST FROM #book SORT lower(status), rating DESC', 'Dune Amber Cedar Birch'],
  ])
})

describe('FLATTEN and GROUP BY', () => {
  lists([
    ['LIST FROM #book FLATTEN genres AS g', 'Amber Amber Birch Cedar Cedar'],
    ['LIST FROM #book FLATTEN rating AS r', 'Amber Birch Cedar Dune'],
    ['LIST FROM #book FLATTEN genres WHERE genres = "crime"', 'Amber Cedar'],
    [
      'LIST FROM #book FLATTEN writer AS "Some One" WHERE row["Some One"].town = "Graz"',
      'Birch Cedar',
    ],
    ['LIST FROM #book FLATTEN null AS pages WHERE pages', ''],
  ])
  test('groups ascend, and have their name, key and rows', async () => {
    const rows = await rowsOf(
      'TABLE key, y + 0 AS same, rows FROM #book GROUP BY rating AS y LIMIT 2',
    )
    expect(rows).toEqual([
      {
        path: null,
        noteId: null,
        cells: { y: null, key: null, same: null, rows: ['[[Books/Birch]]'] },
      },
      { path: null, noteId: null, cells: { y: 2, key: 2, same: 2, rows: ['[[Books/Cedar]]'] } },
    ])
  })
  test('links to one note are one group, and later clauses work on groups', async () => {
    const source = `TABLE WITHOUT ID w.file.name AS n, sum(rows.pages) AS p, rows.w[0].town AS t
      FROM #book FLATTEN writer AS w GROUP BY w WHERE length(rows) > 1 SORT w.budget DESC`
    expect(await cellsOf(source)).toEqual([
      { n: 'Otto', p: 1136, t: 'Graz' },
      { n: 'Ines', p: 416, t: 'Porto' },
    ])
  })
  test('groups can be grouped and flattened', async () => {
    expect(await cellsOf('LIST rows.key FROM #book GROUP BY status GROUP BY length(rows)')).toEqual(
      [
        { 'length(rows)': 1, 'rows.key': ['Done', 'reading'] },
        { 'length(rows)': 2, 'rows.key': ['done'] },
      ],
    )
    expect(await cellsOf('LIST r.pages FROM #fiction GROUP BY 1 AS k FLATTEN rows AS r')).toEqual([
      { k: 1, 'r.pages': 320 },
      { k: 1, 'r.pages': 1040 },
    ])
  })
})

describe('inline fields', () => {
  values('Fields', [
    ['[quoted, numbered, bold-key, row["Bold Key"], Under, Inside]', ['yes', 1, 2, 2, 3, 4]],
    ['[square.town, round, next, hidden]', ['Porto', 'a (nested) text', 5, 6]],
    ['[number, flag, when, took, empty]', [-1.5, true, '2024-03-01T09:30:00', 3_900_000, null]],
    [
      '[numbers, people.town]',
      [
        [1, 2, 3],
        ['Porto', 'Graz'],
      ],
    ],
    ['[mixed, mixed[0].year]', [['2024-03-01', 'a, b', false, '#solo'], 2024]],
    ['[words, id]', ['salt, pepper', '12345678901234567890']],
    ['ate', ['soup', 'pears']],
    ['[code, span2, std]', [null, null, null]],
  ])
  test('a drawing’s data has none', () => {
    const scene = '{"elements":[{"id":"a1234567","type":"text","text":"[size:: 2]"}]}'
    const text = `---\nexcalidraw-plugin: parsed\n---\n# Text Elements\n[size:: 2] ^a1234567\n\n%%\n# Drawing\n\`\`\`json\n${scene}\n\`\`\`\n%%`
    expect(deriveText(text).facts.fields).toEqual([['size', '2']])
  })
  test('bases do not see them', async () => {
    const source = 'filters: steps || ate == "soup"\nviews: [{order: [ate]}]'
    const { rows } = value(await run(device, 'POST /v1/views/query', { source }))
    expect(rows.map(({ cells }) => cells)).toEqual([{ ate: 'soup' }])
    const properties = await run(device, 'views/properties', null)
    expect(properties.map(({ name }) => name)).not.toContain('steps')
  })
})

describe('tasks', () => {
  test.each([
    ['true', 'Paint Buy Sweep Stairs Quoted'],
    ['completed', 'Buy Sweep'],
    ['checked', 'Buy Sweep Stairs'],
    ['fullyCompleted', 'Buy'],
    ['status = "/"', 'Stairs'],
    ['tags = ["#house/hall"]', 'Paint'],
    ['due = date(2024-05-01) OR due = date(2024-04-01)', 'Sweep Quoted'],
    ['due.year = 2030', 'Paint Buy Stairs'],
    ['completion.day = 2', 'Buy'],
    ['owner = "Otto" AND cost = 30 AND coats = 2 AND contains(outlinks, [[Otto]])', 'Paint'],
    ['owner = "Ines" AND file.name = "Tasks"', 'Buy Sweep Stairs Quoted'],
    ['line = 7 AND section = [[Tasks#Home]]', 'Buy'],
  ])('WHERE %s', async (condition, expected) => {
    const cells = await cellsOf(`TASK FROM "Misc" WHERE ${condition}`)
    expect(cells.map(({ text }) => text.split(' ')[0]).join(' ')).toBe(expected)
  })
  values('Tasks', [['[owner, cost, coats, due]', ['Ines', null, null, '2030-01-01']]])
  test('a group of tasks is a row in the API, and a heading in the window', async () => {
    const source = 'TASK FROM "Journal" WHERE !checked OR completed GROUP BY completed AS Done'
    expect(await cellsOf(source)).toEqual([
      {
        Done: false,
        rows: ['Return the atlas [due:: 2024-03-08]', 'Call the binder 📅 2024-03-20'],
      },
      { Done: true, rows: ['Buy a lamp'] },
    ])
    const { groups, rows } = await shown(source)
    expect(groups).toMatchObject([
      { value: false, count: 2 },
      { value: true, offset: 2 },
    ])
    expect(rows.map(({ task }) => task.status)).toEqual([' ', ' ', 'x'])
  })
})

describe('results', () => {
  test('columns are named by AS or as written, after the note’s link unless WITHOUT ID', async () => {
    const columns = async (source: string) => value(await ask(source)).columns
    expect(await columns('TABLE a  +  1, b AS "B c", c as d')).toEqual([
      'File',
      'a  +  1',
      'B c',
      'd',
    ])
    expect(await columns('TABLE WITHOUT ID a, sort, sort(b)')).toEqual(['a', 'sort', 'sort(b)'])
    expect(await columns('TABLE a AS File, b, b')).toEqual(['File (2)', 'File', 'b', 'b (2)'])
    expect(await columns('LIST rating')).toEqual(['File', 'rating'])
    expect(await columns('LIST WITHOUT ID rating')).toEqual(['rating'])
    expect(await columns('TASK')).toEqual(['text', 'status'])
    expect(value(await ask('LIST FROM #book LIMIT 1')).total).toBe(4)
  })

  test('a value that fails is null or leaves its note out, and is reported once', async () => {
    const problems = [{ line: 2, column: 13, path: 'Books/Old/Dune.md' }]
    const half = value(await ask('LIST\n      pages / 2 FROM "Books/Old"'))
    expect(half).toMatchObject({ rows: [{ cells: { 'pages / 2': null } }], problems })
    const filtered = value(await ask('LIST FROM #book\nWHERE pages / 2 > 100'))
    expect(filtered.rows).toHaveLength(2)
    expect(filtered.problems).toMatchObject(problems)
  })

  test.each([
    ['CALENDAR file.day', /“CALENDAR”.*line 1, column 1,/],
    ['LIST\nWHERE sum(tags, (t) => t)', /2 arguments/],
    ['LIST filter(tags)', /and then a lambda/],
    ['LIST\nWHERE min(tags, (t) => t)', /and then a lambda.*line 2, column 17,/],
    ['TABLE length(this.file.lists)', /“file.lists”.*column 24,/],
    ['LIST FLATTEN file["lists"] AS L', /“file.lists”/],
    ['TABLE regexreplace(a, "b", "c")', /“regexreplace\(\)”.*column 7,/],
    ['TABLE {a: 1}', /“{key: value}”/],
    ['TABLE FROM csv("a.csv")', /“csv\(\)”/],
    ['', /starts with TABLE, LIST or TASK/],
    ['TABLE a,\nFROM #book', /Unexpected “FROM”.*line 2, column 1,/],
    ['LIST WHERE a FROM #book', /Unexpected “FROM”/],
    ['LIST FROM Books', /Unexpected “Books”/],
    ['LIST WHERE a =\n', /incomplete.*line 1, column 15,/],
    ['TABLE lower(a, b)', /“lower” can’t be called with 2 arguments/],
    ['LIST LIMIT "a"', /Expected the type number.*column 12,/],
    ['LIST WHERE lower(1)', /Expected the type string/],
  ])('%j fails, with its cause and place', async (source, cause) => {
    expect(await ask(source)).toMatchObject({ error: { message: expect.stringMatching(cause) } })
    expect((await shown(source)).failure).not.toBeNull()
  })

  test('in the window no cell edits, each row has a key of its own, and texts are Markdown', async () => {
    const source = `TABLE rating, "**" + g + "**", "![|90](https://example.org/a.png)", file.etags
      FROM "Books/Amber" FLATTEN genres AS g`
    const { columns, rows } = await shown(source)
    expect(columns.map(({ property }) => property)).toEqual(Array(5).fill(null))
    expect(new Set(rows.map(({ key }) => key)).size).toBe(2)
    expect(rows[0].cells).toMatchObject([
      { kind: 'link', label: 'Amber', target: { id: ids.Amber } },
      4,
      { kind: 'markdown', text: '**crime**' },
      { kind: 'image', source: 'https://example.org/a.png' },
      [{ kind: 'tag', name: 'book' }, { name: 'fiction/crime' }],
    ])
    expect(await shown(source, { offset: 1, locate: rows[1].key })).toMatchObject({
      rows: [rows[1]],
      located: 1,
    })
  })

  test('a result follows an edit, also in a text too long for the cache’s tasks', async () => {
    const source = 'TASK WHERE size = "huge"'
    expect((await shown(source)).total).toBe(0)
    await create('Long.md', `size:: huge\n\n- [ ] Read\n\n${'a'.repeat(signedLengthMax)}`)
    const [{ task }] = (await shown(source)).rows
    value(await run(device, 'tasks/tick', { id: ids.Long, key: task.key, done: true }))
    expect(await cellsOf(source)).toEqual([{ text: 'Read', status: 'x' }])
  })
})
