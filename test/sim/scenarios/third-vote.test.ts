/** A desktop at work, one at home and a laptop that travels, on whole devices in virtual time. The desktops never meet. */
import { expect, test } from 'vitest'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { membersOn, notesOn } from '../../app/support/operations.ts'
import type { Machine } from '../joining/machine.ts'
import { statusOf } from '../joining/rejoin.ts'
import { Travels } from '../joining/traveling.ts'
import { atOnce, committed, household, stayMs, tightSnapshots } from '../joining/work-and-home.ts'
import { JoiningWorld } from '../joining/world.ts'

test('[E33] the desktop at home gets its vote while it is off, and its permanent deletions arrive', async () => {
  const { world, travels, laptop, home, work, ask, status, meet, votersOn, noteOn } =
    await household()
  await ask(notesOn(home.device).purge((await noteOn(home, 'word 1.')).id, atOnce))
  await world.run(1_000)
  expect((await status(laptop)).sentence).toContain(
    '1 change on Home waits until it gets its vote, when Laptop and Work are next online together.',
  )
  expect(await votersOn(laptop)).toBe('Laptop,Work')
  await meet(laptop)
  world.end(laptop, false)
  await meet(laptop, work)
  expect(await votersOn(work)).toBe('Home,Laptop,Work')
  expect((await status(work)).sentence).toContain(
    '1 change on Home waits until it is online together with Laptop or Work.',
  )
  await meet(laptop, home)
  await meet(laptop, work)
  expect(await travels.bodiesOn(work)).toEqual(['word 2.', 'word 3.'])
  expect((await status(work)).waitingChanges).toBeUndefined()
  expect(world.violations).toEqual([])
})

test('[E33] a device that was added and has not taken over gets no vote', async () => {
  const world = new JoiningWorld(1)
  const travels = new Travels(world)
  await travels.begin()
  const id = await travels.queue()
  await travels.go('work')
  const { members } = await statusOf(world, travels.laptop.device)
  expect(members.find((member) => member.id === id)).toMatchObject({ role: 'learner' })
})

test('a fourth device lists what waits for a majority, and the devices that it meets say so', async () => {
  const { world, laptop, home, work, ask, status, meet, noteOn } = await household()
  await meet(laptop, work)
  const fourth = world.add()
  await world.run(1_000)
  expect(await world.ask(world.pair(laptop, fourth), 60_000)).toBe(true)
  await ask(laptop.device.notes.create({ body: 'Soup', tags: ['food'] }, committed))
  await meet(laptop, work, fourth)
  await meet(laptop, fourth)
  await ask(notesOn(fourth.device).purge((await noteOn(fourth, 'word 1.')).id, atOnce))
  await ask(notesOn(fourth.device).renameAll({ what: 'tag', from: 'food', to: 'meals' }, atOnce))
  await world.run(1_000)
  const here = await status(fourth)
  const partners = 'online together with 2 of Home, Laptop and Work.'
  expect(here.sentence).toContain(`2 changes wait until this device is ${partners}`)
  expect(here.waitingChanges[0].changes.map(({ detail }) => detail)).toEqual([
    'Rename “#food” to “#meals”',
    'Delete “word 1.” permanently',
  ])
  await meet(laptop, home)
  for (const machine of [laptop, home]) {
    expect((await status(machine)).sentence).toContain(
      `2 changes on New wait until it is ${partners}`,
    )
  }
  await meet(laptop, work, fourth)
  await meet(laptop, home)
  expect((await status(home)).waitingChanges).toBeUndefined()
  expect(await noteOn(home, 'word 1.')).toBeUndefined()
})

