/** [E39] The rule for a clash, row by row, and each kind of change of names. On one simulated device. */
import { expect, test } from 'vitest'
import { hashOf } from '../../sim/alone/desk.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { labelLine } from '../../sim/clashes/screen.ts'
import { rootOf } from '../../sim/clashes/world.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import {
  create,
  idWith,
  importFolder,
  openedBy,
  reportsOn,
  rest,
  revOf,
  storedMeanings,
  withGroup,
} from './support.ts'

/** `[[Plan]]` in the agenda opens Work/Plan. */
async function planAndAgenda(on: Computer) {
  const plan = await create(on, 'Work/Plan')
  return { plan, agenda: await create(on, 'Agenda', 'See [[Plan]].') }
}

async function createCanvas(on: Computer, name: string, ...cards: object[]): Promise<string> {
  const text = canvasText(cards)
  await on.call('files/new-text', { kind: 'canvas', name, notebook: null, text })
  await on.world.run(1_000)
  return idWith(on, `"${cards[0].id}"`)
}

test('with no clash, no other note is written and nothing is stored', () =>
  withGroup(1, async (cast, on) => {
    const { agenda } = await planAndAgenda(on)
    const rev = await revOf(on, agenda)
    const trip = await create(on, 'Trip', 'See [[Plan]] and [[Ideas]].')
    const ideas = await create(on, 'Ideas')
    await on.typeIn(trip, (text) => `${text} And [[Agenda]].`)
    await importFolder(on, 'Vault', { 'Garden.md': '[[Seeds]]', 'Seeds.md': '[[Garden]]' })
    await rest(cast)

    expect((await openedBy(on, trip)).slice(1)).toEqual([ideas, agenda])
    expect(await revOf(on, agenda)).toBe(rev)
    expect(await reportsOn(on)).toEqual([])
    expect(storedMeanings(on)).toBeUndefined()
  }))

test('a link is respelled by a path, and other links and the edit time stay', () =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Work/Plan')
    const agenda = await create(on, 'Agenda', '[[Plan#Goals]] `[[Plan]]` [[work/plan]]')
    const editTime = async () =>
      (await on.call('notes/list', {})).find(({ id }) => id === agenda).updatedAt
    const before = await editTime()
    await create(on, 'Plan')
    await rest(cast)

    expect(await on.textOf(agenda)).toBe('[[Work/Plan#Goals]] `[[Plan]]` [[work/plan]]')
    expect(await editTime()).toBe(before)
    expect(await reportsOn(on)).toEqual([])
    expect(JSON.parse(storedMeanings(on)).items).toEqual([])
  }))

test.for<[string, (on: Computer, id: string) => Promise<unknown>]>([
  ['a rename', (on, id) => on.call('links/rename', { id, name: 'Plan' })],
  ['a first line', (on, id) => on.call('PUT /v1/notes/{id}', { id, body: '# Plan' })],
  [
    'a typed first line',
    async (on, id) => {
      await on.typeIn(id, () => '# Plan')
      await on.call('links/title-left', { id })
    },
  ],
])('a link keeps its target when %s takes its name', ([, change]) =>
  withGroup(1, async (cast, on) => {
    const { plan, agenda } = await planAndAgenda(on)
    const { id } = await on.call('notes/create', { body: '# Draft' })
    await change(on, id)
    await rest(cast)

    expect(await on.textOf(agenda)).toBe('See [[Work/Plan]].')
    expect(await openedBy(on, agenda)).toEqual([plan])
  }),
)

test.for([0, 100, 1_000])(
  'a link keeps its target when an older note gets its name by typing, and the cursor leaves after %i ms',
  (pauseMs) =>
    withGroup(1, async (cast, on) => {
      const { id } = await on.call('notes/create', { body: '# Draft' })
      await rest(cast)
      const plan = await create(on, 'Plan')
      const agenda = await create(on, 'Agenda', 'See [[Plan]].')
      await rest(cast)
      await on.typeIn(id, () => '# Plan')
      await on.world.run(pauseMs)
      await on.call('links/title-left', { id })
      await rest(cast)

      expect(await openedBy(on, agenda)).toEqual([plan])
      expect(await on.textOf(agenda)).toBe('See [[Plan]].')
    }),
)

