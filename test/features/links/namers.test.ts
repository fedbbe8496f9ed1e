/** A rename and its undo reach everything that names the renamed thing, and date no note. */
import { expect, test } from 'vitest'
import { inlineTagsUndo } from '../../../src-shared/ipc/links.ts'
import { committedText, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn, run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { addDataNote } from '../../support/data-notes.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'
import { agreed, household, importVault, noteOn } from '../import/vault.ts'

const saved = { ms: 0 }

const soon = (read: () => unknown) => expect.poll(read, { timeout: wait.ms })
const create = async (device, note, until = wait) =>
  value(await device.notes.create(note, until)).id
const rename = async (device, what, from, to, until = wait) =>
  value(await notesOn(device).renameAll({ what, from, to }, until))
const textsOf = (device, ids) => Promise.all(ids.map((id) => committedText(device, id)))
const datesOf = async (device, ids) =>
  (await notesOn(device).summaries(ids)).map(({ updatedAt, editedInTrash }) => [
    updatedAt,
    editedInTrash,
  ])

test('a tag that is renamed offline and back dates no note, also one that was tagged offline', async (context) => {
  const house = household(context)
  const dir = await house.newDir()
  const listen = { host: '127.0.0.1', port: await unassignedPort() }
  const laptop = await house.start('Laptop')
  let desktop = await house.start('Desktop', dir, { listen })
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const ids = [
    await create(laptop, { title: 'Field', body: 'Text', tags: ['café'] }),
    await create(laptop, { title: 'Decomposed', body: 'Text', tags: ['cafe\u0301'] }),
    await create(laptop, { body: '#café\n# Heading' }),
    await create(laptop, { title: 'Tagged later', body: 'Text' }),
  ]
  await house.stop(desktop)
  value(await laptop.notes.edit(ids[3], { tags: ['café'] }, saved))
  ids.push(await create(laptop, { title: 'New', body: 'Text', tags: ['café/x'] }, saved))
  const dates = await datesOf(laptop, ids)
  await rename(laptop, 'tag', 'café', 'bar', saved)
  expect(await datesOf(laptop, ids)).toEqual(dates)
  desktop = await house.start('Desktop', dir, { listen })
  await agreed(laptop, desktop)
  for (const device of [laptop, desktop]) await soon(() => datesOf(device, ids)).toEqual(dates)
  value(await linksOn(laptop).undo(inlineTagsUndo))
  await rename(laptop, 'tag', 'bar', 'café')
  await agreed(laptop, desktop)
  for (const device of [laptop, desktop]) await soon(() => datesOf(device, ids)).toEqual(dates)
})

test('a tag that a note has in its field and above its title dates it neither way', async (context) => {
  const device = await household(context).start('Laptop')
  const ids = []
  for (const body of ['#work\n# Plan', 'Tags: #work\n# Trip', '---\ntags: [work]\n---\n# Ideas'])
    ids.push(await create(device, { body, tags: ['work'] }))
  const dates = await datesOf(device, ids)
  await rename(device, 'tag', 'work', 'job')
  expect(await datesOf(device, ids)).toEqual(dates)
  value(await linksOn(device).undo(inlineTagsUndo))
  await rename(device, 'tag', 'job', 'work')
  expect(await datesOf(device, ids)).toEqual(dates)
})

test('every kind of rename and its undo rewrite the notes in Trash, and mark none', async (context) => {
  const house = household(context)
  const [laptop, desktop] = await house.group('Laptop', 'Desktop')
  const doc = await create(laptop, { title: 'Doc', body: '# Goal\n', notebook: 'Proj' })
  const gone = await create(laptop, { title: 'Gone', body: 'Text', notebook: 'Proj' })
  const live = await create(laptop, { title: 'Live', body: '[[Proj/Gone]]' })
  const texts = (tag: string, book: string, name: string, heading: string) => [
    `#${tag} [[${book}/${name}#${heading}]] [[${book}/Gone]]`,
    `filters:\n  and:\n    - file.hasTag("${tag}")\n    - file.inFolder("${book}")\n`,
    canvasText([
      card('a', { text: `#${tag} [[${name}]]` }),
      fileCard('b', `${book}/${name}.md`, { y: 100 }),
    ]),
    `[[${book}/Gone]]`,
  ]
  const before = texts('home', 'Proj', 'Doc', 'Goal')
  const trashed = [
    await create(laptop, { title: 'Old', body: before[0] }),
    await addDataNote(laptop, 'List.base', before[1]),
    await addDataNote(laptop, 'Plan.canvas', before[2]),
  ]
  await agreed(laptop, desktop)
  for (const id of [...trashed, gone]) value(await notesOn(desktop).trash(id, wait))
  await agreed(laptop, desktop)
  const ids = [...trashed, live]
  const dates = await datesOf(laptop, [...ids, gone])
  expect(dates.filter(([, isEdited]) => isEdited)).toEqual([])
  const expectTexts = async (expected: readonly string[]) => {
    await agreed(laptop, desktop)
    expect(await textsOf(desktop, ids)).toEqual(expected)
    await soon(() => datesOf(desktop, [...ids, gone])).toEqual(dates)
  }

  await rename(laptop, 'tag', 'home', 'house')
  await rename(laptop, 'notebook', 'Proj', 'Work')
  const note = value(await linksOn(laptop).rename(doc, 'Spec'))
  const heading = value(
    await run(laptop, 'links/rename-heading', {
      id: doc,
      heading: { words: 'Goal', twins: 0 },
      words: 'Aim',
    }),
  )
  await expectTexts(texts('house', 'Work', 'Spec', 'Aim'))
  expect(note.updated).toEqual([])
  for (const { undo } of [heading, note]) value(await linksOn(laptop).undo(undo))
  await rename(laptop, 'notebook', 'Work', 'Proj')
  value(await linksOn(laptop).undo(inlineTagsUndo))
  await rename(laptop, 'tag', 'house', 'home')
  await expectTexts(before)
})

const openDay = async (device, date: string, period = 'day') => {
  const { id } = value(await run(device, 'daily/open', { date, period }, wait))
  const [{ notebook }] = await notesOn(device).summaries([id])
  return { id, notebook, text: await committedText(device, id) }
}

test.for([
  ['day', 'Daily'],
  ['week', 'Weekly'],
])(
  'the notes of each %s follow their notebook and back, without a setting',
  async ([period, usual], context) => {
    const device = await household(context).start('Laptop')
    const { id } = await openDay(device, '2027-01-04', period)
    const dates = await datesOf(device, [id])
    await rename(device, 'notebook', usual, 'Me/Log')
    expect((await openDay(device, '2027-01-12', period)).notebook).toBe('Me/Log')
    await rename(device, 'notebook', 'Me', 'Life')
    expect((await openDay(device, '2027-01-19', period)).notebook).toBe('Life/Log')
    await rename(device, 'notebook', 'Life/Log', usual)
    expect((await openDay(device, '2027-01-26', period)).notebook).toBe(usual)
    expect(await datesOf(device, [id])).toEqual(dates)
    expect(await device.notes.all()).toHaveLength(4)
  },
)

test('the undo of a merge takes the journal’s notebook back', async (context) => {
  const device = await household(context).start('Laptop')
  await create(device, { title: 'Dream', body: '', notebook: 'Journal' })
  await openDay(device, '2027-01-04')
  await rename(device, 'notebook', 'Daily', 'Journal')
  expect((await openDay(device, '2027-01-05')).notebook).toBe('Journal')
  await run(device, 'names/restore-in-views', { what: 'notebook', from: 'Daily', to: 'Journal' })
  expect((await openDay(device, '2027-01-06')).notebook).toBe('Daily')
})

test('daily notes keep their template when its notebook is renamed', async (context) => {
  const device = await household(context).start('Laptop')
  await create(device, { title: 'Daily', body: '## Plans\n', notebook: 'Templates' })
  await rename(device, 'notebook', 'Templates', 'Vorlagen')
  expect(await openDay(device, '2027-01-04')).toMatchObject({
    notebook: 'Daily',
    text: '## Plans\n',
  })
})

const fence = (language: string, source: string) => `\`\`\`${language}\n${source}\n\`\`\`\n`

test('queries in notes, cards and Trash follow each rename and its undo', async (context) => {
  const device = await household(context).start('Laptop')
  const doc = await create(device, { title: 'Doc', body: '- [ ] Go #urgent', notebook: 'Work' })
  const queries = (tag: string, book: string, name: string) =>
    fence('tasks', `tag includes #${tag}\nfolder includes ${book}\nfilename includes ${name}`) +
    fence('dataview', `LIST FROM #${tag} AND "${book}" OR [[${book}/${name}]]`) +
    fence('base', `filters: file.hasTag("${tag}")`) +
    `\`= [[${name}]].due\``
  const texts = (text: string) => [text, text, canvasText([card('a', { text })])]
  const before = texts(queries('urgent', 'Work', 'Doc'))
  const ids = [
    await create(device, { title: 'Overview', body: before[0] }),
    await create(device, { title: 'Old', body: before[1] }),
    await addDataNote(device, 'Plan.canvas', before[2]),
  ]
  value(await notesOn(device).trash(ids[1], wait))
  const dates = await datesOf(device, ids)
  const responses = [
    await rename(device, 'tag', 'urgent', 'now'),
    await rename(device, 'notebook', 'Work', 'Job'),
    value(await linksOn(device).rename(doc, 'Spec')),
  ]
  expect(responses.flatMap(({ unchangedQueries = [] }) => unchangedQueries)).toEqual([])
  expect(await textsOf(device, ids)).toEqual(texts(queries('now', 'Job', 'Spec')))
  value(await linksOn(device).undo(responses[2].undo))
  await rename(device, 'notebook', 'Job', 'Work')
  value(await linksOn(device).undo(inlineTagsUndo))
  await rename(device, 'tag', 'now', 'urgent')
  expect([await textsOf(device, ids), await datesOf(device, ids)]).toEqual([before, dates])
})

test('the undo of a merge restores the queries that followed it', async (context) => {
  const device = await household(context).start('Laptop')
  const body = fence('dataview', 'LIST FROM #a AND -#b')
  const id = await create(device, { title: 'Overview', body, tags: ['a', 'b'] })
  await rename(device, 'tag', 'a', 'b')
  expect(await committedText(device, id)).toContain('FROM #b AND -#b')
  await run(device, 'names/restore-in-views', { what: 'tag', from: 'a', to: 'b' })
  expect(await committedText(device, id)).toBe(body)
})

test('a response names the query that stays, but not to a request that may not see its note', async (context) => {
  const device = await household(context).start('Laptop')
  const id = await create(device, { title: 'Plan', body: '#home #homework', notebook: 'Work' })
  await create(device, { title: 'Plans', body: '' })
  const source = 'tag includes #home\nfilename includes Plan'
  const noteId = await create(device, { title: 'Overview', body: fence('tasks', source) })
  const named = [{ noteId, noteTitle: 'Overview', source: `${source}\n` }]
  const ofTag = await run(device, 'POST /v1/tags/rename', { from: 'home', to: 'house' }, wait)
  expect(ofTag.unchangedQueries).toEqual(named)
  const ofNote = await run(device, 'POST /v1/notes/{id}/rename', { id, name: 'Goals' }, wait)
  expect(ofNote.unchangedQueries).toEqual(named)
  const { renames } = (await device.member()).links
  value(await renames.rename(id, 'Plan'))
  const limited = value(await renames.rename(id, 'Goals', { notebooks: ['Work'] }))
  expect(limited.unchangedQueries).toBeUndefined()
  expect(await committedText(device, noteId)).toBe(fence('tasks', source))
})

test('a query that is written apart from a rename follows it', async (context) => {
  const house = household(context)
  const dirs = [await house.newDir(), await house.newDir()]
  const ports = [await unassignedPort(), await unassignedPort()]
  const start = (at: number) =>
    house.start(`Device ${at}`, dirs[at], { listen: { host: '127.0.0.1', port: ports[at] } })
  const paired = [await start(0), await start(1)]
  await house.pair(paired[0], paired[1])
  await house.settled(paired)
  await house.stop(paired[1])
  const text = (tag: string, book: string) =>
    fence('dataview', `LIST FROM #${tag} AND "${book}"`) +
    fence('tasks', `tag includes #${tag}\nfolder includes ${book}`) +
    fence('base', `filters: file.inFolder("${book}")`)
  const id = await create(paired[0], { title: 'Overview', body: text('home', 'Work') }, saved)
  await house.stop(paired[0])
  const renamer = await start(1)
  await rename(renamer, 'tag', 'home', 'house', saved)
  await rename(renamer, 'notebook', 'Work', 'Job', saved)
  await start(0)
  await soon(() => committedText(renamer, id)).toBe(text('house', 'Job'))
})

test('the rename of an attachment and its undo reach a note in Trash', async (context) => {
  const device = await household(context).start('Laptop')
  await importVault(device, { 'Trip.md': '![[map.png]]', 'map.png': 'Map' })
  const { id } = await noteOn(device, 'Trip')
  value(await notesOn(device).trash(id, wait))
  const dates = await datesOf(device, [id])
  const { undo } = value(
    await run(device, 'files/rename', { path: 'Vault/map.png', to: 'rome.png' }),
  )
  expect(await committedText(device, id)).toBe('![[rome.png]]')
  value(await linksOn(device).undo(undo))
  expect([await committedText(device, id), await datesOf(device, [id])]).toEqual([
    '![[map.png]]',
    dates,
  ])
})

test.for([
  ['a note', '## With [[Anna]] ^id', 'With Anna', 'With Ann'],
  ['a note', 'With [Anna](Work/Anna.md)\n---', 'With Anna', 'With Ann'],
  ['a notebook', '> ## With [[Work/Anna]]', 'With Work/Anna', 'With Job/Anna'],
  ['a tag', '## Ideas #home', 'Ideas home', 'Ideas house'],
  ['a heading', '## See [[Anna#Tools]]', 'See Anna Tools', 'See Anna Shed'],
] as const)(
  'the rename of %s changes the heading %j, and the links to that heading follow',
  async ([what, heading, before, after], context) => {
    const device = await household(context).start('Laptop')
    const anna = await create(device, { title: 'Anna', notebook: 'Work', body: '## Tools' })
    const toLog = (words: string) => `[[Log#${words}]] ![[Log#${words}#Next|x]] [[Log#Next]]`
    const log = await create(device, {
      title: 'Log',
      body: `${heading}\n\n### Next\n[[#${before}]]`,
    })
    const toAnna = '\n[[Work/Anna#Tools]] #home'
    const index = await create(device, { title: 'Index', body: toLog(before) + toAnna })
    const tools = { id: anna, heading: { words: 'Tools', twins: 0 }, words: 'Shed' }
    const renames = {
      'a note': async () => value(await linksOn(device).rename(anna, 'Ann')),
      'a notebook': () => rename(device, 'notebook', 'Work', 'Job'),
      'a tag': () => rename(device, 'tag', 'home', 'house'),
      'a heading': async () => value(await run(device, 'links/rename-heading', tools)),
    }
    await renames[what]()
    const [links, rest] = (await linksOn(device).text(index)).split('\n')
    expect(links).toBe(toLog(after))
    expect(rest).toMatch(/Ann#|Job|house|Shed/)
    expect(await linksOn(device).text(log)).toContain(`[[#${after}]]`)
  },
)

test('the undo of a rename leads the links to a heading back with it', async (context) => {
  const device = await household(context).start('Laptop')
  const anna = await create(device, { title: 'Anna', body: '' })
  const bodies = [
    '# [[Anna]]’s week\n## With [[Anna]]',
    '[x](Log.md#annas-week#with-anna) [[Anna]]',
  ]
  const ids = [
    await create(device, { title: 'Log', body: bodies[0] }),
    await create(device, { title: 'Index', body: bodies[1] }),
  ]
  const { undo } = value(await linksOn(device).rename(anna, 'Bo'))
  expect(await linksOn(device).text(ids[1])).toBe('[x](Log.md#bos-week#with-bo) [[Bo]]')
  value(await linksOn(device).undo(undo))
  expect(await Promise.all(ids.map(linksOn(device).text))).toEqual(bodies)
})
