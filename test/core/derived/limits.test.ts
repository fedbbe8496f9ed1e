/** The limits on what is listed of one note, at their edges, and renames beyond them. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { deriveText } from '../../../src-main/core/derived/derive-text.ts'
import { sitesIn } from '../../../src-main/core/link-keeping/anchors.ts'
import {
  editsPerChangeMax,
  joinedEditsMax,
  joinedGapMax,
  separateEditsMax,
  withTextEdits,
} from '../../../src-main/core/notes/writes/replacements.ts'
import { withRewrites } from '../../../src-main/core/notes/writes/rewrites.ts'
import { openDocument } from '../../../src-main/logic/edits/opening.ts'
import { push } from '../../../src-main/logic/edits/window-steps.ts'
import { planTagRename, retaggingEdits } from '../../../src-shared/links/inline-tags.ts'
import { planRepair, repairEdits } from '../../../src-shared/links/link-repair.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import {
  noteFieldsMax,
  noteLinksMax,
  noteTagsMax,
  noteTasksMax,
  uncutLengthMax,
} from '../../../src-shared/markdown/limits.ts'
import { tasksOf } from '../../../src-shared/markdown/structure.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { parts } from '../../../src-shared/notes/query.ts'
import { Desk } from '../../logic/edits/desk.ts'
import { create, Log, noteId, one, two } from '../../logic/replicated/commands.ts'
import { cases } from '../../support/volume.ts'
import { exampleNote } from '../note-files/example-notes.ts'

const lines = (count: number, line: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => `${line(at)}\n`).join('')
const factsOf = (text: string) => deriveText(text).facts

test('tasks beyond `noteTasksMax` are not listed, but search finds them', () => {
  const full = lines(noteTasksMax, () => '- [x] done')
  const over = `${full}- [ ] last`
  expect(factsOf(full).cut).toEqual([])
  expect(factsOf(over)).toMatchObject({ cut: ['tasks'], hasOpenTasks: true })
  expect(tasksOf(over).length).toBe(noteTasksMax)
  expect(parts['task-todo'](over)).toEqual(['last'])
})

test('different tags beyond `noteTagsMax` are not listed, but a rename finds them', () => {
  const full = `${lines(noteTagsMax, (at) => `#t${at}`)}#T0\n`
  const over = `${full}#last`
  expect(factsOf(full).cut).toEqual([])
  const { cut, tags } = factsOf(over)
  expect([cut, tags.length]).toEqual([['tags'], noteTagsMax])
  const edits = retaggingEdits(over, (tag) => tag.replace('last', 'end'), true)
  expect(edits).toEqual([{ from: full.length + 1, to: over.length, insert: 'end' }])
})

test('fields beyond `noteFieldsMax` are left out, and no shorter text than that is cut', () => {
  const full = lines(noteFieldsMax, () => 'a::')
  expect(factsOf(full).cut).toEqual([])
  expect(full.length).toBeGreaterThan(uncutLengthMax)
  const { cut, fields } = factsOf(`${full}b::`)
  expect([cut, fields.length]).toEqual([['fields'], noteFieldsMax])
})

test('links beyond `noteLinksMax` are indexed, but the note’s links are not kept in a clash', () => {
  const full = `${lines(noteLinksMax - 1, () => '[a](https://example.org)\n')}[[First]]\n`
  const over = `${full}![[last.png]]`
  expect(factsOf(full).cut).toEqual([])
  expect(sitesIn(full)).toHaveLength(1)
  expect(deriveText(over)).toMatchObject({
    facts: { cut: ['links'], links: ['wFirst', 'wlast.png'], embeds: ['wlast.png'] },
    fileLinks: ['[[First]]', '[[last.png]]'],
  })
  expect(sitesIn(over)).toEqual([])
})

test('the undo of a tag’s rename lists `noteLinksMax` tags', () => {
  expect(planTagRename('#a '.repeat(noteLinksMax + 1), 'a', 'b').length).toBe(noteLinksMax)
})

function viewWith(title: string) {
  const names = new NameTable()
  for (const [at, each] of ['Diary', 'Other', title].entries()) {
    const note = exampleNote(at, { title: each, body: '' })
    names.set(namesOf({ ...note, title: each, fields: {} }))
  }
  return { names, from: names.get(exampleNote(0, {}).id) }
}

test('a rename changes each of very many links as it does a few, also from its stored plan', async () => {
  const context = { before: viewWith('Plan'), after: viewWith('New plan'), isFile: () => false }
  const links = [
    '[[Plan]]',
    '[[plan#A|Plan]]',
    '[b](Plan.md)',
    '[[Other]]',
    '[[New plan]]',
    '`[[Plan]]`',
  ]
  const unit = fc.array(fc.constantFrom(...links), { maxLength: 6 })
  const property = fc.property(unit, (some) => {
    const few = `See [[Plan]] ${some.join(' ')}\n\n`
    const count = Math.ceil((noteLinksMax + 1) / few.split(/(?<!`)\[[[b]/).slice(1).length)
    const many = few.repeat(count)
    const expected = applyEdits(few, planRepair(few, context).edits).repeat(count)
    const { plan, edits } = planRepair(many, context)
    expect(plan.length).toBeLessThanOrEqual(links.length)
    expect(expected).toContain('See [[New plan]]')
    expect(applyEdits(many, edits) === expected).toBe(true)
    expect(applyEdits(many, repairEdits(many, plan)) === expected).toBe(true)
    expect(repairEdits(expected, plan)).toEqual([])
  })
  await fc.assert(property, { ...cases(3), endOnFailure: true })
})

test('more edits than one change set holds are all made', () => {
  const text = 'ab '.repeat(editsPerChangeMax + 1)
  const log = new Log()
  log.apply(create({ body: text }))
  const document = openDocument({ noteId, client: '1', note: log.note, pending: null, version: 0 })
  const edits = Array.from(text.matchAll(/b/g), ({ index }) => ({
    from: index,
    to: index + 1,
    insert: 'cd',
  }))
  const edited = withTextEdits(document, edits, '2027-01-01T00:00:00.000Z')
  expect(edited.value.text === text.replaceAll('b', 'cd')).toBe(true)
})

/** Replaces each `b`, and says how many replacements the pending commands hold. */
function withEachReplaced(text: string, insertOf: (at: number) => string = () => 'c') {
  const log = new Log()
  log.apply(create({ body: text }))
  const document = openDocument({ noteId, client: '1', note: log.note, pending: null, version: 0 })
  const edits = Array.from(text.matchAll(/b/g), ({ index }, at) => ({
    from: index,
    to: index + 1,
    insert: insertOf(at),
  }))
  const { value } = withTextEdits(document, edits, '2027-01-01T00:00:00.000Z')
  expect(value.text === applyEdits(text, edits)).toBe(true)
  return value.pending.commands.flatMap(({ changes = [] }) => changes.filter(Array.isArray)).length
}

