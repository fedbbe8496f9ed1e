/** [E38] Work has stored entries without learning their fate, and the laptop and Home go on in a later term. */
import { expect, test } from 'vitest'
import {
  appliedIndexOf,
  encodeParcels,
} from '../../../src-main/core/notes/carrying/parcel-codec.ts'
import { overwrittenFile } from '../../../src-main/core/notes/overwritten/overwritten-file.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { entryBytesMax, recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { membersOn, notesOn, run } from '../../app/support/operations.ts'
import type { Machine } from '../joining/machine.ts'
import { atOnce, committed, household, stayMs, tightSnapshots } from '../joining/work-and-home.ts'

/** The power goes at every third write. */
const writesStep = 3

const canvasOf = (...texts: string[]) =>
  JSON.stringify({
    nodes: texts.map((text) => ({ id: text, type: 'text', text, x: 0, y: 0, width: 9, height: 9 })),
    edges: [],
  })

/** The laptop and Work are on, and all three have the diary and the canvas. */
async function atWork(options = {}) {
  const story = await household(options)
  const { world, laptop, home, work, ask, meet, status } = story
  await meet(laptop, work)
  const { id } = await ask(laptop.device.notes.create({ body: 'Diary\n' }, committed))
  const board = { kind: 'canvas', name: 'Board', text: canvasOf('Plan') }
  const canvas = await ask(run(laptop.device, 'files/new-text', board, committed))
  await meet(laptop, home)
  await meet()
  const backup = laptop.disk.copy()
  await meet(laptop, work)
  const read = ({ device }: Machine, noteId = id) =>
    ask(device.notes.read(noteId, { linearizable: false }))
  const hasFile = () => work.disk.files().has(overwrittenFile.path)
  const lead = async (machine: Machine) => {
    await ask(membersOn(machine.device).lead(machine.device.id))
    await world.run(2_000)
  }
  /** Until its next start, raft's messages reach the machine only like this. Null: not at all. */
  const filterMessages = async ({ device }: Machine, filter) => {
    const { replica } = await device.member()
    const receive = replica.receive.bind(replica)
    replica.receive = (message) => {
      const filtered = filter(message, replica)
      if (filtered !== null) receive(filtered)
    }
  }
  return {
    ...story,
    /** From now on Work stores entries, and does not learn that they are committed. */
    hideCommits: async () => {
      await lead(laptop)
      await filterMessages(work, (message, { applied }) => ({ ...message, commit: applied }))
    },
    /** From now on only Work stores entries, so none is committed. */
    storeOnlyAtWork: async () => {
      await lead(work)
      await filterMessages(laptop, (message) => (message.type === 'MsgApp' ? null : message))
    },
    id,
    canvasId: canvas.note,
    read,
    hasFile,
    append: ({ device }: Machine, text: string, wait = committed) =>
      ask(device.notes.appendText(id, `${text}\n`, wait)),
    linesOn: async (machine: Machine) => (await read(machine)).body.split('\n').filter(Boolean),
    /** Work loses power before it has stored the commit index. The laptop forgets, and leads Home in a later term. */
    forget: async () => {
      world.end(work, false)
      work.disk = work.disk.crash(() => false)
      await meet()
      laptop.disk = backup
      // After so many starts, the laptop also passes for the one that Work has met.
      for (let starts = 0; starts < 3; starts++) {
        await meet()
        await meet(laptop, home)
      }
    },
    /** Lets time pass until Work has kept what is about to be overwritten. */
    untilKept: async () => {
      const end = world.schedule.now + stayMs * 1_000
      while (!hasFile() && world.schedule.now < end) await world.step()
      expect(hasFile()).toBe(true)
    },
    expectSettled: async (...machines: Machine[]) => {
      for (const machine of machines)
        expect(await status(machine)).toMatchObject({ trouble: null, outbox: { pending: 0 } })
      expect(hasFile()).toBe(false)
      expect(world.violations).toEqual([])
    },
  }
}

const replacements = [
  { by: 'entries', options: {}, count: 0 },
  { by: 'entries that use its seq again', options: {}, count: 3 },
  {
    by: 'a snapshot',
    options: { limits: { snapshots: tightSnapshots } },
    count: recentChangesMax + 6,
  },
]

