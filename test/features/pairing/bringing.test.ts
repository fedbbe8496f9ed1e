/** A device that joins another group brings all its current data, and nothing else. */

import { cp, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { saveInvitation } from '../../../src-main/features/pairing/invitation-file.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { recentChangesMax, tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { membersOn, notesOn, versionsOf } from '../../app/support/operations.ts'
import { member } from '../../network/transport/examples.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const now = { ms: 0 }

/** A and B in one group, each with its directory. */
async function two() {
  const dirOfA = await house.newDir()
  const dirOfB = await house.newDir()
  const a = await house.start('A', dirOfA)
  const b = await house.start('B', dirOfB)
  await house.pair(a, b)
  await house.settled([a, b])
  return { a, b, dirOfA, dirOfB }
}

async function filesOf(device: Device) {
  const files = await device.files.list({ note: null, unused: null })
  return files.map(({ path, isHere }) => (isHere ? path : `${path} is missing`)).sort()
}

async function alone(device: Device): Promise<void> {
  await until('nobody leads', async () => (await device.status()).cluster.leaderId === null)
}

async function allSent(device: Device): Promise<void> {
  await until('all is sent', async () => (await device.status()).outbox.pending === 0)
}

/** It is full from the moment in which the invitation is written for the `nth` time. */
class FillingDisk extends NodeDisk {
  nth = 0

  override async rename(from: string, to: string): Promise<void> {
    await super.rename(from, to)
    if (to === 'joining/invitation.json') this.nth--
  }

  override async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    if (this.nth <= 0 && name.startsWith('joining/')) throw new DiskFailed('full', name, 'no space')
    return super.write(name, at, bytes)
  }
}

test('a device whose join is revoked while it brings its notes keeps its notes, in whichever group it ends', async () => {
  const [a] = (await house.group('A', 'C')) as [Device]
  const dir = await house.newDir()
  const b = await house.start('B', dir, { disk: Object.assign(new FillingDisk(dir), { nth: 2 }) })
  const { id } = applied(await b.notes.create({ body: 'mine' }, wait))
  const { code, address } = value(await b.pairing.open())
  void a.pairing.add({ ref: null, address, code: code ?? '', bring: true })
  await until('it is taken back', async () =>
    (await a.status()).members.some((each) => each.removed),
  )
  await house.stop(b)
  const again = await house.start('B', dir)
  expect((await again.notes.all()).map((note) => note.id)).toEqual([id])
})

test('a device starts even if a full disk blocks its unfinished join', async () => {
  const dir = await house.newDir()
  await house.stop(await house.start('B', dir))
  await cp(join(dir, 'identity'), join(dir, 'joining/identity'), { recursive: true })
  const disk = new NodeDisk(dir)
  await saveInvitation(disk, { host: 'A', members: [member('1')], isCommitted: false })
  await disk.close()
  const again = await house.start('B', dir, { disk: new FillingDisk(dir) })
  applied(await again.notes.create({ body: 'written meanwhile' }, wait))
  expect(await readdir(join(dir, 'joining'))).toContain('invitation.json')
})

test('a file is kept although the new group once purged the same content', async () => {
  const dir = await house.newDir()
  const a = await house.start('A', dir)
  const b = await house.start('B')
  value(await a.files.put('scan.txt', [toUtf8('the same')], wait))
  value(await a.files.mark('scan.txt', 'trashed'))
  value(await a.files.mark('scan.txt', 'purged'))
  await until('its bytes are gone', async () => (await readdir(join(dir, 'files'))).length < 2)
  value(await b.files.put('contract.txt', [toUtf8('the same')], wait))
  await house.pair(a, b, true)
  await until('A has it', async () => (await filesOf(a)).join() === 'contract.txt')
})

