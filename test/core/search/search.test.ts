import { expect, test } from 'vitest'
import { searchSliceMs } from '../../../src-main/core/search/matching.ts'
import {
  type SearchRequest,
  search as searchAmong,
  searchBudgetMs,
} from '../../../src-main/core/search/search.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { searchLimitMax } from '../../../src-shared/ipc/contract.ts'
import { highlightPatterns, readQuery } from '../../../src-shared/notes/query.ts'
import {
  matchesInMarkdown,
  matchesOf,
  regexHighlightsMax,
} from '../../../src-shared/notes/search-matches.ts'
import { excerptParseLengthMax } from '../../../src-shared/notes/search-passage.ts'
import {
  compileRegex,
  longPieceStepsMax,
  matchLengthMax,
  regexSizeMax,
} from '../../../src-shared/notes/search-regex.ts'
import { type SampleNote, Shelf } from '../derived/shelf.ts'

function clockThatCosts(msPerClockRead: number): { clock: Clock; turns: () => number } {
  let now = 0
  let turns = 0
  const clock: Clock = {
    now: () => {
      now += msPerClockRead
      return now
    },
    wall: () => '2026-01-01T00:00:00.000Z',
    after: (_ms, call) => {
      turns += 1
      queueMicrotask(call)
      return () => undefined
    },
    every: () => () => undefined,
  }
  return { clock, turns: () => turns }
}

const free = clockThatCosts(0).clock
const note = (id: string, title: string, text: string, part: Partial<SampleNote> = {}) => ({
  id,
  title,
  text,
  ...part,
})
/** Searches the texts in memory, then on disk with their signatures. Both must give the same. */
async function searchIn(notes: readonly SampleNote[], request: SearchRequest, clock: Clock) {
  const shelf = Shelf.of(notes)
  const scanned = await searchAmong(await shelf.index.candidates(), request, clock)
  await shelf.cache.update()
  shelf.evictAll()
  const signed = await searchAmong(await shelf.index.candidates(), request, clock)
  // Which word an excerpt shows depends on what the signatures know of its rarity.
  expect([ids(signed.hits), signed.total]).toEqual([ids(scanned.hits), scanned.total])
  return signed
}
const search = async (...request: Parameters<typeof searchIn>) => (await searchIn(...request)).hits
const ids = (hits: readonly { id: string }[]): readonly string[] => hits.map((hit) => hit.id)

test('search ignores case in titles and texts, and lists title matches first', async () => {
  const notes = [note('a', 'Shopping', 'eggs and MILK'), note('b', 'Milk prices', 'nothing')]
  expect(ids(await search(notes, { query: 'milk', limit: 10 }, free))).toEqual(['b', 'a'])
})

test('finds words inside text that has no spaces', async () => {
  const notes = [note('a', '', '今日は天気がいい'), note('b', '', '明日は雨')]
  expect(ids(await search(notes, { query: '天気', limit: 10 }, free))).toEqual(['a'])
})

test('composed and decomposed accents match each other', async () => {
  const notes = [note('a', '', 'cafe\u0301'), note('b', '', 'caf\u00e9')]
  expect(ids(await search(notes, { query: 'CAF\u00c9', limit: 10 }, free))).toEqual(['a', 'b'])
})

test('an unaccented letter matches any accent, and a typed accent must match', async () => {
  const notes = [
    note('a', '', 'R\u00e9sum\u00e9'),
    note('b', '', 're\u0301sume\u0301'),
    note('c', '', 'resume'),
    note('d', '', 'M\u00dcNCHEN, \u017d\u00ed\u017ekov'),
  ]
  const find = async (query: string) => ids(await search(notes, { query, limit: 10 }, free))
  expect(await find('resume')).toEqual(['a', 'b', 'c'])
  expect(await find('r\u00e9sume')).toEqual(['a', 'b'])
  expect(await find('munchen zizkov')).toEqual(['d'])
})