test.each([
  { order: 'before', asker: 'Work' },
  { order: 'after', asker: 'Work' },
  { order: 'after', asker: 'Laptop' },
  { order: 'after', asker: 'New' },
])('the laptop is replaced $order Home’s promotion, as asked on $asker', async (story) => {
  const { world, laptop, home, work, ask, status, meet, votersOn } = await household()
  const isAfter = story.order === 'after'
  // Without the report, Home is not promoted.
  if (!isAfter) world.end(laptop, false)
  if (!isAfter) laptop.disk = await withoutReports(laptop)
  await meet(laptop, work)
  expect(await votersOn(work)).toBe(isAfter ? 'Home,Laptop,Work' : 'Laptop,Work')
  const next = world.add()
  await world.run(1_000)
  expect(await world.ask(world.pair(work, next), 60_000)).toBe(true)
  await world.run(2_000)
  const asker = { Work: work, Laptop: laptop, New: next }[story.asker]
  const { allowed, lines } = await membersOn(asker.device).consequences(laptop.device.id)
  expect(allowed).toBe(true)
  expect(lines.filter((line) => line.includes('vote'))).toEqual(
    isAfter
      ? [
          'Home is offline, so its vote first moves to New.',
          'Home must then meet New and sync. It gets a vote again when New and Work are next online together after that.',
        ]
      : [],
  )
  await ask(membersOn(asker.device).remove(laptop.device.id))
  await meet(next, work)
  expect(await votersOn(work), 'Home has not heard of New').toBe('New,Work')
  expect(next.disk.files().has('identity/chosen-voters.json')).toBe(false)

  // Home learns of the new laptop from any member that it knows.
  await meet(home, work)
  await meet(next, work)
  expect(await votersOn(work)).toBe('Home,New,Work')
  await meet(next, home)
  expect((await status(home)).cluster.leaderId).not.toBe(null)
  expect(world.violations).toEqual([])
})

async function withoutReports({ disk }: Machine) {
  disk.fault = () => null
  await disk.remove('identity/reports.json')
  return disk
}

test('[E33] without a new laptop, the old one stays: the desktops would never meet', async () => {
  const { world, laptop, work, meet, votersOn } = await household()
  await meet(laptop, work)
  const refused = await world.ask(membersOn(work.device).remove(laptop.device.id), 20_000)
  expect(refused.error.message).toContain('Bring Home online first')
  expect(await votersOn(work)).toBe('Home,Laptop,Work')
})

/** The laptop writes at work, is put back from a backup, and writes more at home. Both majorities write in one note, and only it. */
async function forked(options: object, linesAtHome: number, { isPowerCut = false } = {}) {
  const story = await household(options)
  const { world, laptop, home, work, ask, meet } = story
  await meet(laptop, work)
  const { id } = await ask(laptop.device.notes.create({ body: 'Diary\n' }, committed))
  await meet(laptop, home)
  await meet()
  const backup = laptop.disk.copy()
  const append = (text: string) => ask(laptop.device.notes.appendText(id, text, committed))
  await meet(laptop, work)
  await append('Written at work.\n')
  if (isPowerCut) {
    world.end(work, false)
    work.disk = work.disk.crash(() => false)
  }
  await world.run(1_000)
  await meet()
  laptop.disk = backup
  await meet(laptop, home)
  for (let line = 1; line <= linesAtHome; line++) await append(`Line ${line} from home.\n`)
  const textOn = async ({ device }: Machine) => {
    const { draft, body } = await ask(device.notes.read(id, { linearizable: false }))
    return draft ?? body
  }
  const expectAllWords = async (machine: Machine) => {
    const lines = (await textOn(machine)).split('\n').filter((line) => line !== '')
    expect(lines).toContain('Written at work.')
    expect([lines.length, new Set(lines).size]).toEqual([linesAtHome + 2, linesAtHome + 2])
  }
  return { ...story, textOn, expectAllWords }
}

const forks = [
  { by: 'entries', options: {}, lines: 3 },
  {
    by: 'a snapshot',
    options: { limits: { snapshots: tightSnapshots } },
    lines: recentChangesMax + 6,
  },
]

test.each(forks)(
  '[E34] a desktop whose entries the others lack takes no $by, stops, and returns with its words',
  async ({ options, lines }) => {
    const story = await forked(options, lines)
    const { world, laptop, home, work, ask, status, meet, votersOn, textOn } = story
    // After so many starts, the laptop passes for the one that Work has met.
    for (let starts = 0; starts < 2; starts++) {
      world.end(laptop, false)
      await meet(laptop)
    }
    await meet(laptop, work)
    const before = await textOn(work)
    expect(before).toMatch(/^Diary\n+Written at work.\n$/)
    await meet()
    await meet(laptop, work)
    expect(await status(work)).toMatchObject({
      copy: 'forked',
      trouble: expect.stringContaining('went on without some of its changes'),
    })
    expect((await status(laptop)).trouble).toBe(null)

    const { address, code } = await ask(work.device.pairing.open())
    await ask(laptop.device.pairing.add({ ref: null, address, code, bring: true, queue: true }))
    for (const desktop of [home, work, home, work]) await meet(laptop, desktop)
    await story.expectAllWords(work)
    await meet(laptop, home)
    await story.expectAllWords(home)
    expect(await votersOn(home)).toBe('Home,Laptop,Work')
    expect((await status(home)).members.filter(({ removed }) => !removed)).toHaveLength(3)
    expect(world.violations).toEqual([])
  },
)

