/** Automatic rewrites of links and tags, merged with what people wrote. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withRepairs, withRewrites } from '../../../src-main/core/notes/writes/rewrites.ts'
import { remerge } from '../../../src-main/features/history/remerge.ts'
import { linkEdits, planHeading } from '../../../src-main/features/links/renaming/heading-plan.ts'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import {
  recordRewrites,
  rewritesIn,
  rewritesMax,
} from '../../../src-main/logic/edits/rewrites/records.ts'
import { push } from '../../../src-main/logic/edits/window-steps.ts'
import { queryEdits } from '../../../src-main/logic/evaluator/query-names.ts'
import { renameInlineTag, retaggingEdits } from '../../../src-shared/links/inline-tags.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { fieldLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { value } from '../../app/support/devices.ts'
import { cases } from '../../support/volume.ts'
import { Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

type Step = (desk: Desk) => void

const write =
  (edit: (text: string) => string): Step =>
  (desk) => {
    const steps = [{ author: 'w', changes: diff(desk.text, edit(desk.text)) }]
    desk.document = value(push(desk.document, desk.document.version, steps, desk.now))
  }
const replace = (from: string, to: string): Step => write((text) => text.replace(from, to))

/** Replaces all these names at once, in paths and in the labels that repeat them. */
const rename =
  (names: Record<string, string>): Step =>
  (desk) => {
    const edits = linksOf(desk.text).flatMap(({ path, pathSpan, label, labelSpan }): Edit[] => {
      const old = path.replace(/\.md$/, '')
      const name = names[old]
      if (name === undefined) return []
      const inPath = { ...pathSpan, insert: name + path.slice(old.length) }
      return label === old && labelSpan ? [inPath, { ...labelSpan, insert: name }] : [inPath]
    })
    desk.document = value(withRewrites(desk.document, edits, desk.now))
  }
const retag =
  (from: string, to: string): Step =>
  (desk) => {
    const { text, document, now } = desk
    const edits = retaggingEdits(text, (tag) => renameInlineTag(tag, from, to), true)
    desk.document = value(
      withRewrites(document, edits, now, (tag) => renameInlineTag(tag, from, to)),
    )
  }

/** Renames a heading of the note Garden, which may be named Yard or Plot by now. */
const reheading =
  (from: string, to: string): Step =>
  (desk) => {
    const plan = value(planHeading(`## ${from}\n### Old`, { words: from, twins: 0 }, to))
    const edits = value(linkEdits(desk.text, plan, ({ path }) => /^(Garden|Yard|Plot)/.test(path)))
    desk.document = value(withRewrites(desk.document, edits, desk.now))
  }

/** Renames in the note's queries. */
const requery =
  (from: string, to: string): Step =>
  (desk) => {
    const edits = queryEdits(desk.text, ({ source }) => source.replaceAll(from, to))
    desk.document = value(withRewrites(desk.document, edits, desk.now))
  }

interface Scene {
  /** Steps that both devices have seen. */
  readonly earlier?: readonly Step[]
  readonly contact?: 'offline' | 'restarted' | 'live'
}

/** `first` reaches the log first, and the device that made `second` merges. */
function merged(base: string, first: readonly Step[], second: readonly Step[], scene: Scene = {}) {
  const { earlier = [], contact = 'offline' } = scene
  const log = new Log()
  const theirs = Desk.create(log, one, base).settle()
  for (const step of earlier) step(theirs)
  theirs.settle()
  const mine = Desk.open(log, two)
  for (const step of second) step(mine)
  for (const step of first) {
    step(theirs)
    theirs.settle()
  }
  if (contact === 'restarted') mine.restart()
  if (contact === 'offline') mine.document = advance(mine.document, log.note, [], Infinity)
  mine.settle()
  return { text: log.note.body, conflicts: log.note.conflicts.length, note: log.note }
}

const note = 'Keep.\n\nSee [[Garden]] today.'
const yard = rename({ Garden: 'Yard' })
const deletion = write((text) => text.replace(/\n\nSee .*/, ''))
const tagged = '---\ntags: [home, work]\n---\nKeep.\n\nSee #home/roof today.'
const house = retag('home', 'house')
const section = 'Keep.\n\nSee [[Garden#Tools]] today.'
const gear = reheading('Tools', 'Hand gear')
const book = '---\nyear: 1965\ncover: a.png\n---\nKeep.'
const quotedCover = rename({ 'a.png': '"no #1.png"' })
const query = (source: string) => `Keep.\n\n~~~dataview\n${source}\n~~~`