test('combining accents inside a word are ignored, in every Unicode block of them', async () => {
  const marks = [
    ...'\u0300\u036f\u0483\u1ab0\u1dc0\u20d7\u2de0\ua66f\ua69e\ufe0f\ufe20',
    '\u0323\u0302',
  ]
  const notes = marks.map((mark, n) => note(String(n), '', `vie${mark}t`))
  expect(await search(notes, { query: 'viet', limit: 99 }, free)).toHaveLength(marks.length)
})

test('every term must be there, in any order', async () => {
  const notes = [note('a', 'one', 'two three'), note('b', 'one', 'three')]
  expect(ids(await search(notes, { query: 'two  one', limit: 10 }, free))).toEqual(['a'])
})

test('regular expression characters match literally', async () => {
  const notes = [note('a', '', 'f(x) = [a-z]* {1} ^$ | \\d'), note('b', '', 'fx')]
  for (const query of ['f(x)', '[a-z]*', '{1}', '^$', '|', '\\d', 'a-z']) {
    expect(ids(await search(notes, { query, limit: 10 }, free))).toEqual(['a'])
  }
})

test.each([
  ['one two three four five six seven eight needle nine', '…six seven eight needle nine'],
  ['## Plan\n\n- [ ] a **needle** in `hay`\n> and more', 'Plan a needle in hay and more'],
  ['first line\rsecond line\rneedle\rlast', '…line second line needle last'],
  ['[a needle](https://example.org/needle) here', 'a needle here'],
  ['see [this](https://example.org/needle) here', '…https://example.org/needle) here'],
  ['天気がいい'.repeat(20).concat('needle'), '…天気がいい天気がいい天気がいい天気がいいneedle'],
  ['---\ntitle: Given\nkey: needle\n---\nwords', 'key: needle'],
  ['---\nby:\n  - "[[Ann Needle]]"\n  - "[[Bo]]"\nyear: 1994\n---\nwords', 'by: Ann Needle, Bo'],
  ['---\na: [needle, "hay"]\nb: 1\nc: \'A needle\'\n---', 'a: needle, hay · c: A needle'],
  ['---\nby: "[[Needle|Ann]]"\n---', 'by: Needle|Ann'],
  ['---\nneedle: []\nby: Ann\n---', 'needle'],
  ['---\nby: "[[Ann]]"\n---\n%% needle %%', '%% needle %%'],
  ['---\nby: "[[Ann]]"\n---\na needle', 'a needle'],
])('the excerpt of %j is whole words around the match, without marks', async (text, excerpt) => {
  expect(await search([note('a', 'Given', text)], { query: 'NEEDLE', limit: 1 }, free)).toEqual([
    { id: 'a', excerpt },
  ])
})

test('the excerpt of a very long note shows a matching property without YAML', async () => {
  const text = `---\nby:\n  - "[[Needle]]"\n---\n${'hay\n'.repeat(20_000)}`
  expect(await search([note('a', 'Given', text)], { query: 'needle', limit: 1 }, free)).toEqual([
    { id: 'a', excerpt: 'by: Needle' },
  ])
})

test('an excerpt never begins or ends with half a character', async () => {
  const text = `${'😀'.repeat(900)}needle${'😀'.repeat(900)}`
  for (let shift = 0; shift < 4; shift += 1) {
    const shifted = 'a'.repeat(shift % 2) + text + 'a'.repeat(shift >> 1)
    const [hit] = await search([note('a', '', shifted)], { query: 'needle', limit: 1 }, free)
    expect((hit?.excerpt ?? '').isWellFormed()).toBe(true)
    expect(hit?.excerpt.length).toBeLessThanOrEqual(161)
  }
})

test('the excerpt does not repeat the title', async () => {
  const notes = [note('a', 'Recipe', '# Recipe\nflour'), note('b', 'Recipe', 'recipe of flour')]
  expect(await search(notes, { query: 'recipe', limit: 2 }, free)).toEqual([
    { id: 'a', excerpt: '' },
    { id: 'b', excerpt: 'recipe of flour' },
  ])
})

