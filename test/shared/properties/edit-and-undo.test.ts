import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { insertTemplate } from '../../../src-shared/daily/templates.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { frontMatterLengthMax, frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import {
  changedItemsMax,
  type PropertyChange,
} from '../../../src-shared/properties/property-change.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { cases, expectedAtLeast, isRunCountGiven, runCount } from '../../support/volume.ts'
import { awkwardYaml, lineEnd, readByPackage, word } from '../markdown/awkward-yaml.ts'

const note = (yaml: string) => `---\n${yaml}\n---\nText`
const set = (value): PropertyChange => ({ kind: 'set', value })
const items = (add: string[], remove: string[]): PropertyChange => ({ kind: 'items', add, remove })

function changed(text: string, name: string, change: PropertyChange) {
  const result = setProperty(text, name, change)
  if (!result.ok) throw new Error(result.error)
  return result.value
}

afterEach(() => vi.unstubAllEnvs())

test.each([
  ['a: [rope, 2.50]', items([], ['2.5']), 'a: [rope]'],
  ['a: [rope, 2.50]', items([], ['2.50']), 'a: [rope]'],
  ['a: ["2.50", True, 007, 0x1F]', items([], ['2.5', 'true', '7', '31']), 'a: ["2.50"]'],
  ['a:\n- 2025-06-10 18:30:00\n- x', items([], ['2025-06-10T18:30']), 'a:\n- x'],
  ['a: [x, y, z]', items([], ['x']), 'a: [y, z]'],
  ['a: [x, # why\n  y]', items([], ['x']), 'a: [ # why\n  y]'],
  ['a: ""', set('top'), 'a: "top"'],
  ["a: ''", set(null), 'a:'],
  ['a: null', set('x'), 'a: x'],
  ['a:   2.50', set(null), 'a:'],
  ['a: True', set(false), 'a: false'],
  ['a: # why\n  - x', set('y'), 'a: y # why'],
  ['a: >-\n  x\n  y', set(1), 'a: 1'],
  ['a: > ', set('x'), 'a: > \n  x'],
  ['a: | # why', set('x'), 'a: | # why\n  x'],
  ['a: 1 # why\n# next\nb: 2', { kind: 'remove' } as const, '# next\nb: 2'],
])('%j with %j becomes %j, and the undo gives back the bytes', (before, change, after) => {
  const { text, undo } = changed(note(before), 'a', change)
  expect(text).toBe(note(after))
  expect(changed(text, 'a', undo).text).toBe(note(before))
  const meanwhile = changed(text, 'other', set(1)).text
  expect(changed(meanwhile, 'a', undo).text).toBe(note(`${before}\nother: 1`))
})

test.each([
  ['tags: [a, 2.50]', '2.5', 'tags: [a]'],
  ['tags: [a, "{{kind}}"]', '{{kind}}', 'tags: [a]'],
  ['tags: a, b', 'a, b', 'tags: []'],
])('from %j, what a cell shows as %j can be removed', (before, item, after) => {
  expect(changed(note(before), 'tags', items([], [item])).text).toBe(note(after))
})

test('an undo keeps the items that were added since', () => {
  const { text, undo } = changed(note('a: [x, y]'), 'a', items([], ['x']))
  const since = changed(text, 'a', items(['z'], [])).text
  expect(changed(since, 'a', undo).text).toBe(note('a: [y, z, x]'))
})

test('the undo of a removal leaves a property alone whose name differs only in case', () => {
  const { text, undo } = changed(note('a: x\nA: y'), 'a', { kind: 'remove' })
  expect(changed(text, 'a', undo).text).toBe(note('a: x\nA: y'))
})

test('an undo cannot be made to change another property', () => {
  const restore = { before: '---\na: 1\nb: 9\n---\n', after: '---\na: 2\nb: 2\n---\n' }
  expect(changed(restore.after, 'a', { ...set(1), restore }).text).toBe('---\na: 1\nb: 2\n---\n')
})

test.each([
  ['2025-06-10T18:30:00+02:00', '2025-06-11T09:30', '2025-06-11T18:30:00+02:00'],
  ['2025-06-10T18:30:00+02:00', '2025-12-10T23:30', '2025-12-11T09:30:00+02:00'],
  ['2025-06-10T16:30:15.250Z', '2025-06-11T09:30:15', '2025-06-11T16:30:15.250Z'],
  ['"2025-06-10 12:00 -0430"', '2025-06-11T09:30', '"2025-06-11 12:00 -0430"'],
  ['2025-06-10 09:30:00', '2025-06-11T09:30', '2025-06-11 09:30:00'],
  ['2025-06-10', '2025-06-11T09:30', '2025-06-11T09:30'],
])('in Los Angeles, %s with the local time %s becomes %s', (before, value, after) => {
  vi.stubEnv('TZ', 'America/Los_Angeles')
  const text = note(`a: ${before}`)
  expect(changed(text, 'a', { kind: 'set', value, isLocalTime: true }).text).toBe(
    note(`a: ${after}`),
  )
  expect(changed(text, 'a', set(value)).text).toContain(value)
})

test('an item with a zone is removed by the local time that its cell shows', () => {
  vi.stubEnv('TZ', 'America/Los_Angeles')
  const text = note('a: [2025-06-10T18:30:00+02:00, x]')
  expect(changed(text, 'a', items([], ['2025-06-10T09:30'])).text).toBe(note('a: [x]'))
})

