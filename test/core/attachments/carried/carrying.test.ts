import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { aliasOf } from '../../../../src-main/logic/edits/parcels/slots.ts'
import { addHashSuffix } from '../../../../src-shared/files/choosing.ts'
import { cases } from '../../../support/volume.ts'
import { fileOf, World } from './world.ts'

const second = (name: string, text: string) => addHashSuffix(name, fileOf(name, text).hash)

/** A has attached a picture, and B has met A. */
async function carried(count = 3) {
  const world = await World.of(count)
  const [a, b, c] = world.devices
  const name = await a.attach('soup.png', 'soup')
  await world.meet([a, b])
  return { world, a, b, c, name }
}

test('a pending file shows on the device that its author meets, and on a third one, also after a power cut', async () => {
  const { world, b, c, name } = await carried()
  await b.restart()
  await world.meet([b, c])
  await c.restart()
  expect([await b.shows(name), await c.shows(name)]).toEqual(['soup', 'soup'])
  await world.reachGroup([c])
  expect(world.added).toMatchObject([{ path: name, client: '1' }])
  expect(c.attachments.pending.hasAny).toBe(false)
  expect(await c.disk.names('names')).toEqual([])
})

test('a holder counts only once it has confirmed the bytes, and never makes a note safe', async () => {
  const world = await World.of(3)
  const [a, b] = world.devices
  const name = await a.attach('soup.png', 'soup'.repeat(1_000))
  const infoOn = (device) => device.attachments.info(device.attachments.at(name))
  const carriers = () =>
    a.attachments.whereabouts.withFilesOf(`![](${name})`, { source: '', folder: '' }, ['2'])
  b.disk.capacity = 1_000
  await world.meet([a, b])
  expect(infoOn(a).on).toEqual(['Device 1'])
  expect([infoOn(b).isHere, carriers()]).toEqual([false, []])
  b.disk.capacity = Number.POSITIVE_INFINITY
  await world.meet([a, b])
  expect(infoOn(a).on).toEqual(['Device 1', 'Device 2'])
  expect(carriers()).toEqual(['2'])
  a.state.notes.set('note', { id: 'note', body: `![](${name})`, origin: null })
  expect(['1', '2'].filter(a.attachments.whereabouts.hasFiles('note'))).toEqual(['1'])
})

test('the carriers of a removed author’s file commit it once', async () => {
  const { world, b, c, name } = await carried()
  await world.meet([b, c])
  world.commit({ removed: '1' })
  await world.reachGroup([b, c])
  expect(world.added).toMatchObject([{ path: name, client: aliasOf('1') }])
  const lacking = { ...c.attachments.at(name), hash: '0'.repeat(64), changedAt: 99 }
  expect(c.attachments.info(lacking).addedOn).toBe('Device 1')
})

test.each([
  ['entries', 'stays'],
  ['snapshot', 'stays'],
  ['entries', 'is removed'],
  ['snapshot', 'is removed'],
] as const)(
  'a late holder that catches up by %s brings back no deleted file whose author %s',
  async (by, fate) => {
    const { world, a, b, name } = await carried()
    await world.reachGroup([a])
    world.purge(name)
    if (fate === 'is removed') world.commit({ removed: '1' })
    await world.reachGroup([b], by)
    expect([world.paths, b.paths]).toEqual([[], []])
    expect(await b.disk.names('files')).toEqual(['new/'])
  },
)

test.each(['entries', 'snapshot'] as const)(
  'an author that catches up by %s brings back no file that was replaced, or attached and deleted again',
  async (by) => {
    const { world, a, b, name } = await carried()
    const other = await a.attach('door.png', 'door')
    await world.meet([a, b])
    await world.reachGroup([b])
    world.replace(fileOf(name, 'stew'))
    world.purge(world.paths.find((path) => path.includes('replaced')).toLowerCase())
    world.purge(other)
    world.add(fileOf(other, 'door'))
    world.purge(other)
    await world.reachGroup([a], by)
    expect([world.paths, a.paths]).toEqual([[name], [name]])
    expect(a.attachments.at(name).hash).toBe(fileOf(name, 'stew').hash)
  },
)