test('a link keeps its target when a namesake moves closer, or returns from Trash', () =>
  withGroup(1, async (cast, on) => {
    const returning = await create(on, 'Trip')
    await on.call('notes/trash', { ids: [returning] })
    const targets = [await create(on, 'Work/Plan'), await create(on, 'Trip')]
    const moving = await create(on, 'Home/Old/Plan')
    const agenda = await create(on, 'Agenda', '[[Plan]] or [[Trip]]')
    expect(await openedBy(on, agenda)).toEqual(targets)

    await on.call('PATCH /v1/notes/{id}', { id: moving, notebook: null })
    await on.call('POST /v1/notes/{id}/restore', { id: returning })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual(targets)
    expect(await reportsOn(on)).toEqual([])
  }))

test('links keep their targets when two notebooks with namesakes become one', () =>
  withGroup(1, async (cast, on) => {
    const targets = [await create(on, 'Home/Plan'), await create(on, 'Work/Plan')]
    const agenda = await create(on, 'Agenda', '[[Home/Plan]] or [[Work/Plan]]')
    await on.call('POST /v1/notebooks/rename', { from: 'Home', to: 'Work' })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual(targets)
  }))

test.for([
  ['See [[Bob]].', 'See [[Robert Miller|Bob]].'],
  ['See [[Bob#Calls]].', 'See [[Robert Miller#Calls|Bob]].'],
  ['See [[Bob|him]].', 'See [[Robert Miller|him]].'],
  ['![[Bob]]', '![[Robert Miller]]'],
  ['| who |\n|---|\n| [[Bob]] |', '| who |\n|---|\n| [[Robert Miller\\|Bob]] |'],
])(
  '%j keeps its target and its word when a new note has that alias as its name',
  ([text, repaired]) =>
    withGroup(1, async (cast, on) => {
      const robert = await create(on, 'Robert Miller', '---\naliases: [Bob]\n---\n')
      const agenda = await create(on, 'Agenda', text)
      await create(on, 'Bob')
      await rest(cast)
      expect(await on.textOf(agenda)).toBe(repaired)
      const { links } = await on.call('GET /v1/notes/{id}/links', { id: agenda })
      expect(links.map(({ noteId }) => noteId)).toEqual([robert])
    }),
)

test('a link by an alias that is removed keeps its target and its word', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan', '---\naliases: [Roadmap]\n---\nGoals')
    const agenda = await create(on, 'Agenda', 'See [[Roadmap]].')
    await on.call('PUT /v1/notes/{id}', { id: plan, body: 'Goals' })
    await rest(cast)

    expect(await openedBy(on, agenda)).toEqual([plan])
    expect(await on.textOf(agenda)).toBe('See [[Plan|Roadmap]].')
  }))

test.each(['before', 'after'])(
  'a link that is written %s its note keeps it, if that loses the alias before any round',
  (when) =>
    withGroup(1, async (cast, on) => {
      const agenda = await create(on, 'Agenda', when === 'before' ? 'See [[Roadmap]].' : '')
      const body = '---\naliases: [Roadmap]\n---\nGoals'
      const { id: plan } = await on.call('notes/create', { title: 'Plan', notebook: null, body })
      if (when === 'after')
        await on.call('PUT /v1/notes/{id}', { id: agenda, body: 'See [[Roadmap]].' })
      await on.call('PUT /v1/notes/{id}', { id: plan, body: 'Goals' })
      await rest(cast)

      expect(await on.textOf(agenda)).toBe('See [[Plan|Roadmap]].')
    }),
)

