/** Storage bugs that were reported in other notes apps: lost stores, duplicate notes, and old data that comes back. */
import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { openDevice } from '../../src-main/app/device/open-device.ts'
import { applied, errorOf, Household, textOf, until, value, wait } from './support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function two() {
  const hereDir = await house.newDir()
  const thereDir = await house.newDir()
  const here = await house.start('Here', hereDir)
  const there = await house.start('There', thereDir)
  await house.pair(here, there)
  await house.settled([here, there])
  return { here, there, hereDir, thereDir }
}

test('a device whose storage vanished stops with an error, and the others keep all notes (joplin#4223, joplin#883)', async () => {
  const { here, there, thereDir } = await two()
  const { id } = applied(await here.notes.create({ body: 'all there is' }, wait))
  await until('both have it', async () => (await textOf(there, id)) === 'all there is')
  await house.stop(there)
  await rm(join(thereDir, 'wal'), { recursive: true })
  const opened = await openDevice({
    dataDir: thereDir,
    listen: { host: '127.0.0.1', port: 0 },
    discovery: false,
  })
  if (opened.ok) await opened.value.close()
  expect(opened).toMatchObject({ ok: false, error: { kind: 'damaged' } })
  expect((await here.notes.all()).map((note) => note.id)).toEqual([id])
})

test('restoring an old database neither revives old data nor removes new data (Trilium#8639)', async () => {
  const { here, there, thereDir } = await two()
  const { id } = applied(await here.notes.create({ body: 'last week' }, wait))
  await until('both have it', async () => (await textOf(there, id)) === 'last week')
  await house.stop(there)
  const backup = await house.newDir()
  await cp(thereDir, backup, { recursive: true })
  const again = await house.start('There', thereDir)
  await house.settled([here, again])
  applied(await here.notes.putText(id, { body: 'this week', baseRev: null }, wait))
  const { id: fresh } = applied(await here.notes.create({ body: 'new' }, wait))
  await until('both have the new', async () => (await textOf(again, fresh)) === 'new')
  await house.stop(again)
  await rm(thereDir, { recursive: true })
  await cp(backup, thereDir, { recursive: true })
  const old = await house.start('There', thereDir)
  // An older copy of itself is found out by its start counter, or catches up; either way nothing of it overwrites anything.
  await until('it is told, or has caught up', async () => {
    return (await old.status()).trouble !== null || (await textOf(old, fresh)) === 'new'
  })
  expect(await textOf(here, id)).toBe('this week')
  expect((await here.notes.all()).map((note) => note.id).sort()).toEqual([fresh, id].sort())
})

test('of two edits neither the longer nor the later one wins: both are applied (remotely-save#1049, remotely-save#697)', async () => {
  const { here, there } = await two()
  const body = `keep\n${'long and dull\n'.repeat(200)}end\n`
  const { id } = applied(await here.notes.create({ body }, wait))
  await until('both have it', async () => (await textOf(there, id)) === body)
  await Promise.all([
    here.notes.putText(id, { body: 'keep\nend\n', baseRev: 1 }, wait),
    there.notes.putText(id, { body: `${body}one more line\n`, baseRev: 1 }, wait),
  ])
  await until('both are applied', async () => {
    const one = await textOf(here, id)
    const other = await textOf(there, id)
    return one === 'keep\nend\none more line\n' && other === one
  })
})

test('whatever two devices do to one note at once, there is one note and one of each tag (standardnotes/forum#1521, standardnotes/forum#3307)', async () => {
  const { here, there } = await two()
  const { id } = applied(await here.notes.create({ body: 'x', tags: ['shared'] }, wait))
  await until('both have it', async () => (await textOf(there, id)) === 'x')
  await Promise.all(
    Array.from({ length: 15 }, (_, n) => [
      here.notes.putText(id, { body: `x here ${n}`, baseRev: 1 }, wait),
      there.notes.putText(id, { body: `x there ${n}`, baseRev: 1 }, wait),
      here.notes.edit(id, { tags: ['shared', 'work', `h${n % 3}`] }, wait),
      there.notes.edit(id, { tags: ['shared', 'work', `t${n % 3}`] }, wait),
    ]).flat(),
  )
  await until('both are equal', async () => {
    const [one, ...more] = await here.notes.all()
    const [other] = await there.notes.all()
    return more.length === 0 && JSON.stringify(one?.tags) === JSON.stringify(other?.tags)
  })
  const [note] = await here.notes.all()
  expect(note?.tags.filter((tag) => tag === 'shared' || tag === 'work')).toEqual(['shared', 'work'])
})

test('a device merges to the same result after its cached note files are deleted (siyuan#18836, lowdb#549)', async () => {
  const { here, there, hereDir, thereDir } = await two()
  const { id } = applied(await here.notes.create({ body: 'one\ntwo\n' }, wait))
  await until('both have it', async () => (await textOf(there, id)) === 'one\ntwo\n')
  await house.stop(there)
  value(await here.notes.putText(id, { body: 'one, here\ntwo\n', baseRev: null }, { ms: 0 }))
  await house.stop(here)
  await rm(join(hereDir, 'notes'), { recursive: true })
  const thereAgain = await house.start('There', thereDir)
  value(await thereAgain.notes.putText(id, { body: 'one\ntwo, there\n', baseRev: null }, { ms: 0 }))
  const hereAgain = await house.start('Here', hereDir)
  await until('both have both', async () => {
    const one = await textOf(hereAgain, id)
    const other = await textOf(thereAgain, id)
    return one === 'one, here\ntwo, there\n' && other === one
  })
})

test('joining with existing notes needs a decision about them, and neither side loses any (joplin#1358)', async () => {
  const member = await house.start('Member')
  const joiner = await house.start('Newcomer')
  const { id: mine } = applied(await member.notes.create({ body: 'mine' }, wait))
  const { id: theirs } = applied(await joiner.notes.create({ body: 'theirs' }, wait))
  const { code, address } = value(await joiner.pairing.open())
  const request = { ref: null, address, code: code ?? '', bring: false }
  expect(errorOf(await member.pairing.add(request)).kind).toBe('newcomer-has-notes')
  expect((await joiner.notes.all()).map((note) => note.id)).toEqual([theirs])
  value(await member.pairing.add({ ...request, bring: true }))
  await until('both have both', async () => {
    const one = await member.notes.all()
    const other = await joiner.notes.all()
    const all = [mine, theirs].sort().join()
    return [one, other].every(
      (notes) =>
        notes
          .map((note) => note.id)
          .sort()
          .join() === all,
    )
  })
})