test('a matching tag or notebook is named when nothing else shows the match', async () => {
  const scope = { tags: ['Home', 'sync'], notebook: 'Office/Desk' }
  const notes = [note('a', 'Router', 'settings for windows', scope)]
  const excerpts = async (query: string) =>
    (await search(notes, { query, limit: 1 }, free)).map(({ excerpt }) => excerpt)
  expect(await excerpts('sync windows')).toEqual(['#sync · settings for windows'])
  expect(await excerpts('desk router')).toEqual(['Office/Desk · settings for windows'])
  expect(await excerpts('router')).toEqual([''])
})

test('results are limited, and an empty query finds nothing', async () => {
  const notes = Array.from({ length: 50 }, (_, n) => note(String(n), '', 'same'))
  expect(await search(notes, { query: 'same', limit: 7 }, free)).toHaveLength(7)
  expect(await search(notes, { query: '  ', limit: 7 }, free)).toEqual([])
})

test('every term counts, however many there are', async () => {
  const words = Array.from({ length: 150 }, (_, n) => `w${n}x`).join(' ')
  const notes = [note('a', '', words), note('b', '', `${words} last`)]
  expect(ids(await search(notes, { query: `${words} last`, limit: 9 }, free))).toEqual(['b'])
})

test('a search yields between slices, and returns partial results when its budget ends', async () => {
  const { clock, turns } = clockThatCosts(searchSliceMs)
  const notes = Array.from({ length: 10_000 }, (_, n) => note(String(n), '', 'same'))
  const candidates = await Shelf.of(notes).index.candidates()
  const { hits, isComplete } = await searchAmong(
    candidates,
    { query: 'same', limit: 10_000 },
    clock,
  )
  expect(isComplete).toBe(false)
  expect(turns()).toBeGreaterThan(10)
  expect(hits.length).toBeGreaterThan(0)
  expect(hits.length).toBeLessThanOrEqual(searchBudgetMs / searchSliceMs)
  const all = await searchAmong(candidates, { query: 'same', limit: searchLimitMax }, clock)
  expect(all.hits).toHaveLength(notes.length)
  const patient = await searchAmong(
    candidates,
    { query: 'same', limit: 9_000, isPatient: true },
    clock,
  )
  expect(patient.hits).toHaveLength(9_000)
})

test('words may be in title, text, tags and notebook at once', async () => {
  const notes = [
    note('a', 'Router', 'settings for windows', { tags: ['sync'], notebook: 'Home/Office' }),
    note('b', '', 'windows alone'),
  ]
  for (const query of ['sync windows', 'office router', '#sync', 'home/office settings']) {
    expect(ids(await search(notes, { query, limit: 9 }, free)), query).toEqual(['a'])
  }
})

test.each([
  ['"plum cake"', ['phrase']],
  ['"plum', ['phrase', 'words', 'street']],
  ['plum -cake', ['street']],
  ['plum -"plum cake"', ['words', 'street']],
  ['tag:food', ['words']],
  ['tag:#FOOD', ['words']],
  ['tag:fo', []],
  ['-tag:food plum', ['phrase', 'street']],
  ['notebook:kitchen', ['phrase', 'task']],
  ['notebook:"old kitchen"', ['street']],
  ['notebook:sweet', ['phrase']],
  ['is:open-task', ['task']],
  ['IS:Open-Task', ['task']],
  ['“plum cake”', ['phrase']],
  ['is:unreviewed', ['words']],
  ['is:anything', []],
  ['strasse', ['street']],
  ['STRASSE', ['street']],
  ['gross', ['street']],
  ['ребенок', ['far']],
  ['και', ['far']],
  ['שלום', ['far']],
  ['plum tag:', ['phrase', 'words', 'street']],
  ['plum -', ['phrase', 'words', 'street']],
  ['"-"', ['task', 'done']],
  ['http://pear.example', ['task']],
  ['lodz', ['north']],
  ['smorrebrod', ['north']],
  ['coeur', ['north']],
  ['cœur', ['north']],
  ["don't", ['north']],
  ['don’t', ['north']],
])('%j finds %j', async (query, found) => {
  const notes = [
    note('phrase', '', 'a plum\ncake', { notebook: 'Kitchen/Sweet' }),
    note('words', '', 'cake with plum', { tags: ['food/sweet'], reviews: 1 }),
    note('street', '', 'Pflaumenstraße 3, plum, GROẞ', { notebook: 'Old kitchen' }),
    note('task', '', 'see http://pear.example\n  - [ ] buy', { notebook: 'Kitchen' }),
    note('done', '', '- [x] done, [ ] no task'),
    note('far', '', 'Ребёнок, καί, שָׁלוֹם'),
    note('north', '', 'Łódź, smørrebrød, cœur; don’t'),
  ]
  expect(ids(await search(notes, { query, limit: 9 }, free))).toEqual(found)
})

