import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { encodeDestination } from '../../../src-shared/markdown/destination.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import {
  containerDepthMax,
  inlineMarksMax,
  leafLengthMax,
} from '../../../src-shared/markdown/parse.ts'
import { PathIndex } from '../../../src-shared/markdown/paths.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { pairedBlockLengthMax } from '../../../src-shared/markdown/syntax/paired-blocks.ts'
import { wikiLinkLengthMax } from '../../../src-shared/markdown/syntax/wiki-links.ts'
import { distinctTags, tagsOf } from '../../../src-shared/markdown/tags.ts'

interface Case {
  name: string
  notes: Record<string, string>
  from: string
  links?: object[]
  tags?: string[]
}
const cases: Case[] = JSON.parse(
  readFileSync(new URL('../links/cases.json', import.meta.url), 'utf8'),
)

const paths = (text: string) => linksOf(text).map((link) => link.path)

describe.each(['\n', '\r\n', '\r'])('with the line end %j', (lineEnd) => {
  test.each(cases.filter((one) => one.links ?? one.tags))(
    '$name',
    ({ notes, from, links, tags }) => {
      const text = (notes[from] ?? '').replaceAll('\n', lineEnd)
      if (tags) return expect(distinctTags(tagsOf(text))).toEqual(tags)
      const index = new PathIndex<string>()
      for (const path of Object.keys(notes)) index.add({ source: 'vault', path }, path)
      const home = { source: 'vault', folder: from.split('/').slice(0, -1).join('/') }
      const found = linksOf(text)
        .filter((link) => !link.isExternal && !link.isLoose)
        .map(({ path, kind, heading, block, isEmbed, ...span }) => ({
          text: text.slice(span.from, span.to),
          target:
            path === ''
              ? from
              : index.find(
                  [path, `${path}.md`],
                  home,
                  kind === 'wiki' ? 'root-first' : 'folder-first',
                ),
          heading: heading ?? undefined,
          block: block ?? undefined,
          embed: isEmbed || undefined,
        }))
      expect(found).toEqual(links)
    },
  )
})

test.each([
  ['![[ Work/Plan.md #Part \\| words ]]', ['Work/Plan.md', 'words']],
  ['[*a*](<../My Plan.md#One%20two> "title")', ['../My Plan.md', '*a*']],
  ['[a][B]\n\n> [b]: Work/Plan%20B.MD#^id', ['Work/Plan%20B.MD', 'a']],
  ["---\nup: '[[Bo''s#A|it''s]]'\n---\n", ["Bo''s", "it''s"]],
  ['[https://a.example](Plan#x)', ['Plan', 'https://a.example']],
])('gives the offsets of path and label in %j', (text, expected) => {
  const [link] = linksOf(text)
  const source = (span?: Span | null) => text.slice(span?.from, span?.to)
  expect([link?.pathSpan, link?.labelSpan].map(source)).toEqual(expected)
})

test('finds quoted links in every form of YAML list, and none in other text', () => {
  const yaml = [
    'a: ["[[1]]", \'[[2]]\', x "[[no]]"] # "[[no]]"',
    'b: [',
    '  "[[3]]",',
    ']',
    'c: |',
    '  "[[no]]"',
    '  - "[[no]]"',
    'd:',
    '- plain',
    '- "[[4]]" # why',
    '- name: x',
    '  link: "[[5 \\"q\\"]]"',
    'e: "see [[no]]"',
    'f: "[[no]] and [[no]]"',
    'g: say "[[no]]"',
    'h: [[no]], [[no',
    '"[[no]]": "[[6]]"',
  ]
  expect(paths(`---\n${yaml.join('\n')}\n---\n`)).toEqual(['1', '2', '3', '4', '5 "q"', '6'])
})

test('HTML attributes and destinations with bare spaces are loose links', () => {
  const text =
    '<a href=a.pdf>x</a> ![](two words (1).png "t")\n\n<div>\n<!-- <img src="no.png"> -->\n<IMG alt="a > b" SRC=\'q&amp;a.png\'>\n</div>\n\n`<img src="no.png">`'
  expect(linksOf(text).map((link) => [link.path, link.isLoose])).toEqual([
    ['a.pdf', true],
    ['two words (1).png', true],
    ['q&a.png', true],
  ])
})

test.each(['100% (a) #1 <b>', 'Re: plan', 'a\\(b &amp; c', 'Café 会議'])(
  'an encoded %j reads back',
  (name) => {
    expect(
      paths(`[a](${encodeDestination(name, false)}) [a](<${encodeDestination(name, true)}>)`),
    ).toEqual([name, name])
  },
)

test('two uses of one definition change it once', () => {
  const text = '[a] [b][a]\n\n[a]: Old.md'
  const edits = linksOf(text).map((link) => ({ ...link.pathSpan, insert: 'New.md' }))
  expect(applyEdits(text, edits)).toBe('[a] [b][a]\n\n[a]: New.md')
})

test('a name longer than `wikiLinkLengthMax` is text', () => {
  expect(paths(`[[${'a'.repeat(wikiLinkLengthMax)}]]`)).toHaveLength(1)
  expect(paths(`[[${'a'.repeat(wikiLinkLengthMax + 1)}]]`)).toEqual([])
})

test('math that is not closed within `pairedBlockLengthMax` hides no link', () => {
  const text = (length: number) => `$$${'\n\n[[a]]\n\n'.padEnd(length - 3, 'x')}\n$$`
  expect(paths(text(pairedBlockLengthMax))).toEqual([])
  expect(paths(text(pairedBlockLengthMax + 1))).toEqual(['a'])
})

test.each([
  ['one line', '**a** [[b c]] `[[no]]` ![d e](f.png) ', 2],
  ['one line without spaces', '[[b]]![d](f.png)', 2],
  ['one paragraph', 'words [[a]]\n', 1],
  ['one table', '| [[a\\|b]] | c |\n', 1],
  ['a list', '- ![](a.png)\n', 1],
])('finds every link in %s of any length', (_name, unit, links) => {
  const count = Math.max(inlineMarksMax, leafLengthMax / 4)
  expect(
    linksOf(`| a | b |\n|-|-|\n${unit.startsWith('|') ? '' : '\n'}${unit.repeat(count)}`),
  ).toHaveLength(count * links)
})

test.each([containerDepthMax - 1, containerDepthMax, 20_000])(
  'finds a link in %i quotes',
  (depth) => {
    expect(paths(`${'> '.repeat(depth)}[[a]]`)).toEqual(['a'])
  },
)

test.each([
  '[',
  '[a](',
  '*a ',
  '`a``',
  '<a ',
  '<!--a',
  ' ',
  '$a ',
  '^[',
  '- ',
  '[\n',
  'www.a',
  '![[',
  '==a ',
  '\\',
])('finds the link after 200,000 characters of %j', (unit) => {
  expect(paths(`x ${unit.repeat(200_000 / unit.length)}\n\n![](a.png)`)).toEqual(['a.png'])
})