test('links keep their targets when one needs a number that is another note’s former name', () =>
  withGroup(1, async (cast, on) => {
    const returning = await create(on, 'Plan')
    await on.call('notes/trash', { ids: [returning] })
    const renamed = await create(on, 'Plan (2)')
    await on.call('links/rename', { id: renamed, name: 'Budget' })
    const plan = await create(on, 'Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    const diary = await create(on, 'Diary', 'See [[Plan (2)]].')
    expect(await openedBy(on, diary)).toEqual([renamed])

    await on.call('notes/restore', { ids: [returning] })
    await rest(cast)
    expect([await openedBy(on, agenda), await openedBy(on, diary)]).toEqual([[plan], [renamed]])
    expect([await on.textOf(agenda), await on.textOf(diary)]).toEqual([
      `See [[quire-note:${plan}|Plan]].`,
      'See [[Plan (2)]].',
    ])
    expect(await reportsOn(on)).toEqual([])
  }))

test('a link to a canvas keeps it when its number changes', () =>
  withGroup(1, async (cast, on) => {
    const boards = []
    for (const id of ['first', 'second', 'third'])
      boards.push(await createCanvas(on, `Board ${id}`, card(id)))
    for (const id of boards) await on.call('PATCH /v1/notes/{id}', { id, title: 'Board' })
    const agenda = await create(on, 'Agenda', 'See [[Board (2).canvas]].')
    expect(await openedBy(on, agenda)).toEqual([boards[1]])

    await on.call('notes/trash', { ids: [boards[0]] })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual([boards[1]])
  }))

test('the links in a canvas keep their targets, in text cards and in file cards', () =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Work/Plan')
    const cardsFor = (path: string) => [
      card('words', { text: `See [[${path}]].` }),
      fileCard('file', `${path}.md`),
    ]
    const board = await createCanvas(on, 'Board', ...cardsFor('Plan'))
    await create(on, 'Plan')
    await rest(cast)
    expect(await on.textOf(board)).toBe(canvasText(cardsFor('Work/Plan')))
  }))

test('a link that comes in one write with the name that it opens is left alone', () =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Work/Plan')
    const plan = await create(on, 'Plan', 'This is [[Plan]].')
    await rest(cast)
    expect(await on.textOf(plan)).toBe('This is [[Plan]].')
    expect(await openedBy(on, plan)).toEqual([plan])
  }))

test.for(['an import', 'a scan of the mirror'])(
  'the links of %s mean what they mean in its folder, and older links keep their targets',
  (way) =>
    withGroup(1, async (cast, on) => {
      const { plan, agenda } = await planAndAgenda(on)
      const texts = {
        'A week.md': `${labelLine('nWeek')} [[Plan]]`,
        'Plan.md': labelLine('nPlan'),
        'Year.md': `${labelLine('nYear')} [[Plan]]`,
      }
      if (way === 'an import') await importFolder(on, 'Vault', texts)
      else {
        await on.chooseMirror()
        await rest(cast)
        for (const [path, text] of Object.entries(texts))
          cast.world.files.save(`${rootOf(on.machine)}/${path}`, text)
      }
      await rest(cast, 4_000)

      for (const label of ['nWeek', 'nYear']) {
        const id = await idWith(on, label)
        expect(await on.textOf(id)).toBe(`${labelLine(label)} [[Plan]]`)
        expect(await openedBy(on, id)).toEqual([await idWith(on, 'nPlan')])
      }
      expect(await openedBy(on, agenda)).toEqual([plan])
      expect(await reportsOn(on)).toEqual([])
    }),
)

test('a link whose target is merged into another note opens that one, without a report', () =>
  withGroup(1, async (cast, on) => {
    const { plan, agenda } = await planAndAgenda(on)
    const into = await create(on, 'Work/Goals', 'Grow')
    await on.call('links/merge', { id: plan, into })
    await rest(cast)

    expect(await openedBy(on, agenda)).toEqual([into])
    expect(await reportsOn(on)).toEqual([])
  }))

test('a namesake that has moved with a note in Trash, and was renamed since, is not taken for its merge', () =>
  withGroup(1, async (cast, on) => {
    const plans = [await create(on, 'Home/Plan'), await create(on, 'Home/Plan')]
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    await on.call('POST /v1/notebooks/rename', { from: 'Home', to: 'Work' })
    await on.call('links/rename', { id: plans[1], name: 'Ideas' })
    await rest(cast)
    await on.call('notes/trash', { ids: [plans[0]] })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual([plans[1]])
    expect((await reportsOn(on)).map(([id]) => id)).toEqual([agenda])
  }))