test.each<[string, string, readonly Step[], readonly Step[], string]>([
  [
    'a deleted query stays deleted',
    query('LIST FROM #home AND "Work"'),
    [requery('#home', '#house'), requery('Work', 'Job')],
    [write(() => 'Keep.')],
    'Keep.',
  ],
  [
    'an edited query gets the new name',
    query('LIST FROM "Work"'),
    [requery('Work', 'Job')],
    [replace('LIST FROM "Work"', 'TASK FROM ("Work" OR #home)')],
    query('TASK FROM ("Job" OR #home)'),
  ],
  ['a deleted paragraph stays deleted', note, [yard], [deletion], 'Keep.'],
  [
    'a deleted cover stays deleted',
    book,
    [quotedCover],
    [replace('cover: a.png\n', '')],
    '---\nyear: 1965\n---\nKeep.',
  ],
  [
    'another cover stays',
    book,
    [quotedCover],
    [replace('a.png', 'b.png')],
    book.replace('a.png', 'b.png'),
  ],
  [
    'a deleted link stays deleted',
    note,
    [yard],
    [replace('[[Garden]]', 'nobody')],
    'Keep.\n\nSee nobody today.',
  ],
  [
    'a reworded sentence gets the new name',
    note,
    [yard],
    [replace('See [[Garden]] today.', 'Weed all of the [[Garden]] on Monday!')],
    'Keep.\n\nWeed all of the [[Yard]] on Monday!',
  ],
  [
    'another target stays',
    note,
    [yard],
    [replace('Garden', 'Shed')],
    'Keep.\n\nSee [[Shed]] today.',
  ],
  [
    'a new heading and label stay',
    note,
    [yard],
    [replace('Garden', 'Garden#Beds|our plot')],
    'Keep.\n\nSee [[Yard#Beds|our plot]] today.',
  ],
  [
    'a new link to the old name follows, but not one in code',
    note,
    [yard],
    [replace('Keep.', 'Keep [[garden]] and `[[Garden]]`.')],
    'Keep [[Yard]] and `[[Garden]]`.\n\nSee [[Yard]] today.',
  ],
  [
    'a changed label beats a rewritten one',
    '[Garden](Garden.md) and [Garden](Garden.md)',
    [yard],
    [replace('[Garden]', '[Plot]')],
    '[Plot](Yard.md) and [Yard](Yard.md)',
  ],
  [
    'a deleted property stays deleted',
    '---\nplace: "[[Garden]]"\nday: 1\n---\nText',
    [yard],
    [replace('place: "[[Garden]]"\n', '')],
    '---\nday: 1\n---\nText',
  ],
  ['a deleted link to a heading stays deleted', section, [gear], [deletion], 'Keep.'],
  [
    'a changed word stands beside the new heading',
    section,
    [gear],
    [replace('today', 'soon')],
    'Keep.\n\nSee [[Garden#Hand gear]] soon.',
  ],
  [
    'a link that was turned to another note keeps its heading',
    section,
    [gear],
    [replace('Garden', 'Shop')],
    'Keep.\n\nSee [[Shop#Tools]] today.',
  ],
  [
    'a link that was turned to another heading keeps its label',
    '[Tools](Garden.md#tools)',
    [gear],
    [replace('#tools', '#seeds')],
    '[Tools](Garden.md#seeds)',
  ],
  [
    'a new link to the heading follows, but no tag and no link to another note',
    section,
    [gear],
    [replace('Keep.', 'Keep [[Garden#tools]], #Tools, [[Shop#Tools]].')],
    'Keep [[Garden#Hand gear]], #Tools, [[Shop#Tools]].\n\nSee [[Garden#Hand gear]] today.',
  ],
  [
    'a link follows its note and its heading, renamed apart',
    section,
    [gear],
    [yard],
    'Keep.\n\nSee [[Yard#Hand gear]] today.',
  ],
  [
    'labels and chains of headings yield',
    'Keep.\n\nSee [Tools](Garden.md#tools), ![[Garden#Tools#Old]], [Garden](Garden.md#garden).',
    [gear, yard],
    [deletion],
    'Keep.',
  ],
  [
    'a label that names both the note and its heading yields',
    'Keep.\n\nSee [Garden](Garden.md#garden).',
    [reheading('Garden', 'Beds')],
    [deletion],
    'Keep.',
  ],
  ['two renames in a row yield', note, [yard, rename({ Yard: 'Plot' })], [deletion], 'Keep.'],
  [
    'names that shift along are each rewritten once',
    '- [[Draft]]\n- [[Plan]]\n- [[Plan]] again\n',
    [rename({ Draft: 'Plan', Plan: 'Old/Plan' })],
    [replace('- [[Plan]] again\n', ''), replace('- [[Draft]]', '- [[Draft]] first')],
    '- [[Plan]] first\n- [[Old/Plan]]\n',
  ],
  [
    'the old name stays where it was written after the rename',
    note,
    [yard, replace('Keep.', 'Keep the new [[Garden]].')],
    [deletion],
    'Keep the new [[Garden]].',
  ],
  [
    'a deleted tag stays deleted, in the text and in the property',
    tagged,
    [house],
    [deletion, replace('home, ', '')],
    '---\ntags: [work]\n---\nKeep.',
  ],
  [
    'a tag follows in a changed property and in new text',
    tagged,
    [house],
    [replace('work]', 'work, urgent]'), replace('Keep.', 'Keep #Home safe.')],
    '---\ntags: [house, work, urgent]\n---\nKeep #house safe.\n\nSee #house/roof today.',
  ],
  [
    'a tag that moves into its own tree is renamed once',
    'Keep #a and #a/b here.\n\nSee #a today.',
    [retag('a', 'a/b')],
    [deletion],
    'Keep #a/b and #a/b/b here.',
  ],
])('%s', (_title, base, automatic, person, text) => {
  for (const contact of ['offline', 'restarted'] as const) {
    expect(merged(base, automatic, person, { contact })).toMatchObject({ text, conflicts: 0 })
    expect(merged(base, person, automatic, { contact })).toMatchObject({ text, conflicts: 0 })
  }
})