test.each(replacements)('a forgotten edit survives $by', async ({ options, count }) => {
  const { laptop, home, work, meet, append, forget, linesOn, expectSettled } = await atWork(options)
  await append(laptop, 'Written at work.')
  await forget()
  const atHome = Array.from({ length: count }, (_, at) => `Line ${at} from home.`)
  for (const line of atHome) await append(laptop, line)
  await meet(laptop, work)
  await meet(laptop, home)
  expect((await linesOn(home)).sort()).toEqual(['Diary', 'Written at work.', ...atHome].sort())
  await expectSettled(laptop, home)
})

test('a creation, a long text, a title, a card and several edits all survive', async () => {
  const story = await atWork()
  const { laptop, work, ask, meet, append, read, canvasId } = story
  const put = (id: string, change: object) =>
    ask(run(laptop.device, 'PUT /v1/notes/{id}', { id, ...change }, committed))
  await story.hideCommits()
  const { notes } = laptop.device
  const long = `Minutes\n${'and so on '.repeat(entryBytesMax / 5)}`
  const soup = await ask(notes.create({ body: 'Soup\n', tags: ['food'] }, committed))
  await ask(notes.appendText(soup.id, 'Leeks\n', committed))
  await append(laptop, 'First.')
  await ask(notesOn(laptop.device).changeText(story.id, { title: 'Journal' }, committed))
  await append(laptop, 'Second.')
  await put(canvasId, { body: canvasOf('Plan', 'Work') })
  const minutes = await ask(notes.create({ body: long }, committed))
  await story.forget()
  await put(canvasId, { body: canvasOf('Plan', 'Home') })
  await meet(laptop, work)
  expect(await read(laptop, soup.id)).toMatchObject({
    body: 'Soup\nLeeks\n',
    summary: { tags: ['food'] },
  })
  expect((await read(laptop, minutes.id)).body).toBe(long)
  expect(await story.linesOn(laptop)).toEqual(['Diary', 'First.', 'Second.'])
  expect((await read(laptop)).summary.title).toBe('Journal')
  const { nodes } = JSON.parse((await read(laptop, canvasId)).body)
  expect(nodes.map(({ text }) => text).sort()).toEqual(['Home', 'Plan', 'Work'])
  await story.expectSettled(laptop, work)
})

test('the edit of a phone survives, which only the laptop had taken', async () => {
  const story = await atWork()
  const { world, laptop, work, meet, id } = story
  await story.hideCommits()
  const { documents, machine, clock } = await laptop.device.member()
  const header = { noteId: id, client: '77', seq: 1, at: clock.wall() }
  const command = { kind: 'note.change', ...header, base: 1, changes: [6, [0, 'By phone.', '']] }
  const parcels = encodeParcels({ start: '', parcels: [{ command, clock: 1 }] })
  const shipment = { id, index: appliedIndexOf(machine.state.notes.get(id)), start: [6], parcels }
  expect(await world.ask(documents.carried.receive(shipment), stayMs)).toBe(true)
  await world.run(1_000)
  await story.forget()
  expect(await story.linesOn(laptop)).toEqual(['Diary'])
  await meet(laptop, work)
  expect(await story.linesOn(laptop)).toEqual(['Diary', 'By phone.'])
  await story.expectSettled(laptop, work)
})

test('a forgotten edit survives while its author is off', async () => {
  const { laptop, home, work, meet, append, forget, linesOn, expectSettled } = await atWork()
  await append(laptop, 'Written at work.')
  await forget()
  await meet(home, work)
  expect(await linesOn(home)).toEqual(['Diary', 'Written at work.'])
  await expectSettled(home, work)
})

test('a forgotten edit survives a loss of power at any write, and arrives once', async () => {
  const story = await atWork()
  const { world, laptop, work, meet } = story
  await story.append(laptop, 'Written at work.')
  await story.forget()
  await meet()
  const disks = [laptop.disk, work.disk]
  let crashesWithFile = 0
  for (let writes = 0, isCut = true; isCut; writes += writesStep) {
    ;[laptop.disk, work.disk] = disks.map((disk) => disk.copy())
    await meet(laptop)
    const { crashes } = world
    world.start(work)
    work.changesLeft = writes
    const end = world.schedule.now + stayMs * 1_000
    while (world.crashes === crashes && world.schedule.now < end) await world.step()
    isCut = world.crashes > crashes
    if (isCut && story.hasFile()) crashesWithFile++
    await meet()
    await meet(laptop, work)
    expect(await story.linesOn(laptop), `${writes}`).toEqual(['Diary', 'Written at work.'])
    await story.expectSettled(laptop, work)
    await meet()
  }
  expect(crashesWithFile).toBeGreaterThan(0)
})

