/** A picture is attached without a majority, so its name is in no log, and the phone has its bytes. */

import { expect, test } from 'vitest'
import { scaled, scaledList, stride } from '../../support/volume.ts'
import { Home, id } from './home.ts'
import { backUp, putBack, restore } from './lost-host.ts'
import type { Member } from './writing.ts'

const plan = '- tea\n- tea\n\nCall Ann\n'
const lake = 'GIF89a lake'

/** A group of two, whose other computer is out of reach. */
async function withoutMajority() {
  const home = await Home.withNote(plan)
  await home.join(home.host, await home.addComputer())
  await home.run(5_000)
  await home.sync()
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  return home
}

function has({ attachments }: Member, path: string): boolean {
  const record = attachments.at(path)
  return record !== null && attachments.info(record).isHere
}

/** Resolves to the picture's name when the host and the phone have its bytes. */
async function attach(home: Home, member: Member): Promise<string> {
  const put = member.attachments.put({ source: '', path: 'lake.gif' }, [Buffer.from(lake)])
  const { path } = (await home.done(put)).value
  const computer = await home.computer()
  await home.waitFor(() => has(computer, path) && has(home.guest.current, path))
  return path
}

async function link(home: Home, member: Member, path: string) {
  await home.replace(member, 'Ann', `Ann ![](${path})`)
  await home.waitFor(async () => (await home.textOn(home.guest.current)).includes(path))
  await home.waitFor(() => home.phone.badge(id) === 'on-host')
}

async function purge(home: Home, path: string) {
  await home.waitFor(
    async () => (await home.computer()).attachments.unchanged.committedAt(path) !== null,
  )
  const { attachments } = await home.computer()
  const file = attachments.unchanged.committedAt(path)
  for (const as of ['trashed', 'purged'] as const)
    expect(await home.done(attachments.naming.mark(file, as))).toBe(true)
}

/** A host closes the connection of a phone that must move. */
async function stayInContact(home: Home, ms = 30_000) {
  for (let passed = 0; passed < ms; passed += 1_000) {
    home.phone.connect()
    await home.run(1_000)
  }
}

/** The contents of all files, which must be the same on the host and the phone. */
async function settledFiles(home: Home): Promise<Record<string, string>> {
  await stayInContact(home)
  await home.sync()
  const { attachments } = await home.computer()
  const files = {}
  for (const { path, hash, size } of attachments.records())
    files[path] = Buffer.from((await home.done(attachments.read(hash, 0, size))) ?? []).toString()
  return files
}

const majorities = {
  'the other computer returns': async (home: Home) => {
    home.wires.heal()
    await home.waitFor(() => home.mayPropose())
  },
  'the host recovers': async (home: Home) => {
    await home.recover()
    home.wires.heal()
  },
}
const ways = Object.keys(majorities)

test.each(
  scaledList(
    ways.flatMap((way) => [
      ['before the picture', way],
      ['between the picture and its link', way],
      ['after the link', way],
    ]),
  ),
)('the host is put back to %s, meets the phone, and %s: both are kept', async (time, way) => {
  const home = await withoutMajority()
  const backups = { 'before the picture': backUp(home) }
  const path = await attach(home, await home.computer())
  backups['between the picture and its link'] = backUp(home)
  await link(home, await home.computer(), path)
  backups['after the link'] = backUp(home)
  await putBack(home, backups[time])
  await stayInContact(home)
  expect(has(home.guest.current, path)).toBe(true)
  expect([has(await home.computer(), path), home.phone.badge(id)]).toEqual([true, 'on-host'])
  await majorities[way](home)
  expect(await settledFiles(home)).toEqual({ [path]: lake })
  expect(await home.textOn(await home.computer())).toBe(plan.replace('Ann', `Ann ![](${path})`))
})

test.each(scaledList(ways))(
  'the host loses a picture that the phone has linked, and %s before they meet: it returns',
  async (way) => {
    const home = await withoutMajority()
    const backup = backUp(home)
    const path = await attach(home, await home.computer())
    await putBack(home, backup)
    await home.replace(home.guest.current, 'Ann', `Ann ![](${path})`)
    await home.restartPhone()
    await majorities[way](home)
    expect(await settledFiles(home)).toEqual({ [path]: lake })
  },
)