test.each([
  ['has reached the group, rescues nothing', 1, false],
  ['is still pending, rescues the deleted file', 0, true],
])('after a snapshot, a carried link that %s', async (_, lastSeq, isRescued) => {
  const { world, a, b, name } = await carried()
  const text = `![](${name})`
  const at = world.clock.wall()
  const header = { noteId: 'note', client: '1', seq: 1, at }
  const command = { kind: 'note.change', ...header, changes: [[0, text]] }
  const seqs = { 1: { seq: lastSeq, at } }
  const note = { id: 'note', body: '', origin: null, tags: [], fields: {}, recent: [], seqs }
  const parcels = { start: '', parcels: [{ command, clock: 1 }], shownCount: 1, holders: [] }
  const pending = { noteId: 'note', baseText: '', commands: [command], carried: parcels }
  b.state.notes.set('note', note)
  b.documents = [{ noteId: 'note', note, text, pending }]
  await world.reachGroup([a])
  world.purge(name)
  b.catchUpBy = 'snapshot'
  b.catchUp()
  await world.run([b], 1)
  expect(b.paths).toEqual(isRescued ? [name] : [])
})

test('a device that is ahead does not accept a carried file whose name was deleted and reused', async () => {
  const world = await World.of(3)
  const [a, b, c] = world.devices
  await a.import('plan.png', 'first')
  await world.meet([a, b])
  await world.reachGroup([a])
  world.purge('plan.png')
  world.add(fileOf('plan.png', 'later'))
  c.catchUp()
  await world.meet([b, c])
  await world.reachGroup([c, b])
  expect(world.paths).toEqual(['plan.png'])
})

test('a device that is behind keeps a carried file whose name still looks taken to it', async () => {
  const world = await World.of(2)
  const [a, b] = world.devices
  world.add(fileOf('plan.png', 'old'))
  b.catchUp()
  world.purge('plan.png')
  a.catchUp()
  await a.import('plan.png', 'new')
  await world.meet([a, b])
  await world.reachGroup([b])
  expect([world.paths, await b.shows('plan.png')]).toEqual([['plan.png'], 'new'])
})

test('two pictures that were attached under one name each show as themselves', async () => {
  const { world, a, b, name } = await carried()
  const other = await b.attach('soup.png', 'another soup')
  await world.meet([a, b])
  for (const device of [a, b])
    expect([await device.shows(name), await device.shows(other)]).toEqual(['soup', 'another soup'])
})

test('of two imported files with one name each author sees its own, a third device neither, and both are kept', async () => {
  const world = await World.of(3)
  const [a, b, c] = world.devices
  await a.import('plan.png', 'of A')
  await b.import('plan.png', 'of B')
  await world.meet([a, b, c])
  const shown = await Promise.all([a, b, c].map((device) => device.shows('plan.png')))
  expect(shown).toEqual(['of A', 'of B', null])
  const both = [second('plan.png', 'of B'), 'plan.png']
  expect(c.attachments.naming.pending.map(({ path }) => path).sort()).toEqual(both)
  await world.reachGroup([c, b, a])
  expect([world.paths, a.paths, b.paths, c.paths]).toEqual([both, both, both, both])
  expect(await c.shows(both[0])).toBe('of B')
})

test('a file whose name is taken in the group gets the same fallback name from all carriers', async () => {
  const world = await World.of(3)
  const [a, b, c] = world.devices
  await a.import('plan.png', 'of A')
  await world.meet([a, b, c])
  world.add(fileOf('plan.png', 'theirs'))
  await world.reachGroup([a, b])
  expect(world.paths).toEqual([second('plan.png', 'of A'), 'plan.png'])
  world.purge('plan.png')
  await world.reachGroup([c], 'snapshot')
  expect(world.paths).toEqual([second('plan.png', 'of A')])
})