test('a device that lost its key brings back neither an old text nor a deleted note', async () => {
  const { a, b, dirOfB } = await two()
  const { id } = applied(await a.notes.create({ body: 'Monday in Paris\n' }, wait))
  const secret = applied(await a.notes.create({ body: 'secret' }, wait))
  await until('B has both', () => textOf(b, secret.id))
  value(await membersOn(a).remove(b.id))
  await house.stop(b)
  for (let rev = 0; rev <= recentChangesMax; rev++) {
    applied(await a.notes.putText(id, { baseRev: null, body: `Cancelled ${rev}\n` }, wait))
  }
  value(await notesOn(a).trash(secret.id, wait))
  value(await notesOn(a).purge(secret.id, wait))
  const back = await house.start('B', dirOfB, { isKeyLost: true })
  await house.pair(a, back, true)
  await allSent(back)
  expect(await back.notes.all()).toHaveLength(1)
  expect(await textOf(back, id)).toBe(`Cancelled ${recentChangesMax}\n`)
})

test('a device that lost its key does not bring back a text that the group has forgotten', async () => {
  const { a, b, dirOfB } = await two()
  const { id } = applied(await b.notes.create({ body: 'secret\n' }, wait))
  value(await membersOn(a).remove(b.id))
  await house.stop(b)
  applied(await a.notes.putText(id, { baseRev: null, body: 'public\n' }, wait))
  applied(await versionsOf(a).forget(id, 2, wait))
  const back = await house.start('B', dirOfB, { isKeyLost: true })
  await house.pair(a, back, true)
  await allSent(back)
  expect(await textOf(back, id)).toBe('public\n')
})

/** Stops the device and copies its directory. Returns the function that starts the copy in its place. */
async function backedUp(device: Device, dir: string): Promise<() => Promise<Device>> {
  await house.stop(device)
  const backup = await house.newDir()
  await cp(dir, backup, { recursive: true })
  return () => house.start('B', backup)
}

test.each([1, recentChangesMax + 1])(
  'an edit unsent in a backup, later sent and undone by %i edits, is not applied again',
  async (edits) => {
    let { a, b, dirOfA, dirOfB } = await two()
    const { id } = applied(await b.notes.create({ body: 'list\n' }, wait))
    await house.stop(a)
    await alone(b)
    value(await b.notes.putText(id, { baseRev: null, body: 'list\nmilk\n' }, now))
    value(await notesOn(b).trash(id, now))
    const restore = await backedUp(b, dirOfB)
    a = await house.start('A', dirOfA)
    b = await house.start('B', dirOfB)
    applied(await notesOn(b).restore(id, wait))
    for (let n = 1; n <= edits; n++) {
      applied(await b.notes.putText(id, { baseRev: null, body: `list ${n}\n` }, wait))
    }
    value(await membersOn(a).remove(b.id))
    await house.stop(b)
    b = await restore()
    expect((await b.status()).outbox.pending).toBe(2)
    await until('B stands still', async () => {
      const { trouble, device } = await b.status()
      return trouble !== null || device.role === 'removed'
    })
    await house.pair(a, b, true)
    await allSent(b)
    expect(await textOf(b, id)).toBe(`list ${edits}\n`)
    expect(await b.notes.all()).toMatchObject([{ trashed: false }])
  },
)

test('a backup from before the pairing contributes its new edits and no older text', async () => {
  const a = await house.start('A')
  const dir = await house.newDir()
  let b = await house.start('B', dir)
  const { id } = applied(await b.notes.create({ body: 'draft' }, wait))
  applied(await b.notes.putText(id, { baseRev: null, body: 'Monday\n' }, wait))
  const other = applied(await b.notes.create({ body: 'one\n' }, wait))
  const restore = await backedUp(b, dir)
  b = await house.start('B', dir)
  await house.pair(a, b, true)
  await allSent(b)
  applied(await b.notes.putText(id, { baseRev: null, body: 'Friday\n' }, wait))
  value(await membersOn(a).remove(b.id))
  await house.stop(b)
  b = await restore()
  applied(await b.notes.putText(other.id, { baseRev: null, body: 'one\ntwo\n' }, wait))
  await house.pair(a, b, true)
  await allSent(b)
  expect([await textOf(b, id), await textOf(b, other.id)]).toEqual(['Friday\n', 'one\ntwo\n'])
})