test('a picture returns with its link to a host that has lost entries too, and has joined another group', async () => {
  const home = await withoutMajority()
  const backup = backUp(home)
  await majorities['the other computer returns'](home)
  await home.replace(await home.computer(), '- tea\n', '- jam\n')
  await home.sync()
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  const path = await attach(home, await home.computer())
  await link(home, await home.computer(), path)
  await putBack(home, backup)
  await majorities['the host recovers'](home)
  await home.join(await home.addComputer(), home.host)
  expect(await settledFiles(home)).toEqual({ [path]: lake })
  expect(await home.textOn(await home.computer())).toContain(path)
})

test('a phone returns the picture of another phone, which is gone', async () => {
  const home = await withoutMajority()
  const other = await home.addPhone()
  other.connect()
  await home.waitFor(() => other.guest.current.machine.state.notes.has(id))
  const backup = backUp(home)
  const path = await attach(home, other.guest.current)
  other.crash()
  other.isEvicted = true
  await putBack(home, backup)
  home.wires.heal()
  expect(await settledFiles(home)).toEqual({ [path]: lake })
})

test.each(
  scaledList(
    ways.flatMap((way) => [
      ['host', way],
      ['phone', way],
    ]),
  ),
)('a picture from the %s stays deleted if %s while the phone is away', async (author, way) => {
  const home = await withoutMajority()
  const member = author === 'host' ? await home.computer() : home.guest.current
  const path = await attach(home, member)
  await link(home, member, path)
  await home.leave()
  await majorities[way](home)
  await purge(home, path)
  expect(await settledFiles(home)).toEqual({})
})

test('a picture that the backup has, and the host then deletes, stays deleted when a later edit returns', async () => {
  const home = await withoutMajority()
  const path = await attach(home, await home.computer())
  await link(home, await home.computer(), path)
  const backup = backUp(home)
  await home.replace(await home.computer(), '- tea\n', '- jam\n')
  await home.waitFor(async () => (await home.textOn(home.guest.current)).includes('jam'))
  await putBack(home, backup)
  home.wires.heal()
  await purge(home, path)
  expect(await settledFiles(home)).toEqual({})
  expect(await home.textOn(await home.computer())).toContain('jam')
})

test('the host’s picture stays deleted although a join has left its tombstone behind', async () => {
  const home = await withoutMajority()
  const path = await attach(home, await home.computer())
  await link(home, await home.computer(), path)
  await home.leave()
  await majorities['the host recovers'](home)
  await purge(home, path)
  await home.join(await home.addComputer(), home.host)
  expect(await settledFiles(home)).toEqual({})
})

test('a phone that is cut off at any write while it returns a picture returns it once', async () => {
  const home = await withoutMajority()
  const { phone } = home
  const backup = backUp(home)
  const path = await attach(home, await home.computer())
  await link(home, await home.computer(), path)
  await putBack(home, backup)
  for (let changes = 0; !has(await home.computer(), path); changes += stride) {
    phone.changesLeft = changes
    await home.waitFor(async () => {
      phone.connect()
      return home.guest === null || has(await home.computer(), path)
    })
    await home.restartPhone()
    expect(has(home.guest.current, path)).toBe(true)
  }
  expect(phone.crashes).toBeGreaterThan(scaled(10))
  home.wires.heal()
  expect(await settledFiles(home)).toEqual({ [path]: lake })
})

test('a picture that the phone has returned stays deleted if the host deletes it while the phone is away', async () => {
  const home = await withoutMajority()
  const backup = backUp(home)
  const path = await attach(home, await home.computer())
  await putBack(home, backup)
  await stayInContact(home)
  await home.leave()
  await majorities['the host recovers'](home)
  await purge(home, path)
  expect(await settledFiles(home)).toEqual({})
})

test('a host that is restored into a new group gets nothing, and the phone keeps the picture and its link', async () => {
  const home = await withoutMajority()
  const backup = backUp(home)
  const path = await attach(home, await home.computer())
  await link(home, await home.computer(), path)
  await putBack(home, backup)
  await restore(home)
  await stayInContact(home)
  await home.restartPhone()
  expect([home.guest.standing.problem, home.phone.badge(id)]).toEqual(['replaced', 'only-here'])
  expect(has(home.guest.current, path)).toBe(true)
  expect(await home.textOn(home.guest.current)).toContain(path)
})