test('matches outside the scope and beyond the limit are counted', async () => {
  const notes = Array.from({ length: 30 }, (_, n) =>
    note(String(n), '', 'same', { pinned: n < 20 }),
  )
  const request = { query: 'same', limit: 7, within: { kind: 'pinned' }, isCounted: true } as const
  const found = await searchIn(notes, request, free)
  expect(found).toMatchObject({ total: 20, elsewhere: 10, isComplete: true })
  expect(found.hits).toHaveLength(7)
})

test('without counting, the result page is the same, and no text beyond it is read', async () => {
  const notes = Array.from({ length: 30 }, (_, n) =>
    note(String(n), n === 29 ? 'Same' : '', 'the same'),
  )
  const shelf = Shelf.of(notes)
  shelf.evictAll()
  const page = await shelf.search({ query: 'same', limit: 3 })
  expect([ids(page.hits), page.isComplete]).toEqual([['29', '0', '1'], false])
  expect([...shelf.reads]).toEqual(['0', '1', '29'])
  const counted = await searchIn(notes, { query: 'same', limit: 3, isCounted: true }, free)
  expect(counted).toEqual({ hits: page.hits, total: 30, elsewhere: 0, isComplete: true })
})

test.each([
  ['"big red barn"', ['barn']],
  ['"**big** red"', ['barn']],
  ['"see the plan today"', ['plan']],
  ['"see the plan today" example.org', ['plan']],
  ['unusual', ['plan']],
  ['red -"big red"', ['code']],
  ['is:open-task', ['plan']],
  ['barn OR fence', ['barn', 'code']],
  ['red barn OR today', ['barn', 'plan']],
  ['red (barn OR today)', ['barn']],
  ['red -(barn OR today)', ['code']],
  ['("red barn" OR is:open-task) see', ['plan']],
  ['barn or fence', []],
  ['barn OR', ['barn']],
  ['"OR" fence', ['code']],
  ['(sic)', ['code']],
  ['[status:done]', ['barn']],
  ['[STATUS: "in progress"]', ['plan']],
  ['[status:in progress]', ['plan']],
  ['[status:done OR undone]', ['barn', 'code']],
  ['-[status:done] red', ['code']],
  ['[status:done', ['barn']],
  ['[read by:kelly]', ['barn']],
  ['[read by:[[Kevin Kelly]]]', ['barn']],
  ['[rating:7]', ['plan']],
  ['[rating]', ['barn', 'plan']],
  ['[rating:] OR [x]', ['barn', 'plan', 'code']],
  ['[[Kevin', ['barn']],
])('%j finds %j among notes with markup and properties', async (query, found) => {
  const notes = [
    note(
      'barn',
      '',
      '---\nstatus: done\nrating: 17\nRead by:\n  - "[[Kevin Kelly]]"\n---\nthe **big** red barn',
    ),
    note(
      'plan',
      '',
      '---\nstatus: "In progress"\nrating: 7\n---\n- [ ] see [the plan](https://example.org) today, un*usual*',
    ),
    note(
      'code',
      '',
      '---\nstatus: undone\n---\nred fence or (sic) [x]\n```\n- [ ] no\nrating: 7\n```',
    ),
  ]
  expect(ids(await search(notes, { query, limit: 9 }, free))).toEqual(found)
})