test.each([
  [deletion, 'Keep.'],
  [replace('Garden', 'Shed'), 'Keep.\n\nSee [[Shed]] today.'],
])('live typing that is concurrent with a rewrite leaves no stray name: %#', (person, text) => {
  expect(merged(note, [yard], [person], { contact: 'live' }).text).toBe(text)
  expect(merged(note, [person], [yard], { contact: 'live' }).text).toBe(text)
})

test('of two renames of a note the later wins, and of two renames of a tag the first', () => {
  const plot = rename({ Garden: 'Plot' })
  const text = 'Keep.\n\nSee [[Plot]] today.'
  expect(merged(note, [yard], [plot])).toMatchObject({ text, conflicts: 0 })
  expect(merged(tagged, [house], [retag('home', 'flat')])).toMatchObject({
    text: tagged.replaceAll('home', 'house'),
    conflicts: 0,
  })
})

test('a target that a person changed is an edit, which beats a deletion', () => {
  const { text, conflicts } = merged(note, [replace('Yard', 'Garden')], [deletion], {
    earlier: [yard],
  })
  expect([text, conflicts]).toEqual([note, 0])
})

const repair: Step = (desk) => {
  const edits = linksOf(desk.text).map(({ pathSpan }) => ({ ...pathSpan, insert: 'Home/Garden' }))
  desk.document = value(withRepairs(desk.document, edits, desk.now))
}
const newLink = write((text) => `Water the [[Garden]].\n\n${text}`)
const repairedBeside = 'Water the [[Garden]].\n\nKeep.\n\nSee [[Home/Garden]] today.'

test.each([
  ['a new link does not follow a repair', repair, newLink, repairedBeside],
  ['nor does it if the repair comes later', newLink, repair, repairedBeside],
  ['a deletion beats a repair', repair, deletion, 'Keep.'],
  ['also if the repair comes later', deletion, repair, 'Keep.'],
])('%s', (_what, first, second, expected) => {
  expect(merged(note, [first], [second])).toMatchObject({ text: expected, conflicts: 0 })
})

test('an earlier rewrite leaves a name alone that is in use again', () => {
  const earlier = [yard, write((text) => `- [[Garden]]\n${text}`)]
  const first = [replace('- [[Garden]]\n', '')]
  const second = [write((text) => `${text}\nWater the [[Garden]].\n`)]
  expect(merged('- [[Garden]]\n', first, second, { earlier }).text).toBe(
    '- [[Yard]]\n\nWater the [[Garden]].\n',
  )
})

