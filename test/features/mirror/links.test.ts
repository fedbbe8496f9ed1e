/** [I18] `RUNS=500 SEED=7 npx vitest run test/features/mirror/links.test.ts` tries other seeds. */

import { posix } from 'node:path'
import * as fc from 'fast-check'
import { beforeEach, describe, expect, test } from 'vitest'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../src-shared/links/note-links.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { value } from '../../app/support/devices.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

let device: MirroredDesk
const at = (path: string) => `${root}/${path}`
const read = (path: string) => device.files.text(at(path))
const settled = async <T>(work: T) => {
  const result = await work
  await device.settle()
  return result
}
const append = (path: string, line: string) =>
  settled(device.files.save(at(path), `${read(path)}${line}\n`))

async function open() {
  device = await MirroredDesk.open()
  await device.choose(root)
}

/** A note that another device made in that year. */
async function arrive(body: string, year: number, notebook = ''): Promise<string> {
  const fields = notebook === '' ? {} : { notebook }
  const createdAt = `${year}-01-01T00:00:00.000Z`
  const note = { title: null, body, tags: [], fields, origin: null, createdAt }
  const { id } = value(await device.desk.writes.create(note, { ms: 0 }))
  await device.settle()
  return id
}

describe('the older of two notes named Plan arrives second', () => {
  let log = ''
  let budget = ''
  beforeEach(async () => {
    await open()
    budget = await arrive('Plan\nCut the costs.\n', 2002)
    log = await arrive('Log\nSee [[Plan]].\n', 2003)
  })
  const meet = () => arrive('Plan\nSow the beans.\n', 2001)

  test('a link that now means the older note is written again', async () => {
    await meet()
    expect([read('Plan (2).md'), read('Log.md')]).toEqual([
      'Plan\nSow the beans.\n',
      'Log\nSee [[Plan (2)]].\n',
    ])
  })

  test.each([
    ['[[Plan]] [[Plan (2)]]', '[[Plan (2)]] [[Plan]]'],
    ['![[Plan#A|a]] ![[Plan (2)#^b]]', '![[Plan (2)#A|a]] ![[Plan#^b]]'],
    ['[a](Plan.md#A) [b](<Plan (2).md>)', '[a](Plan%20%282%29.md#A) [b](<Plan.md>)'],
    [
      '<a href="Plan.md#A">a</a> <a href=Plan%20%282%29.md>b</a>',
      '<a href="Plan%20%282%29.md#A">a</a> <a href=Plan.md>b</a>',
    ],
  ])('%s in Quire is %s in the folder, whoever writes it', async (inQuire, inFolder) => {
    await meet()
    await settled(device.put(log, `Log\n${inQuire}\n`))
    expect(read('Log.md')).toBe(`Log\n${inFolder}\n`)

    const diary = await arrive('Diary\n', 2004)
    await append('Diary.md', inFolder)
    await settled(device.files.save(at('New.md'), `Fresh words\n${inFolder}\n`))
    expect([device.note(diary).text, device.note(device.ids().at(-1)).text]).toEqual([
      `Diary\n${inQuire}\n`,
      `Fresh words\n${inQuire}\n`,
    ])
    expect(read('Diary.md')).toBe(`Diary\n${inFolder}\n`)
  })

  test('a file whose links were swapped keeps its size and time, and is no save after a start', async () => {
    const body = 'Log\n[[Plan]] [[Plan (2)]]\n'
    await settled(device.put(log, body))
    await meet()
    device.crash()
    await device.settle()
    expect([device.note(log).text, read('Log.md')]).toEqual([body, 'Log\n[[Plan (2)]] [[Plan]]\n'])
  })

  test('a save with a known and a new link keeps them apart', async () => {
    await meet()
    await append('Log.md', 'Garden is [[Plan (2)]], budget is [[Plan]].')
    expect([device.note(log).text, read('Log.md')]).toEqual([
      'Log\nSee [[Plan]].\nGarden is [[Plan]], budget is [[Plan (2)]].\n',
      'Log\nSee [[Plan (2)]].\nGarden is [[Plan (2)]], budget is [[Plan]].\n',
    ])
  })

  test('a link that is corrected before its file is written again keeps the file as it is', async () => {
    const body = 'Plan\nSow the beans.\n'
    const createdAt = '2001-01-01T00:00:00.000Z'
    const note = { title: null, body, tags: [], fields: {}, origin: null, createdAt }
    await device.desk.writes.create(note, { ms: 0 })
    await settled(device.put(log, 'Log\nSee [[Plan (2)]].\n'))
    expect(read('Log.md')).toBe('Log\nSee [[Plan]].\n')
    await append('Log.md', 'Again [[Plan]].')
    expect(device.note(log).text).toBe('Log\nSee [[Plan (2)]].\nAgain [[Plan (2)]].\n')
  })

  test('a link to a note whose number is the name of another goes by its id', async () => {
    await meet()
    await arrive('Plan (2)\nPaint the shed.\n', 2004)
    await append('Log.md', 'Budget is [[Plan]].')
    expect([device.note(log).text, read('Log.md')]).toEqual([
      `Log\nSee [[Plan]].\nBudget is [[quire-note:${budget}]].\n`,
      'Log\nSee [[Plan (2)]].\nBudget is [[Plan]].\n',
    ])
  })

  test('a save leaves a link to a note in Trash alone, although a file has its name', async () => {
    await meet()
    await settled(device.put(log, 'Log\nSee [[Plan (2)]].\n'))
    await settled(device.edit(budget, { kind: 'trash' }))
    await append('Log.md', 'More words.')
    expect(device.note(log).text).toBe('Log\nSee [[Plan (2)]].\nMore words.\n')
  })

  test('a further link like one that finds no note means the file, wherever it stands', async () => {
    await settled(device.edit(budget, { kind: 'trash' }))
    await meet()
    await settled(device.put(log, 'Log\nOld [[Plan (2)]].\n'))
    for (const [inFolder, inQuire] of [
      ['Beans [[Plan (2)]].\nOld [[Plan (2)]].', 'Beans [[Plan]].\nOld [[Plan (2)]].'],
      [
        'Beans [[Plan (2)]].\nOld [[Plan (2)]].\nPeas [[Plan (2)]].',
        'Beans [[Plan]].\nOld [[Plan (2)]].\nPeas [[Plan]].',
      ],
      ['Old [[Plan (2)]].\nPeas [[Plan (2)]].', 'Old [[Plan (2)]].\nPeas [[Plan]].'],
      ['Peas [[Plan (2)]].', 'Peas [[Plan]].'],
    ]) {
      await settled(device.files.save(at('Log.md'), `Log\n${inFolder}\n`))
      expect([device.note(log).text, read('Log.md')]).toEqual([
        `Log\n${inQuire}\n`,
        `Log\n${inFolder}\n`,
      ])
    }
  })

  describe('a canvas', () => {
    const board = (...paths: string[]) =>
      canvasText(
        paths.flatMap((file, at) => [
          { id: `f${at}`, type: 'file', file, subpath: '#A', x: 0, y: 300 * at },
          card(`t${at}`, { text: `"See"\n[[${file.replace('.md', '')}|it]]`, y: 300 * at }),
        ]),
      )
    let id = ''
    const texts = () => [device.note(id).text, read('Board.canvas')]
    beforeEach(async () => {
      await settled(device.files.save(at('Board.canvas'), board('Plan.md')))
      id = device.ids().at(-1)
      await meet()
    })

    test('has its cards translated in both directions', async () => {
      expect(texts()).toEqual([board('Plan.md'), board('Plan (2).md')])
      await settled(device.files.save(at('Board.canvas'), board('Plan (2).md', 'Plan.md')))
      expect(texts()).toEqual([board('Plan.md', 'Plan (2).md'), board('Plan (2).md', 'Plan.md')])
      await settled(device.files.save(at('Board.canvas'), board('Plan.md', 'Plan.md')))
      expect(texts()).toEqual([board('Plan (2).md', 'Plan (2).md'), board('Plan.md', 'Plan.md')])
      expect(device.conflicts(id)).toEqual([])
    })

    test('that is moved after a start stays one note, with its text', async () => {
      device.crash()
      await settled(device.files.rename(at('Board.canvas'), at('Wall.canvas')))
      expect([device.ids().length, device.note(id).text, read('Wall.canvas')]).toEqual([
        4,
        board('Plan.md'),
        board('Plan (2).md'),
      ])
    })
  })

  test('a link to a file that has just taken the name of another means the moved note', async () => {
    await meet()
    const diary = await arrive('Diary\n', 2004)
    device.files.rename(at('Plan.md'), at('Budget.md'))
    device.files.rename(at('Plan (2).md'), at('Plan.md'))
    await append('Diary.md', '[[Plan]] [[Budget]]')
    expect([device.note(diary).text, read('Diary.md'), read('Plan.md')]).toEqual([
      'Diary\n[[Plan]] [[Budget]]\n',
      'Diary\n[[Plan]] [[Budget]]\n',
      'Plan\nSow the beans.\n',
    ])
  })
})