test('with OR, a note that has one of the words in its title comes first', async () => {
  const notes = [note('a', 'Shopping', 'milk'), note('b', 'Bread', '')]
  expect(ids(await search(notes, { query: 'milk OR bread', limit: 9 }, free))).toEqual(['b', 'a'])
})

test.each([0, excerptParseLengthMax])(
  'the excerpt shows plain text, before %i more characters',
  async (length) => {
    const notes = [note('a', 'Farm', `see the **big** [red](a.md) barn\n${' '.repeat(length)}`)]
    for (const query of ['"big red barn"', 'barn']) {
      expect(await search(notes, { query, limit: 1 }, free)).toEqual([
        { id: 'a', excerpt: 'see the big red barn' },
      ])
    }
  },
)

test('a phrase is marked in the source across its markup', () => {
  const text = '# the **big** [red](a.md) barn, a big red barn, caf&eacute;'
  const marks = matchesInMarkdown(highlightPatterns(readQuery('"big red barn" OR café')), text)
  expect(marks.map(({ from, to }) => text.slice(from, to))).toEqual([
    'big** [red](a.md) barn',
    'big red barn',
    'caf&eacute;',
  ])
})

test('title:, file: and path: search only their field', async () => {
  const notes = [
    note('a', 'Plum cake', 'flour', {
      notebook: 'Kitchen/Sweet',
      origin: { path: '2024-plums.md' },
    }),
    note('b', 'Shopping', 'plum cake, see file:///tmp/list', { notebook: 'Town' }),
  ]
  const find = async (query: string) => ids(await search(notes, { query, limit: 10 }, free))
  expect(await find('title:plum')).toEqual(['a'])
  expect(await find('Title:"plum cake" flour')).toEqual(['a'])
  expect(await find('plum -title:plum')).toEqual(['b'])
  expect(await find('file:2024')).toEqual(['a'])
  expect(await find('file:shopping.md')).toEqual(['b'])
  expect(await find('file:cake OR file:kitchen')).toEqual([])
  expect(await find('path:sweet/2024')).toEqual(['a'])
  expect(await find('path:town')).toEqual(['b'])
  expect(await find('file:///tmp')).toEqual(['b'])
  expect(await find('flour title:')).toEqual(['a'])
})

test('a search for a task shows that task', async () => {
  const shelf = Shelf.of([note('a', 'a', 'With Mira\n\n- [x] Ask Mira\n- [ ] Call **Mira** back')])
  await shelf.cache.update()
  const [hit] = (await shelf.search({ query: 'task-todo:mira', limit: 10 })).hits
  expect(hit.excerpt).toBe('Call Mira back')
})

test.each([
  ['is:open-task', ['begun', 'open']],
  ['-is:open-task', ['cancelled', 'done']],
  ['task-todo:paint', ['begun', 'open']],
  ['task-done:paint', ['cancelled', 'done']],
  ['task:paint', ['begun', 'cancelled', 'done', 'open']],
])('a task in progress is open for %s, before and after it is indexed', async (query, expected) => {
  const marks = { open: ' ', begun: '/', done: 'x', cancelled: '-' }
  const shelf = Shelf.of(
    Object.entries(marks).map(([id, mark]) => note(id, id, `- [${mark}] Paint`)),
  )
  const found = async () =>
    (await shelf.search({ query, limit: 9 })).hits.map(({ id }) => id).sort()
  expect(await found()).toEqual(expected)
  await shelf.cache.update()
  expect(await found()).toEqual(expected)
})

test('an excerpt shows the word that the fewest notes have', async () => {
  const signed = (id, text) => note(id, id, text)
  const filler = 'and so on, '.repeat(40)
  const notes = [
    signed('a', `gardening first, ${filler}then a yak`),
    signed('b', 'gardening'),
    signed('c', 'more gardening'),
  ]
  const shelf = Shelf.of(notes)
  await shelf.cache.update()
  for (const query of ['gardening yak', 'yak gardening']) {
    const [hit] = (await shelf.search({ query, limit: 10 })).hits
    expect(hit.excerpt).toMatch(/^….*then a yak$/)
  }
})