test('a link whose target is in Trash opens nothing, and is neither written nor reported', () =>
  withGroup(1, async (cast, on) => {
    const { plan, agenda } = await planAndAgenda(on)
    const rev = await revOf(on, agenda)
    await on.call('notes/trash', { ids: [plan] })
    await rest(cast)

    expect(await openedBy(on, agenda)).toEqual([null])
    expect(await revOf(on, agenda)).toBe(rev)
    expect(await reportsOn(on)).toEqual([])
  }))

test('a link that waits for a note in Trash is reported when it comes alive with a namesake', () =>
  withGroup(1, async (cast, on) => {
    const { plan, agenda } = await planAndAgenda(on)
    await on.call('notes/trash', { ids: [plan] })
    await rest(cast)
    await create(on, 'Plan')
    await rest(cast)
    expect(await reportsOn(on)).toEqual([[agenda, 'Plan']])
  }))

test('a link is reported when its target goes to Trash beside a namesake, and gets it back', () =>
  withGroup(1, async (cast, on) => {
    const first = await create(on, 'Plan')
    await create(on, 'Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    await on.call('DELETE /v1/notes/{id}', { id: first })
    await rest(cast)
    expect(await reportsOn(on)).toEqual([[agenda, 'Plan']])
    expect(await on.textOf(agenda)).toBe('See [[Plan]].')

    on.kill()
    await on.start()
    await on.call('notes/restore', { ids: [first] })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual([first])
    expect(await reportsOn(on)).toHaveLength(1)
  }))

test.for([
  ['PATCH /v1/notes/{id}', { title: 'Plan' }],
  ['PATCH /v1/notes/{id}', { title: 'Plan', notebook: 'A' }],
  ['PATCH /v1/notes/{id}', { baseRev: 1, changes: [[5, 'Plan']] }],
  ['PUT /v1/notes/{id}', { body: 'Plan' }],
  ['POST /v1/notes/{id}/replace', { find: 'Draft', replace: 'Plan' }],
  ['POST /v1/notes/{id}/merge', { base: 'Draft', body: 'Plan' }],
  ['POST /v1/notes/{id}/rename', { name: 'Plan' }],
] as const)('links keep their targets when %s gives a note their name: %j', ([route, request]) =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Work/Plan')
    const { id } = await on.call('notes/create', { body: 'Draft' })
    const agenda = await create(on, 'Agenda', 'See [[Plan]] and [[Draft]].')
    await rest(cast)
    await on.call(route, { id, ...request })
    await rest(cast)

    expect(await on.textOf(agenda)).toContain('[[Work/Plan]]')
    expect(await openedBy(on, agenda)).toEqual([plan, id])
    expect(await reportsOn(on)).toEqual([])
  }),
)

test('links keep their target when a PATCH removes a title, and the first line is their name', () =>
  withGroup(1, async (cast, on) => {
    const id = await create(on, 'Draft', 'Plan')
    const { plan, agenda } = await planAndAgenda(on)
    await on.call('PATCH /v1/notes/{id}', { id, title: null })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual([plan])
  }))

test('Activity names the note and the link that cannot be kept', () =>
  withGroup(1, async (cast, on) => {
    const { plan, agenda } = await planAndAgenda(on)
    await create(on, 'Work/Old/Plan')
    await on.call('notes/trash', { ids: [plan] })
    await rest(cast)

    const { events } = await on.call('GET /v1/activity', { limit: 100 })
    expect(events.filter(({ kind }) => kind === 'link-changed')).toMatchObject([
      {
        link: 'Plan',
        isProblem: true,
        notes: [{ id: agenda, title: 'Agenda' }],
        sentence: expect.stringMatching(/Plan.*Agenda/),
      },
    ])
  }))