test.each(['goes on', 'is recovered'])(
  'edits made in a backup of a lone device are carried, much later, into a group that %s',
  async (fate) => {
    const dir = await house.newDir()
    let b = await house.start('B', dir)
    const { id } = applied(await b.notes.create({ body: 'list\n' }, wait))
    const idle = applied(await b.notes.create({ body: 'old\n' }, wait))
    const restore = await backedUp(b, dir)
    const a = await house.start('A')
    b = await house.start('B', dir)
    await house.pair(b, a)
    for (let n = 0; n <= recentChangesMax + 1; n++) {
      for (const note of [id, idle.id]) {
        applied(await b.notes.putText(note, { baseRev: null, body: `${n}\n` }, wait))
      }
    }
    await until('A has the history', async () => {
      const pages = [id, idle.id].map((note) =>
        versionsOf(a).list(note, { limit: 1, cursor: null }),
      )
      const isAll = (await Promise.all(pages)).every((page) => value(page).isComplete)
      return isAll && (await textOf(a, idle.id)) === `${recentChangesMax + 1}\n`
    })
    if (fate === 'goes on') value(await membersOn(a).remove(b.id))
    await house.stop(b)
    if (fate === 'is recovered') {
      await until('A may', async () => (await a.group.recovering()).allowed)
      value(await a.group.recover('A'))
    }
    b = await restore()
    applied(await b.notes.putText(id, { baseRev: null, body: 'list\nmilk\n' }, wait))
    const fresh = applied(await b.notes.create({ body: 'new', notebook: 'Work' }, wait))
    await house.pair(a, b, true)
    await allSent(b)
    expect(await textOf(b, id)).toContain('milk')
    expect(await textOf(b, idle.id)).toBe(`${recentChangesMax + 1}\n`)
    expect((await b.notes.all()).find((note) => note.id === fresh.id)?.notebook).toBe('Work')
  },
)

test('a note whose creation was unsent in a backup does not come back to a recovered group', async () => {
  let { a, b, dirOfA, dirOfB } = await two()
  await house.stop(a)
  await alone(b)
  const { id } = value(await b.notes.create({ body: 'call Bob\n' }, now))
  const restore = await backedUp(b, dirOfB)
  a = await house.start('A', dirOfA)
  b = await house.start('B', dirOfB)
  await until('A has it', () => textOf(a, id))
  applied(await a.notes.putText(id, { baseRev: null, body: 'bread\n' }, wait))
  await house.stop(b)
  await until('A may', async () => (await a.group.recovering()).allowed)
  value(await a.group.recover('A'))
  b = await restore()
  await house.pair(a, b, true)
  await allSent(b)
  expect(await textOf(b, id)).toBe('bread\n')
})

test('a device that returns to a recovered group brings its titles and tags, and no file deleted there', async () => {
  const { a, b, dirOfA, dirOfB } = await two()
  for (const name of ['bin.txt', 'gone.txt']) value(await a.files.put(name, [toUtf8(name)], wait))
  value(await a.files.mark('bin.txt', 'trashed'))
  const { id } = applied(await a.notes.create({ body: 'one' }, wait))
  await until('B has it', () => textOf(b, id))
  await house.stop(a)
  await alone(b)
  value(await b.notes.edit(id, { title: 'Mine', tags: ['work'] }, now))
  await house.stop(b)
  const recovered = await house.start('A', dirOfA)
  value(await recovered.group.recover('A'))
  value(await recovered.files.mark('gone.txt', 'trashed'))
  value(await recovered.files.mark('gone.txt', 'purged'))
  const back = await house.start('B', dirOfB)
  await house.pair(recovered, back, true)
  await allSent(back)
  expect(await back.notes.all()).toMatchObject([{ title: 'Mine', tags: ['work'] }])
  await until('only that of the trash', async () => (await filesOf(back)).join() === 'bin.txt')
})