test.each([
  ['plum AND tart', 'ab'],
  ['AND', 'b'],
  ['content:pie', ''],
  ['content:plum', 'ab'],
  ['line:(plum tart)', 'b'],
  ['line:(plum -tart)', 'a'],
  ['plum -line:(plum tart)', 'a'],
  ['line:(tart plum', 'b'],
  ['task:hotel', 'ab'],
  ['task-todo:hotel', 'a'],
  ['task-done:(book hotel)', 'b'],
  ['task-todo:code', ''],
  ['title:(pie OR list)', 'ab'],
  ['file:(pie -list)', 'a'],
  ['task-todo:""', 'a'],
  ['-task-done:""', 'a'],
  ['[rating:>=6]', 'ab'],
  ['[rating:<=6]', 'a'],
  ['[due:null]', 'b'],
  ['[rating:>6]', 'b'],
  ['[rating:<10]', 'a'],
  ['[due:<2027-03]', 'a'],
  ['[due:>2027-02]', ''],
  ['[due:>2026]', 'a'],
  ['[rating:>2027-01]', ''],
])('the operators of %s', async (query, found) => {
  const notes = [
    [
      'a',
      'Pie',
      '---\nrating: 6\ndue: 2027-02-28\n---\nplum\ntart\n- [ ] hotel\n\n```\n- [ ] code\n```',
    ],
    ['b', 'List', '---\nrating: 10\ndue:\n---\nplum and tart\n- [x] book the hotel'],
  ].map(([id, title, text]) => note(id, title, text))
  expect(
    ids(await search(notes, { query, limit: 10 }, free))
      .sort()
      .join(''),
  ).toBe(found)
})

test.each([
  [{}, ['b', 'a', 'c']],
  [{ sort: 'edited' }, ['a', 'b', 'c']],
  [{ sort: 'edited', isReversed: true }, ['d', 'c', 'b']],
  [{ sort: 'created' }, ['c', 'a', 'd']],
  [{ sort: 'title' }, ['d', 'c', 'a']],
  [{ sort: 'title', isReversed: true }, ['b', 'a', 'c']],
] as const)('a page of hits is the start of the whole order %j', async (order, first) => {
  const notes = [
    note('a', 'part 10', 'plum', { createdAt: '2025-03-01T00:00:00.000Z' }),
    note('b', 'Plum', 'cake', { createdAt: '2025-01-01T00:00:00.000Z' }),
    note('c', 'Part 2', 'plum', { createdAt: '2025-04-01T00:00:00.000Z' }),
    note('d', 'Äpfel', 'plum', { createdAt: '2025-02-01T00:00:00.000Z' }),
    note('e', 'Absent', 'pear', { createdAt: '2025-05-01T00:00:00.000Z' }),
  ]
  expect(ids(await search(notes, { query: 'plum', limit: 3, ...order }, free))).toEqual(first)
})

function byRegex(query: string) {
  const regex = compileRegex(query)
  if (!regex.ok) throw new Error(`refused: ${query}`)
  return { query, regex: regex.value, limit: 10 }
}

test.each([
  ['\\d{4}-\\d\\d', { b: '', a: 'Due 2027-05, they say' }],
  ['^- \\[ \\].*ada$', { c: '- [ ] call Ada' }],
  ['say\\nTO', { a: 'Due 2027-05, they say todo' }],
  ['größe|(?-i)LEASE', { c: 'GRÖẞE 😀' }],
  ['ada\\n\\p{L}+ .$', { c: '- [ ] call Ada GRÖẞE 😀' }],
  ['(?<=due )\\d', { a: 'Due 2027-05, they say' }],
  ['tag:x OR -plum', {}],
])('the regular expression %s finds titles first, then lines of source', async (query, hits) => {
  const notes = [
    note('a', 'Lease', 'Lease\nDue 2027-05, they say\ntodo'),
    note('b', '2026-01 budget', 'nothing'),
    note('c', 'Calls', 'Calls\r\n- [ ] call Ada\r\nGRÖẞE 😀\r\n'),
    note('d', 'Old', '1999-12', { trashed: true }),
  ]
  const found = await search(notes, byRegex(query), free)
  expect(found.map(({ id, excerpt }) => [id, excerpt])).toEqual(Object.entries(hits))
})