test('a review shows only the conflict between people, with the new name on both sides', () => {
  const base = `${note}\n\nMeet in the [[Garden]] at 5.`
  const edits = [deletion, replace('5', '7')]
  const { text, note: result } = merged(base, [yard, replace('5', '6')], edits)
  const theirs = base.replaceAll('Garden', 'Yard').replace('5', '6')
  const [{ changes }] = result.conflicts
  expect(remerge(base, theirs, changes, text, rewritesIn(result.fields))).toMatchObject({
    conflicts: [
      {
        theirs: 'Meet in the [[Yard]] at 6.',
        mine: 'Meet in the [[Yard]] at 7.',
        from: text.indexOf('Meet in'),
        to: text.length,
      },
    ],
  })
})

test('a note keeps the newest records of each device, within the length of a field', () => {
  const replaced = Array.from({ length: rewritesMax }, (_, n) => [`a${n}`, `b${n}`] as const)
  const full = recordRewrites({}, one, replaced)
  const fields = { [full.field]: full.value }
  expect(rewritesIn(fields)).toHaveLength(rewritesMax)
  expect(String(full.value).length).toBeLessThanOrEqual(fieldLengthMax)
  const next = recordRewrites(fields, one, [['c', 'd']])
  expect(rewritesIn({ [next.field]: next.value }).slice(1)).toEqual(rewritesIn(fields).slice(0, -1))
  expect(recordRewrites(fields, two, []).field).not.toBe(full.field)
})

const mentions = [
  '[[Garden]]',
  '[[Garden|plot]]',
  '[Garden](Garden.md)',
  '[[Shed]]',
  '#home',
  'it',
  '[[Garden#Tools]]',
  '[Tools](Garden.md#tools)',
  '[[Shed#Tools]]',
]
const line = fc
  .tuple(
    fc.constantFrom('- ', '- [ ] ', '\n'),
    fc.constantFrom('Dig', 'Water all of', 'Ask Ann about'),
    fc.constantFrom(...mentions),
    fc.constantFrom('today.', 'in May.', 'twice a week.'),
  )
  .map(([start, ...words]) => start + words.join(' '))
const edit = fc.tuple(
  fc.constantFrom('delete', 'insert', 'reword', 'retarget', 'rewrite'),
  fc.nat(),
  line,
)
type LineEdit = readonly [string, number, string]

function editing([kind, place, added]: LineEdit): Step {
  return write((text) => {
    const lines = text.split('\n')
    const at = 3 + (place % Math.max(1, lines.length - 3))
    const old = lines[at] ?? ''
    const results = {
      delete: [],
      insert: [added, old],
      reword: [old.replace(/\.$/, ', if it is dry.')],
      retarget: [old.replace('[[Garden', '[[Pond').replace('#home', '#flat')],
      rewrite: [added],
    }
    return lines.toSpliced(at, 1, ...results[kind]).join('\n')
  })
}

test('merging a rewrite gives what rewriting the merged text gives', async () => {
  const renames = fc.subarray([
    yard,
    gear,
    house,
    rename({ Yard: 'Plot' }),
    retag('house', 'house/old'),
  ])
  const edits = fc.array(edit, { maxLength: 3 })
  const scene = fc.tuple(fc.array(line, { maxLength: 6 }), renames, edits, edits, fc.boolean())
  await fc.assert(
    fc.property(scene, ([lines, automatic, own, other, isRenamerFirst]) => {
      // The renamer keeps one link of each kind. Without one, a rename does not touch the note.
      const top = '---\ntags: [home, work]\n---'
      const base = [top, ...lines].join('\n')
      const end =
        '\n\n# Index\n\n[[Garden]] and [Garden](Garden.md), [[Garden#Tools]] and [Tools](Garden.md#tools)\n'
      const inBody = (each: LineEdit): Step => {
        return (desk) => {
          const part = Desk.create(new Log(), one, desk.text.slice(0, -end.length))
          editing(each)(part)
          write(() => part.text + end)(desk)
        }
      }
      const renamer = own.map(inBody)
      const person = other.map(inBody)
      const run = (start: string, a: readonly Step[], b: readonly Step[]) => {
        const { text, conflicts } = isRenamerFirst ? merged(start, a, b) : merged(start, b, a)
        return { text, conflicts }
      }
      const after = (steps: readonly Step[]) =>
        merged(base + end, [...steps, ...automatic], []).text
      const a = after(renamer)
      const b = after(person)
      // The same edits, had everybody used the new names from the start.
      const expected = run(after([]), [write(() => a)], [write(() => b)])
      expect(run(base + end, [...renamer, ...automatic], person)).toEqual(expected)
    }),
    cases(200, 45),
  )
})
