/** [K13] Single notes come back with their dates, and with their versions if the group lacks them. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterEach, expect, test } from 'vitest'
import { fileOf } from '../../../src-main/storage/contents/content-file.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { deliver, settledNotes, shipmentsOf } from '../../app/support/carried.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, notesOn, versionsOf } from '../../app/support/operations.ts'
import { firstSeed, runCount } from '../../support/volume.ts'
import { atRest, changesOn, steppedClock } from '../history/past/support.ts'
import { picture, putFile } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const clock = steppedClock()
const saved = { ms: 0 }
const start = (name: string, dir?: string) => house.start(name, dir, { clock })
const backUp = async (device) => value(await backupsOn(device).create(await house.newDir())).path
const write = async (device, id, body, patience = wait) =>
  value(await device.notes.putText(id, { body, baseRev: null }, patience))

async function create(device, [first, ...later]: readonly string[], more = {}): Promise<string> {
  const { id } = applied(await device.notes.create({ body: first, ...more }, wait))
  for (const text of later) await write(device, id, text)
  return id
}

const noteOn = async (device, id) => (await device.member()).texts.note(id)

/** Oldest first. */
async function historyOf(device, id) {
  const { versions } = value(await versionsOf(device).list(id, { limit: 100, cursor: null }))
  const read = versions.toReversed().map(async ({ rev, at }) => {
    return { at, text: value(await versionsOf(device).read(id, rev)).text }
  })
  return Promise.all(read)
}

async function stateOf(device, id) {
  const { body, title, tags, createdAt, updatedAt, trashed, index } = await noteOn(device, id)
  const details = { body, title, tags, createdAt, updatedAt }
  return { details, trashed, index, history: await historyOf(device, id) }
}

const line = fc.constantFrom(
  '- milk\n',
  '- milk\n',
  '- [ ] call Ada\n',
  '\n',
  'Tür 🚪\n',
  '# Plan\n',
)
const text = fc.array(line, { maxLength: 5 }).map((lines) => lines.join(''))
const story = fc.record({
  texts: fc.array(text, { minLength: 1, maxLength: 5 }),
  isTakenBack: fc.boolean(),
  title: fc.constantFrom(null, 'Plan', 'Shopping'),
  tags: fc.subarray(['home', 'plans']),
  forgetsBefore: fc.boolean(),
  fate: fc.constantFrom('kept', 'edited', 'forgotten', 'trashed', 'purged', 'purged'),
})

test('generated notes keep their dates; lacked ones bring their versions, and deleted versions stay deleted', async () => {
  const stories = await fc.sample(story, { seed: firstSeed(), numRuns: runCount(30) })
  const device = await start('Laptop')
  const forgetOlder = async (id) => {
    const { rev } = await noteOn(device, id)
    if (rev > 1) value(await versionsOf(device).forget(id, rev, wait))
  }
  const ids = []
  for (const { texts, isTakenBack, title, tags, forgetsBefore } of stories) {
    const id = await create(device, isTakenBack ? [...texts, texts[0]] : texts, { tags })
    if (forgetsBefore) await forgetOlder(id)
    if (title !== null) value(await device.notes.edit(id, { title }, wait))
    ids.push(id)
  }
  await atRest(device)
  const backedUp = await Promise.all(ids.map((id) => stateOf(device, id)))
  const path = await backUp(device)
  for (const [at, { fate }] of stories.entries()) {
    const id = ids[at]
    if (fate === 'edited' || fate === 'forgotten') await write(device, id, 'Later\n- milk\n')
    if (fate === 'forgotten') await forgetOlder(id)
    if (fate === 'trashed') value(await notesOn(device).trash(id, wait))
    if (fate === 'purged') value(await notesOn(device).purge(id, wait))
  }
  await atRest(device)
  const before = await Promise.all(
    ids.map((id, at) => (stories[at].fate === 'purged' ? null : historyOf(device, id))),
  )
  for (const target of [device, await start('New')]) {
    const restore = async () => {
      const result = value(await target.backup.restore(path, ids, { wait }))
      expect(result).toMatchObject({ missing: [], leftOut: [] })
      await atRest(target)
      return Promise.all(result.restored.map(({ id }) => stateOf(target, id)))
    }
    const states = await restore()
    for (const [at, { details, trashed, history }] of states.entries()) {
      const about = JSON.stringify(stories[at])
      expect([details, trashed], about).toEqual([backedUp[at].details, false])
      const kept = (target === device && before[at]) || backedUp[at].history
      const added = kept.at(-1).text === details.body ? [] : [{ text: details.body }]
      expect(history, about).toMatchObject([...kept, ...added])
    }
    expect(await restore()).toEqual(states)
  }
})