test.each(forks)(
  '[E34] a desktop that meets the other two together is not repaired by $by',
  async ({ options, lines }) => {
    const story = await forked(options, lines)
    const { world, laptop, home, work, status, meet } = story
    for (let starts = 0; starts < 2; starts++) {
      world.end(laptop, false)
      await meet(laptop, home)
    }
    await meet(laptop, home, work)
    expect((await status(work)).copy).toBe('forked')
    for (const machine of [laptop, home]) expect((await status(machine)).trouble).toBe(null)
    expect(await world.ask(world.pair(home, work), 60_000)).toBe(true)
    await world.run(stayMs)
    for (const machine of [laptop, home, work]) await story.expectAllWords(machine)
  },
)

test('[E34] a desktop that lost power before it stored a commit stops too, and returns with its words', async () => {
  const story = await forked({}, 3, { isPowerCut: true })
  const { world, laptop, home, work, status, meet } = story
  for (let starts = 0; starts < 2; starts++) {
    world.end(laptop, false)
    await meet(laptop, home)
  }
  await meet(work)
  expect(await story.textOn(work), 'the entry is only stored').toBe('Diary\n')
  await meet(laptop, work)
  expect((await status(work)).copy).toBe('forked')
  expect(await story.textOn(work), 'it has applied nothing since').toBe('Diary\n')
  await meet(laptop, home, work)
  expect(await world.ask(world.pair(home, work), 60_000)).toBe(true)
  await world.run(stayMs)
  for (const machine of [laptop, home, work]) await story.expectAllWords(machine)
})

test.each(forks)(
  '[E34] a desktop that never learned of the fork brings its words to a recovered group ($by)',
  async ({ options, lines }) => {
    const story = await forked(options, lines)
    const { world, laptop, home, work, ask, status, meet } = story
    await meet(laptop, work)
    expect((await status(laptop)).copy, 'Work knows it for an older copy').toBe('older')
    await meet(home)
    await ask(home.device.group.recover('Home'))
    await meet(home, work)
    expect(await world.ask(world.pair(home, work), 60_000)).toBe(true)
    await world.run(stayMs)
    await story.expectAllWords(home)
  },
)

test.each(forks)(
  '[E34] after the laptop was refused as an older copy, both desktops recover and keep all words ($by)',
  async ({ options, lines }) => {
    const story = await forked(options, lines)
    const { world, laptop, home, work, ask, meet, votersOn } = story
    await meet(laptop, work)
    await ask(work.device.group.recover('Work'))
    expect(await world.ask(world.pair(work, laptop), 60_000)).toBe(true)
    await world.run(stayMs)
    await meet(laptop, home)
    await ask(home.device.group.recover('Home'))
    expect(await story.travels.queue()).not.toBe(null)
    for (const desktop of [work, home, work, home]) await meet(laptop, desktop)
    for (const machine of [laptop, home]) await story.expectAllWords(machine)
    expect(await votersOn(home)).toBe('Home,Laptop,Work')
  },
)

/** Work writes alone, and is backed up. It is added again under a new id, sends what it wrote, and the laptop deletes that note for good. */
async function deletedAfterBackup(write: 'creation' | 'edit') {
  const { world, laptop, home, work, ask, meet, noteOn } = await household()
  await meet(laptop, work)
  const { id: planId } = await ask(laptop.device.notes.create({ body: 'Plan' }, committed))
  await meet(laptop, work)
  await meet(work)
  if (write === 'creation') await ask(work.device.notes.create({ body: 'Secret' }, atOnce))
  else await ask(work.device.notes.putText(planId, { baseRev: null, body: 'Secret' }, atOnce))
  const { id } = await noteOn(work, 'Secret')
  let formerId = work.device.id
  await meet()
  const backup = work.disk.copy()
  /** Resolves to the notes that the group then has of it. */
  const restoreAndAdd = async (body?: string) => {
    await meet(laptop, home)
    await ask(membersOn(laptop.device).remove(formerId))
    work.disk = backup.copy()
    await meet(work)
    if (body) await ask(work.device.notes.putText(id, { baseRev: null, body }, atOnce))
    await meet(laptop, home, work)
    expect(await world.ask(world.pair(laptop, work), 60_000)).toBe(true)
    await meet(laptop, home, work)
    formerId = work.device.id
    const notes = await world.ask(laptop.device.notes.all(), 5_000)
    return notes.filter(({ title }) => title.startsWith('Secret'))
  }
  expect(await restoreAndAdd()).toMatchObject([{ id, trashed: false }])
  await ask(notesOn(laptop.device).purge(id, committed))
  return restoreAndAdd
}

