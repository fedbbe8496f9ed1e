/** Renaming a heading: on a device, and its invariant (src-main/features/links/README.md) on random notes. */
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import {
  anchorEdits,
  lateAnchorEdits,
  linkEdits,
  planHeading,
} from '../../../src-main/features/links/renaming/heading-plan.ts'
import { followChain, headingKey } from '../../../src-shared/links/anchors.ts'
import { namedHeadingsOf } from '../../../src-shared/links/heading-names.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { headingsOf } from '../../../src-shared/markdown/structure.ts'
import { applied, errorOf, Household, value, wait } from '../../app/support/devices.ts'
import { linksOn, run } from '../../app/support/operations.ts'
import { blank, Home, id, now } from '../../sim/guests/home.ts'
import { cases } from '../../support/volume.ts'

const house = new Household()
afterAll(() => house.close())

const create = async (device, body) => applied(await device.notes.create({ body }, wait)).id
const rename = (device, id, from, words) =>
  run(device, 'links/rename-heading', { id, heading: { words: from, twins: 0 }, words })

test('links of every form follow a heading, others stay, and one undo restores them as written', async () => {
  const device = await house.start('Laptop')
  const { text, undo } = linksOn(device)
  const own = (tools: string) => `Garden\n## ${tools} ^t\n### Old\n[[#${tools}]]\n## Seeds`
  const garden = await create(device, own('Hand tools'))
  await create(device, 'Shop\n## Hand tools')
  const others = '\n[[Shop#Hand tools]] [[Garden#Seeds]] [[Garden#^t]] `[[Garden#Hand tools]]`'
  const lines = [
    [
      "---\nsee: '[[Garden#Hand tools]]'\n---\nHome",
      "---\nsee: '[[Garden#Ann''s shed]]'\n---\nHome",
    ],
    ['![[garden#HAND TOOLS!]]', "![[garden#Ann's shed]]"],
    ['[[Garden#Hand tools#Old|old]]', "[[Garden#Ann's shed#Old|old]]"],
    ['[Hand tools](Garden.md#Hand%20tools)', "[Ann's shed](Garden.md#Ann's%20shed)"],
    ['[x](Garden.md#hand-tools)', '[x](Garden.md#anns-shed)'],
    [`[x](quire-note:${garden}#hand-tools)`, `[x](quire-note:${garden}#anns-shed)`],
  ]
  const [before, after] = [0, 1].map((side) => lines.map((line) => line[side]).join('\n') + others)
  const home = await create(device, before)
  const byId = await create(device, `Index\n[x](quire-note:${garden}#hand-tools)`)
  const dateOf = async () => (await device.notes.all()).find(({ id }) => id === home).updatedAt
  const date = await dateOf()

  const renamed = value(await rename(device, garden, 'Hand tools', "Ann's shed"))
  expect(renamed.updated.toSorted()).toEqual([garden, home, byId].sort())
  expect([await text(garden), await text(home)]).toEqual([own("Ann's shed"), after])
  expect(await dateOf()).toBe(date)
  await device.notes.appendText(home, "[[Garden#Ann's shed]]", wait)
  value(await undo(renamed.undo))
  expect(await text(garden)).toBe(own('Hand tools'))
  expect(await text(home)).toBe(`${before}\n[[Garden#Hand tools]]`)

  const refusals = [
    ['Hand tools', 'seeds'],
    ['Hand tools', 'a\nb'],
    ['Hand tools', ''],
    ['Gone', 'x'],
  ]
  const kinds = []
  for (const [from, to] of refusals)
    kinds.push(errorOf(await rename(device, garden, from, to)).kind)
  expect(kinds).toEqual(['name-taken', 'does-not-fit', 'does-not-fit', 'not-now'])
  expect(await text(home)).toBe(`${before}\n[[Garden#Hand tools]]`)

  const plan = await create(device, '# Plan\ntext')
  const list = await create(device, 'List\n[[Plan]] [[Plan#Plan]]')
  const titled = value(await rename(device, plan, 'Plan', 'Budget'))
  expect(await text(list)).toBe('List\n[[Budget]] [[Budget#Budget]]')
  value(await undo(titled.undo))
  expect([await text(plan), await text(list)]).toEqual([
    '# Plan\ntext',
    'List\n[[Plan]] [[Plan#Plan]]',
  ])
})

