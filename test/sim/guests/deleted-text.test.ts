/** Permanently deleted text, in the bytes that a phone receives and stores. */

import { expect, test, vi } from 'vitest'
import { logScrubEveryMs, logScrubRetryMs } from '../../../src-main/app/guest/guest-eraser.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { scaledList, stride } from '../../support/volume.ts'
import { blank, Home, id, now } from './home.ts'

const secret = 'swordfish'
const secretId = 'b'.repeat(32)
const committed = { ms: 5_000 }
/** Long, so that a later snapshot builds on the one that has it. */
const list = '- tea\n'.repeat(2_000)
/** An app that is open this long has dropped the text. */
const brieflyMs = 3_000

async function edit(home: Home, change: object): Promise<void> {
  const writes = (await home.computer()).writes()
  expect((await home.done(writes.editMetadata(secretId, change, committed))).ok).toBe(true)
}

async function purge(home: Home): Promise<void> {
  await edit(home, { kind: 'trash' })
  await edit(home, { kind: 'purge' })
}

async function forget(home: Home): Promise<void> {
  await home.replace(await home.computer(), secret, 'elsewhere', secretId)
  await home.run(500)
  await edit(home, { kind: 'forget', before: 2, text: sha256Hex('Bank\nelsewhere\n') })
}

async function withSecret(note: object = {}): Promise<Home> {
  const home = await Home.withNote(list)
  const created = { ...blank, body: `Bank\n${secret}\n`, ...note }
  await home.done((await home.computer()).writes().create(created, committed, secretId))
  await home.sync()
  await home.run(12_000)
  expect(filesWithSecret(home)).not.toEqual([])
  return home
}

function filesWithSecret({ phone }: Home): string[] {
  return [...phone.disk.files()].flatMap(([name, bytes]) => (bytes.includes(secret) ? name : []))
}

/** All that the host sends until the phone is in sync. */
async function download(home: Home): Promise<string> {
  const messages: Uint8Array[] = []
  home.phone.connect()
  const { listener } = home.phone.cable.phone
  home.phone.cable.phone.listener = {
    close: () => listener.close(),
    receive: (bytes) => {
      messages.push(bytes)
      listener.receive(bytes)
    },
  }
  await home.sync()
  await home.run(brieflyMs)
  return Buffer.concat(messages).toString()
}

const card = { id: 'a', type: 'text', text: secret, x: 0, y: 0, width: 9, height: 9 }
const canvas = { body: JSON.stringify({ nodes: [card] }), fields: { dataKind: 'canvas' } }
const deletions = [
  { what: 'a note', note: { title: secret, tags: [secret] }, remove: purge },
  { what: 'a canvas', note: canvas, remove: purge },
  { what: 'an older version', note: {}, remove: forget },
].flatMap((each) => ['log', 'snapshot'].map((place) => ({ ...each, place })))

test.each(scaledList(deletions))(
  '$what in the $place leaves a phone, and never reaches a new one [V24] [V25]',
  async ({ note, remove, place }) => {
    const home = await withSecret(note)
    const members = place === 'log' ? [] : [await home.computer(), home.guest.current]
    for (const { replica } of members) await home.done(replica.snapshot())
    await remove(home)
    await home.run(brieflyMs)
    expect(filesWithSecret(home)).toEqual([])
    await home.restartPhone()
    await home.sync()

    home.phone = await home.addPhone()
    const received = await download(home)
    expect([received.includes('- tea'), received.includes(secret)]).toEqual([true, false])
    expect(filesWithSecret(home)).toEqual([])
    expect([...home.host.disk.files().keys()].filter((name) => name.includes('flat'))).toEqual([])
  },
)

