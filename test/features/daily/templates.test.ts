/** Daily notes from a template that has a name or asks, on real devices. */

import { expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { dailyOperations } from '../../../src-main/entry/operations/tables/daily.ts'
import { answerLengthMax } from '../../../src-shared/daily/questions.ts'
import { isoWeeks, sundayWeeks } from '../../../src-shared/time/weeks.ts'
import { value } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { agreed, household, importVault, noteOn, pathsOn } from '../import/vault.ts'

const date = '2027-01-14'
const body =
  '# Daily\n\nMood: <% tp.system.prompt("Mood", "fine") %>\n\n## Log\n\nFor {{ask:Client}}\n'
const addTemplate = async (device: Device) =>
  value(await run(device, 'notes/create', { body, notebook: 'Templates' }))
const ask = (device: Device) => run(device, 'daily/questions', { date })
const answer = async (device: Device, mood: string, client: string) => {
  const [first, second] = await ask(device)
  return { date, answers: { [first.key]: mood, [second.key]: client } }
}

test('through the API the name stays out and questions get their defaults, and answers that come later are kept', async (context) => {
  const device = await household(context).start('Laptop')
  await addTemplate(device)
  const answered = await answer(device, 'glad', 'Acme')
  expect(await pathsOn(device)).toEqual(['Templates/Daily'])
  const { id } = value(await run(device, 'POST /v1/daily', { date }))
  expect((await noteOn(device, date)).text).toBe('Mood: fine\n\n## Log\n\nFor \n')
  expect(await ask(device)).toEqual([])
  value(await run(device, 'POST /v1/notes/{id}/append', { id, text: 'Called.' }))
  for (const _attempt of [1, 2]) {
    expect(value(await run(device, 'daily/open', answered))).toMatchObject({ id, state: 'found' })
    expect((await noteOn(device, date)).text).toMatch(
      /^Mood: glad\n\n## Log\n\nFor Acme\s+Called.\n?$/,
    )
  }
})

test('two devices that answer while apart keep all answers', async (context) => {
  const house = household(context)
  const dirs = [await house.newDir(), await house.newDir()]
  const startBoth = async () => [
    await house.start('Laptop', dirs[0]),
    await house.start('Desktop', dirs[1]),
  ]
  const paired = await startBoth()
  await addTemplate(paired[0])
  await house.pair(paired[0], paired[1])
  await house.settled(paired)
  await agreed(...paired)
  for (const device of paired) await house.stop(device)
  for (const [at, [mood, client]] of [
    ['glad', 'Acme'],
    ['fine', 'Globex'],
  ].entries()) {
    const alone = await house.start('Alone', dirs[at])
    value(await run(alone, 'daily/open', await answer(alone, mood, client)))
    await house.stop(alone)
  }
  const devices = await startBoth()
  await agreed(...devices)
  const { text } = await noteOn(devices[0], date)
  for (const words of ['glad', 'Acme', 'Globex', '## Log'])
    expect(text.split(words)).toHaveLength(2)
})

test('an imported template with a placeholder as its title is the daily template by its file’s name', async (context) => {
  const device = await household(context).start('Laptop')
  await importVault(device, {
    'Templates/Daily.md': '---\ntitle: <% tp.date.now() %>\n---\n# Daily\nPlans',
  })
  value(await run(device, 'daily/open', { date }))
  expect(await pathsOn(device)).toEqual([`Daily/${date}`, 'Templates/Daily'])
  expect((await noteOn(device, date)).text).toBe(`---\ntitle: ${date}\n---\nPlans`)
})

test.for([isoWeeks, sundayWeeks])(
  'without a setting, a link names the day or the week whose note then has that name',
  async (region, context) => {
    const device = await household(context).start('Laptop')
    const linked = (name: string) => run(device, 'daily/linked', { name, region })
    for (const name of [date, 'Daily/2027-01-15', '2027-W01'])
      value(await run(device, 'daily/open', { ...(await linked(name)), region }))
    expect(await pathsOn(device)).toEqual([`Daily/${date}`, 'Daily/2027-01-15', 'Weekly/2027-W01'])
    for (const name of ['2027-02-30', `Call ${date}`, `Calls/${date}`, '2027-W60', '2027'])
      expect(await linked(name)).toBeNull()
  },
)

test('an answer has a limit', () => {
  const { call } = dailyOperations.find((row) => row.call?.name === 'daily/open')
  const fits = (length: number) =>
    call.input.safeParse({ answers: { a: 'a'.repeat(length) } }).success
  expect([fits(answerLengthMax), fits(answerLengthMax + 1)]).toEqual([true, false])
})
