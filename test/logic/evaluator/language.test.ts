import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { functionNames } from './function-names.ts'
import { environmentOf, evaluate } from './vault.ts'

const environment = environmentOf(
  {
    'Books/Amber.md': `---
writer: "[[Ines#Life|I.]]"
kinds: ["[[Novels]]", "[[Nowhere]]"]
pages: 320
born: 1990-03-16
at: 2024-01-31T09:05:07
length: long
date: 2024-02-29
value: 7
Größe: 3
作者: 鲁迅
shelf code: a-1
size: {width: 12, height: 20}
constructor: built
blank: ""
---
About #Fiction/Crime and ![[Cover.png]].`,
    'Ines.md': '---\ntown: Porto\n---\nWrote [[Amber]]. #person',
    'Novels.md': '',
    'Cover.png': 'image/png',
  },
  'Ines',
)

test.each([
  // Grammar
  ['1 + 2 * 3 - 4 / 2 % 3', 5],
  ['10 - 3 - 2', 5],
  ['-pages + 1', -319],
  ['!false && 1 < 2 == true || false', true],
  [`'it\\'s' + "\\n"`, "it's\n"],
  ['Größe + 作者', '3鲁迅'],
  ['note["shelf" + " code"]', 'a-1'],
  ['[length, length.length, date.month, value, [1].map(value)]', ['long', 4, 2, 7, [1]]],
  ['PAGES', 320],
  // Null
  ['[absent, absent.x, absent[0], absent.lower(), absent + 1, -absent]', Array(6).fill(null)],
  [
    '[absent < 1, absent >= 1, absent == null, absent != 1, blank == null]',
    [false, false, true, true, false],
  ],
  ['[absent.isEmpty(), absent.isTruthy(), absent.isType("null")]', [true, false, true]],
  ['[absent + "1d", absent - "1d", absent + "!"]', [null, null, '!']],
  ['[1 / 0, 0 % 0, 1e999]', [null, null, null]],
  ['list(absent).contains(absent) || list(absent).containsAny(absent)', false],
  ['[0, "", [], "0", [0]].map(value.isTruthy())', [false, false, false, true, true]],
  ['[0, false, blank, [], size].map(value.isEmpty())', [false, false, true, true, false]],
  ['[not(empty(pages)), not(empty(absent))]', [true, false]],
  // No prototypes
  [
    '[constructor, toString, __proto__, size.constructor, "".constructor, [].push, file.kind]',
    ['built', ...Array(6).fill(null)],
  ],
  [
    '[size["__proto__"], kinds["length"], file["target"], writer.from, /a/.program]',
    [null, 2, null, null, null],
  ],
  // Texts
  [
    '["Hello".contains("ELL"), "Hello".startsWith("h"), "Hello".endsWith("lo")]',
    [true, false, true],
  ],
  [
    '["abc".containsAll("a", "c"), "abc".containsAll(["a", "x"]), "abc".containsAny("x", "b")]',
    [true, false, true],
  ],
  ['"élan it’s well-made".title()', 'Élan It’s Well-Made'],
  [
    '[" a ".trim(), "a😀".reverse(), "ab".repeat(2), "abc".slice(-2), "a".upper()]',
    ['a', '😀a', 'abab', 'bc', 'A'],
  ],
  [
    '["a.b.c".replace(".", "$&"), "a-b-c".replace(/-/g, "$&$$"), "Ab".replace(/a/i, "")]',
    ['a$&b$&c', 'a-$b-$c', 'b'],
  ],
  ['"Jane Austen".replace(/(\\w+) (\\w+)/, "$2, $1 $3")', 'Austen, Jane $3'],
  [
    '["ab".replace(/x*/g, "-"), "a1b22c".split(/\\d+/), "ab".split(""), "a,b,c".split(",", 2)]',
    ['-a-b-', ['a', 'b', 'c'], ['a', 'b'], ['a', 'b']],
  ],
  [
    '[/^\\p{L}+$/u.matches(作者), /a\\/b/.matches("a/b"), /(?<=a)b/.matches("ab"), /a/.matches(absent)]',
    [true, true, true, false],
  ],
  ['["a" < "b", "10" < "9", "10" > 9, 1 == "1", "a" == "A"]', [true, true, true, true, false]],
  ['escapeHTML("<a href=\\"x\\">&")', '&lt;a href=&quot;x&quot;&gt;&amp;'],
  ['(123).toString()', '123'],
  [
    '[/^\\p{Script=Han}+$/u, /\\p{sc=Hani}/, /\\p{scx=Han}/v, /\\p{Ideographic}/u, /\\p{Han}/, /\\P{Script=Han}/u].map(value.matches(作者))',
    [true, true, true, true, true, false],
  ],
  [
    '[/\\p{Script=Han}/gu, /[^\\p{sc=Han}\\d]/gu, /[\\P{sc=Han}]/gu, /\\p{Script_Extensions=Han}/gu].map("a鲁𠀀。1".replace(value, ""))',
    ['a。1', '鲁𠀀1', '鲁𠀀', 'a1'],
  ],
  [
    '[/\\p{General_Category=Lu}/u, /\\p{Uppercase_Letter}/iu, /\\p{ASCII}/u, /\\\\p{sc=Han}/].map(value.matches("é"))',
    [false, true, false, false],
  ],
  // Numbers
  [
    '[(2.5).round(), (2.345).round(1), (1250).round(-2), (-0.2).ceil(), (1).toFixed(2)]',
    [3, 2.3, 1300, 0, '1.00'],
  ],
  [
    '[number(" 1.5 "), number(false), number(absent), min(3, [1, 2]), max(born, date)]',
    [1.5, 0, null, 1, '2024-02-29'],
  ],
  // Lists
  ['[1, [2, [3]]].flat() + [4]', [1, 2, 3, 4]],
  [
    '[[10, 9, 1].sort(), ["b10", "B9", "á"].sort(), [1, 2].reverse(), [1, 2, 3].slice(1, 2)]',
    [[1, 9, 10], ['á', 'B9', 'b10'], [2, 1], [2]],
  ],
  [
    '[[2, 4, 4, 4, 5, 5, 7, 9].stddev(), [1, "x", 2].mean(), [9, 1, 2].median(), [1, 2].median(), [].mean()]',
    [2, 1.5, 2, 1.5, null],
  ],
  ['[1, 2].map([10, 20].map(value + index).reduce(acc + value, value))', [32, 33]],
  ['[1, "1", 1, writer, link("Ines"), this].unique().length', 3],
  [
    '[[1, 2] == [1, 2], [1] == 1, [1, 2] == 1, [1, 2].containsAll(2, 1)]',
    [true, true, false, true],
  ],
  [
    '[size.keys(), size.values(), size]',
    [['width', 'height'], [12, 20], { width: 12, height: 20 }],
  ],
  // Dates
  [
    '[now(), today(), at.date(), at.time(), at.hour, at.millisecond]',
    ['2025-03-15T10:30:00', '2025-03-15', '2024-01-31', '09:05:07', 9, 0],
  ],
  [
    '[at + "1M", date + "1y", date - "1 month", date + "90m", date + "-2 days"]',
    ['2024-02-29T09:05:07', '2025-02-28', '2024-01-29', '2024-02-29T01:30:00', '2024-02-27'],
  ],
  [
    '[date + duration("1d") * 2, date + "1w 1d", date("2024-03-01 08:00")]',
    ['2024-03-02', '2024-03-08', '2024-03-01T08:00:00'],
  ],
  [
    '[(today() - born).years.floor(), (today() + "1d" - born).years, (date - at.date()).days]',
    [34, 35, 29],
  ],
  [
    '[(born - born + duration("2h")).minutes, date - "2024-02-28", ((date - at.date()) / 86400000).round()]',
    [120, 86_400_000, 29],
  ],
  [
    '[date > "2024-02-28", date == "2024-02-29", date < "soon", date - at > "4w", date.toString().contains("-02-")]',
    [true, true, false, true, true],
  ],
  ['date(number(at)) == at', true],
  [
    'at.format("dddd, MMMM Do YYYY [at] h:mm:ss.SSS a")',
    'Wednesday, January 31st 2024 at 9:05:07.000 am',
  ],
  [
    '[at.format("DDDD d dd E Q YY k L"), date("2024-12-30").format("gggg-ww GGGG-[W]WW Wo")]',
    ['031 3 We 3 1 24 9 01/31/2024', '2025-01 2025-W01 1st'],
  ],
  [
    '[(now() - "3d").relative(), (now() + "1h").relative(), born.relative(), today().relative()]',
    ['3 days ago', 'in 1 hour', '35 years ago', 'today'],
  ],
  [
    '["04.03.2024" + " 1d", "04.03.2024" + "!", "1.2.3" + "1d", "Room 4" + "1d", date("2024-03-04") + "1d"]',
    ['04.03.2024 1d', '04.03.2024!', '1.2.31d', 'Room 41d', '2024-03-05'],
  ],
  // Links and files
  [
    '[file("Ines").Properties["town"], file.Properties.pages, this.file.NAME, writer.Name, born.Year, kinds.Length]',
    ['Porto', 320, 'Ines', 'Ines', 1990, 2],
  ],
  [
    '[writer == this, writer == this.file, writer == link("Ines"), writer == "[[Ines]]", writer == link("Novels")]',
    [true, true, true, true, false],
  ],
  [
    '[kinds.contains(link("nowhere")), kinds.contains(link("Elsewhere")), writer.contains(this)]',
    [true, false, true],
  ],
  [
    '[writer.asFile().properties.town, writer.name, writer.hasTag("person"), writer.linksTo(file), kinds[1].asFile()]',
    ['Porto', 'Ines', true, true, null],
  ],
  [
    '[this.town, this["to" + "wn"], this.file.name, this.note.town, this.hasLink(file)]',
    ['Porto', 'Porto', 'Ines', 'Porto', true],
  ],
  [
    '[file.name, file.basename, file.ext, file.folder, file.file.path]',
    ['Amber', 'Amber', 'md', 'Books', 'Books/Amber.md'],
  ],
  [
    '[file("Cover.png").name, file("Cover.png").basename, file.backlinks.map(value.asFile().path)]',
    ['Cover.png', 'Cover', ['Ines.md']],
  ],
  [
    '[file.asLink(), file.asLink("A"), link("Ines", "I"), file.asLink() == file]',
    ['[[Books/Amber]]', '[[Books/Amber|A]]', '[[Ines|I]]', true],
  ],
  [
    '[file.hasTag("#fiction"), file.hasTag("fict"), file.tags.contains("FICTION"), file.tags[0].lower()]',
    [true, false, true, 'fiction/crime'],
  ],
  [
    '[file.inFolder("books/"), file.inFolder("Book"), file.hasLink("Cover.png"), file.hasProperty("blank")]',
    [true, false, true, true],
  ],
  ['file.embeds[0].containsAny("jpg", "png")', true],
  [
    '[pages, born, writer, kinds, size].map(value.isType(["number", "date", "link", "list", "object"][index]))',
    Array(5).fill(true),
  ],
  ['if(pages, "yes", number("never read"))', 'yes'],
  ['random() >= 0 && random() < 1', true],
])('%s', (expression, expected) => {
  expect(evaluate(environment, expression)).toEqual(expected)
})