test.each([
  [
    'C',
    'Go',
    '[[#C]] [[#c]] [[#C++]] [[#C#]] [x](#C%2B%2B) [x](#C%23)',
    '[[#Go]] [[#Go]] [[#C++]] [[#C#]] [x](#C%2B%2B) [x](#C%23)',
  ],
  ['C++', 'Go', '[[#C]] [[#c++]] [[#**C++**]] [[#C#]]', '[[#C]] [[#Go]] [[#Go]] [[#C#]]'],
  ['C#', 'Go', '[[#C]] [[#C++]] [[#C#]]', '[[#C]] [[#C++]] [[#Go]]'],
  ['1.10', 'Go', '[[#1.10]] [[#11.0]]', '[[#Go]] [[#11.0]]'],
  ['Set up', 'Go', '[x](#set-up) [x](#setup)', '[x](#go) [x](#setup)'],
  ['Setup', 'C!', '[[#Setup]] [x](#setup) [[#C]]', '[[#C!]] [x](#C!) [[#C]]'],
  ['Setup', 'Go', '# [Setup](#setup)\n[Setup](#setup)', '# [Setup](#go)\n[Go](#go)'],
])(
  'among similar headings, renaming %s to %s changes only its own links',
  (from, to, before, after) => {
    const headings = ['C', 'C++', 'C#', '11.0', '1.10', 'Setup', 'Set up']
    for (const order of [headings, headings.toReversed()]) {
      const text = order.map((words) => `## ${words}\n`).join('')
      const plan = value(planHeading(text, { words: from, twins: 0 }, to))
      expect(applyEdits(before, value(linkEdits(before, plan, () => true)))).toBe(after)
    }
  },
)

