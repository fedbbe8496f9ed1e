/** Canvases and bases on every path by which two edits meet. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { textAt } from '../../../../src-main/core/notes/writes/based-edit.ts'
import { notMarkdown, unreadableData } from '../../../../src-main/core/notes/writes/data-checks.ts'
import { writeProperty } from '../../../../src-main/core/notes/writes/property-edit.ts'
import { withRewrites } from '../../../../src-main/core/notes/writes/rewrites.ts'
import { planMerge } from '../../../../src-main/core/notes/writes/text-edits.ts'
import { carriedConflictsOf } from '../../../../src-main/features/history/carried-conflicts.ts'
import { openDocument } from '../../../../src-main/logic/edits/opening.ts'
import { rescuePurged } from '../../../../src-main/logic/edits/rejected-commands.ts'
import { noOffload } from '../../../../src-main/logic/scheduling/offload.ts'
import { readCanvas, writeCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { adding, removing, selectionOf, setting } from '../../../../src-shared/canvas/edits.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { isReadableData } from '../../../../src-shared/merging/data-notes/readable.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { mergeLiveData } from '../../../../src-shared/rebasing/live-data.ts'
import { canvasText, card, edge, fileCard, nodeValues } from '../../../support/canvases.ts'
import { cases } from '../../../support/volume.ts'
import { blank, id, now, Stage } from './stage.ts'
import { type Edits, reviewsOf, ways } from './ways.ts'

const board = (dose: number, ...more) =>
  canvasText([card('a', { text: `Dose ${dose} mg` }), ...more])
const books =
  'filters:\n  and:\n    - year > 5\nviews:\n  - type: table\n    name: Books\n    limit: 5\n'
const doses = [{ first: 'Dose 50 mg', second: 'Dose 15 mg' }]
const withData = (body: string, dataKind = 'canvas') =>
  Stage.withNote(body, undefined, { dataKind })

const start = canvasText(
  ['a', 'b', 'c'].map((each, at) =>
    card(each, { text: 'Dose 5 mg\n\n- [ ] "tent"\n- [ ] "tent"', x: 5, y: 100 * at }),
  ),
  [edge('a', 'b')],
)

function editCanvas(text: string, [action, at, digits]: number[], word: string): string {
  const canvas = readCanvas(text)
  const node = canvas.nodes[at % canvas.nodes.length]
  const chosen = selectionOf([node.id])
  const edits = [
    adding([card(word, { y: 300 })]),
    setting(chosen, { text: node.text.replace(/ \d+/, ` ${digits}`) }),
    setting(chosen, { text: `${node.text}\n- [ ] ${word}` }),
    setting(chosen, { text: node.text.replace('[ ]', '[x]') }),
    setting(chosen, { x: digits }),
    removing(chosen),
  ]
  return writeCanvas(edits[action](canvas))
}

function editBase(text: string, [action, , digits]: number[], word: string): string {
  return [
    `${text}  - type: cards\n    name: ${word}\n`,
    text.replace(/limit: \d+/, `limit: ${digits}`),
    text.replace('  and:\n', `  and:\n    - ${word}\n`),
    text.replace(/> \d+/, `> ${digits}`),
    text.includes('formulas') ? text : `formulas:\n  ${word}: "${digits}"\n${text}`,
    text.replace(/ +limit.*\n/, ''),
  ][action]
}

const step = fc.tuple(fc.nat(5), fc.nat(2), fc.constantFrom(5, 15, 50))
const generated = fc
  .tuple(
    fc.constantFrom('canvas', 'base'),
    fc.tuple(step, step, step, step),
    fc.constantFrom(undefined, undefined, 'first', 'second'),
  )
  .map(([dataKind, steps, takesBack]): Edits => {
    const base = dataKind === 'canvas' ? start : books
    const edit = dataKind === 'canvas' ? editCanvas : editBase
    const first = edit(edit(base, steps[0], 'newMap'), steps[1], 'newRope')
    const half = edit(base, steps[2], 'newLamp')
    return { dataKind, base, first, half, second: edit(half, steps[3], 'newStove'), takesBack }
  })
const pairs: Edits[] = [
  { dataKind: 'canvas', base: board(5), first: board(50), half: board(1), second: board(15) },
  ...(await fc.sample(generated, cases(24, 77))),
]

test.each(Object.keys(ways))('[D8] edits of data notes merge as data: %s', async (way) => {
  const outcomes = await ways[way](pairs)
  expect(outcomes[0].conflicts).toEqual(doses)
  for (const [at, edits] of pairs.entries()) {
    const { dataKind, base, first, second, takesBack } = edits
    const { met, texts, conflicts } = outcomes[at]
    const label = JSON.stringify(edits)
    const merged = merge(base, first, second, dataKind)
    expect(met, label).toEqual([merged.text, merged.text])
    expect(new Set(texts).size, label).toBe(1)
    expect(texts[0], label).not.toMatch(/\b(?:150|1550|5015)\b/)
    const kept = ['first', 'second'].filter((side) => side !== takesBack).map((side) => edits[side])
    for (const word of kept.join().match(/new\w+/g) ?? []) expect(texts[0], label).toContain(word)
    if (takesBack !== undefined) continue
    expect(texts[0], label).toBe(merged.text)
    expect(conflicts, label).toHaveLength(merged.conflicts.length)
  }
})

test('[D8] live edits in several sent commands give readable revisions and one conflict', async () => {
  const { stage, a, b } = await withData(board(5))
  await stage.lead(a, b)
  await stage.write(b, () => board(5, card('b')))
  await stage.pass(4)
  stage.isMailHeld = true
  await stage.write(a, () => board(50))
  for (const text of [board(1, card('b')), board(15, card('b')), board(15, card('b'), card('c'))]) {
    await stage.pass(1, 60)
    await stage.write(b, () => text)
  }
  expect(b.documents.get(id).pending.sentCount).toBeGreaterThan(1)
  stage.isMailHeld = false
  await stage.pass(12, 60)
  const { note } = stage
  expect(nodeValues(note.body, 'text')).toEqual(['Dose 50 mg\nDose 15 mg', 'c'])
  expect(reviewsOf(note)).toEqual(doses)
  for (let rev = 1; rev <= note.rev; rev++)
    expect(isReadableData('canvas', textAt(note, rev))).toBe(true)
})

test('on a trip, a conflict shows the words of its card', async () => {
  const { stage, a, b } = await withData(board(5))
  await stage.write(a, () => board(50))
  await stage.write(b, () => board(15))
  await stage.meet(a, b)
  await stage.write(a, (text) => writeCanvas(adding([card('b')])(readCanvas(text))))
  expect(await carriedConflictsOf(null, a.documents.get(id), noOffload)).toMatchObject([
    { now: 'Dose 50 mg\nDose 15 mg', before: '', after: '' },
  ])
})

const laterEdits = {
  'a text': ({ writes }) => writes.putText(id, { body: board(15), baseRev: 1 }, now),
  'a change': ({ writes }) =>
    writes.changeText(id, { changes: diff(board(5), board(15)), baseRev: 1 }, now),
  'a window': (device) => {
    const { text, version } = device.open(id)
    const changes = diff(text, merge(board(5), text, board(15), 'canvas').text)
    const conflict = { base: board(5), ours: board(15) }
    return device.documents.push(
      { id, version, steps: [{ author: 'second', changes }], conflict },
      'window',
    )
  },
}

test.each(Object.keys(laterEdits))(
  '%s that is based on an older text conflicts with a pending edit',
  async (name) => {
    const { stage, a } = await withData(board(5))
    await stage.write(a, () => board(50))
    expect((await laterEdits[name](a)).ok).toBe(true)
    await stage.lead(a)
    expect(reviewsOf(stage.note)).toEqual(doses)
  },
)

test.each([false, true])(
  'two creations get the cards of both, without a conflict (on a trip: %s)',
  async (isTrip) => {
    const { stage, a, b } = await withData('')
    const other = '2'.repeat(32)
    for (const device of [a, b])
      await device.writes.create(
        { ...blank, fields: { dataKind: 'canvas' }, body: board(5, card(device.id)) },
        now,
        other,
      )
    await (isTrip ? stage.meet(a, b) : stage.lead(a))
    await stage.lead(a, b)
    const { body, conflicts } = stage.log.state.notes.get(other)
    expect([nodeValues(body), conflicts]).toEqual([['a', '1', '2'], []])
  },
)

test('two restorations of different versions give each card once', async () => {
  const { stage, a, b } = await withData(board(5))
  await a.writes.restoreText(id, board(5, card('b'), card('c')), now)
  await b.writes.restoreText(id, board(5, card('b'), card('d')), now)
  await stage.lead(a)
  await stage.lead(b)
  expect(nodeValues(stage.note.body, 'text')).toEqual(['Dose 5 mg', 'b', 'c', 'd'])
})

test.each([false, true])(
  'a canvas that is rescued after a purge stays a canvas (on a trip: %s)',
  async (isTrip) => {
    const { stage, a, b, home } = await withData(board(5))
    await stage.write(a, () => board(50))
    if (isTrip) await stage.meet(a, b)
    await stage.purge(home)
    await stage.lead(a, b)
    expect([...stage.log.state.notes.values()]).toMatchObject([
      { body: board(50), fields: { dataKind: 'canvas' } },
    ])
  },
)

test('a pending canvas whose note is not replayed yet is written and rescued as a canvas', async () => {
  const { stage, a } = await withData(board(5))
  await stage.write(a, () => board(50))
  const { pending } = a.documents.get(id)
  const document = openDocument({ noteId: id, client: a.id, note: null, pending, version: 0 })
  expect(rescuePurged(document).commands[0].fields).toEqual({ dataKind: 'canvas' })
  const { work, args, finish } = planMerge(document, { base: board(5), body: board(15) }, 1).value
  const { text } = finish(document, work(...args), stage.note.updatedAt).value
  expect(nodeValues(text, 'text')).toEqual(['Dose 50 mg\nDose 15 mg'])
})

test('a repaired link brings back no deleted card', async () => {
  const linking = (name: string, more = '') => card(name, { text: `See\n[[Oslo]]${more}` })
  const { stage, a, b } = await withData(
    canvasText([linking('a'), linking('b'), fileCard('c', 'Oslo.md')]),
  )
  const repair = (document, at) => {
    const found = asMarkdown('canvas', document.text).matchAll(/Oslo(?:\.md)?/g)
    const edits = Array.from(found, ({ 0: name, index }) => ({
      from: index,
      to: index + name.length,
      insert: name.replace('Oslo', 'Bergen'),
    }))
    return withRewrites(document, sourceEdits('canvas', document.text, edits), at)
  }
  await a.writes.change(id, repair, now)
  await stage.write(b, () => canvasText([linking('a', ' and [[Oslo]]')]))
  await stage.lead(a)
  await stage.lead(b)
  expect(nodeValues(stage.note.body, 'text')).toEqual(['See\n[[Bergen]] and [[Bergen]]'])
})

test.each([
  ['canvas', board(5)],
  ['base', `---\ntags: [a]\n${books}---\n`],
])('writes that assume Markdown, or break a %s, leave its text alone', async (kind, body) => {
  const {
    stage,
    home: { writes },
  } = await withData(body, kind)
  const refused = [
    await writes.appendText(id, '# more', now),
    await writeProperty(
      writes,
      { id, name: 'status', change: { kind: 'set', value: 'done' } },
      now,
    ),
    await writes.putText(id, { body: 'words', baseRev: null }, now),
    await writes.changeText(id, { changes: diff(body, `[${body}`), baseRev: 1 }, now),
  ]
  expect(refused.map(({ error }) => error)).toEqual([
    notMarkdown,
    notMarkdown,
    unreadableData,
    unreadableData,
  ])
  await writes.edit(id, { tags: ['trip'] }, now)
  await stage.pass(4)
  expect(stage.note).toMatchObject({ body, tags: ['trip'] })
})

test('a new text of a base is at most `baseLengthMax` long', async () => {
  const { home } = await withData(books, 'base')
  const put = (length: number) =>
    home.writes.putText(id, { body: books.padEnd(length, '#'), baseRev: null }, now)
  expect((await put(baseLengthMax + 1)).error).toBe(unreadableData)
  expect((await put(baseLengthMax)).ok).toBe(true)
})

test.each(['\n', ' '])('two people type in one card at once, parted by %j', async (gap) => {
  const { stage, a, b } = await withData(canvasText([card('a', { text: `Pack.${gap}Call!` })]))
  await stage.lead(a, b)
  for (const [at, key] of [...' the 2 red tents'].entries()) {
    stage.isMailHeld = at % 3 !== 0
    await stage.write(a, (text) => text.replace('.', `${key}.`))
    await stage.write(b, (text) => text.replace('!', `${' Ann at 10 today'[at]}!`))
    await stage.pass(1, 60)
  }
  await stage.lead(a, b)
  expect(nodeValues(stage.note.body, 'text')).toEqual([
    `Pack the 2 red tents.${gap}Call Ann at 10 today!`,
  ])
  // "Pack." reads as an abbreviation, so on one line both edit one sentence.
  expect(stage.note.conflicts).toEqual([])
})

test('different words of one sentence in a card are a conflict only if they were changed apart', async () => {
  const [base, first, second] = ['5 mg at 8', '50 mg at 8', '5 mg at 18'].map((words) =>
    canvasText([card('a', { text: `Take ${words} today` })]),
  )
  const { stage, a, b } = await withData(base)
  await stage.write(a, () => first)
  await stage.write(b, () => second)
  await stage.lead(a)
  await stage.lead(b)
  expect(stage.note.conflicts).toHaveLength(1)
  expect(mergeLiveData(base, diff(base, first), diff(base, second), 'canvas').hasConflict).toBe(
    false,
  )

  const live = await withData(base)
  for (const body of [first, second]) await live.home.writes.putText(id, { body, baseRev: 1 }, now)
  await live.stage.pass(4)
  expect(live.stage.note).toMatchObject({ body: stage.note.body, conflicts: [] })
})
