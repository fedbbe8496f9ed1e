/** While a very long note is parsed, questions answer without it and say so, and whatever writes waits for it. */
import { afterEach, expect, test } from 'vitest'
import { deriveText, slowLengthMin } from '../../src-main/core/derived/derive-text.ts'
import { linksWithin, listLinks } from '../../src-main/features/links/outgoing-links.ts'
import { listTasks } from '../../src-main/features/tasks/tasks.ts'
import { noOffload } from '../../src-main/logic/scheduling/offload.ts'
import { applied, Household, textOf, value, wait } from './support/devices.ts'
import { linksOn, run } from './support/operations.ts'

const house = new Household()
let held: PromiseWithResolvers<void>
afterEach(() => {
  held.resolve()
  return house.close()
})

const start = '- [ ] Read on\n\nSee [[Plan]].\n\n'
const longText = (length: number) => `${start}\`\`\`\n`.padEnd(length, 'x')
const tasks = { by: 'note', limit: 9 } as const

/** Its thread ends no parse before `release`. */
async function startHeld(length: number) {
  held = Promise.withResolvers<void>()
  const offload = {
    ...noOffload,
    lengthMin: 512 * 1024,
    run: async (work, ...args) => {
      if (work === deriveText) await held.promise
      return work(...args)
    },
  }
  const device = await house.start('Laptop', undefined, { offload })
  const create = async (note) => applied(await device.notes.create(note, wait)).id
  const plan = await create({ title: 'Plan', body: '- [ ] Call', notebook: 'Work' })
  const short = await create({ title: 'Short', body: '[[Plan]]', notebook: 'Work' })
  const long = await create({ title: 'Long', body: longText(length), notebook: 'Private' })
  return { device, plan, short, long, release: () => held.resolve() }
}

test('tasks and backlinks name the note that they leave out, and an event follows', async () => {
  const { device, plan, short, long, release } = await startHeld(slowLengthMin)
  const events = []
  device.subscribe((event) => events.push(event))
  const backlinks = () => run(device, 'links/backlinks', { id: plan, limit: 9 })

  expect(await run(device, 'tasks/list', tasks)).toMatchObject({ total: 1, unreadNotes: [long] })
  expect(await backlinks()).toMatchObject({ notes: [{ id: short }], unreadNotes: [long] })
  expect(value(await linksOn(device).of(plan))).toMatchObject({
    backlinks: [{ id: short }],
    unreadNotes: [long],
  })

  const linkEvents = () => events.filter(({ name }) => name === 'links').map(({ event }) => event)
  await expect.poll(linkEvents).not.toEqual([])
  const complete = run(device, 'tasks/list', { ...tasks, complete: true })
  events.length = 0
  release()
  expect(await complete).toEqual({ tasks: expect.anything(), total: 2 })
  await expect
    .poll(linkEvents)
    .toContainEqual(expect.objectContaining({ days: true, notes: [long] }))
  expect(await backlinks()).toEqual({ notes: expect.anything(), total: 2 })
})

test('a request learns of no unread note beyond its notebooks, or in the trash', async () => {
  const { device, plan, long } = await startHeld(slowLengthMin)
  const member = await device.member()
  const links = await listLinks(member.links, { id: plan }, () => ({
    note: () => '',
    file: () => null,
  }))
  expect(await listTasks(member, tasks, ['Private'])).toMatchObject({ unreadNotes: [long] })
  expect(await listTasks(member, tasks, ['Work'])).not.toHaveProperty('unreadNotes')
  expect(linksWithin(member.links, links, ['Work'])).not.toHaveProperty('unreadNotes')
  value(await device.notes.mark('trash', long, wait))
  expect(await listTasks(member, tasks)).not.toHaveProperty('unreadNotes')
})

test('a note just below the limit is waited for', async () => {
  const { device, release } = await startHeld(slowLengthMin - 1)
  const listed = run(device, 'tasks/list', tasks)
  await run(device, 'links/names', { query: 'Long', limit: 1 })
  release()
  expect(await listed).toEqual({ tasks: expect.anything(), total: 2 })
})

test('a rename waits for the note, and repairs its link', async () => {
  const { device, plan, long, release } = await startHeld(slowLengthMin)
  await run(device, 'tasks/list', tasks)
  const renamed = linksOn(device).rename(plan, 'Goal')
  expect(await run(device, 'tasks/list', tasks)).toMatchObject({ unreadNotes: [long] })
  release()
  expect(value(await renamed).updated).toContain(long)
  expect((await textOf(device, long)).slice(0, start.length)).toContain('[[Goal]]')
})