test('deleting another name of a carried content leaves its bytes, even while it is not shown', async () => {
  const world = await World.of(3)
  const [a, b, c] = world.devices
  await a.import('plan.png', 'of A')
  await b.import('plan.png', 'of B')
  await world.meet([a, b, c])
  world.add(fileOf('copy.png', 'of B'))
  world.purge('copy.png')
  c.catchUp()
  await world.run([c], 2)
  await world.reachGroup([c])
  expect(await c.shows(second('plan.png', 'of B'))).toBe('of B')
})

test('a power cut at any write while sharing neither loses nor doubles a name', async () => {
  for (let calls = 1, isCut = true; isCut; calls++) {
    const world = await World.of(2)
    const [a, b] = world.devices
    await a.import('plan.png', 'of A')
    const at = a.disk.calls + calls
    a.disk.fault = () => (a.disk.calls >= at ? { kind: 'cut' } : null)
    await world.meet([a, b])
    isCut = a.disk.calls >= at
    await a.restart()
    expect(a.attachments.naming.pending).toHaveLength(1)
    world.add(fileOf('plan.png', 'theirs'))
    await world.reachGroup([a, b])
    expect(world.paths).toHaveLength(2)
  }
})

const device = fc.nat(3)
const step = fc.oneof(
  fc.record({ kind: fc.constantFrom('attach', 'import'), who: device, name: fc.nat(1) }),
  fc.record({ kind: fc.constant('meet'), who: device, other: device, seconds: fc.nat(4) }),
  fc.record({ kind: fc.constant('meet'), who: device, other: device, seconds: fc.constant(4) }),
  fc.record({ kind: fc.constantFrom('reach', 'lose'), who: device, other: device }),
  fc.record({ kind: fc.constantFrom('restart', 'purge', 'replace', 'remove'), who: device }),
)

test('[P6] for any sequence of meetings, a file that a remaining device holds is added exactly once', async () => {
  const steps = fc.array(step, { minLength: 10, maxLength: 30 })
  const catchingUp = fc.constantFrom('entries', 'snapshot')
  const property = fc.property(steps, catchingUp, async (all, by) => {
    const world = await World.of(4)
    const present = new Set(world.devices)
    for (const [number, { kind, ...each }] of all.entries()) {
      const who = world.devices[each.who]
      const other = world.devices[each.other]
      const pair = [...new Set([who, other])].filter((one) => present.has(one))
      const name = `${each.name}.png`
      // A snapshot does not show who had a name before it was deleted and given again.
      const paths = world.paths.filter((path) => by === 'entries' || path.includes('-'))
      const path = paths[number % paths.length]?.toLowerCase()
      world.isLosingProposals = kind === 'lose'
      if (kind === 'attach') await who.attach(name, `picture ${number}`)
      if (kind === 'import' && who.attachments.at(name) === null)
        await who.import(name, `picture ${number}`)
      if (kind === 'meet') await world.meet(pair, each.seconds)
      if (kind === 'reach' || kind === 'lose') await world.reachGroup(pair, by)
      if (kind === 'restart') await who.restart()
      if (kind === 'purge' && path !== undefined) world.purge(path)
      if (kind === 'replace' && path !== undefined) world.replace(fileOf(path, `new ${number}`))
      if (kind === 'remove' && present.size > 1 && present.delete(who))
        world.commit({ removed: who.id })
    }
    world.isLosingProposals = false
    const owed = [...present].flatMap(({ attachments }) => attachments.naming.pending)
    for (const one of present) await world.reachGroup([one], by)
    const hashes = world.added.map(({ hash }) => hash)
    expect(hashes).toEqual([...new Set(hashes)])
    expect(hashes).toEqual(expect.arrayContaining(owed.map(({ hash }) => hash)))
    for (const one of present) expect(one.attachments.pending.hasAny).toBe(false)
  })
  await fc.assert(property, cases(60))
})