test('beyond `separateEditsMax`, edits that are near each other are joined', () => {
  const full = 'b '.repeat(separateEditsMax)
  const runs = separateEditsMax / joinedEditsMax
  expect(withEachReplaced(full)).toBe(separateEditsMax)
  expect(withEachReplaced(`${full}b${' '.repeat(joinedGapMax)}b`)).toBe(runs + 1)
  expect(withEachReplaced(`${full}b${' '.repeat(joinedGapMax + 1)}b`)).toBe(runs + 2)
})

test('joined edits may insert more than one change holds', () => {
  const text = 'b '.repeat(separateEditsMax + 1)
  expect(withEachReplaced(text, () => '→'.repeat(30))).toBeLessThan(separateEditsMax)
})

test('joined edits give the same text as separate ones', async () => {
  const gaps = fc.constantFrom(
    '',
    ' ',
    '😀\n',
    ' '.repeat(joinedGapMax),
    'a'.repeat(joinedGapMax + 1),
  )
  const inserts = fc.constantFrom('', 'b', 'cd', '😀', '\n')
  const some = (each) => fc.array(each, { minLength: 1, maxLength: 7 })
  const property = fc.property(some(gaps), some(inserts), (between, inserted) => {
    const line = between.map((gap) => `b${gap}`).join('')
    const text = line.repeat(Math.ceil((separateEditsMax + 1) / between.length))
    withEachReplaced(text, (at) => inserted[at % inserted.length])
  })
  await fc.assert(property, { ...cases(3), endOnFailure: true })
})

test.each(['before', 'after'])(
  'what another device types and deletes between joined edits stays, if it reaches the log %s them',
  { timeout: 600_000 },
  (order) => {
    const beds = Array.from({ length: separateEditsMax + 1 }, (_, at) => `[[a]] ${at}\n`).join('')
    const edited = beds
      .replace(' 501\n', ' 501 needs water\n')
      .replace(' 70003\n', '\n')
      .replace('[[a]] 90005\n', '')
    const log = new Log()
    const renaming = Desk.create(log, one, beds).settle()
    const typing = Desk.open(log, two)
    const edits = Array.from(beds.matchAll(/a/g), ({ index }) => ({
      from: index,
      to: index + 1,
      insert: 'Yard',
    }))
    renaming.document = withRewrites(renaming.document, edits, renaming.now).value
    const steps = [{ author: 'window', changes: diff(beds, edited) }]
    typing.document = push(typing.document, typing.document.version, steps, typing.now).value
    for (const desk of order === 'before' ? [typing, renaming] : [renaming, typing]) desk.settle()
    expect(log.note.body === edited.replaceAll('[[a]]', '[[Yard]]')).toBe(true)
    expect(log.note.conflicts).toEqual([])
  },
)
