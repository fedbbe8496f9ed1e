import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { textNamesOf } from '../../../src-shared/links/text-names.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { frontMatterOf, valuesUnder } from '../../../src-shared/markdown/front-matter.ts'
import { withProperties } from '../../../src-shared/merging/properties.ts'
import { isFound, noFields, readQuery } from '../../../src-shared/notes/query.ts'
import { propertyTagsOf } from '../../../src-shared/notes/tags-property.ts'
import { tagsPropertyEdits } from '../../../src-shared/notes/tags-property-edits.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { convert, renameProperty } from '../../../src-shared/properties/property-edits.ts'
import { readProperties } from '../../../src-shared/properties/property-model.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { cases, expectedAtLeast, runCount } from '../../support/volume.ts'
import { lineEnd, readByPackage } from './awkward-yaml.ts'

const note = (yaml: string, end = '\n') => `---\n${yaml}\n---\nText`.replaceAll('\n', end)

test.each([
  ['title: Issue #12', 'Issue #12', ['Issue']],
  ['title: #1 fan', '#1 fan', ['Text']],
  ['title: !important thing', '!important thing', ['thing']],
  ['title: &more "to say"', '&more "to say"', ['to say']],
  ['title: [Draft] #2', '[Draft] #2', ['Text']],
  ['Title:\n  Issue #12', 'Issue #12', ['Issue']],
  ['title: Issue #12\n  again', 'Issue #12 again', []],
  ['title: "Issue #12" # why', 'Issue #12', []],
  ['title: >- # why\n  Issue #12', 'Issue #12', []],
  ['title: Dune\n  # why', 'Dune', []],
])('%j has the title %j, and had %j in 0.5.0', (yaml, title, shortNames) => {
  expect(derivedTitle(note(yaml))).toBe(title)
  expect(textNamesOf(note(yaml)).shortNames).toEqual(shortNames)
})

test.each([
  ['aliases: Bug #12, Crash', ['Bug #12', 'Crash']],
  ['alias: "Bug #12" # why', ['Bug #12']],
  ['aliases: # why\n  - Dune: Messiah #2\n  - "b" # why', ['Dune: Messiah #2', 'b']],
  ['aliases: [Bug #12, "\\x62"] # why', ['Bug #12', 'b']],
  ['aliases: [a, # why\n  two\n  words]', ['a', 'two words']],
  ['aliases: # later', []],
  ['aliases: null', []],
])('%j has the aliases %j', (yaml, aliases) => {
  expect(textNamesOf(note(yaml)).aliases).toEqual(aliases)
})

test.each([
  ['tags: home #garden #urgent', ['home', 'garden', 'urgent']],
  ['tags: home #garden # not #this', ['home', 'garden']],
  ['tags: "home" #why', ['home']],
  ['tags: # later', []],
])('%j has the tags %j', (yaml, tags) => {
  expect(propertyTagsOf(note(yaml))).toEqual(tags)
})

test.each([
  ['title: Issue #12', '[title:12]', true],
  ['ticket: Issue #12', '[ticket:"Issue #12"]', true],
  ['color: #f00', '[color:f00]', true],
  ['color:\n  #f00', '[color:f00]', true],
  ['color: #f00', '[color:null]', false],
  ['color: # later', '[color:null]', true],
  ['color: null', '[color:null]', true],
  ['color: null', '[color:"null"]', true],
  ['level:\n  - !high', '[level:high]', true],
  ['rating: 7 # of 10', '[rating:>6]', true],
  ['sizes: 38, 40', '[sizes:>39]', true],
  ['status: "done" # later', '[status:later]', false],
])('%j is found by %s: %s', (yaml, query, isExpected) => {
  expect(isFound({ ...noFields, text: note(yaml) }, readQuery(query))).toBe(isExpected)
})

test.each([
  ['title: Issue #12', 'Issue #13', 'title: "Issue #13"'],
  ['title: Issue #12', 'Done', 'title: Done'],
  ['title: "Dune" # why', null, 'title:\n # why'],
  ['tags: home #garden', 'home #shed', 'tags: "home #shed"'],
  ['tags: home #garden', 'home #garden shed', 'tags: home #garden shed'],
  ['aliases: [a] # why', 'b', 'aliases: b\n # why'],
  ['aliases: Bug #12', ['Bug #12', 'b'], 'aliases:\n  - "Bug #12"\n  - b'],
])('%j set to %j becomes %j', (before, value, after) => {
  const set = setProperty(note(before), before.split(':')[0]!, { kind: 'set', value })
  expect(set).toMatchObject({ value: { text: note(after) } })
})

test.each([
  ['title: Issue #12', 'topic', 'topic: "Issue #12"'],
  ['topic: Dune # why', 'title', 'title: "Dune" # why'],
  ['aliases:\n  - a\n  - Bug #12', 'names', 'names:\n  - a\n  - "Bug #12"'],
])('%j keeps its value under the name %s', (before, name, after) => {
  const all = readProperties(note(before))!
  expect(applyEdits(note(before), [renameProperty(all, all.list[0]!, name)])).toBe(note(after))
})