test('[E25] a backup does not bring a deleted note back for an edit that a later id has sent', async () => {
  const restoreAndAdd = await deletedAfterBackup('edit')
  expect(await restoreAndAdd()).toEqual([])
})

test('[E25] a deleted note whose creation is unsent in a backup goes to Trash once, and returns only with new words', async () => {
  const restoreAndAdd = await deletedAfterBackup('creation')
  expect(await restoreAndAdd()).toMatchObject([{ trashed: true }])
  expect(await restoreAndAdd()).toMatchObject([{ trashed: true }])
  const shown = (await restoreAndAdd('Secret, and more')).filter(({ trashed }) => !trashed)
  expect(shown).toMatchObject([{ title: 'Secret, and more' }])
})

test('[E25] a backup from before a device was first added does not bring a deleted note back', async () => {
  const { world, laptop, work, ask, meet, noteOn } = await household()
  await meet(laptop, work)
  const fourth = world.add()
  await world.run(1_000)
  const { id } = await ask(fourth.device.notes.create({ body: 'Secret' }, committed))
  await ask(fourth.device.notes.create({ body: 'Kept' }, committed))
  await meet(laptop, work)
  const backup = fourth.disk.copy()
  const add = async () => {
    await meet(laptop, work, fourth)
    expect(await world.ask(world.pair(laptop, fourth), 60_000)).toBe(true)
    await world.run(2_000)
  }
  await add()
  await ask(notesOn(laptop.device).purge(id, committed))
  await meet(laptop, work)
  fourth.disk = backup
  await add()
  expect(await noteOn(fourth, 'Kept')).toBeDefined()
  expect(await noteOn(fourth, 'Secret')).toBeUndefined()
})

test('a rename that a device brings along when it is added again is listed until a majority takes it', async () => {
  const { world, laptop, home, work, ask, status, meet, noteOn } = await household()
  await meet(laptop, work)
  for (const body of ['Rome', 'Oslo'])
    await ask(laptop.device.notes.create({ body, notebook: 'Trips' }, committed))
  await meet(laptop, home)
  await meet(home)
  await ask(
    notesOn(home.device).renameAll({ what: 'notebook', from: 'Trips', to: 'Tours' }, atOnce),
  )
  const formerId = home.device.id
  await meet(laptop, work)
  await ask(membersOn(laptop.device).remove(formerId))
  await meet(laptop, home)
  const { code, address } = await ask(home.device.pairing.open())
  await ask(laptop.device.pairing.add({ ref: null, address, code, bring: true, queue: true }))
  await meet(laptop, work)
  await meet(laptop, home)
  expect(home.device.id).not.toBe(formerId)
  expect((await status(home)).waitingChanges).toMatchObject([
    { count: 1, changes: [{ detail: 'Rename “Trips” to “Tours”' }] },
  ])
  for (const desktop of [work, home]) await meet(laptop, desktop)
  expect((await status(home)).waitingChanges).toBeUndefined()
  expect(await noteOn(laptop, 'Rome')).toMatchObject({ notebook: 'Tours' })
  expect(world.violations).toEqual([])
})

/** Home renames a notebook alone, and is then removed and added again, without a majority at first. */
async function addedAgainAfterRename() {
  const story = await household()
  const { laptop, home, work, ask, meet } = story
  await meet(laptop, work)
  await ask(laptop.device.notes.create({ body: 'Rome', notebook: 'Trips' }, committed))
  await meet(laptop, home)
  await meet(home)
  const rename = (from: string, to: string) =>
    ask(notesOn(home.device).renameAll({ what: 'notebook', from, to }, atOnce))
  await rename('Trips', 'Tours')
  const formerId = home.device.id
  await meet(laptop, work)
  await ask(membersOn(laptop.device).remove(formerId))
  await ask(laptop.device.notes.create({ body: 'Oslo', notebook: 'Trips' }, committed))
  await meet(laptop, home)
  const { code, address } = await ask(home.device.pairing.open())
  await ask(laptop.device.pairing.add({ ref: null, address, code, bring: true, queue: true }))
  await meet(laptop, work)
  await meet(laptop, home)
  expect(home.device.id).not.toBe(formerId)
  return { ...story, rename }
}

test('[E10] a rename that is brought along moves the notes that the group has gained, and precedes a second one', async () => {
  const { world, laptop, home, work, meet, noteOn, rename } = await addedAgainAfterRename()
  await rename('Tours', 'Travels')
  for (const desktop of [work, home]) await meet(laptop, desktop)
  for (const title of ['Rome', 'Oslo'])
    expect(await noteOn(laptop, title)).toMatchObject({ notebook: 'Travels' })
  expect(world.violations).toEqual([])
})

