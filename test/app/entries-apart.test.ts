/** Two real devices that were apart keep each other's entries, paragraphs and footnotes whole. */
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../src-main/app/device/open-device.ts'
import { atRest } from '../features/history/past/support.ts'
import { applied, Household, textOf, until, value, wait } from './support/devices.ts'
import { versionsOf } from './support/operations.ts'

const household = new Household()
afterEach(() => household.close())

const monday = '- [x] pill\n- Monday\n'
const day = (name: string) => `\n- [x] pill\n- ${name}\n`
const matter = '---\nkind: log\n---\n'

/** `merged` has one text for each order of arrival. */
const notes = [
  {
    base: monday,
    edits: [monday + day('Tuesday'), monday + day('Wednesday')],
    merged: [
      monday + day('Tuesday') + day('Wednesday'),
      monday + day('Wednesday') + day('Tuesday'),
    ],
  },
  {
    base: `${matter}Old.\n`,
    edits: [`${matter}> One.\n\nOld.\n`, `${matter}> Two.\n\nOld.\n`],
    merged: [`${matter}> One.\n\n> Two.\n\nOld.\n`, `${matter}> Two.\n\n> One.\n\nOld.\n`],
  },
  {
    base: 'Rain.\n\nSun.\n',
    edits: ['Rain.[^1]\n\nSun.\n\n[^1]: Smith\n', 'Rain.\n\nSun.[^1]\n\n[^1]: Jones\n'],
    merged: [
      'Rain.[^1]\n\nSun.[^1-2]\n\n[^1]: Smith\n\n[^1-2]: Jones\n',
      'Rain.[^1-2]\n\nSun.[^1]\n\n[^1]: Jones\n\n[^1-2]: Smith\n',
    ],
  },
]

test('what both add while they are apart stands whole, without a conflict', async () => {
  const dirs = [await household.newDir(), await household.newDir()]
  const start = (at: number) => household.start(['Laptop', 'Desk'][at], dirs[at])
  const paired = [await start(0), await start(1)]
  await household.pair(paired[0], paired[1])
  const ids: string[] = []
  for (const { base } of notes)
    ids.push(applied(await paired[0].notes.create({ body: base }, wait)).id)
  await household.settled(paired)
  for (const device of paired) await household.stop(device)
  for (const at of [0, 1]) {
    const alone = await start(at)
    for (const [index, { edits }] of notes.entries())
      value(await alone.notes.putText(ids[index], { body: edits[at], baseRev: null }, { ms: 0 }))
    await household.stop(alone)
  }

  const devices = [await start(0), await start(1)]
  const textsOn = (device: Device) => Promise.all(ids.map((id) => textOf(device, id)))
  await until('both show the same', async () => {
    const [one, other] = await Promise.all(devices.map(textsOn))
    return one.every((text, at) => text === other[at])
  })
  await atRest(...devices)
  for (const [index, id] of ids.entries()) {
    for (const device of devices) expect(notes[index].merged).toContain(await textOf(device, id))
    expect(value(await versionsOf(devices[0]).reviews(id))).toEqual([])
  }
})
