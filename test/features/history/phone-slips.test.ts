/** A slip on a phone is taken back there, also if the phone got its notes in a snapshot, which has no history. */
import { expect, test } from 'vitest'
import { recentLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { add, Home, replace } from '../../app/guest/saved/home.ts'
import type { TestPhone } from '../../app/guest/test-phone.ts'
import { until, value, wait } from '../../app/support/devices.ts'
import { notesOn, versionsOf } from '../../app/support/operations.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { shownText } from './alone/pair.ts'

const trip = 'Trip\n\nWe crossed the pass.\n'
const everything = /^[\s\S]*$/

/** After a permanent deletion, a new phone gets a snapshot. */
async function pairBySnapshot(home: Home) {
  const gone = await add(home.host, 'Gone\n')
  value(await notesOn(home.host).trash(gone, wait))
  value(await notesOn(home.host).purge(gone, wait))
  const disk = new LyingDisk()
  let phone = await home.pair(disk)
  const restart = async (isOffline: boolean): Promise<TestPhone> => {
    await phone.engine.close()
    home.isOffline = isOffline
    phone = home.startPhone(disk)
    await phone.shows('the phone has started', () => true)
    if (!isOffline) await until('it follows its host', () => phone.engine.device.guest.isFollowing)
    return phone
  }
  return { phone, restart }
}

/** Newest first, each with its text. */
async function historyOn(phone: TestPhone, id: string) {
  const page = value(await phone.call('notes/history', { id, cursor: null, pending: true }))
  const versions = await Promise.all(
    page.versions.map(async ({ rev }) =>
      value(await phone.call('notes/version', { id, rev, pending: true })),
    ),
  )
  const texts = versions.map(({ text, isUndated }) => (isUndated ? { undated: text } : text))
  return { isComplete: page.isComplete, versions, texts }
}

async function restore(phone: TestPhone, id: string, { rev, hash }): Promise<void> {
  value(await phone.call('notes/restore-version', { id, rev, hash, pending: true }))
}

test('offline, the text of the snapshot is restored, and gets its date once the host is back', async () => {
  const home = await Home.open()
  const id = await add(home.host, trip)
  const { restart } = await pairBySnapshot(home)
  let phone = await restart(true)
  expect((await historyOn(phone, id)).texts).toEqual([{ undated: trip }])
  await replace(phone, id, everything, 'x')
  phone = await restart(true)
  const offline = await historyOn(phone, id)
  expect(offline).toMatchObject({ isComplete: false, texts: ['x', { undated: trip }] })
  await restore(phone, id, offline.versions[1])
  await replace(home.host, id, 'Trip', 'Trip to Skye')

  phone = await restart(false)
  await home.synced(phone)
  expect(await shownText(home.host, id)).toBe('Trip to Skye\n\nWe crossed the pass.\n')
  await home.synced(phone)
  const online = await historyOn(phone, id)
  expect(online.isComplete).toBe(true)
  expect(online.texts.at(-1)).toBe(trip)
  expect((await historyOn(await restart(true), id)).texts).toEqual(online.texts)
})

test.each([
  ['a short note', trip],
  [
    'a note that is too long for the ring of recent changes',
    trip.padEnd(recentLengthMax + 9, 'la '),
  ],
])('a slip that has synced is taken back offline, in %s', async (_, body) => {
  const home = await Home.open()
  const id = await add(home.host, body)
  const { phone: online, restart } = await pairBySnapshot(home)
  await replace(online, id, everything, 'x')
  await home.synced(online)
  const phone = await restart(true)
  const { versions, texts } = await historyOn(phone, id)
  expect(texts).toEqual(['x', { undated: body }])
  await restore(phone, id, versions[1])
  await home.synced(await restart(false))
  expect(await shownText(home.host, id)).toBe(body)
})

test('offline, undoing a slip keeps what was typed after it', async () => {
  const home = await Home.open()
  const id = await add(home.host, trip)
  const phone = await (await pairBySnapshot(home)).restart(true)
  await replace(phone, id, 'crossed the ', '')
  const slip = { id, from: 1, to: 2, pending: true }
  await replace(phone, id, /$/, '\nIt rained.\n')
  const { text, hash } = value(await phone.call('notes/revert-preview', slip))
  expect(text).toBe(`${trip}\nIt rained.\n`)
  value(await phone.call('notes/revert', { ...slip, hash }))
  expect((await historyOn(phone, id)).texts[0]).toBe(text)
})

test('a phone deletes no versions, and shows none that a computer has deleted', async () => {
  const home = await Home.open()
  const id = await add(home.host, `${trip}PIN 4711\n`)
  await replace(home.host, id, 'PIN 4711\n', '')
  const { phone, restart } = await pairBySnapshot(home)
  expect((await historyOn(phone, id)).texts).toEqual([trip, `${trip}PIN 4711\n`])
  await expect(phone.call('notes/forget', { id, before: 2 })).rejects.toThrow(
    'can’t be done on a phone',
  )
  value(await versionsOf(home.host).forget(id, 2, wait))
  await home.synced(phone)
  const offline = await restart(true)
  expect((await historyOn(offline, id)).versions.map(({ text }) => text)).toEqual([trip])
  expect(await offline.call('notes/version', { id, rev: 1, pending: true })).toMatchObject({
    error: { kind: 'not-found' },
  })
})