const unknownClass =
  'This pattern has an unknown Unicode class. A script is written like \\p{Script=Han}.'

test.each([
  ['pages >', 7, 'The expression is incomplete.'],
  ['pages = 1', 6, 'Unexpected “=”.'],
  ['pages === 1', 6, 'Unexpected “===”.'],
  ['pages and owned', 6, 'Unexpected “and”.'],
  ['pages ? 1 : 2', 6, 'Unexpected “?”.'],
  ['{"a": 1}', 0, 'Unexpected “{”.'],
  ['5.isEmpty()', 2, 'Unexpected “isEmpty”.'],
  ['"open', 5, 'The expression is incomplete.'],
  ['[1,,2]', 2, 'Unexpected “,”.'],
  ['now()()', 3, 'Unexpected “(”.'],
  ['file.name.contians("a")', 10, 'There is no function “contians”.'],
  ['"".constructor("x")', 3, 'There is no function “constructor”.'],
  ['1 + if(pages)', 4, '“if” can’t be called with 1 argument.'],
  ['formula.gone', 8, 'There is no formula “gone”.'],
  ['1 + formula.it', 12, 'The formula “it” depends on itself.'],
  [
    '/(?=a)/.matches("a")',
    0,
    'This pattern isn’t valid. Patterns can’t look ahead or refer back to a group.',
  ],
  ['/(a/', 4, 'This pattern isn’t valid.'],
  ['/a{1001}/', 0, 'This pattern isn’t valid.'],
  ['/\\p{sc=Hann}/', 0, unknownClass],
  ['/\\p{Han}/u', 10, unknownClass],
  ['"text" * 2', 7, '“*” doesn’t work on string and number.'],
  ['2 * duration("1d")', 2, '“*” doesn’t work on number and duration.'],
  ['length.round()', 7, 'Expected the type number, but got string.'],
  ['1 + number(length)', 4, '“long” isn’t a valid number.'],
  ['date("2023-02-29")', 0, '“2023-02-29” isn’t a valid date.'],
  ['date - "soon"', 5, '“soon” isn’t a valid duration.'],
])('%s fails at %i', (expression, at, message) => {
  expect(evaluate(environment, expression).problem).toMatchObject({
    message,
    expression: { text: expression, at },
  })
})

