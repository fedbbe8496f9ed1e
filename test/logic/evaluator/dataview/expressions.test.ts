/** Lambdas, links, dates and subtasks, mostly as inline queries. Today is 2025-03-15. */
import { expect, test } from 'vitest'
import { plainQuery } from '../../../../src-main/logic/evaluator/dataview/results.ts'
import { runInline, runQuery } from '../../../../src-main/logic/evaluator/dataview/run-query.ts'
import { environmentOf, finish } from '../vault.ts'

const plan = `- [ ] Paint
  - [x] Buy
    - [ ] Pay
- Garden
  - [/] Mow

> - [ ] Quoted

sizes:: 3, 1, 2
x:: 10
`
const environment = environmentOf({ 'Plan.md': plan, 'Ines.md': 'age:: 30' }, 'Plan')

test.each([
  ['this.x + [[Ines]].age', 40],
  ['this.missing', null],
  ['filter(this.sizes, (n) => n > 1)', [3, 2]],
  ['map(sizes, (n) => n * x)', [30, 10, 20]],
  ['map([1, 2], (x) => sum(map(sizes, (x) => x)) + x)[1] + x', 18],
  ['map([1, 2], (a) => filter(sizes, (b) => b > a))', [[3, 2], [3]]],
  ['map([null], (x) => x)', [null]],
  [
    '[any(sizes, (n) => n > 2), all(sizes, (n) => n > 2), none(sizes, (n) => n > 3)]',
    [true, false, true],
  ],
  ['[any(no, (n) => true), all(no, (n) => true), map(no, (n) => 1)]', [false, false, null]],
  ['[any(x, (n) => n = 10), any(x, (n) => n = 9)]', [true, false]],
  ['[any(0, 1), all([1, 0]), all([]), none(null)]', [true, false, true, true]],
  ['[min(sizes), max(1, null, 4), minby(sizes, (n) => -n), maxby([], (n) => n)]', [1, 4, 3, null]],
  ['sort(sizes, (n) => -n)', [3, 2, 1]],
  ['reverse(unique(nonnull(flat(list(sizes, 1, null)))))', [3, 2, 1]],
  ['[average(sizes), average([])]', [2, null]],
  ['filter(this.file.tasks, (t) => t.completed).text', ['Buy']],
  [
    'elink("https://example.org/a (b)", "A [1]")',
    String.raw`[A \[1\]](https://example.org/a%20\(b\))`,
  ],
  ['elink(["www.example.org", null])', ['[www.example.org](https://www.example.org)', null]],
  [
    'elink(["javascript:a()", "file:///a", "https://a@example.org", ""], "A")',
    ['A', 'A', 'A', 'A'],
  ],
  ['date("12/31/2022", "MM/dd/yyyy")', '2022-12-31'],
  ['date("5 march 2024, 2:05 pm", "d MMMM yyyy, h:mm a")', '2024-03-05T14:05:00'],
  ['date(["210313", "650313"], "yyMMdd")', ['2021-03-13', '1965-03-13']],
  [`date("2024-W05", "kkkk-'W'WW")`, '2024-01-29'],
  ['date("07:30", "HH:mm")', '2025-03-15T07:30:00'],
  ['date("946778645", "X") = date("2000-01-02T02:04:05Z")', true],
  ['string(date(2025-06-15) - date(1990-06-15))', '35 years'],
  ['string(date(1990-06-15) - date(2025-06-15))', '-35 years'],
  ['string(date(2025-03-01) - date(2025-02-01))', '1 month'],
  ['string(date(2025-01-31) - date(2025-01-01))', '4 weeks, 2 days'],
  ['"" + (date(2025-08-24T02:00) - date(2024-06-15))', '1 year, 2 months, 1 week, 2 days, 2 hours'],
  ['date(2025-06-14) - date(2007-06-15) >= dur(18 years)', false],
  ['date(2025-06-15) - date(2007-06-15) = dur(18 years)', true],
  ['(date(2025-06-15) - date(1990-06-15)).days', 12_784],
])('%s', (source, expected) => {
  const outcome = finish(runInline(source, environment))
  expect(outcome.error ?? plainQuery(outcome.value).rows[0].cells.value).toEqual(expected)
})

test.each([
  ['date("02/30/2022", "MM/dd/yyyy")', /isn’t a valid date/],
  ['date("2022-01-02", "dd.MM.yyyy")', /isn’t a valid date/],
  ['date("2022 or so", "yyyy")', /isn’t a valid date/],
  ['this.x FROM "a"', /Unexpected “FROM”/],
  ['lower(this.x)', /Expected the type string/],
])('%s is refused', (source, cause) => {
  expect(finish(runInline(source, environment)).error.message).toMatch(cause)
})

test.each([
  ['!parent', ['Paint', 'Quoted']],
  ['parent', ['Buy', 'Pay', 'Mow']],
  ['parent = 3', ['Mow']],
  ['any(children, (c) => !c.completed)', ['Buy']],
  ['checked', ['Buy', 'Mow']],
])('TASK WHERE %s', (condition, texts) => {
  const { rows } = plainQuery(finish(runQuery(`TASK WHERE ${condition}`, environment)).value)
  expect(rows.map(({ cells }) => cells.text)).toEqual(texts)
})
