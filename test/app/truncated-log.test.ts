import { copyFile, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { openDevice } from '../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from './support/devices.ts'
import { membersOn } from './support/operations.ts'

let household = new Household()

afterEach(async () => {
  await household.close()
  household = new Household()
})

/** The last file of the log. */
async function lastSegment(dir: string): Promise<string> {
  const names = (await readdir(join(dir, 'wal'))).filter((name) => name.includes('-')).sort()
  return join(dir, 'wal', names.at(-1) ?? '')
}

/** The log loses what `write` made of it, in good order; its mark does not. */
async function losing(dir: string, write: () => Promise<void>): Promise<void> {
  const segment = await lastSegment(dir)
  const backupPath = join(await household.newDir(), 'segment')
  await copyFile(segment, backupPath)
  await write()
  await copyFile(backupPath, segment)
}

test('[22] a member with a truncated log halts, stays readable, and rejoins under a new id', async () => {
  const dirs = [await household.newDir(), await household.newDir()]
  const a = await household.start('A', dirs[0])
  const c = await household.start('C')
  let b = await household.start('B', dirs[1])
  await household.pair(a, c)
  await household.settled([a, c])
  await household.pair(a, b)
  await household.settled([a, b, c])
  const { id } = applied(await a.notes.create({ body: 'early' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'early')
  const oldId = b.id
  await household.stop(b)
  await losing(dirs[1] ?? '', async () => {
    b = await household.start('B', dirs[1])
    await household.settled([a, b, c])
    applied(await a.notes.putText(id, { body: 'early and late', baseRev: null }, wait))
    await until('B has it too', async () => (await textOf(b, id)) === 'early and late')
    await household.stop(b)
  })
  b = await household.start('B', dirs[1])
  const { trouble, cluster, details } = await b.status()
  expect(trouble).toContain('sync data is missing')
  expect(cluster.leaderId).toBe(null)
  expect(details.find(({ label }) => label === 'Notices')?.value).toContain('ends in good order')
  expect(await textOf(b, id)).toBe('early')
  expect(await b.notes.create({ body: 'x' }, wait)).toMatchObject({ error: { kind: 'stopped' } })
  let bytes = 0
  for await (const chunk of b.transfer.exportZip()) bytes += chunk.length
  expect(bytes).toBeGreaterThan(100)

  const newId = await household.pair(a, b, true)
  expect(newId).not.toBe(oldId)
  await until('B has all of it', async () => (await textOf(b, id)) === 'early and late')
  expect((await b.status()).trouble).toBe(null)
  value(await membersOn(a).remove(oldId))
})

test('a member with a truncated log can recover alone when the others are lost', async () => {
  const dir = await household.newDir()
  const a = await household.start('A')
  let b = await household.start('B', dir)
  await household.pair(a, b)
  await household.settled([a, b])
  const { id } = applied(await a.notes.create({ body: 'early' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'early')
  await household.stop(b)
  await losing(dir, async () => {
    b = await household.start('B', dir)
    await household.settled([a, b])
    applied(await a.notes.putText(id, { body: 'early and late', baseRev: null }, wait))
    await until('B has it too', async () => (await textOf(b, id)) === 'early and late')
    await household.stop(b)
  })
  await household.stop(a)
  b = await household.start('B', dir)
  expect((await b.group.recovering()).allowed).toBe(true)
  value(await b.group.recover('B'))
  expect(await textOf(b, id)).toBe('early')
  applied(await b.notes.putText(id, { body: 'early, and on', baseRev: null }, wait))
  expect((await b.status()).trouble).toBe(null)
})

test('a recovery from a truncated log takes along an unsent rename and the notice of kept notes', async () => {
  const dir = await household.newDir()
  const a = await household.start('A')
  let b = await household.start('B', dir)
  await household.pair(a, b)
  const { id } = applied(await a.notes.create({ body: 'Ferry', notebook: 'Trips' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'Ferry')
  await household.stop(b)
  await losing(dir, async () => {
    b = await household.start('B', dir)
    applied(await a.notes.putText(id, { body: 'Ferry at six', baseRev: null }, wait))
    await until('B has it too', async () => (await textOf(b, id)) === 'Ferry at six')
    await household.stop(a)
    const { links, keptNotes, texts } = await b.member()
    value(
      await links.allRenames.rename({ what: 'notebook', from: 'Trips', to: 'Travel' }, { ms: 0 }),
    )
    keptNotes.add(await texts.note(id))
    await keptNotes.settled()
    await household.stop(b)
  })
  b = await household.start('B', dir)
  expect((await b.status()).trouble).toContain('sync data is missing')
  value(await b.group.recover('B'))
  expect.soft((await b.status()).keptNotes).toMatchObject([{ id }])
  const { renames } = await b.member()
  expect([...renames.recent, ...renames.unsent][0]).toMatchObject({ from: 'Trips', to: 'Travel' })
})

test('a group of one with a truncated log refuses to start and points to doctor', async () => {
  const dir = await household.newDir()
  const device = await household.start('A', dir)
  applied(await device.notes.create({ body: 'early' }, wait))
  await household.stop(device)
  await losing(dir, async () => {
    const again = await household.start('A', dir)
    applied(await again.notes.create({ body: 'late' }, wait))
    await household.stop(again)
  })
  const opened = await openDevice({
    dataDir: dir,
    defaultName: 'A',
    listen: { host: '127.0.0.1', port: 0 },
    discovery: false,
  })
  expect(opened).toMatchObject({ ok: false, error: { kind: 'damaged' } })
  if (!opened.ok) expect(opened.error.message).toContain('doctor')
})
