import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readProperties as readCells } from '../../../src-main/logic/evaluator/properties.ts'
import { frontMatterOf, listUnder, valuesUnder } from '../../../src-shared/markdown/front-matter.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import {
  readFields,
  reparsedLengthMax,
  reparsedLengthMin,
} from '../../../src-shared/markdown/yaml/fields.ts'
import { repeatedValuesMax } from '../../../src-shared/markdown/yaml/library.ts'
import { propertyTagsOf } from '../../../src-shared/notes/tags-property.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { readProperties as readPanel } from '../../../src-shared/properties/property-model.ts'
import { cases, expectedAtLeast, isRunCountGiven, runCount } from '../../support/volume.ts'
import { awkwardYaml, dataOf, lineEnd, readByPackage } from './awkward-yaml.ts'

const note = (yaml: string) => `---\n${yaml}\n---\nText`

test('the reader agrees with the yaml package wherever that reads a map, and else reports a problem', async () => {
  const seen = { read: 0, other: 0 }
  const property = fc.property(awkwardYaml, lineEnd, (yaml, end) => {
    const matter = frontMatterOf(`---\n${yaml}---\nText`.replaceAll('\n', end))
    const expected = readByPackage(end === '\r\n' ? yaml.replaceAll('\n', end) : yaml)
    seen[expected === null ? 'other' : 'read']++
    if (expected === null) {
      if (matter?.fields.length) expect(matter.problem).not.toBeNull()
      return
    }
    expect(matter?.problem).toBeNull()
    const { fields } = matter!.asYaml()
    expect(fields.map(({ value }) => dataOf(value))).toEqual(expected.values)
    const isYaml = ({ key }) => key !== 'tags'
    expect(matter!.fields.filter(isYaml)).toEqual(fields.filter(isYaml))
    for (const [at, name] of expected.names.entries())
      if (typeof name === 'string') expect(matter!.fields[at]!.name).toBe(name)
  })
  await fc.assert(property, cases(500, 62))
  expect(Math.min(seen.read, seen.other)).toBeGreaterThan(expectedAtLeast(0.2, runCount(500)))
  if (isRunCountGiven) process.stdout.write(`${JSON.stringify(seen)}\n`)
})

test.each([
  ['"Sources:"', 'Sources:'],
  ["'it''s: so'", "it's: so"],
  ['dc:title', 'dc:title'],
  ['seen at 10:30', 'seen at 10:30'],
  ['-x', '-x'],
  ['"#"', '#'],
])('the name %s is a property for tags, search, links, views and the panel', (written, name) => {
  const own = `${written}:\n  - "[[Atlas]]"`
  for (const text of [note(`tags:\n  - map\n${own}`), note(`${own}\ntags:\n  - map`)]) {
    expect(propertyTagsOf(text)).toEqual(['map'])
    expect(listUnder(frontMatterOf(text)!, 'tags')).toEqual(['map'])
    expect(valuesUnder(frontMatterOf(text)!, name.toLowerCase())).toEqual(['[[Atlas]]'])
    expect(linksOf(text)).toHaveLength(1)
    expect(readCells(text, null).get('tags')).toEqual(['map'])
    expect(readCells(text, null).get(name)).toMatchObject([{ kind: 'link', name: 'Atlas' }])
    expect(readPanel(text)!.list.map((each) => each.name)).toContain(name)
  }
  const broken = note(`tags:\n  - map\n${own}\nup: [`)
  expect([...readCells(broken, null).keys()]).toEqual(['tags', name, 'up'])
  expect(propertyTagsOf(broken)).toEqual(['map'])
})

test.each([
  ['  title: Dune\n  tags: [a, b]'],
  ['{"title": "Dune", "tags": ["a", "b"]}'],
  ['list: &list [a, b]\ntitle: "Dune" # the first\ntags: *list'],
  ['title: Dune\ntext: |\n  tags: [c]\ntags: [a, b]'],
  ['title:\u00a0Dune\ntags: [a, b]'],
  ['title: Dune\ntags:\n\u00a0\u00a0-\u00a0a\n\u00a0\u00a0-\u00a0b'],
])('%j gives its title and tags', (yaml) => {
  expect(derivedTitle(note(yaml))).toBe('Dune')
  expect(propertyTagsOf(note(yaml))).toEqual(['a', 'b'])
  expect(readCells(note(yaml), null).get('tags')).toEqual(['a', 'b'])
})

test('the panel names a no-break space that makes the YAML invalid', () => {
  for (const yaml of ['a:\u00a01', 'a:\u00a01\nb: 2'])
    expect(readPanel(note(yaml))?.problem).toContain('no-break space in line 2')
  expect(readPanel(note('a: 1\u00a0km'))?.problem).toBeNull()
})

test('aliases may repeat `repeatedValuesMax` values', () => {
  const hundred = `a: &a [${Array(99).fill('x')}]\nb: &b x\n`
  const aliases = Array(repeatedValuesMax / 100).fill('*a')
  expect(readFields(`${hundred}c: [${aliases}]\n`).problem).toBeNull()
  expect(readFields(`${hundred}c: [${aliases},*b]\n`).problem?.kind).toBe('too-deep')
  expect(readFields('a: &a [*a]\n').problem?.kind).toBe('syntax')
})

test('brackets in quotes neither count as nesting nor hide it', () => {
  expect(readFields(`a: "\\t${'['.repeat(100)}"\n`).problem).toBeNull()
  expect(readFields(`a: ${'["]",'.repeat(3_000)}\n`).problem?.kind).toBe('too-deep')
})

test('in invalid YAML, unusual values beyond `reparsedLengthMax` are plain text', () => {
  const count = Math.floor(reparsedLengthMax / reparsedLengthMin)
  const { fields } = readFields('a: "\\x62"\n'.repeat(count + 1))
  expect(fields.slice(-2).map(({ value }) => dataOf(value))).toEqual(['b', '"\\x62"'])
})