test.each([
  ['tags: home #garden', 'tags:\n  - home\n  - garden'],
  ['aliases: "a" # why', 'aliases:\n  - a\n # why'],
])('%j keeps its meaning as a list', (before, after) => {
  const all = readProperties(note(before))!
  expect(applyEdits(note(before), [convert(all, all.list[0]!, 'list')!])).toBe(note(after))
})

test('aliases that differ only behind a # both survive a merge', () => {
  const list = (...items: string[]) => note(['aliases:', 'a', ...items].join('\n  - '))
  const body = () => ({ text: 'Text', conflicts: [] })
  const { text } = withProperties([list(), list('Bug #12'), list('Bug #13')], body)
  expect(textNamesOf(text).aliases.toSorted()).toEqual(['Bug #12', 'Bug #13', 'a'])
})

const firstWords = [
  'Issue',
  '#12',
  '#13',
  '!urgent',
  '&more',
  '*bold*',
  '@home',
  'C#',
  '2.50',
  'Re:',
  '?',
]
const typedLine = fc
  .tuple(
    fc.constantFrom(...firstWords),
    fc.array(fc.constantFrom(...firstWords, '#', '-', '|', '>', '"so"', "it's"), { maxLength: 3 }),
  )
  .map((words) => words.flat().join(' '))
const neighbor = fc.constantFrom('ticket: Issue #12', 'ticket: Issue #12\nup: [[A]], [[B]]')

test('an unquoted title or alias is its whole line, and an edit loses no part of it', async () => {
  const form = fc.constantFrom(' %', '\n  - %', '\n- %\n- %', ' [%]', ' [%, %]')
  let edits = 0
  const property = fc.property(typedLine, form, neighbor, lineEnd, (line, list, other, end) => {
    const text = note(`title: ${line}\naliases:${list.replaceAll('%', line)}\n${other}`, end)
    expect(derivedTitle(text)).toBe(line)
    expect(textNamesOf(text).aliases).toEqual([line])
    expect(valuesUnder(frontMatterOf(text)!, 'ticket')).toEqual(['Issue'])
    const titled = setProperty(text, 'title', { kind: 'set', value: `${line} 2` })
    const added = setProperty(text, 'aliases', { kind: 'items', add: ['Bug #7'], remove: [] })
    if (!titled.ok || !added.ok) return void expect(frontMatterOf(text)?.problem).not.toBeNull()
    edits++
    expect(readByPackage(titled.value.text.split(end)[1]!)?.values).toEqual([`${line} 2`])
    expect(textNamesOf(added.value.text).aliases).toEqual([line, 'Bug #7'])
    expect(setProperty(titled.value.text, 'title', titled.value.undo)).toMatchObject({
      value: { text },
    })
    expect(setProperty(added.value.text, 'aliases', added.value.undo)).toMatchObject({
      value: { text },
    })
  })
  await fc.assert(property, cases(300, 79))
  expect(edits).toBeGreaterThan(expectedAtLeast(0.08, runCount(300)))
})

test('each #word is a tag, and an edit keeps the other tags and the comment', async () => {
  const scenario = fc.record({
    first: fc.constantFrom('home', '#home', '!urgent', '&co', '@desk', 'c#'),
    rest: fc.subarray(['#garden', '#work/2026', '#12', '#café']),
    form: fc.constantFrom(' %', '\n  - %', ' [%]', '\n- b\n- %', ' ["b", %]'),
    comment: fc.constantFrom('', ' # why #so'),
    pick: fc.nat(),
    next: fc.constantFrom(null, 'new', 'two words'),
    add: fc.subarray(['more']),
  })
  const property = fc.property(scenario, neighbor, lineEnd, (each, other, end) => {
    const { first, rest, form, comment, pick, next, add } = each
    const words = [first, ...rest]
    const text = note(`tags:${form.replace('%', words.join(' '))}${comment}\n${other}`, end)
    const tags = [
      ...(form.includes('b') ? ['b'] : []),
      ...words.map((word) => word.replace(/^#/, '')),
    ]
    expect(propertyTagsOf(text)).toEqual(tags)
    const renamed = (tag: string) => (tag === tags[pick % tags.length] ? next : tag)
    const after = applyEdits(text, tagsPropertyEdits(text, renamed, add))
    expect(propertyTagsOf(after)).toEqual([...tags.flatMap((tag) => renamed(tag) ?? []), ...add])
    expect(after).toContain(comment.trim())
    if (frontMatterOf(text)?.problem === null) expect(frontMatterOf(after)?.problem).toBeNull()
  })
  await fc.assert(property, cases(300, 79))
})
