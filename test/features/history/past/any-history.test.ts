/** Random work on three real devices, partly at the same time. `RUNS` and `SEED` try more. */
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { distinctTags, tagsOf } from '../../../../src-shared/markdown/tags.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { tagUnion } from '../../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { headOf } from '../../../../src-shared/notes/title.ts'
import { Household, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { seededRandom } from '../../../support/seeded-random.ts'
import { firstSeed, runCount } from '../../../support/volume.ts'
import { atRest, changesOn, checkedFirstRows, listOn, restoreOn, steppedClock } from './support.ts'

const household = new Household()
afterAll(() => household.close())

const rounds = runCount(12)
const random = seededRandom(firstSeed())
const pick = <T>(items: readonly T[]): T => items[random.below(items.length)] as T
const titles = ['Plan', 'Shopping', 'Café Süd', 'Trip', 'Ideas']
const notebooks = ['Work', 'Work/Clients', 'Home', 'Job']
const tags = ['todo', 'idea', 'idea/new', 'later']
const lines = [
  '- [ ] milk',
  '- [ ] milk',
  'See [[Plan]] and [[Home/Trip]].',
  '#idea 🙂',
  '',
  '# Trip',
]
const atOnce = { ms: 0 }

function edited(text: string): string {
  const parts = text.split('\n')
  parts.splice(random.below(parts.length + 1), random.below(2), pick(lines))
  return parts.join('\n')
}

/** A request may be refused, for a name that is taken for example. */
async function act(device: Device): Promise<unknown> {
  const { notes } = device
  const ids = (await notes.ids()).toSorted()
  const id = pick(ids)
  const create = () => {
    const body = pick(['', '---\ntags: [later]\n---\n']) + edited(pick(titles))
    return notes.create({ body, notebook: pick([null, ...notebooks]) }, atOnce)
  }
  const write = async () => {
    const { draft, body } = value(await notes.read(id, { linearizable: false }))
    return notes.putText(id, { body: edited(draft ?? body), baseRev: null }, atOnce)
  }
  const rename = (what: string, names: readonly string[]) => () =>
    run(device, 'names/rename', { what, from: pick(names), to: pick(names) })
  const actions = [
    create,
    write,
    write,
    write,
    () => run(device, 'links/rename', { id, name: pick(titles) }),
    () => notes.edit(id, { title: pick([null, ...titles]) }, atOnce),
    () => run(device, 'notes/resolve', { id, review: 'title', as: 'theirs' }),
    () => notes.edit(id, { notebook: pick([null, ...notebooks]) }, atOnce),
    () => notes.edit(id, { tags: { add: [pick(tags)], remove: [pick(tags)] } }, atOnce),
    () => notes.edit(id, pick([{ pinned: true }, { archived: true }, { icon: '★' }]), atOnce),
    () => notes.mark('trash', id, atOnce),
    () => notes.mark(pick(['trash', 'restore', 'restore']), id, atOnce),
    rename('notebook', notebooks),
    rename('tag', tags),
  ]
  return (ids.length < 4 ? create : pick(actions))()
}

/** As the API shows a note. */
function described(note: Note) {
  const { id, rev, body, trashed, createdAt, updatedAt } = note
  return {
    id,
    rev,
    body,
    trashed,
    createdAt,
    updatedAt,
    title: headOf(note).title,
    titleDerived: note.title === null,
    tags: tagUnion(note.tags, propertyTagsOf(body)),
    inlineTags: distinctTags(tagsOf(body)),
    ...fieldsWithDefaults(note.fields),
  }
}

const byId = (a: { id: string }, b: { id: string }) => (a.id < b.id ? -1 : 1)
const outsideTrash = (notes: readonly ReturnType<typeof described>[]) =>
  notes.filter(({ trashed }) => !trashed).map(({ rev, updatedAt, ...rest }) => rest)

async function collectionOn(device: Device, when: object) {
  const pages = [await listOn(device, when), await listOn(device, { ...when, trashed: true })]
  expect(pages.map(({ complete }) => complete)).toEqual([true, true])
  const notes = []
  for (const row of pages.flatMap((page) => page.notes)) {
    const { body } = await run(device, 'GET /v1/notes/{id}', { id: row.id, ...when })
    notes.push({ ...row, body })
  }
  return notes.sort(byId)
}

test('[H11] [H14] the notes at each position are those recorded then, and restoring gives them again', async () => {
  const clock = steppedClock()
  const devices: Device[] = []
  for (const name of ['Laptop', 'Desktop', 'Server']) {
    devices.push(await household.start(name, undefined, { clock }))
    if (devices.length > 1) await household.pair(devices[0], devices.at(-1))
    await household.settled(devices)
  }
  const { machine, machineEvents } = await devices[0].member()
  const present = () => [...machine.state.notes.values()].map(described).sort(byId)
  const recorded = new Map<number, ReturnType<typeof present>>()
  const { applied } = machineEvents
  machineEvents.applied = (entry, position) => {
    recorded.set(position.index, present())
    applied(entry, position)
  }
  const pauses: { at: string; index: number }[] = []
  for (let round = 0; round < rounds; round++) {
    for (let turn = 0; turn < 2; turn++) await Promise.all(devices.map(act))
    const index = await atRest(...devices)
    pauses.push({ at: clock.wall(), index })
    // What a device has read by now must not hide later changes.
    await listOn(pick(devices), { index })
  }
  const positions = [...recorded.keys()]
  expect(positions.length).toBeGreaterThan(3 * rounds)
  for (const [index, notes] of recorded) {
    expect(await collectionOn(pick(devices), { index }), `at ${index}`).toMatchObject(notes)
    await checkedFirstRows(devices[0], index)
  }
  for (const { at, index } of pauses) {
    expect(await collectionOn(pick(devices), { at }), at).toMatchObject(recorded.get(index))
  }
  // A position may lie between a clash of names and its repair, which would respell a link at any moment. going-back.test.ts has links.
  for (const device of devices) await (await device.member()).links.keeper.close()
  await atRest(...devices)
  for (let count = 0; count < rounds / 4; count++) {
    const index = pick(positions)
    const device = pick(devices)
    const before = present()
    const { undo, failed } = value(await restoreOn(device, index))
    await atRest(...devices)
    expect(failed).toBe(0)
    expect(outsideTrash(present()), `restored ${index}`).toEqual(outsideTrash(recorded.get(index)))
    expect(present()).toHaveLength(before.length)
    expect(await changesOn(pick(devices), index)).toEqual([])
    if (count % 2 === 1) continue
    value(await run(device, 'past/undo', { undo }))
    await atRest(...devices)
    const withoutRev = ({ rev, ...rest }) => rest
    expect(present().map(withoutRev), `undone ${index}`).toEqual(before.map(withoutRev))
  }
})