test('a link that prefers its own import gets the path of that file', async () => {
  await open()
  await arrive('Plan\nCut the costs.\n', 2001)
  device.files.save(at('Work/Plan.md'), 'Sow the beans.\n')
  await settled(device.files.save(at('Log.md'), 'Some words\n'))
  const log = device.ids().find((id) => device.note(id).origin?.path === 'Log.md')
  await settled(device.put(log, 'Some words\n[[Plan]]\n'))
  expect(read('Log.md')).toBe('Some words\n[[Work/Plan]]\n')
})

test('a wiki link that cannot hold the path of its file is a Markdown link in the folder', async () => {
  await open()
  await arrive('Plan\nCut the costs.\n', 2002, 'C#')
  const log = await arrive('Log\n[[Plan#A b|a]]\n', 2003)
  expect(read('Log.md')).toBe('Log\n[[Plan#A b|a]]\n')
  await arrive('Plan\nSow the beans.\n', 2001, 'C#')
  expect(read('Log.md')).toBe('Log\n[a](C%23/Plan%20%282%29.md#A%20b)\n')
  await append('Log.md', 'More words.')
  expect(device.note(log).text).toBe('Log\n[[Plan#A b|a]]\nMore words.\n')
})

/** The note that each link of the note means in Quire. */
function meantBy(id: string): (string | null)[] {
  const names = new NameTable()
  for (const each of device.ids()) {
    const note = device.note(each)
    const title = note.title ?? derivedTitle(note.text, note.origin?.path)
    if (!note.trashed) names.set(namesOf({ ...note, id: each, title }))
  }
  return linksOf(device.note(id).text).map(
    (link) => names.resolve(names.get(id), linkNameOf(link))?.note.id ?? null,
  )
}

