/** Notes with versions and conflicts, written on the devices of a group. */

import { liveMs } from '../../../src-main/core/notes/documents/group-contact.ts'
import { applied, value, wait } from '../../app/support/devices.ts'
import { versionsOf } from '../../app/support/operations.ts'
import type { SampleNote, TestDevice } from './test-device.ts'

export interface SampleVersion {
  /** Minutes before now. */
  readonly age: number
  /** The name of the device that wrote it. */
  readonly by: string
  readonly text: string
}

/** Oldest first. */
export const shoppingHistory: readonly SampleVersion[] = [
  { age: 60 * 26, by: 'Laptop', text: '# Saturday\n\n- eggs\n- milk\n' },
  {
    age: 60 * 26 - 2,
    by: 'Laptop',
    text: '# Saturday\n\n- eggs\n- milk\n- bread, if there is rye\n',
  },
  {
    age: 190,
    by: 'Desktop',
    text: '# Saturday market\n\n- six eggs\n- milk\n- bread, if there is rye\n- the small potatoes\n',
  },
  {
    age: 9,
    by: 'Laptop',
    text: '# Saturday market\n\n- six eggs\n- oat milk\n- the small potatoes\n- candles\n',
  },
]

/** Creates a note with these versions, and resolves with its id. */
export async function addHistory(
  device: TestDevice,
  versions: readonly SampleVersion[],
  now = Date.now(),
): Promise<string> {
  let id: string | null = null
  for (const { age, by, text: body } of versions) {
    const author = device.member(by)
    author.wallTime = new Date(now - age * 60_000).toISOString()
    if (id === null) id = await author.add({ body, updatedAt: author.wallTime })
    else applied(await author.api.notes.putText(id, { body, baseRev: null }, wait))
    author.wallTime = null
    await device.synced()
  }
  return id ?? ''
}

/** A shopping list with these two lines. */
export const shoppingList = (milk: string, bread: string) =>
  `# Saturday market\n\n- ${milk}\n- eggs\n- bread, if there is ${bread}\n`

/** Creates a note in which Desktop and this device changed the same two lines. The merge is its revision 3. */
export async function addTextConflict(device: TestDevice, note: SampleNote = {}): Promise<string> {
  const id = await device.add({ ...note, body: shoppingList('milk', 'rye') })
  const edit = async ({ api }: TestDevice, body: string) => {
    await device.synced()
    applied(await api.notes.putText(id, { body, baseRev: 1 }, wait))
  }
  await edit(device.member('Desktop'), shoppingList('milk, two bottles', 'dark rye'))
  await device.synced()
  // Edits that follow each other closely count as typing together, and make no conflict.
  device.skip(liveMs + 1)
  await edit(device, shoppingList('oat milk', 'any rye'))
  return id
}

/** Creates a note that Desktop and this device rename at once. Either title may be the one that is lost. */
export async function addTitleConflict(device: TestDevice): Promise<{ id: string; lost: string }> {
  const id = await device.add({ title: 'Bread', body: 'Flour, water, salt and time.' })
  await device.synced()
  const rename = async ({ api }: TestDevice, title: string) =>
    applied(await api.notes.edit(id, { title }, wait))
  await Promise.all([
    rename(device, 'Bread, once and for all'),
    rename(device.member('Desktop'), 'Sourdough, the version that works'),
  ])
  await device.synced()
  const [review] = value(await versionsOf(device.api).reviews(id))
  if (review?.kind !== 'title') throw new Error('the renames made no conflict')
  return { id, lost: review.lost }
}

const tripPlan = (place: string, day: string, price: string) =>
  `---\nplace: ${place}\ntravelers: [Ann, Bob]\n---\n# Trip to the coast\n\nThe cabin is booked. We leave on ${day} from the old harbor. Bring boots.\n\n| Item | Price |\n|---|---|\n| Ferry | ${price} |\n| Cabin | 300 |\n\n- [ ] pack, see [[Packing list]] and [the timetable](https://example.com)\n\n![Route](route.svg)\n`

/**
 * Creates a note with properties, a table, a task and a picture, and with conflicts in a property, a sentence and a table row. This device's edit
 * was written 30 minutes before `now`, and is merged after Desktop's of 2 minutes before.
 */
export async function addLateConflict(device: TestDevice, now = Date.now()): Promise<string> {
  const route =
    '<rect width="240" height="80" fill="#9cc"/><path d="M20 60 90 25l60 30 70-35" fill="none" stroke="#234"/>'
  await device.attach(
    'route.svg',
    `<svg xmlns="http://www.w3.org/2000/svg" width="240" height="80">${route}</svg>`,
  )
  const versions = [
    { age: 60, by: 'Laptop', text: tripPlan('Bergen', 'Monday morning', '40') },
    { age: 2, by: 'Desktop', text: tripPlan('Molde', 'Tuesday morning', '45') },
  ]
  const id = await addHistory(device, versions, now)
  device.skip(liveMs + 1)
  device.wallTime = new Date(now - 30 * 60_000).toISOString()
  applied(
    await device.api.notes.putText(
      id,
      { body: tripPlan('Bodø', 'Sunday evening', '52'), baseRev: 1 },
      wait,
    ),
  )
  device.wallTime = null
  return id
}

/** Makes reading any history wait, as on a slow disk, until the result is called. */
export async function holdHistory(device: TestDevice): Promise<() => void> {
  const { history } = await device.api.member()
  const read = history.read.bind(history)
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  history.read = (note) => released.then(() => read(note))
  return release
}

const trip = (middle: string, end = '') =>
  `Trip\nWe leave on Friday.\n${middle}The train is at nine.\n${end}`

/** Its newest entry has a deletion and, elsewhere, an addition. */
export const twoChanges: readonly SampleVersion[] = [
  { age: 60, by: 'Laptop', text: trip('Ask Maria about keys.\nPack the warm clothes.\n') },
  { age: 4, by: 'Laptop', text: trip('') },
  { age: 2, by: 'Laptop', text: trip('', 'Bring a hat.\n') },
]