test('[E10] a join into an unrelated group renames none of its notes', async () => {
  const { world, laptop, home, work, ask, meet, noteOn } = await household()
  await meet(laptop, work)
  await ask(laptop.device.notes.create({ body: 'Rome', notebook: 'Trips' }, committed))
  await meet(laptop, home)
  await meet(home)
  const change = { what: 'notebook', from: 'Trips', to: 'Tours' }
  await ask(notesOn(home.device).renameAll(change, atOnce))
  const other = world.add()
  await world.run(stayMs)
  await ask(other.device.notes.create({ body: 'Oslo', notebook: 'Trips' }, committed))
  expect(await world.ask(world.pair(other, home), 60_000)).toBe(true)
  await world.run(stayMs)
  expect(await noteOn(other, 'Rome')).toMatchObject({ notebook: 'Tours' })
  expect(await noteOn(other, 'Oslo')).toMatchObject({ notebook: 'Trips' })
})

test('[E10] an unsent rename outlasts a recovery, and enters the new group’s log', async () => {
  const { laptop, home, work, ask, meet, noteOn } = await household()
  await meet(laptop, work)
  await ask(laptop.device.notes.create({ body: 'Rome', notebook: 'Trips' }, committed))
  await meet(laptop, home)
  await meet(home)
  const change = { what: 'notebook', from: 'Trips', to: 'Tours' }
  await ask(notesOn(home.device).renameAll(change, atOnce))
  await ask(home.device.group.recover('Home'))
  await meet(home)
  expect((await home.device.member()).machine.state.renames).toMatchObject([change])
  expect(await noteOn(home, 'Rome')).toMatchObject({ notebook: 'Tours' })
})

test.each(['before', 'after'])(
  '[E25] a note that is deleted %s a recovery stays deleted, though a former member holds its edit as a parcel',
  async (when) => {
    const { world, laptop, home, work, ask, meet, noteOn } = await household()
    await meet(laptop, home)
    await ask(laptop.device.notes.create({ body: 'Secret' }, atOnce))
    await world.run(2_000)
    await meet(laptop, work)
    const { id } = await noteOn(work, 'Secret')
    await meet(work)
    const purge = () => ask(notesOn(work.device).purge(id, atOnce))
    if (when === 'before') await purge()
    await ask(work.device.group.recover('Work'))
    if (when === 'after') await purge()
    await meet(work, home)
    expect(await world.ask(world.pair(work, home), 60_000)).toBe(true)
    await world.run(stayMs)
    expect(await noteOn(home, 'Secret')).toBeUndefined()
    expect(world.violations).toEqual([])
  },
)

test('[E25] a deleted note whose creation a backup has committed in a recovery goes to Trash', async () => {
  const { world, laptop, home, work, ask, meet, noteOn } = await household()
  await meet(laptop, work)
  await meet(work)
  const { id } = await ask(work.device.notes.create({ body: 'Secret, and more' }, atOnce))
  const backup = work.disk.copy()
  await meet(laptop, work)
  await meet(laptop, home)
  await ask(notesOn(laptop.device).purge(id, committed))
  await meet()
  work.disk = backup
  await meet(work)
  await ask(work.device.group.recover('Work'))
  await meet(laptop, home, work)
  expect(await world.ask(world.pair(laptop, work), 60_000)).toBe(true)
  await world.run(stayMs)
  expect(await noteOn(laptop, 'Secret, and more')).toMatchObject({ trashed: true })
})

test('[E10] a note that was filed after a fork follows the unsent rename of its notebook', async () => {
  const { world, laptop, home, work, ask, meet, noteOn } = await household()
  await meet(laptop, work)
  const { id } = await ask(laptop.device.notes.create({ body: 'Rome' }, committed))
  await meet(laptop, home)
  await meet(work)
  await ask(work.device.group.recover('Work'))
  await meet(laptop, home)
  await ask(home.device.notes.edit(id, { notebook: 'Trips' }, committed))
  await meet(home)
  const change = { what: 'notebook', from: 'Trips', to: 'Tours' }
  await ask(notesOn(home.device).renameAll(change, atOnce))
  await meet(home, work)
  expect(await world.ask(world.pair(work, home), 60_000)).toBe(true)
  await world.run(stayMs)
  expect(await noteOn(work, 'Rome')).toMatchObject({ notebook: 'Tours' })
})