test('every link keeps its heading, and nothing else changes, unless the rename is refused', async () => {
  const words = fc.constantFrom(
    'Notes',
    'notes',
    'To do',
    'C',
    'C++',
    'C#',
    'C# (new)',
    '**Bold** `a|b`',
    '50% "Été"',
    '计划',
    '$5 [x]',
    '🙂',
  )
  const heading = fc.tuple(
    fc.constantFrom('# _', '## _ ##', '> ### _', '_\n---', '## _ ^id'),
    words,
  )
  const form = fc.constantFrom(
    '[[#_]]',
    '![[#_|x]]',
    '[x](#_)',
    '[x](<#_>)',
    '| [[#_\\|x]] |\n| - |',
  )
  const scenario = fc.record({
    headings: fc.array(heading, { minLength: 1, maxLength: 5 }),
    links: fc.array(fc.tuple(form, fc.array(fc.nat(), { minLength: 1, maxLength: 2 })), {
      minLength: 1,
      maxLength: 5,
    }),
    end: fc.constantFrom('\n', '\r\n'),
    index: fc.nat(),
    words,
  })
  const reached = (text: string) =>
    linksOf(text).map(({ heading }) => followChain(headingsOf(text), heading ?? '')?.at(-1)?.index)
  let updates = 0
  const holds = ({ headings, links, end, index, words }) => {
    const blocks = headings.map(([shape, text]) => shape.split('_').join(text))
    const named = namedHeadingsOf(blocks.join('\n\n'))
    const linkLines = links.map(([shape, chain]) => {
      const parts = chain.map((at) => named[at % named.length].text.replace(/[#|[\]()$"%]/g, ' '))
      const written = parts.join('#')
      return shape.replace('_', shape.includes('(#') ? written.replaceAll(' ', '%20') : written)
    })
    const text = [...blocks, ...linkLines, 'The end'].join('\n\n').replaceAll('\n', end)
    const at = index % named.length
    const plan = value(planHeading(text, named[at].name, words))
    const edits = linkEdits(text, plan, () => true)
    if (!edits.ok) {
      const isTaken = plan.after.some(
        (other, each) => each !== at && followChain([other], plan.after[at].text),
      )
      expect(isTaken).toBe(true)
      return
    }
    updates += edits.value.length
    const after = applyEdits(text, [plan.edit, ...edits.value])
    const expected = blocks.with(at, headings[at][0].split('_').join(words))
    const start = expected.join('\n\n').replaceAll('\n', end)
    expect(after.slice(0, start.length)).toBe(start)
    const withoutChains = (rest: string) => rest.replace(/#.*?(?=\]\]|\\?\|x|>?\)\r?$)/gm, '')
    expect(withoutChains(after.slice(start.length))).toBe(
      withoutChains(text.slice(blocks.join('\n\n').replaceAll('\n', end).length)),
    )
    const now = reached(after)
    expect(now).toEqual(reached(text).map((was, each) => was ?? now[each]))
  }
  await fc.assert(fc.property(scenario, holds), cases(200))
  expect(updates).toBeGreaterThan(0)
})

test('when several headings change, a link that is respelled, at once or late, reaches its own', async () => {
  const words = fc.constantFrom('Notes', 'notes', 'With Anna', 'With Ann', 'C', 'C#', 'To do')
  const heading = fc.tuple(
    fc.constantFrom('# ', '## ', '### '),
    words,
    fc.option(words, { freq: 2 }),
  )
  const scenario = fc.tuple(
    fc.array(heading, { minLength: 1, maxLength: 5 }),
    fc.constantFrom('[[Log#_]]', '![[Log#_|x]]', '[x](<Log.md#_>)'),
    fc.array(words, { minLength: 1, maxLength: 2 }),
  )
  const property = fc.property(scenario, ([headings, form, chain]) => {
    const before = headingsOf(headings.map(([mark, old]) => mark + old).join('\n'))
    const after = headingsOf(headings.map(([mark, old, now]) => mark + (now ?? old)).join('\n'))
    const isRenamed = (at: number) => before[at].text !== after[at].text
    const text = form.replace('_', chain.join('#'))
    const [link] = linksOf(text)
    const reached = (outline, source: string) =>
      followChain(outline, linksOf(source)[0].heading)?.at(-1).index
    const edits = anchorEdits(text, link, { before, after, isRenamed })
    const meant = reached(before, text)
    if (meant === undefined) return void expect(edits).toEqual([])
    if (edits !== null) expect(reached(after, applyEdits(text, edits))).toBe(meant)

    const hasBecome = (former: string, now: string) =>
      before.some(
        (old, at) =>
          isRenamed(at) &&
          headingKey(old.text) === headingKey(former) &&
          headingKey(after[at].text) === headingKey(now),
      )
    const late = lateAnchorEdits(text, link, after, hasBecome)
    if (reached(after, text) !== undefined) expect(late).toEqual([])
    // A record does not tell apart the headings that had equal words.
    const hasTwins = new Set(before.map((each) => headingKey(each.text))).size < before.length
    if (late.length > 0 && !hasTwins) expect(reached(after, applyEdits(text, late))).toBe(meant)
  })
  await fc.assert(property, cases(200))
})

test.each(['computer', 'phone'])(
  'links to a heading that are written apart from its renames on the %s follow it',
  async (renamer) => {
    const home = await Home.withNote('Garden\n## Hand tools\n### Old\n## Seeds')
    await home.sync()
    await home.leave()
    const both = [await home.computer(), home.guest.current]
    const [renaming, writing] = renamer === 'computer' ? both : both.toReversed()
    for (const [from, words] of [
      ['Hand tools', 'Kit'],
      ['Kit', 'The shed'],
    ]) {
      const request = { id, heading: { words: from, twins: 0 }, words }
      value(await home.done(renaming.links.headings.rename(request)))
    }
    const textWith = (words: string, slug: string) =>
      `Week\n![[Garden#${words}#Old]] [${words}](Garden.md#${slug})\n[[Garden#Seeds]] [[Garden#Soon]] [[Shop#Hand tools]]`
    const note = { ...blank, body: textWith('Hand tools', 'hand-tools') }
    const week = value(await home.done(writing.writes().create(note, now))).id
    await home.sync()
    await home.run(10_000)
    await home.sync()
    for (const member of both)
      expect(await home.textOn(member, week)).toBe(textWith('The shed', 'the-shed'))

    // Whoever knows of the rename means a heading that is still to be written.
    await home.replace(writing, '#Soon', '#Kit', week)
    await home.run(10_000)
    expect(await home.textOn(writing, week)).toContain('[[Garden#Kit]]')
  },
)

test('the rename of a heading names the tasks queries whose filter tells its old words from the new', async () => {
  const device = await house.start('Desk')
  const plan = await create(device, 'Plan\n## Goals\n- [ ] Sow')
  const withFilter = (filter: string) => create(device, `List\n\`\`\`tasks\n${filter}\n\`\`\``)
  const affected = [
    await withFilter('heading includes goals'),
    await withFilter('(done) OR (heading does not include Aims)'),
    await withFilter('heading regex matches /^G/'),
  ]
  await withFilter('heading includes s\ndescription includes Goals')
  const { unchangedQueries } = value(await rename(device, plan, 'Goals', 'Aims'))
  expect(unchangedQueries.map(({ noteId }) => noteId).sort()).toEqual(affected.sort())
})