test('a picture whose path another import has too is linked by its whole path', () =>
  withGroup(1, async (cast, on) => {
    await importFolder(on, 'Zoo', { 'Zoo.md': '![[map.png]]', 'map.png': 'The zoo' })
    const agenda = await create(on, 'Agenda', 'See ![[map.png]].')
    expect(await openedBy(on, agenda)).toEqual([hashOf('The zoo')])

    await importFolder(on, 'Alps', { 'Alps.md': '![[map.png]]', 'map.png': 'The Alps' })
    await rest(cast)
    expect(await reportsOn(on)).toEqual([])
    expect(await on.textOf(agenda)).toBe('See ![[Zoo/map.png]].')
    expect(await openedBy(on, agenda)).toEqual([hashOf('The zoo')])
  }))

test('the link that the window offers for the second of two namesakes opens that one', () =>
  withGroup(1, async (_cast, on) => {
    const targets = [await create(on, 'Plan'), await create(on, 'Plan'), await create(on, 'A/Plan')]
    const agenda = await create(on, 'Agenda')
    const offered = await on.call('links/names', { query: 'Plan', limit: 10, from: agenda })
    const links = targets.map((id) => `[[${offered.find((note) => note.id === id).link}]]`)
    await on.typeIn(agenda, () => links.join(' '))
    expect(await openedBy(on, agenda)).toEqual(targets)
  }))

test('a first line that is only a link opens the other note, not its own', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan')
    const { id } = await on.call('notes/create', { body: 'Draft' })
    await on.typeIn(id, () => '[[Plan]]')
    await on.call('links/title-left', { id })
    await rest(cast)
    expect(await on.textOf(id)).toBe('[[Plan]]')
    expect(await openedBy(on, id)).toEqual([plan])
  }))

test.for([
  ['before', ['link', 'line']],
  ['after', ['line', 'link']],
])(
  'a link that is typed just %s its name is typed as the first line keeps its target',
  ([, order]) =>
    withGroup(1, async (cast, on) => {
      const { id } = await on.call('notes/create', { body: '# Draft\n\nSee' })
      await on.world.run(1_000)
      const plan = await create(on, 'Plan')
      const keys = {
        link: (text) => `${text} [[Plan]]`,
        line: (text) => text.replace('Draft', 'Plan'),
      }
      await on.typeIn(id, ...order.map((each) => keys[each]))
      await on.call('links/title-left', { id })
      await rest(cast)
      expect(await openedBy(on, id)).toEqual([plan])
    }),
)

test('a new note is found by the name of one in Trash, and takes no link of one that was renamed', () =>
  withGroup(1, async (cast, on) => {
    await on.call('notes/trash', { ids: [await create(on, 'Plan')] })
    const plan = await create(on, 'Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    expect(await openedBy(on, agenda)).toEqual([plan])

    await on.call('links/rename', { id: plan, name: 'Goals' })
    await create(on, 'Plan')
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual([plan])
  }))

test('a namesake in another notebook takes no link between two neighbors', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Work/Plan')
    const agenda = await create(on, 'Work/Agenda', 'See [[Plan]].')
    await create(on, 'Home/Plan')
    await rest(cast)
    expect(await on.textOf(agenda)).toBe('See [[Plan]].')
    expect(await openedBy(on, agenda)).toEqual([plan])
  }))

test('a card keeps its file when that one’s former name is taken just after the canvas has returned from Trash', () =>
  withGroup(1, async (cast, on) => {
    for (const name of ['map.png', 'new.png'])
      await on.done('the file', on.device.files.put(name, [Buffer.from(name)], { ms: 5_000 }))
    await rest(cast)
    const ids = [await createCanvas(on, 'Walk', fileCard('way', 'map.png'))]
    await on.call('notes/trash', { ids })
    const { attachments, links } = await cast.world.memberOf(on.machine)
    await on.done('the rename', attachments.renames.rename('map.png', 'zoo.png'))
    await rest(cast)
    // No round runs during a batch, so one round finds both the return and the rename.
    await links.keeper.inBatch(async () => {
      await on.call('notes/restore', { ids })
      await cast.world.run(100)
      await on.done('the rename', attachments.renames.rename('new.png', 'map.png'))
    })
    await rest(cast)
    expect(await on.textOf(ids[0])).toContain('zoo.png')
    expect(await reportsOn(on)).toEqual([])
  }))
