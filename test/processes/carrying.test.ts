/** Edits of devices that are together without a majority. */
import { expect, test } from 'vitest'
import { create, edit, get, send } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, leaderOf, startGroup, until } from '../support/headless-device.ts'
import { atOnce, isCarried, reunited, shows, votersOf } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const plan = '# Trip\n\n- tent\n\nWe leave on Monday.\n'

function append(device: HeadlessDevice, id: string, line: string): Promise<void> {
  return edit(device, id, (text) => `${text}${line}\n`, atOnce)
}

test.concurrent('the trip: two laptops write in turn, and one is lost', async (context) => {
  const group = await startGroup(['A', 'B', 'C', 'D', 'E'], separable)
  context.onTestFinished(group.close)
  const home = await votersOf(group)
  const [kept, lost] = group.devices.filter((each) => !home.includes(each))
  const id = await create(home[0], { body: plan })
  await reunited(group)
  await onlyWithin(group, home, [kept, lost])
  await edit(home[0], id, (text) => text.replace('- tent', '- tent\n- stove'))
  const turns = [kept, lost, kept, lost]
  for (const [day, device] of turns.entries()) {
    await append(device, id, `Day ${day} was fine.`)
    await shows(device === kept ? lost : kept, id, `Day ${day}`)
  }
  const postcard = await create(lost, { body: 'Postcard', tags: ['trip'] }, atOnce)
  await isCarried(lost, id, kept)
  await isCarried(lost, postcard, kept)
  const lostId = lost.deviceId
  await Promise.all([lost.end('SIGKILL'), kept.end('SIGKILL')])
  await send(await leaderOf(home), 'DELETE', `/v1/devices/${lostId}`)
  await kept.start()
  const days = turns.map((_, day) => `Day ${day} was fine.\n`).join('')
  expect(await get(kept, `/v1/notes/${id}`)).toMatchObject({ body: plan, draft: plan + days })

  expect(await reunited(group, [...home, kept])).toEqual({
    [id]: plan.replace('- tent', '- tent\n- stove') + days,
    [postcard]: 'Postcard',
  })
  expect(await get(home[1], `/v1/notes/${id}/receipts`)).toEqual({ receipts: [] })
  expect(await get(home[1], `/v1/notes/${postcard}`)).toMatchObject({ tags: ['trip'] })
})

test.concurrent('the office: a PC that meets only the laptop, beside the previous release', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const programs = { Second: program, Third: program }
  const group = await startGroup(
    ['Home', 'Second', 'Third', 'Laptop', 'Office'],
    separable,
    programs,
  )
  context.onTestFinished(group.close)
  const [desktop, second, third, laptop, office] = group.devices
  expect(await votersOf(group)).toEqual([desktop, second, third])
  const id = await create(second, { body: plan })
  await reunited(group)
  // The released devices are the majority, so one of them leads and applies what is carried.
  const atHome = () => onlyWithin(group, [second, third, laptop])
  const atWork = () => onlyWithin(group, [laptop, office], [second, third])
  let expected = plan
  for (const day of ['Monday', 'Tuesday']) {
    await atWork()
    await shows(office, id, expected)
    await append(office, id, `At the office on ${day}.`)
    await isCarried(office, id, laptop)
    await atHome()
    for (const each of [second, third]) await shows(each, id, `At the office on ${day}.`)
    await append(second, id, `At home on ${day}.`)
    expected += `At the office on ${day}.\nAt home on ${day}.\n`
    await shows(laptop, id, expected)
  }
  await atWork()
  await until('the office to have nothing pending', async () => {
    const { body, draft } = await get(office, `/v1/notes/${id}`)
    return body === expected && draft === undefined
  })

  // Without a majority, the two builds show each other’s pending edits.
  await onlyWithin(group, [laptop, third])
  await edit(third, id, (text) => text.replace('tent', 'big tent'), atOnce)
  await append(laptop, id, 'On the train.')
  await Promise.all([shows(third, id, 'On the train.'), shows(laptop, id, 'big tent')])
  expect(await reunited(group)).toEqual({
    [id]: `${expected.replace('tent', 'big tent')}On the train.\n`,
  })
})