test('versions keep their author, and unsynced ones come too', async () => {
  const [laptop, desktop] = await house.group('Laptop', 'Desktop')
  const id = await create(desktop, ['Roof\n', 'Roof\nTiles.\n'])
  await house.settled([laptop, desktop])
  await house.stop(desktop)
  await write(laptop, id, 'Roof\nSlate.\n', saved)
  const fresh = await start('New')
  value(await fresh.backup.restore(await backUp(laptop), [id], { wait }))
  const { versions } = value(await versionsOf(fresh).list(id, { limit: 10, cursor: null }))
  expect(versions.map(({ deviceName }) => deviceName)).toEqual(['Laptop', 'Desktop', 'Desktop'])
  expect(await textOf(fresh, id)).toBe('Roof\nSlate.\n')
})

const chores = 'House\n\nThe plumber comes at nine.\n\nBuy paint.\n\nThe key is with Anna.\n'

test.each(['meet with a majority', 'pass parcels'])(
  '[D7] two devices that restore a note with its history apart, and %s, have its text once',
  async (how) => {
    const lost = await start('Lost')
    const id = await create(lost, ['House\n', 'House\n\nBuy paint.\n\nSell the piano.\n', chores])
    const path = await backUp(lost)
    const dirs = [await house.newDir(), await house.newDir()]
    const pair = [await start('Laptop', dirs[0]), await start('Desktop', dirs[1])]
    await house.pair(pair[0], pair[1])
    await house.settled(pair)
    for (const device of pair) await house.stop(device)
    const work = async (device, from, to) => {
      value(await device.backup.restore(path, [id]))
      await write(device, id, chores.replace(from, to), saved)
      return device
    }
    const desktop = await work(await start('Desktop', dirs[1]), 'Anna', 'Ben')
    const shipments = how === 'pass parcels' ? await shipmentsOf(desktop) : []
    await house.stop(desktop)
    const laptop = await work(await start('Laptop', dirs[0]), 'nine', 'ten')
    await deliver(shipments, laptop)
    await atRest(laptop, await start('Desktop', dirs[1]))
    const both = chores.replace('nine', 'ten').replace('Anna', 'Ben')
    expect(await settledNotes(laptop)).toEqual([[both, [], 0]])
  },
)

test('a restored history does not make the device’s own edits look like those of a join', async () => {
  const device = await start('Laptop')
  const kept = await create(device, ['Garden\n'])
  const index = await atRest(device)
  await write(device, kept, 'Ruined\n')
  const id = await create(device, ['Roof\n', 'Roof\nTiles.\n'])
  const path = await backUp(device)
  value(await notesOn(device).purge(id, wait))
  value(await device.backup.restore(path, [id], { wait }))
  await atRest(device)
  const [change] = await changesOn(device, index, { kind: 'note', id: kept })
  expect(change.arrivedLater ?? false).toBe(false)
})

test('a history that is too large for commands is named, and the note keeps its text and dates', async () => {
  const device = await start('Laptop')
  const id = await create(device, [`Log\n${'x'.repeat(bodyBytesMax - 4)}`])
  applied(await device.notes.appendText(id, 'One more line.', wait))
  await atRest(device)
  value(await versionsOf(device).forget(id, (await device.notes.all())[0].rev, wait))
  const fresh = await start('New')
  const { leftOut } = value(await fresh.backup.restore(await backUp(device), [id], { wait }))
  expect(leftOut).toEqual([{ reason: 'history-too-large', name: 'Log' }])
  const theirs = await noteOn(device, id)
  const ours = await noteOn(fresh, id)
  expect([ours.body === theirs.body, ours.updatedAt]).toEqual([true, theirs.updatedAt])
})

test('attachments that do not come back are named, unless the group has them', async () => {
  const dir = await house.newDir()
  const device = await start('Laptop', dir)
  await putFile(device, 'pond.png', picture)
  await putFile(device, 'lease.txt', Buffer.from('No note links to this.'))
  await putFile(device, 'gone.txt', Buffer.from('Its bytes are lost.'))
  const ids = [
    await create(device, ['![](pond.png) [](gone.txt)\n']),
    await create(device, ['Roof\n']),
  ]
  const { attachments } = await device.member()
  await until('it is stored', () => attachments.at('gone.txt'))
  rmSync(join(dir, fileOf(attachments.at('gone.txt').hash)))
  await house.stop(device)
  const again = await start('Laptop', dir)
  const path = await backUp(again)
  const fresh = await start('New')
  const leftOut = async (on, chosen) => value(await on.backup.restore(path, chosen)).leftOut
  const absent = { reason: 'not-backed-up', name: 'gone.txt' }
  expect(await leftOut(fresh, [ids[0]])).toEqual([absent])
  expect(await leftOut(fresh, ids)).toEqual([absent, { reason: 'not-linked', name: 'lease.txt' }])
  expect(await leftOut(again, ids)).toEqual([])
})
