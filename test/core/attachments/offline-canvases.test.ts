import { mkdir, readdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { addText, readText, replaceText } from '../../../src-main/core/attachments/text-files.ts'
import { Household, until, value, wait } from '../../app/support/devices.ts'
import { membersOn } from '../../app/support/operations.ts'
import { canvasText, card, nodeValues } from '../../support/canvases.ts'
import { holdConversion, releaseConversion } from '../../support/held-conversion.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'

const household = new Household()
afterEach(() => household.close())

const path = 'Board.canvas'
const board = (ids: string) => canvasText([...ids].map((id) => card(id)))
const listed = (device: Device) => device.files.list({ note: null, unused: null })

async function starterOf(name: string): Promise<() => Promise<Device>> {
  const folder = await household.newDir()
  const listen = { host: '127.0.0.1', port: await unassignedPort() }
  return () => household.start(name, folder, { listen })
}

async function groupWithBoard() {
  const [startDesktop, startThinkPad, startLaptop] = await Promise.all(
    ['Desktop', 'ThinkPad', 'Laptop'].map(starterOf),
  )
  const group = [await startDesktop(), await startThinkPad(), await startLaptop()]
  for (const other of group.slice(1)) await household.pair(group[0], other)
  await household.settled(group)
  holdConversion()
  value(await group[0].files.put(path, [Buffer.from(board('a'))], wait))
  return { group, startDesktop, startThinkPad, startLaptop }
}

/** Waits until the device shows these cards, and returns the hash. */
function shown(device: Device, ids: string): Promise<string> {
  return until(`${path} has ${ids}`, async () => {
    const file = await readText(await device.member(), path)
    return file.kind === 'text' && nodeValues(file.text)?.toSorted().join('') === ids && file.hash
  })
}

async function save(device: Device, before: string, after: string): Promise<void> {
  const baseHash = await shown(device, before)
  value(await replaceText(await device.member(), { path, text: board(after), baseHash }))
}

test('[P5] saves of a device that was away merge with the group’s, although their base was deleted', async () => {
  const { group, startDesktop, startThinkPad, startLaptop } = await groupWithBoard()
  for (const device of group) await shown(device, 'a')
  for (const device of group.slice(0, 2)) await household.stop(device)

  const laptop = group[2]
  await until('nobody leads', async () => (await laptop.status()).cluster.leaderId === null)
  await save(laptop, 'a', 'ab')
  await save(laptop, 'ab', 'abc')
  expect(await laptop.status()).toMatchObject({
    outbox: { pending: 0, files: 1 },
    sentence: expect.stringContaining('1 edit is saved here.'),
    steady: { isWaiting: true },
  })
  value(await laptop.mirror.choose(await household.newDir()))
  await until('the mirror has skipped nothing', () => laptop.mirror.status.isUpToDate)
  value(await laptop.mirror.choose(null))
  await household.stop(laptop)

  const desktop = await startDesktop()
  const thinkPad = await startThinkPad()
  await save(desktop, 'a', 'ad')
  const former = await until('it is replaced', async () =>
    (await listed(desktop)).find((file) => file.isTrashed),
  )
  value(await desktop.files.mark(former.path, 'purged'))

  for (const device of [await startLaptop(), desktop, thinkPad]) {
    await shown(device, 'abcd')
    expect((await listed(device)).filter(({ isTrashed }) => !isTrashed)).toMatchObject([{ path }])
    await until('nothing waits', async () => (await device.status()).outbox.files === undefined)
  }
})

test('a removed device warns of its changed and new canvases, and brings them into another group', async () => {
  const { group, startDesktop, startThinkPad, startLaptop } = await groupWithBoard()
  const laptop = group[2]
  for (const device of group) await shown(device, 'a')
  for (const device of group.slice(0, 2)) await household.stop(device)
  await until('nobody leads', async () => (await laptop.status()).cluster.leaderId === null)
  await save(laptop, 'a', 'ab')
  value(await addText(await laptop.member(), { kind: 'canvas', name: 'New', text: board('') }))
  const { device } = await laptop.status()
  await household.stop(laptop)

  const desktop = await startDesktop()
  await startThinkPad()
  await until('the removal', async () => (await membersOn(desktop).remove(device.id)).ok)
  const removed = await startLaptop()
  await until('it knows', async () => (await removed.group.erasing()).allowed)
  expect((await removed.group.erasing()).lines).toContain('2 unsynced edits will be lost.')
  expect((await removed.status()).steady.sentence).toContain('2 edits were never synced')

  releaseConversion()
  const other = await household.start('Other')
  await household.pair(other, removed)
  await shown(other, 'ab')
  expect((await listed(other)).filter((file) => file.path === 'New.canvas')).toHaveLength(1)
})

/** Erases, and returns the hashes of the contents that are left. */
async function erase(device: Device, folder: string): Promise<readonly string[]> {
  await until('it is erased', async () => (await (await device.member()).eraser.eraseNow()).ok)
  return (await readdir(join(folder, 'files'))).filter((name) => name.length === 64)
}

/** Stores a content without a name, and returns its hash. */
async function store(device: Device, bytes: Uint8Array, isPinned = false): Promise<string> {
  const { attachments } = await device.member()
  const { hash } = value(await attachments.store(path, [bytes]))
  if (!isPinned) attachments.unpin(hash)
  return hash
}

test('[ER1] a merged save stays as its writer’s base, and is erased with its canvas', async () => {
  holdConversion()
  const folder = await household.newDir()
  const device = await household.start('Laptop', folder)
  const member = await device.member()
  value(await device.files.put(path, [Buffer.from(board('a'))], wait))
  const baseHash = await shown(device, 'a')
  await save(device, 'a', 'ab')
  const { hash } = value(await replaceText(member, { path, text: board('ac'), baseHash }))
  await shown(device, 'abc')
  await until('all is committed', () => !member.attachments.pending.hasAny)
  expect(await erase(device, folder)).toContain(hash)

  for (const file of await listed(device)) value(await device.files.mark(file.path, 'purged'))
  expect(await erase(device, folder)).toEqual([])
})

test('[ER1] erasing leaves a named text, one that is about to be named, and any picture', async () => {
  const folder = await household.newDir()
  const device = await household.start('Laptop', folder)
  const named = value(await device.files.put('list.txt', [Buffer.from('Milk')], wait)).info.hash
  const pinned = await store(device, Buffer.from(board('a')), true)
  const picture = await store(device, Buffer.from('\x89PNG', 'latin1'))
  await store(device, Buffer.from(board('b')))
  expect((await erase(device, folder)).toSorted()).toEqual([named, pinned, picture].toSorted())
})

test.each([
  ['a former group', 'old/before-recovery-1/wal/1-1', false],
  ['a join', 'joining/invitation.json', false],
  ['an unreadable pending replacement', 'names/replace-7', true],
])('erasing leaves a text without a name while %s may have one', async (_, file, isReadAtStart) => {
  const folder = await household.newDir()
  let device = await household.start('Laptop', folder)
  const hash = await store(device, Buffer.from(board('a')))
  await mkdir(dirname(join(folder, file)), { recursive: true })
  await writeFile(join(folder, file), 'unreadable')
  if (isReadAtStart) {
    await household.stop(device)
    device = await household.start('Laptop', folder)
  }
  expect(await erase(device, folder)).toEqual([hash])
})
