/** Outboxes of devices that have written without a majority. */
import { onlyWithin } from '../../../support/circles.ts'
import type { HeadlessDevice } from '../../../support/headless-device.ts'
import { atOnce, hasNoLeader, isCarried, reunited, shows } from '../../../support/meetings.ts'
import { create, edit, send } from '../observe.ts'
import { diary, longDiary, meetings, plan, write } from './diary.ts'
import { type Release, type Stage, storeAll } from './stage.ts'
import type { Story } from './story.ts'

function replace(device: HeadlessDevice, id: string, from: string, to: string): Promise<void> {
  return edit(device, id, (text) => text.replace(from, to), atOnce)
}

function append(device: HeadlessDevice, id: string, line: string): Promise<void> {
  return edit(device, id, (text) => `${text}${line}\n`, atOnce)
}

/** Four devices, of which the two at home are a majority. */
async function travelers(stage: Stage, release: Release) {
  const [desktop, server, laptop, tablet] = await stage.startGroup({
    Desktop: '0.8.0',
    Server: '0.8.0',
    Laptop: release,
    Tablet: release,
  })
  return { desktop, home: [desktop, server], laptop, tablet }
}

/** Laptop and Tablet hold each other's edits, of which two conflict. Desktop has changed the same note. */
export async function parcels(stage: Stage): Promise<Story> {
  const { desktop, home, laptop, tablet } = await travelers(stage, '0.4.0')
  const id = await create(desktop, { body: '# Trip\n\n- tent\n- 2 mats\n\nWe leave on Monday.\n' })
  const meeting = await create(desktop, { body: 'We meet at noon.\n' })
  await reunited(stage)

  await onlyWithin(stage, home)
  await replace(desktop, id, 'Monday', 'Sunday')
  await replace(laptop, id, '- tent', '- tent\n- stove')
  await replace(tablet, id, '2 mats', '3 mats')
  await replace(laptop, meeting, 'noon', 'ten')
  await replace(tablet, meeting, 'noon', 'three')
  await onlyWithin(stage, home, [laptop, tablet])
  await Promise.all([shows(tablet, id, 'stove'), shows(laptop, id, '3 mats')])
  await replace(tablet, id, 'stove', 'gas stove')
  await send(tablet, 'PATCH', `/v1/notes/${id}${atOnce}`, { title: 'Camping', tags: ['summer'] })
  const postcard = await create(tablet, { body: 'Postcard', notebook: 'Trips' }, atOnce)
  for (const note of [id, meeting, postcard]) await isCarried(tablet, note, laptop)
  await isCarried(laptop, meeting, tablet)
  await reunited(stage, home)
  return { devices: await storeAll(stage.devices, 'SIGKILL'), id, meeting, postcard }
}

/** Laptop has edits of every kind, and those of Tablet, which is lost. */
export async function ownAndCarriedEdits(stage: Stage): Promise<Story> {
  const { home, laptop, tablet } = await travelers(stage, '0.6.0')
  const carried = await create(laptop, { body: '# Trip\n\nWe leave on Monday.\n\n' })
  const own = await create(laptop, { body: 'Packing\n- socks\n- socks\n' })
  const trashed = await create(laptop, { body: 'Old plan' })
  await reunited(stage)
  await onlyWithin(stage, home, [laptop, tablet])
  await Promise.all([laptop, tablet].map(hasNoLeader))
  await append(tablet, carried, 'The ferry was late, and we waited for hours.')
  const postcard = await create(tablet, { body: 'Postcard', tags: ['trip'] }, atOnce)
  for (const each of [carried, postcard]) await isCarried(tablet, each, laptop)
  await shows(laptop, carried, 'ferry')
  await onlyWithin(stage, home)
  await tablet.end('SIGKILL')
  await append(laptop, carried, 'It rained all day in the old town.')
  await append(laptop, own, '- tent')
  await send(laptop, 'PATCH', `/v1/notes/${own}${atOnce}`, { title: 'Luggage', tags: ['trip'] })
  await replace(laptop, own, '- socks\n', '')
  await send(laptop, 'DELETE', `/v1/notes/${trashed}${atOnce}`)
  const fresh = await create(laptop, { body: 'Route\n', notebook: 'Travel' }, atOnce)
  await append(laptop, fresh, '- [ ] book the ferry')
  const devices = await storeAll([laptop, ...home], 'SIGKILL')
  return { devices, carried, own, trashed, postcard, fresh }
}

/** Both devices of a pair have waiting versions, each of which this release sends as a command of its own. */
export async function waitingVersions(stage: Stage): Promise<Story> {
  const [laptop, desktop] = await stage.startGroup({ Laptop: '0.7.0', Desktop: '0.7.0' })
  const shared = await create(laptop, { body: plan })
  const long = await create(laptop, { body: plan })
  await reunited(stage)
  await onlyWithin(stage)
  await Promise.all(stage.devices.map(hasNoLeader))
  const fresh = await create(laptop, { body: plan }, atOnce)
  const onLaptop = [
    await write(laptop, shared, diary),
    await write(laptop, long, longDiary),
    await write(laptop, fresh, diary),
  ]
  const onDesktop = await write(desktop, shared, meetings)
  const devices = await storeAll(stage.devices, 'SIGKILL')
  return { devices, shared, long, fresh, onLaptop, onDesktop }
}

/** Tablet carries the versions of Laptop, which is lost. Desktop has changed the same note. */
export async function carriedVersions(stage: Stage): Promise<Story> {
  const { desktop, home, laptop, tablet } = await travelers(stage, '0.7.0')
  const id = await create(desktop, { body: plan })
  await reunited(stage)
  await onlyWithin(stage, home)
  await hasNoLeader(laptop)
  const written = await write(laptop, id, diary)
  await edit(desktop, id, () => meetings.at(-1))
  await reunited(stage, home)
  await onlyWithin(stage, home, [laptop, tablet])
  await isCarried(laptop, id, tablet)
  await laptop.end('SIGKILL')
  return { devices: await storeAll([tablet, ...home], 'SIGKILL'), id, written }
}