test('a restored backup can be used for a second recovery', async () => {
  const { a, b, dirOfA } = await two()
  const { id } = applied(await a.notes.create({ body: 'one' }, wait))
  await house.stop(b)
  await alone(a)
  const { backup } = value(await a.group.recover('A'))
  await house.stop(a)
  for (const name of await readdir(backup)) {
    await rm(join(dirOfA, name), { recursive: true, force: true })
    await cp(join(backup, name), join(dirOfA, name), { recursive: true })
  }
  const again = await house.start('A', dirOfA)
  expect(value(await again.group.recover('A')).backup).toBe(`${backup}-2`)
  expect(await textOf(again, id)).toBe('one')
})

test('a device whose log lost its end keeps the name of a file that it had not sent', async () => {
  const { a, b, dirOfB } = await two()
  await house.stop(b)
  const early = await house.newDir()
  await cp(join(dirOfB, 'wal'), early, {
    recursive: true,
    filter: (path) => !path.endsWith('mark'),
  })
  const later = await house.start('B', dirOfB)
  await house.settled([a, later])
  const { id } = applied(await a.notes.create({ body: 'one' }, wait))
  await until('B has it', () => textOf(later, id))
  await house.stop(a)
  await alone(later)
  const { info } = value(await later.files.put('picture.txt', [toUtf8('p')], now))
  await house.stop(later)
  await cp(early, join(dirOfB, 'wal'), { recursive: true })
  const truncated = await house.start('B', dirOfB)
  value(await truncated.group.recover('B'))
  expect(await filesOf(truncated)).toEqual([info.path])
})

test('a file whose last bytes arrive after the move is rejected, not reported as saved', async () => {
  const a = await house.start('A')
  const b = await house.start('B')
  async function* slowly() {
    yield toUtf8('before')
    await house.pair(a, b, true)
    yield toUtf8('after')
  }
  expect(errorOf(await b.files.put('large.txt', slowly(), now)).kind).toBe('not-now')
})

test('a note with more than `tagsMax` merged tags does not prevent joining', async () => {
  const { a, b } = await two()
  const { id } = applied(await a.notes.create({ body: 'one' }, wait))
  await until('B has it', () => textOf(b, id))
  const tag = (device: Device) => {
    const tags = Array.from({ length: tagsMax }, (_, at) => `${device.id} ${at}`)
    return device.notes.edit(id, { tags }, wait)
  }
  await Promise.all([tag(a), tag(b)])
  value(await membersOn(a).remove(b.id))
  expect((await a.notes.all())[0]?.tags).toHaveLength(2 * tagsMax)
  const host = await house.start('Z')
  await house.pair(host, a, true)
  await until('Z has it', async () => (await textOf(host, id)) === 'one')
})

test('a title and a file added offline are carried over, though the group deleted that file meanwhile', async () => {
  const { a, b, dirOfB } = await two()
  value(await a.files.put('scan.txt', [toUtf8('scan')], wait))
  const { id } = applied(await a.notes.create({ body: 'one' }, wait))
  await until(
    'B has both',
    async () => (await textOf(b, id)) !== null && (await filesOf(b)).join() === 'scan.txt',
  )
  value(await membersOn(a).remove(b.id))
  await house.stop(b)
  value(await a.files.mark('scan.txt', 'trashed'))
  value(await a.files.mark('scan.txt', 'purged'))
  const back = await house.start('B', dirOfB, { isKeyLost: true })
  applied(await back.notes.edit(id, { title: 'Mine', tags: ['work'] }, wait))
  applied(await back.notes.create({ body: '[scan](scan.txt)' }, wait))
  await house.pair(a, back, true)
  await allSent(back)
  expect((await back.notes.all()).find((note) => note.id === id)).toMatchObject({
    title: 'Mine',
    tags: ['work'],
  })
  await until('A has the file again', async () => (await filesOf(a)).join() === 'scan.txt')
})

test('a device that types the code of a member while it adds another completes only one of the two operations', async () => {
  const [host] = (await house.group('H', 'G')) as [Device]
  const a = await house.start('A')
  const b = await house.start('B')
  const codes = [value(await host.pairing.host()), value(await b.pairing.open())]
  const [joined, added] = codes.map(({ code, address }) =>
    a.pairing.add({ ref: null, address, code: code ?? '', bring: true }),
  )
  expect(await joined).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  expect((await added)?.ok).toBe(true)
})