test('a recovery takes along what is still undecided', async () => {
  const story = await atWork()
  const { world, laptop, work, ask, meet } = story
  await story.append(laptop, 'Written at work.')
  await story.forget()
  await meet(laptop)
  await meet()
  world.start(laptop)
  world.start(work)
  await story.untilKept()
  const { replica, overwritten } = await work.device.member()
  overwritten.tick = () => undefined
  await world.run(stayMs)
  expect(replica.logAfter(replica.applied), 'the entry is gone').toEqual([])
  await meet(work)
  await ask(work.device.group.recover('Work'))
  await world.run(stayMs)
  expect(await story.linesOn(work)).toEqual(['Diary', 'Written at work.'])
})

test('a note that was deleted permanently does not come back, in either log', async () => {
  const story = await atWork()
  const { travels, laptop, work, ask, meet } = story
  await story.hideCommits()
  await story.append(laptop, 'Secret one.')
  const { id } = await ask(laptop.device.notes.create({ body: 'Secret two.' }, committed))
  await ask(notesOn(laptop.device).purge(id, committed))
  await story.forget()
  await ask(notesOn(laptop.device).purge(story.id, committed))
  await meet(laptop, work)
  for (const machine of [laptop, work])
    expect((await travels.bodiesOn(machine)).join()).not.toMatch(/Secret|Diary/)
  await story.expectSettled(laptop, work)
})

test.each([
  { author: 'laptop', first: 'the author' },
  { author: 'work', first: 'the author' },
  { author: 'laptop', first: 'Work' },
] as const)(
  'an edit that $author still has arrives once, without a conflict, if $first sends it first',
  async ({ author, first }) => {
    const story = await atWork()
    const { world, travels, laptop, home, work, ask, meet, append, id } = story
    await story.storeOnlyAtWork()
    await append(story[author], 'Written at work.', atOnce)
    await ask(story[author].device.notes.create({ body: 'Soup' }, atOnce))
    await world.run(500)
    await append(story[author], 'And more.', atOnce)
    await meet()
    await meet(laptop)
    const { replica } = await laptop.device.member()
    if (first === 'Work') replica.propose = () => ok(undefined)
    await meet(laptop, home)
    await meet(home)
    if (first !== 'Work') await meet(laptop)
    world.start(work)
    await story.untilKept()
    await world.run(stayMs)
    if (first === 'Work') expect(await story.linesOn(home)).toContain('Written at work.')
    await meet(laptop, home, work)
    const { machine, history } = await home.device.member()
    expect(await story.linesOn(home)).toEqual(['Diary', 'Written at work.', 'And more.'])
    expect(machine.state.notes.get(id).conflicts).toEqual([])
    const commands = await world.ask(history.commands(id), stayMs)
    expect(commands.filter(({ kind }) => kind === 'note.change')).toHaveLength(2)
    expect((await travels.bodiesOn(home)).filter((body) => body === 'Soup')).toHaveLength(1)
    await story.expectSettled(laptop, home, work)
  },
)

test('an edit is left to an author that is online and still has it', async () => {
  const story = await atWork()
  const { world, laptop, home, work, meet } = story
  await story.storeOnlyAtWork()
  await story.append(laptop, 'Written at work.', atOnce)
  await world.run(500)
  await meet()
  await meet(laptop)
  // Its edit reaches neither the log nor another device.
  const { replica, carrier } = await laptop.device.member()
  replica.propose = () => ok(undefined)
  carrier.tick = () => undefined
  await meet(laptop, home)
  await meet(laptop, work)
  expect(story.hasFile()).toBe(true)
  expect((await story.status(work)).outbox.pending).toBe(0)
  expect(await story.linesOn(work)).toEqual(['Diary'])
  await meet()
  await meet(laptop, work)
  expect(await story.linesOn(work)).toEqual(['Diary', 'Written at work.'])
  await story.expectSettled(laptop, work)
})
