/** The simulated phones fetch 64 bytes of pictures unasked, and keep 32 bytes of what was opened. */

import { expect, test } from 'vitest'
import { prefetchedFiles } from '../../../src-main/features/guests/file-budget.ts'
import { Home } from './home.ts'
import type { Member } from './writing.ts'

async function add(home: Home, { attachments }: Member, path: string, size: number) {
  const text = `${path.endsWith('.gif') ? 'GIF89a' : ''}${path}`.padEnd(size)
  const put = await home.done(
    attachments.put({ source: '', path }, [new TextEncoder().encode(text)]),
  )
  return put.value
}

function heldBy({ attachments }: Member): string[] {
  const held = [...attachments.records()].filter((record) => attachments.info(record).isHere)
  return held.map(({ path }) => path.replace(/-\w+\./, '.')).sort()
}

test('a guest fetches views and the newest pictures that fit its budget, and other files when they are asked for', async () => {
  const home = await Home.withNote('- tea\n')
  await home.leave()
  const computer = await home.computer()
  await add(home, computer, 'books.base', 16)
  const old = await add(home, computer, 'old.gif', 24)
  await add(home, computer, 'new.gif', 24)
  await add(home, computer, 'newest.gif', 24)
  await add(home, computer, 'large.gif', 49)
  const lease = await add(home, computer, 'lease.txt', 20)
  await home.sync()
  await home.run(20_000)
  const { current } = home.guest
  expect(heldBy(current)).toEqual(['books.base', 'new.gif', 'newest.gif'])

  await home.done(current.attachments.fetchNow(lease.hash))
  expect(heldBy(current)).toContain('lease.txt')
  await home.leave()
  await home.done(current.attachments.fetchNow(old.hash))
  expect(heldBy(current)).not.toContain('old.gif')
  await home.sync()
  await home.waitFor(() => heldBy(current).includes('old.gif'))
})

test('a start drops opened files beyond the budget, but none that was added on the guest [V13]', async () => {
  const home = await Home.withNote('- tea\n')
  await add(home, home.guest.current, 'sent.txt', 100)
  await home.sync()
  const computer = await home.computer()
  const opened = [
    await add(home, computer, 'a.txt', 16),
    await add(home, computer, 'b.txt', 16),
    await add(home, computer, 'c.txt', 16),
  ]
  await home.sync()
  for (const { hash } of opened) await home.done(home.guest.current.attachments.fetchNow(hash))
  await home.run(10_000)
  await home.leave()
  await add(home, home.guest.current, 'unsent.txt', 100)
  await home.run(5_000)
  expect(heldBy(home.guest.current)).toHaveLength(5)

  await home.restartPhone({ isPowerCut: false })
  expect(heldBy(home.guest.current)).toEqual(['b.txt', 'c.txt', 'sent.txt', 'unsent.txt'])
})

test('data notes take none of a guest’s budget for files', () => {
  const picture = { path: 'map.png', type: 'image/png', hash: 'a', size: 10, state: 'active' }
  const canvas = { ...picture, path: 'Plan.canvas', type: 'text/plain', hash: 'b', note: 'id' }
  const budget = { prefetchedBytesMax: 10, openedBytesMax: 0 }
  expect(prefetchedFiles([canvas, picture], budget)).toEqual([picture])
})

test('[P19] a guest keeps a file that its host has no room for, and the host takes it when it has', async () => {
  const home = await Home.withNote('- tea\n')
  const space = { free: 1_000, total: 1e12 }
  const options = home.optionsOf(home.host)
  home.optionsOf = () => ({ ...options, measureSpace: async () => space })
  home.end(home.host, false)
  home.start(home.host)
  await home.waitFor(() => home.mayPropose())
  home.phone.connect()
  await add(home, home.guest.current, 'scan.txt', 100)
  await home.waitFor(async () =>
    (await home.done(home.host.device.status())).sentence.includes('has no room for 1 attachment'),
  )
  await home.restartPhone({ isPowerCut: false })
  const computer = await home.computer()
  expect([heldBy(home.guest.current), heldBy(computer)]).toEqual([['scan.txt'], []])
  home.phone.connect()
  space.free = space.total
  await home.waitFor(() => heldBy(computer).includes('scan.txt'))
})

test('a host that skips a file fetches it for its guest, which then counts it as a holder', async () => {
  const home = await Home.withNote('- tea\n')
  await home.done(home.host.device.limitAttachments(10))
  const other = await home.addComputer()
  await home.join(home.host, other)
  const { hash } = await add(home, await home.memberOf(other), 'lease.txt', 20)
  await home.run(20_000)
  const host = await home.computer()
  expect([...host.attachments.skipping.skipped]).toEqual([hash])
  const { current } = home.guest
  await home.done(current.attachments.fetchNow(hash))
  expect(heldBy(current)).toEqual(['lease.txt'])
  const record = current.attachments.at('lease.txt')
  await home.waitFor(() => !current.attachments.whereabouts.isUnconfirmedBy(host.selfId, record))
})