test('a phone that returns by snapshot drops a note and its attachment, and downloads neither [V24] [V25]', async () => {
  const home = await withSecret()
  const computer = await home.computer()
  const { attachments } = computer
  await home.done(
    attachments.put({ source: '', path: 'card.gif' }, [Buffer.from(`GIF89a${secret}`)]),
  )
  await home.waitFor(() => filesWithSecret(home).some((name) => name.startsWith('files/')))
  await home.done(computer.replica.snapshot())
  await home.leave()
  await purge(home)
  for (const as of ['trashed', 'purged'])
    await home.done(attachments.mark(attachments.at('card.gif'), as))
  for (let count = 0; count < 30; count++)
    await home.done(computer.writes().create(blank, committed))
  expect((await download(home)).includes(secret)).toBe(false)
  expect(filesWithSecret(home)).toEqual([])
})

test('a phone that is ended at any write of a scrub finishes it offline, and keeps its unsent edits [V25]', async () => {
  const home = await withSecret()
  const { phone } = home
  await home.replace(home.guest.current, 'Bank', 'My bank', secretId)
  await home.sync()
  await purge(home)
  while (!home.guest.current.machine.state.purged.has(secretId)) await home.run(1)
  phone.cable.close()
  const unsent = { body: `- milk\n${list}`, baseRev: null }
  let isSaved = false
  void home.guest.current
    .writes()
    .putText(id, unsent, now)
    .then(({ ok }) => {
      isSaved = ok
    })
  while (!isSaved) await home.run(1)
  phone.crash(false)
  const stored = phone.disk
  expect(filesWithSecret(home).join()).toContain('wal/')
  for (let writes = 0, isCut = true; isCut; writes += stride) {
    phone.crash(false)
    phone.disk = stored.copy()
    phone.changesLeft = writes
    phone.start()
    await home.run(brieflyMs)
    isCut = !phone.incarnation.isAlive
    await home.restartPhone()
    await home.run(brieflyMs)
    expect(filesWithSecret(home), `after ${writes} writes`).toEqual([])
    expect(await home.textOn(home.guest.current)).toBe(unsent.body)
  }
  await home.sync()
  expect(await home.textOn(await home.computer())).toBe(unsent.body)
})

test('deletions in a row share a scrub, and a start repeats none', async () => {
  const home = await withSecret()
  const snapshotIndex = () => home.guest.current.files.storage.snapshotMetadata().index
  await forget(home)
  await home.waitFor(() => snapshotIndex() > 0)
  const first = snapshotIndex()
  await purge(home)
  await home.run(logScrubEveryMs - 2_000)
  expect(snapshotIndex()).toBe(first)
  await home.run(4_000)
  const second = snapshotIndex()
  expect(second).toBeGreaterThan(first)
  await home.replace(await home.computer(), 'tea', 'milk')
  await home.sync()
  await home.restartPhone()
  await home.run(brieflyMs)
  expect(snapshotIndex()).toBe(second)
})

test('a phone that cannot store its link names still erases the log, and the names once it can [V25]', async () => {
  const home = await withSecret()
  const { keeper } = home.guest.current.links
  const eraseNames = vi.spyOn(keeper, 'eraseDeleted').mockResolvedValue(false)
  await purge(home)
  await home.run(brieflyMs)
  expect(filesWithSecret(home)).toEqual([])
  eraseNames.mockReset()
  await home.run(logScrubEveryMs + brieflyMs)
  expect(eraseNames).toHaveResolvedWith(true)
})

test('a scrub without space leaves no half snapshot, and is tried again', async () => {
  const home = await withSecret()
  const { disk } = home.phone
  const { fault } = disk
  disk.fault = async (call) => {
    if (call.verb === 'write') disk.capacity = call.name.includes('snap/') ? 0 : Infinity
    return fault(call)
  }
  await purge(home)
  await home.run(brieflyMs)
  expect([...disk.files().keys()].filter((name) => name.includes('snap/'))).toEqual([])
  Object.assign(disk, { fault, capacity: Infinity })
  await home.run(logScrubRetryMs - 2 * brieflyMs)
  expect(filesWithSecret(home)).not.toEqual([])
  await home.run(2 * brieflyMs)
  expect(filesWithSecret(home)).toEqual([])
})
