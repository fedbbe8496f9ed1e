/** How a link is recognized in a later version of its text. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type IsRewrite,
  mayChangeLinks,
  pairLinks,
  sitesIn,
} from '../../../src-main/core/link-keeping/anchors.ts'
import { markOf } from '../../../src-main/logic/edits/rewrites/records.ts'
import { cases } from '../../support/volume.ts'

/** For each link of the later text, its position among those of the earlier one. -1: it is new. */
function originsIn(before: string, after: string, isRewrite?: IsRewrite): number[] {
  const earlier = sitesIn(before)
  const later = sitesIn(after)
  const pairs = pairLinks(earlier, later, isRewrite)
  return later.map((site) => earlier.indexOf(pairs.get(site)))
}

function rewrites(...paths: [string, string][]): IsRewrite {
  return (before, after) =>
    paths.some(([from, to]) => markOf(from) === before && markOf(to) === after)
}

test('only links that find their target by a name have an anchor', () => {
  const text = '[[Plan]] ![](map.png) [[#Top]] [web](https://example.com) `[[Code]]`'
  expect(sitesIn(text).map(({ link }) => link.path)).toEqual(['Plan', 'map.png'])
})

test('a rewritten path or label leaves the anchors around it as they are', () => {
  const around = (text: string) => sitesIn(text).map((site) => site.around)
  expect(around('See [[Work/Plan|the plan]] and [[Trip]]\n[[Ideas]]')).toEqual(
    around('See [[Plan|it]] and [[Trip]]\n[[Ideas]]'),
  )
})

test.for([
  ['a line is added above', 'Ask [[Plan]]', 'Read [[Plan]]\nAsk [[Plan]]', [-1, 0]],
  ['the first is deleted', 'Read [[Plan]]\nAsk [[Plan]]', 'Ask [[Plan]]', [1]],
  ['lines swap', 'Read [[Plan]] now\nAsk [[Plan]]!', 'Ask [[Plan]]!\nRead [[Plan]] now', [1, 0]],
  ['the words before it change', 'Read [[Plan]] today', 'Skim [[Plan]] today', [0]],
  ['its whole line changes', 'Top\nRead [[Plan]] now\nEnd', 'Top\nSkim [[Plan]] later\nEnd', [0]],
  ['the line ends change', 'Top\n[[Plan]]\nEnd', 'Top\r\n[[Plan]]\r\nEnd', [0]],
  ['the user writes another name', 'Read [[Plan]]', 'Read [[Trip]]', [-1]],
  ['equal lines grow', '- [[Plan]]\n- [[Plan]]', '- [[Plan]]\n- [[Plan]]\n- [[Plan]]', [0, -1, 1]],
] as const)('links are told apart when %s', ([, before, after, origins]) => {
  expect(originsIn(before, after)).toEqual(origins)
})

test('a rewritten link is the same link, also if it gets the spelling of its neighbor', () => {
  const isRewrite = rewrites(['Plan (2)', 'Plan'], ['Plan (3)', 'Plan (2)'])
  const before = 'Top [[Plan (2)]] and [[Plan (3)]] end'
  expect(originsIn(before, 'Top [[Plan]] and [[Plan (2)]] end', isRewrite)).toEqual([0, 1])
})

const names = fc.constantFrom('Plan', 'Trip', 'Plan (2)')
const listOf = (lines: readonly string[]) => lines.join('\n')

test('each link whose line has words of its own is found again, whatever happens to other lines', async () => {
  const line = fc.record({
    name: names,
    place: fc.nat(20),
    fate: fc.constantFrom('kept', 'kept', 'rewritten', 'deleted', 'added'),
  })
  const isRewrite = rewrites(
    ...['Plan', 'Trip', 'Plan (2)'].map((name): [string, string] => [name, `Work/${name}`]),
  )
  const property = fc.property(fc.array(line, { minLength: 1, maxLength: 12 }), (drawn) => {
    const lines = drawn.map((each, day) => ({ ...each, day }))
    const earlier = lines.filter(({ fate }) => fate !== 'added')
    const later = lines.filter(({ fate }) => fate !== 'deleted').sort((a, b) => a.place - b.place)
    const textOf = (day: number, name: string) => `Day ${day}: [[${name}]] at ${day} o’clock`
    const origins = originsIn(
      listOf(earlier.map(({ day, name }) => textOf(day, name))),
      listOf(later.map((it) => textOf(it.day, (it.fate === 'rewritten' ? 'Work/' : '') + it.name))),
      isRewrite,
    )
    for (const [at, each] of later.entries())
      if (each.fate !== 'added') expect(origins[at]).toBe(earlier.indexOf(each))
  })
  await fc.assert(property, cases(200))
})

test('among repeated lines, no link is paired twice or with another path, and an unchanged text pairs in order', async () => {
  const line = fc.tuple(fc.constantFrom('- ', 'See ', ''), names, fc.constantFrom('', ' today'))
  const text = fc
    .array(line, { maxLength: 8 })
    .map((lines) => listOf(lines.map(([start, name, end]) => `${start}[[${name}]]${end}`)))
  const property = fc.property(text, text, (before, after) => {
    const pairs = pairLinks(sitesIn(before), sitesIn(after))
    expect(new Set(pairs.values()).size).toBe(pairs.size)
    for (const [now, was] of pairs) expect(now.link.path).toBe(was.link.path)
    expect(originsIn(before, before)).toEqual([...sitesIn(before).keys()])
  })
  await fc.assert(property, cases(200))
})

test.for([
  ['words beside a link', 'See [[Plan]]', 'Please see [[Plan]]', false],
  ['words after a link', 'See [it](Plan.md)', 'See [it](Plan.md) soon', false],
  ['a line without links', '[[Plan]]\nOne', '[[Plan]]\nOne more', false],
  ['words after a call without a name', 'Send the file(s)', 'Send the file(s) soon', false],
  ['a name in a view', 'file.hasLink("Plan")', 'file.hasLink("Plans")', true],
  ['a wiki link’s name', 'See [[Plan]]', 'See [[Plans]]', true],
  ['closing brackets', 'See [[Plan', 'See [[Plan]]', true],
  ['a destination', '[it](Plan.md)', '[it](Trip.md)', true],
  ['the end of a destination', '[it](Plan.md', '[it](Plan.md)', true],
  ['a destination after brackets', '[it](Plan%20(2).md)', '[it](Plan%20(2)b.md)', true],
  ['a definition', '[it]\n\n[it]: Plan.md', '[it]\n\n[it]: Trip.md', true],
  ['a picture in HTML', '<img src="a.png">', '<img src="b.png">', true],
  ['a name with a space in HTML', '<img src="my a.png">', '<img src="my b.png">', true],
  ['the backticks around a link', 'See `[[Plan]]`', 'See [[Plan]]', true],
  ['a fence above a link', '```\n[[Plan]]', '\n[[Plan]]', true],
  ['the marks of a comment', '%% [[Plan]] %%', '[[Plan]]', true],
  ['a property', '---\ncover: a.png\n---\n', '---\ncover: b.png\n---\n', true],
] as const)('an edit of %s is judged without a parse', ([, before, after, mayChange]) => {
  expect(mayChangeLinks(before, after)).toBe(mayChange)
})