test('a regular expression that is faulty, unsupported or too complex is refused with the reason', () => {
  const codeOf = (query: string) => {
    const regex = compileRegex(query)
    return regex.ok ? null : regex.error.code
  }
  const sizes = [regexSizeMax - 2, regexSizeMax - 1].map((count) => `a{${count}}`)
  expect(['(a', 'a(?=b)', '(a)\\1', ...sizes].map(codeOf)).toEqual([
    'search.regex-invalid',
    'search.regex-unsupported',
    'search.regex-unsupported',
    null,
    'search.regex-too-large',
  ])
})

test('a regular expression pauses within a long text, and does not backtrack', async () => {
  const { clock, turns } = clockThatCosts(searchSliceMs)
  const shelf = Shelf.of([note('a', '', `${'a'.repeat(500_000)}!`)])
  const found = await searchAmong(await shelf.index.candidates(), byRegex('(a+)+b'), clock)
  expect([found.hits, found.isComplete]).toEqual([[], true])
  expect(turns()).toBeGreaterThan(3)
})

test.each(['\n', '\r\n'])('pieces of a long text lose no match and add none, with %j', (end) => {
  // The unused branch makes the expression large, and so the pieces short.
  const { regex } = byRegex('^begin[^!]*?end$|^ill|fil$|^$|z{500}')
  const lines = (count: number) => `filler${end}`.repeat(count)
  const start = `begin${end}${lines(matchLengthMax / 10)}`.padEnd(matchLengthMax - 3, '.')
  for (let count = 300; count < 900; count += 37) {
    const text = `${lines(count)}${start}end${end}${lines(600)}!`
    const spans = [...regex.scan(text)].flatMap((span) => (span ? `${span.from}-${span.to}` : []))
    const from = lines(count).length
    expect([...new Set(spans)]).toEqual([`${from}-${from + matchLengthMax}`])
  }
})

test.each(['\n', '\r\n', ' '])('a long match is found wherever it lies, with %j', (end) => {
  const { regex } = byRegex('begin[^!]*end|z{500}')
  const lines = (count: number) => `filler${end}`.repeat(count)
  for (const count of [200, 1_000, 2_000]) {
    for (let before = 300; before < 900; before += 137) {
      const match = `begin${lines(count)}end`
      const from = lines(before).length
      const text = `${lines(before)}${match}${lines(600)}`
      expect(matchesOf([regex], text)).toEqual([{ from, to: from + match.length }])
    }
  }
})

test('a long match is found across the pieces of the second pass', () => {
  const { regex } = byRegex('begin[^!]*end|z{900}')
  const pieceLength = Math.floor(longPieceStepsMax / regexSizeMax)
  const match = `begin${'.'.repeat(pieceLength / 2 - 8)}end`
  const text = `${'.'.repeat(pieceLength - 1)}${match}${'.'.repeat(pieceLength)}`
  const from = pieceLength - 1
  expect(matchesOf([regex], text)).toEqual([{ from, to: from + match.length }])
})

test('a cut within a long line is no start or end of a line or a word', () => {
  const { regex } = byRegex('^[filer ]{2}|[filer ]{2}$|\\b[iler]|[file]\\b|z{500}')
  expect(matchesOf([regex], `! ${'filler '.repeat(3_000)}!`)).toEqual([])
})

test('a regular expression marks only its own matches, up to a limit', () => {
  expect(matchesInMarkdown([byRegex('\\bcat\\b|^x').regex], '# x category cat')).toEqual([
    { from: 13, to: 16 },
  ])
  const many = 'a'.repeat(regexHighlightsMax + 1)
  expect(matchesOf([byRegex('a').regex], many)).toHaveLength(regexHighlightsMax)
})
