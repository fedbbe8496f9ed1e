/** Done days, filters and added tasks, on real devices. */
import { afterEach, expect, test, vi } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { doneDaysMax } from '../../../src-shared/ipc/daily.ts'
import { addDays, dayMs, localTimeOf, minutesAfter } from '../../../src-shared/time/local-time.ts'
import { applied, errorOf, Household, textOf, value, wait } from '../../app/support/devices.ts'
import { run, versionsOf } from '../../app/support/operations.ts'
import { atRest, steppedClock } from '../history/past/support.ts'

const house = new Household()
afterEach(() => house.close())

const any = { words: '', notebook: '', tag: '' }

/** It starts at noon, so that no test runs into the next day. */
function calendarClock() {
  const clock = steppedClock()
  const skipTo = (day: string) => clock.skip(Date.parse(`${day}T12:00`) - Date.parse(clock.wall()))
  const start = localTimeOf(new Date(Date.now() + dayMs)).date
  skipTo(start)
  return { clock, day: (days: number) => addDays(start, days), skipTo }
}

function on(device: Device) {
  return {
    create: async (body: string, more = {}) =>
      applied(await device.notes.create({ body, ...more }, wait)).id,
    put: async (id: string, body: string) =>
      value(await device.notes.putText(id, { body, baseRev: null }, wait)),
    check: async (words: string, waiting: object = wait) => {
      const { tasks } = await run(device, 'tasks/list', { by: 'note', limit: 99, dataNotes: true })
      const { noteId: id, key } = tasks.find((task) => task.words === words)
      value(await run(device, 'tasks/tick', { id, key, done: true }, waiting))
    },
    done: async (filter = {}) =>
      (await run(device, 'tasks/done', { ...any, ...filter })).map(
        ({ words, doneOn }) => `${words} ${doneOn}`,
      ),
    query: async (source: string, language = 'tasks', within?: string[]) => {
      const views = await (await device.member()).views()
      return value(await views.within(within).plain({ language, source })).rows.map(
        (row) => JSON.stringify(row).match(/[A-Z][a-z]+ing/)?.[0],
      )
    },
  }
}

async function start() {
  const time = calendarClock()
  const device = await house.start('Laptop', undefined, { clock: time.clock })
  return { ...time, ...on(device), device }
}

test('queries and the Done list give a task the same day, and no date is written', async () => {
  const { device, create, check, done, query, day, skipTo } = await start()
  const body = `Home\n\n- [ ] Washing\n- [ ] Ironing\n- [x] Arriving\n- [ ] Writing ✅ ${day(-3)}\n- [ ] Waiting\n`
  const id = await create(body)
  expect(await query('done today')).toEqual([])
  await check('Washing')
  await check('Writing')
  expect(await query('done today')).toEqual(['Washing'])
  skipTo(day(1))
  await check('Ironing')
  expect(await done()).toEqual([`Ironing ${day(1)}`, `Washing ${day(0)}`, `Writing ${day(-3)}`])
  expect(await query('done today')).toEqual(['Ironing'])
  expect(await query('done\nno done date')).toEqual(['Arriving'])
  expect(await query('has done date\nsort by done')).toEqual(['Writing', 'Washing', 'Ironing'])
  expect(await query('TASK WHERE completion = date(yesterday)', 'dataview')).toEqual(['Washing'])
  expect(await textOf(device, id)).toBe(body.replace(/\[ \](?! Waiting)/g, '[x]'))

  skipTo(day(doneDaysMax - 1))
  expect(await done()).toEqual([`Ironing ${day(1)}`, `Washing ${day(0)}`])
  skipTo(day(doneDaysMax))
  expect(await done()).toEqual([`Ironing ${day(1)}`])
  expect(await query('has done date\nsort by done')).toEqual(['Writing', 'Ironing'])
})