/** Each note has a mark of its own in its second line. */
function fileOf(id: string): string {
  const markOf = (text: string) => text.split('\n')[1]
  return device.files.paths(root).find((at) => markOf(read(at)) === markOf(device.note(id).text))
}

/** The file that each link of the file leads to in an editor that also searches for names, as Obsidian does. */
function reachedFrom(path: string): (string | undefined)[] {
  const paths = device.files.paths(root)
  return linksOf(read(path)).map((link) => {
    const name = link.kind === 'wiki' ? `${link.path}.md` : link.path
    const near = posix.resolve('/', posix.dirname(path), name).slice(1)
    const exact = link.kind === 'wiki' ? [name, near] : [near, name]
    const anywhere = paths.filter((each) => each.endsWith(`/${name}`))
    return [...exact, ...anywhere].find((each) => paths.includes(each))
  })
}

const spellings = [
  (_: string, to: string) => `[[${to.replace(/\.md$/, '')}]]`,
  (_: string, to: string) => `![[${posix.basename(to, '.md')}#Part|label]]`,
  (from: string, to: string) => `[a](${encodeURI(posix.relative(posix.dirname(from), to))}#Part)`,
  (from: string, to: string) => `[a](<${posix.relative(posix.dirname(from), to)}>)`,
]
const namesake = {
  name: fc.constantFrom('Plan', 'Plan', 'Plan', 'Plan (2)', 'Plan?'),
  notebook: fc.constantFrom('', '', 'Work'),
}
const link = { from: fc.nat(1), to: fc.nat(20), spell: fc.constantFrom(...spellings) }
const step = fc.oneof(
  fc.record({
    kind: fc.constant('arrive'),
    ...namesake,
    year: fc.integer({ min: 1990, max: 1999 }),
  }),
  fc.record({ kind: fc.constant('add file'), ...namesake }),
  fc.record({ kind: fc.constant('trash'), to: link.to }),
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('link in Quire'), ...link }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('link in folder'), ...link }) },
)

test(
  'among notes with reused names, each link leads to the file of the note that it means',
  {
    timeout: 3_600_000,
  },
  () =>
    fc.assert(
      fc.property(fc.array(step, { minLength: 6, maxLength: 12 }), async (steps) => {
        await open()
        const logs = [
          await arrive('Log\nlog\n', 2000),
          await arrive('Diary\ndiary\n', 2000, 'Work'),
        ]
        await arrive('Plan\nfirst\n', 2001)
        await arrive('Plan\nsecond\n', 2000)
        for (const [index, step] of steps.entries()) {
          const live = device.ids().filter((id) => !logs.includes(id) && !device.note(id).trashed)
          const to = live[step.to % live.length]
          const from = logs[step.from]
          if (step.kind === 'arrive') {
            await arrive(`${step.name}\nmark${index}\n`, step.year, step.notebook)
          } else if (step.kind === 'add file') {
            const path = posix.join(step.notebook, `${step.name.replace('?', '')}.md`)
            if (!device.files.paths(root).includes(path))
              await settled(device.files.save(at(path), `file${index}\nmark${index}\n`))
          } else if (step.kind === 'trash') {
            if (live.length > 1) await settled(device.edit(to, { kind: 'trash' }))
          } else if (step.kind === 'link in Quire') {
            const written = step.spell(fileOf(from), fileOf(to))
            await settled(device.put(from, `${device.note(from).text}${written}\n`))
          } else {
            const before = meantBy(from)
            const written = step.spell(fileOf(from), fileOf(to))
            device.files.save(at(fileOf(from)), `${read(fileOf(from))}${written}\n`)
            const reached = reachedFrom(fileOf(from)).at(-1)
            await device.settle()
            const after = meantBy(from)
            expect(after.slice(0, -1)).toEqual(before)
            expect(after.at(-1) && fileOf(after.at(-1))).toBe(reached)
          }
          for (const id of logs) {
            const reached = reachedFrom(fileOf(id))
            const meant = meantBy(id).map((each, at) =>
              each === null ? reached[at] : fileOf(each),
            )
            expect(reached).toEqual(meant)
          }
        }
      }),
      cases(30),
    ),
)