test.each([
  ['"04.03.2024" + "1d"', '04.03.2024'],
  ['"4. 3. 2024" - "2 weeks"', '4. 3. 2024'],
  ['"3/4/24" + duration("1d")', '3/4/24'],
  ['duration("1d") + "2024/03/04"', '2024/03/04'],
  ['"04.03.2024 18:30" + "-1h"', '04.03.2024 18:30'],
  ['"2024-03-04" + "1d"', '2024-03-04'],
  ['"Monday, March 4th, 2024" + "1M"', 'Monday, March 4th, 2024'],
  ['"4. März 2024" + "1y"', '4. März 2024'],
  ['"2024年3月4日" + "1d"', '2024年3月4日'],
  ['link("2024-03-04") + "1d"', '[[2024-03-04]]'],
])('%s says that it has no date to shift', (expression, text) => {
  expect(evaluate(environment, expression).problem.message).toBe(
    `“${text}” isn’t a date, so it can’t be shifted by a duration. Write dates as YYYY-MM-DD, and convert a text or a link with date().`,
  )
})

test('the manual names every function', () => {
  const manual = readFileSync(new URL('../../../docs/view-formulas.md', import.meta.url), 'utf8')
  const names = [...functionNames(true), ...functionNames(false)]
  // These two only keep the first bases working.
  expect(names.filter((name) => !manual.includes(`\`${name}(`))).toEqual(['not', 'empty'])
})