test('repeated lines have their own days, also after a second check, a restart and deleted versions', async () => {
  const { clock, day, skipTo } = calendarClock()
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir, { clock })
  const list = (marks: string) =>
    `Shop\n\n${[...marks].map((mark) => `- [${mark}] milk\n`).join('')}`
  const id = await on(device).create(list('   '))
  for (const [at, marks] of [' x ', 'xx ', 'x  ', 'xx '].entries()) {
    skipTo(day(at))
    await on(device).put(id, list(marks))
    await on(device).done()
  }
  const expected = [`milk ${day(3)}`, `milk ${day(1)}`]
  expect(await on(device).done()).toEqual(expected)
  await house.stop(device)
  device = await house.start('Laptop', dir, { clock })
  expect(await on(device).done()).toEqual(expected)
  value(await versionsOf(device).forget(id, 4, wait))
  await expect.poll(on(device).done).toEqual([`milk ${day(3)}`])
})

test('a check counts before it syncs, and keeps its day on a device that gets it later', async () => {
  const { clock, day, skipTo } = calendarClock()
  const dir = await house.newDir()
  const laptop = await house.start('Laptop', undefined, { clock })
  let desktop = await house.start('Desktop', dir, { clock })
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const id = await on(laptop).create('Home\n\n- [ ] Washing\n')
  await atRest(laptop, desktop)
  await house.stop(desktop)
  await on(laptop).check('Washing', { ms: 0 })
  expect(await on(laptop).done()).toEqual([`Washing ${day(0)}`])
  const remindAt = minutesAfter(new Date(clock.wall()), 60)
  value(await run(laptop, 'tasks/add', { id, line: `Call ⏰ ${remindAt.replace('T', ' ')}` }))
  skipTo(day(2))
  value(await run(laptop, 'tasks/add', { id, line: `Overdue ⏰ ${day(1)} 09:00` }))
  desktop = await house.start('Desktop', dir, { clock })
  await vi.waitFor(async () => expect(await textOf(desktop, id)).toContain('Overdue'), wait.ms)
  expect(await on(desktop).done()).toEqual([`Washing ${day(0)}`])
  expect(await run(desktop, 'tasks/set-in-time', { id, remindAt })).toBe(true)
  expect(await run(desktop, 'tasks/set-in-time', { id, remindAt: `${day(1)}T09:00` })).toBe(false)
})

test('only the history of a note with a new, undated check is read, once, and never beyond a limit', async () => {
  const { device, create, check, done, query, day, skipTo } = await start()
  await create('- [ ] Aging')
  await check('Aging')
  skipTo(day(doneDaysMax))
  await create('- [x] Arriving')
  await create(`- [ ] Repeating 🔁 every day 📅 ${day(0)}`)
  const work = await create('- [ ] Billing', { notebook: 'Work' })
  const home = await create('- [ ] Washing', { notebook: 'Home' })
  for (const words of ['Repeating', 'Billing', 'Washing']) await check(words)
  await atRest(device)
  const reads = vi.spyOn((await device.member()).historyView, 'read')
  await query('not done')
  expect(reads).not.toHaveBeenCalled()
  expect(await query('done today', 'tasks', ['Work'])).toEqual(['Billing'])
  expect(reads.mock.calls.map(([id]) => id)).toEqual([work])
  expect(await done()).toHaveLength(3)
  expect(await query('done today')).toHaveLength(3)
  expect(await query('TASK WHERE completion', 'dataview', ['Work'])).toEqual(['Billing'])
  expect(reads.mock.calls.map(([id]) => id)).toEqual([work, home])
})

test('a repeating task that is checked, unchecked and checked again is done once', async () => {
  const { device, create, check, done, query, day } = await start()
  const id = await create(`- [ ] Washing 🔁 every day 📅 ${day(0)}\n`)
  await check('Washing')
  const [{ key }] = await run(device, 'tasks/done', any)
  value(await run(device, 'tasks/tick', { id, key, done: false }, wait))
  expect(await query('done today')).toEqual([])
  await check('Washing')
  expect(await done()).toEqual([`Washing ${day(0)}`])
  expect(await query('not done')).toEqual(['Washing'])
})