test.each([
  ['+++\ntitle = "Dune"\n+++\nText', 'other-format'],
  ['---toml\ntitle = "Dune"\n---\nText', 'other-format'],
  ['\ufeff+++\r\ntitle = "Dune"\r\n+++\r\nText', 'other-format'],
  [`\n${note('title: Dune')}`, 'not-at-start'],
  [note('title:Dune\nyear: 1965'), 'invalid-yaml'],
  [note('title:\u00a0Dune\nyear: 1965'), 'no-break-space'],
  [note('{title: Dune}'), 'braces'],
  [note('{}'), 'braces'],
  [note(`title: ${'x'.repeat(frontMatterLengthMax)}`), 'too-long'],
])('no second block is put above front matter, case %#', (text, error) => {
  expect(setProperty(text, 'a', set(1))).toEqual({ ok: false, error })
})

test('a template puts no properties above TOML', () => {
  const text = '+++\ntitle = "Dune"\n+++\n'
  expect(applyEdits(text, insertTemplate(text, text.length, note('a: 1')).edits)).toBe(
    text + note('a: 1'),
  )
})

test.each([
  [note('dc:title: Dune'), 'a', note('dc:title: Dune\na: 1')],
  [note('"Sources:": x'), 'Sources:', note('"Sources:": 1')],
  [note('"a ": x\na: y'), 'a ', note('"a ": 1\na: y')],
  [note('a: x'), ' a ', note('a: 1')],
  ['---\ra: x\r---\rText', 'b', '---\ra: x\rb: 1\r---\rText'],
  ['---\n\nNote: one\n', 'a', '---\na: 1\n---\n---\n\nNote: one\n'],
  ['---\nA paragraph.\n---\n', 'a', '---\na: 1\n---\n---\nA paragraph.\n---\n'],
])('%j with a value for %j becomes %j', (before, name, after) => {
  expect(changed(before, name, set(1)).text).toBe(after)
})

test('no list that front matter can hold is too long for an undo', () => {
  const text = `---\na: [${Array(changedItemsMax).fill('x')}]\n---\n`
  expect(frontMatterOf(text)).toBeNull()
})

test('an edit changes only its own value or is refused, and its undo gives back the bytes', async () => {
  const words = fc.uniqueArray(word, { maxLength: 3 })
  const change = fc.oneof(
    fc.oneof(word, fc.integer(), fc.boolean(), fc.constant(null), words).map(set),
    words.map((add) => items(add, [])),
    fc.constant('first item' as const),
    fc.constant({ kind: 'remove' } as const),
  )
  const valid = awkwardYaml.filter((yaml) => readByPackage(yaml) !== null)
  const seen: Record<string, number> = { edited: 0 }
  const property = fc.property(
    valid,
    lineEnd,
    fc.nat(),
    word,
    change,
    (yaml, end, pick, added, wish) => {
      const before = `---\n${yaml}---\nText\n`.replaceAll('\n', end)
      const { fields, content } = frontMatterOf(before)!
      const name = fields[pick % (fields.length + 1)]?.name ?? `new ${added}`.trim()
      const at = fields.findIndex((each) => each.name === name)
      const field = fields[at]
      const [first] = field?.value.kind === 'list' ? field.value.items : []
      const gone = first?.kind === 'scalar' && first.value !== null ? [first.text] : []
      const change = wish === 'first item' ? items([], gone) : wish
      const result = setProperty(before, name, change)
      const outcome = result.ok ? 'edited' : result.error
      seen[outcome] = (seen[outcome] ?? 0) + 1
      if (!result.ok) return
      const { text, undo } = result.value
      expect(changed(text, name, JSON.parse(JSON.stringify(undo))).text).toBe(before)

      const read = (whole: string) => {
        const { from, to } = frontMatterOf(whole)?.content ?? { from: 0, to: 0 }
        return readByPackage(whole.slice(from, to).replaceAll(end, '\n'))?.values ?? []
      }
      const values = read(text)
      if (change.kind === 'remove') {
        expect(values).toEqual(read(before).filter((_, each) => each !== at))
        return
      }
      const own = field === undefined ? fields.length : at
      expect(values.toSpliced(own, 1)).toEqual(read(before).toSpliced(own, 1))
      const spelled = (data: unknown) =>
        [data].flat().map((each) => (Number.isFinite(Number(each)) ? Number(each) : each))
      if (change.kind === 'set' && text !== before) {
        const value =
          typeof values[own] === 'string' && /: *[|>]/.test(yaml)
            ? values[own].replace(/\n+$/, '')
            : values[own]
        expect(spelled(value)).toEqual(spelled(change.value))
      }
      if (wish === 'first item' && gone.length > 0) expect(text).not.toBe(before)
      const lineRest = before.slice(field?.value.to).search(/[\r\n]/)
      expect(text.startsWith(before.slice(0, field?.colon ?? content.to))).toBe(true)
      expect(text.endsWith(before.slice(field ? field.value.to + lineRest : content.to))).toBe(true)
      expect(text.split('# why, so').length).toBe(before.split('# why, so').length)
      expect(text.replaceAll(end, '')).not.toMatch(/[\r\n]/)
    },
  )
  await fc.assert(property, cases(300, 62))
  expect(seen.edited).toBeGreaterThan(expectedAtLeast(2 / 3, runCount(300)))
  expect(seen.unwritable ?? 0).toBeLessThan(seen.edited! / 50)
  if (isRunCountGiven) process.stdout.write(`${JSON.stringify(seen)}\n`)
})