test('a task on a card of a canvas gets its day', async () => {
  const { device, check, done, day } = await start()
  const card = {
    id: 'a',
    type: 'text',
    text: '- [x] Old\n- [ ] Washing',
    x: 0,
    y: 0,
    width: 9,
    height: 9,
  }
  const body = JSON.stringify({ nodes: [card], edges: [] })
  value(await run(device, 'POST /v1/notes', { dataKind: 'canvas', title: 'Plan', body }, wait))
  await check('Washing')
  expect(await done()).toEqual([`Washing ${day(0)}`])
})

test('a printed query finds a task that has a comment', async () => {
  const { device, create, put } = await start()
  await put(await create('- [ ] Washing %%hot%%'), '- [x] Washing %%hot%%')
  const views = await (await device.member()).views()
  const page = await views.withoutComments().page({ language: 'tasks', source: 'done today' }, 0, 9)
  expect(page.rows).toHaveLength(1)
})

test('open and done tasks are filtered alike, and Archive, Trash and templates are left out', async () => {
  const { device, create, check, done } = await start()
  await create('Acme #client\n\n- [ ] Bill\n- [ ] Café visit #out/town', { notebook: 'Work/Acme' })
  await create('Garden\n\n- [ ] Sow #out\n- [ ] Bill Ada', { notebook: 'Workshop', tags: ['home'] })
  const cases = [
    [{ words: 'CAFE  vis' }, ['Café visit #out/town']],
    [{ words: 'bill acme' }, ['Bill']],
    [{ notebook: 'work' }, ['Bill', 'Café visit #out/town']],
    [{ tag: 'client' }, ['Bill', 'Café visit #out/town']],
    [{ tag: 'out' }, ['Café visit #out/town', 'Sow #out']],
    [{ tag: 'home', words: 'bill' }, ['Bill Ada']],
    [{ tag: 'home', notebook: 'Work' }, []],
  ] as const
  const open = async (filter: object): Promise<string[]> => {
    const { tasks } = await run(device, 'tasks/list', {
      by: 'due',
      limit: 9,
      filter: { ...any, ...filter },
    })
    return tasks.map(({ words }) => words).sort()
  }
  for (const [filter, words] of cases) expect(await open(filter)).toEqual(words)
  for (const words of await open({})) await check(words)
  for (const [filter, words] of cases)
    expect((await done(filter)).map((row) => row.slice(0, -11)).sort()).toEqual(words)

  const ids = [await create('- [ ] a'), await create('- [ ] a'), await create('- [ ] a')]
  for (const _ of ids) await check('a')
  expect(await done()).toHaveLength(7)
  value(await run(device, 'notes/edit', { id: ids[0], archived: true }, wait))
  value(await run(device, 'notes/edit', { id: ids[1], notebook: 'Templates' }, wait))
  value(await run(device, 'DELETE /v1/notes/{id}', { id: ids[2] }, wait))
  expect(await done()).toHaveLength(4)
})

test('an added task keeps the text before it, and is refused where it would be no task', async () => {
  const { device, create } = await start()
  const add = (id: string) => run(device, 'tasks/add', { id, line: 'Call' }, wait)
  for (const body of [
    '',
    'Words',
    '- [ ] Call\n',
    'a\r\nb\r\n',
    '> quote',
    '| a |\n|---|\n| b |',
    '---\na: 1\n---',
    '<div>',
  ]) {
    const id = await create(body)
    value(await add(id))
    const text = (await textOf(device, id)) ?? ''
    expect(text.startsWith(body)).toBe(true)
    expect(text.slice(body.length).trim()).toBe('- [ ] Call')
  }
  const body = '- [ ] Call\n\n```js\ncode'
  const id = await create(body)
  expect(errorOf(await add(id)).message).toContain('unclosed code block')
  expect(await textOf(device, id)).toBe(body)
})
