/** [P17] Renaming, deleting and restoring attachments while the other device is off, and what becomes of it at the reunion. */
import { expect, test } from 'vitest'
import { pendingChangesMax } from '../../../../src-main/core/attachments/changes/file-changes.ts'
import { changeFiles } from '../../../../src-main/core/attachments/pending/formats.ts'
import { salvageFiles } from '../../../../src-main/core/attachments/salvage-files.ts'
import { errorOf, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { canvasText, fileCard } from '../../../support/canvases.ts'
import { seedRange } from '../../../support/volume.ts'
import { Pair } from './pair.ts'

const body = '![](a.png) and ![[b.png]]'
const { note, single, group } = await Pair.prepare({ 'a.png': 'Map', 'b.png': 'Soup' }, body)

async function alone(seed = 1): Promise<Pair> {
  const world = await Pair.on(group, seed)
  await world.switchOff()
  return world
}

/** The other device makes its changes first, and gets them committed before this one's. */
async function otherFirst(world: Pair, change: () => Promise<unknown>): Promise<void> {
  const { committer } = (await world.computer()).attachments.changes
  const { isDue } = committer
  committer.isDue = () => false
  await world.switchOn(world.other)
  await world.waitFor(() => world.mayPropose(world.other))
  await change()
  await world.run(3_000)
  committer.isDue = isDue
  await world.settle()
}

async function expectEverywhere(world: Pair, files: Record<string, string>, text: string) {
  for (const machine of world.remaining) {
    expect(await world.files(machine)).toEqual(files)
    expect(await world.body(note, machine)).toBe(text)
  }
}

test('a move is shown at once and over a restart, counts as waiting, and rewrites links after the commit', async () => {
  const world = await alone()
  const start = world.schedule.now
  const renamed = await world.rename('a.png', 'Maps/rome.png')
  expect(renamed).toMatchObject({ path: 'Maps/rome.png', updated: [], state: 'saved' })
  expect(world.schedule.now - start, 'it waits for no timeout').toBeLessThan(1_000_000)
  const files = { 'Maps/rome.png': 'Map', 'b.png': 'Soup' }
  for (const _ of ['before', 'after']) {
    expect(await world.files()).toEqual(files)
    expect([await world.body(note), await world.embeds(note)]).toEqual([body, ['Map', 'Soup']])
    expect(await world.call('files/list', {})).toContainEqual(
      expect.objectContaining({
        path: 'Maps/rome.png',
        notes: [note],
        changePendingSince: expect.any(String),
      }),
    )
    expect(await world.done(world.host.device.status())).toMatchObject({ outbox: { files: 1 } })
    await world.restart()
  }
  await world.reunite()
  await expectEverywhere(world, files, '![](Maps/rome.png) and ![[b.png]]')
  expect((await world.done(world.host.device.status())).outbox.files ?? 0).toBe(0)
  await world.waitFor(() => world.queueFiles.length === 0)
  expect(await world.problems()).toEqual([])
})

test('with a majority, a queued rename answers like any other', async () => {
  for (const disks of [single, group]) {
    const world = await Pair.on(disks)
    const renamed = await world.rename('a.png', 'c.png')
    expect(renamed).toEqual({ path: 'c.png', updated: [note], undo: expect.any(String) })
    expect(await world.mark('c.png', 'trashed')).not.toHaveProperty('state')
    await world.mark('c.png', 'kept')
    value(await world.call('links/undo', { undo: renamed.undo }))
    await world.settle()
    await expectEverywhere(world, { 'a.png': 'Map', 'b.png': 'Soup' }, body)
  }
})

test('requests without `queue` keep their refusals, and permanent deletion says what it needs', async () => {
  const world = await alone()
  await world.rename('b.png', 'c.png')
  await world.mark('c.png', 'trashed')
  for (const [name, input] of [
    ['files/rename', { path: 'a.png', to: 'd.png' }],
    ['files/mark', { path: 'a.png', as: 'trashed' }],
    ['files/mark', { path: 'c.png', as: 'kept' }],
    ['files/mark', { path: 'c.png', as: 'purged' }],
  ] as const)
    expect((await world.refusal(name, input)).kind).toBe('not-now')
  expect(
    await world.refusal('files/mark', { path: 'c.png', as: 'purged', queue: true }),
  ).toMatchObject({
    kind: 'not-now',
    message: expect.stringContaining('more than half of your devices online'),
  })
  expect(await world.files()).toEqual({ 'a.png': 'Map', 'c.png': 'Soup (deleted)' })
})

test('a name that is shown is taken, also by a deleted file', async () => {
  const world = await alone()
  await world.rename('b.png', 'c.png')
  const taken = () => world.refusal('files/rename', { path: 'a.png', to: 'C.png', queue: true })
  expect((await taken()).kind).toBe('name-taken')
  await world.mark('c.png', 'trashed')
  expect((await taken()).message).toContain('A deleted file')
  const long = { path: 'a.png', to: `${'long/'.repeat(202)}a.png`, queue: true }
  expect((await world.refusal('files/rename', long)).kind).toBe('malformed')
})

test('two files swap their names, and each embed keeps its picture', async () => {
  const world = await alone()
  await world.rename('a.png', 'other.png')
  await world.takeName('b.png', 'a.png')
  await world.takeName('other.png', 'b.png')
  const files = { 'a.png': 'Soup', 'b.png': 'Map' }
  expect([await world.files(), await world.embeds(note)]).toEqual([files, ['Map', 'Soup']])
  await world.reunite()
  await expectEverywhere(world, files, '![](b.png) and ![[a.png]]')
})

test('a name that another file has or had needs a majority, in any folder', async () => {
  const world = await alone()
  const rename = (path: string, to: string) => world.call('files/rename', { path, to, queue: true })
  const { undo } = value(await rename('a.png', 'c.png'))
  for (const to of ['a.png', 'Pics/A.png', 'Pics/c.png'])
    expect(errorOf(await rename('b.png', to))).toMatchObject({
      kind: 'not-now',
      message: expect.stringContaining('Choose another name'),
    })
  value(await world.call('links/undo', { undo }))
  value(await rename('a.png', 'Maps/a.png'))
  await world.reunite()
  value(await rename('b.png', 'a.png'))
  await world.settle()
  const files = { 'Maps/a.png': 'Map', 'a.png': 'Soup' }
  await expectEverywhere(world, files, '![](Maps/a.png) and ![[a.png]]')
})

test('Undo takes a rename and a deletion back', async () => {
  const world = await alone()
  const { undo } = await world.rename('a.png', 'c.png')
  value(await world.call('links/undo', { undo }))
  await world.mark('b.png', 'trashed')
  expect(await world.embeds(note)).toEqual(['Map', 'Soup (deleted)'])
  await world.mark('b.png', 'kept')
  const files = { 'a.png': 'Map', 'b.png': 'Soup' }
  expect(await world.files()).toEqual(files)
  await world.reunite()
  await expectEverywhere(world, files, body)
})

test('pictures that were just pasted as image.png are renamed, deleted and pasted again', async () => {
  const world = await alone()
  const cat = await world.paste('image.png', 'Cat')
  await world.rename(cat, 'image.png')
  const dog = await world.paste('image.png', 'Dog')
  await world.mark(dog, 'trashed')
  const names = [cat, await world.paste('image.png', 'Cat'), await world.paste('image.png', 'Dog')]
  const pets = await world.write(names.map((name) => `![[${name}]]`).join(' '))
  const files = {
    'a.png': 'Map',
    'b.png': 'Soup',
    'image.png': 'Cat',
    [dog]: 'Dog (deleted)',
    [names[2]]: 'Dog',
  }
  expect([await world.files(), await world.embeds(pets)]).toEqual([files, ['Cat', 'Cat', 'Dog']])
  await world.reunite()
  await expectEverywhere(world, files, body)
  expect(await world.body(pets, world.other)).toBe(`![[image.png]] ![[image.png]] ![[${names[2]}]]`)
})

test('new content follows a renamed file, and restores a deleted one', async () => {
  const world = await alone()
  await world.rename('a.png', 'c.png')
  await world.takeName('b.png', 'a.png')
  await world.mark('a.png', 'trashed')
  for (const text of ['Map 2', 'Map 3']) await world.put('c.png', text)
  await world.put('a.png', 'Stew')
  const files = { 'c.png': 'Map 3', 'a.png': 'Stew' }
  expect([await world.files(), await world.embeds(note)]).toEqual([files, ['Map 3', 'Stew']])
  await world.reunite()
  await expectEverywhere(world, files, '![](c.png) and ![[a.png]]')
  expect(await world.problems()).toEqual([])
})

test('a rename to a name that is taken by then is dropped, and later changes still find the file', async () => {
  const world = await alone()
  const { undo } = await world.rename('a.png', 'c.png')
  await world.mark('c.png', 'trashed')
  await world.rename('b.png', 'd.png')
  await world.rename('d.png', 'e.png')
  await otherFirst(world, async () => {
    for (const path of ['c.png', 'd.png']) await world.put(path, 'Theirs', world.other)
  })
  value(await world.call('links/undo', { undo }))
  const files = { 'a.png': 'Map (deleted)', 'c.png': 'Theirs', 'd.png': 'Theirs', 'e.png': 'Soup' }
  await expectEverywhere(world, files, '![](a.png) and ![[e.png]]')
  const problems = ['“a.png” wasn’t renamed: another file had taken the new name']
  expect(await world.problems()).toEqual(problems)
  await world.run(10_000)
  expect(String(world.host.disk.files().get('activity/events.log'))).toMatch(
    /"version":3[^\n]*file-not-renamed/,
  )
  expect(String(world.host.disk.files().get('activity/events.log'))).not.toContain('.png')
})

test('a change of a file whose content has changed by then is dropped, and links to the new name keep working', async () => {
  const world = await alone()
  await world.rename('a.png', 'c.png')
  const later = await world.write('![[c.png]]')
  await world.mark('b.png', 'trashed')
  await otherFirst(world, async () => {
    await world.put('a.png', 'New map', world.other)
    await world.put('b.png', 'Stew', world.other)
  })
  await expectEverywhere(world, { 'a.png': 'New map', 'b.png': 'Stew' }, body)
  expect(await world.embeds(later, world.other)).toEqual(['New map'])
  expect(await world.problems()).toEqual([
    '“b.png” wasn’t deleted: its content had changed on another device',
    '“a.png” wasn’t renamed: its content had changed on another device',
  ])
})

test('a rename does not bring back a file that was deleted elsewhere', async () => {
  const world = await alone()
  await world.rename('a.png', 'c.png')
  await world.rename('b.png', 'd.png')
  await otherFirst(world, async () => {
    await world.mark('a.png', 'trashed', world.other)
    await world.mark('b.png', 'purged', world.other)
  })
  await expectEverywhere(world, { 'a.png': 'Map (deleted)' }, body)
  expect(await world.problems()).toEqual([
    'An attachment wasn’t renamed: it had been deleted on another device',
    '“a.png” wasn’t renamed: it had been deleted on another device',
  ])
})

test('a restored file stays, even if the other device deletes it permanently first', async () => {
  const world = await Pair.on(group)
  for (const path of ['a.png', 'b.png']) await world.mark(path, 'trashed')
  await world.settle()
  await world.switchOff()
  for (const path of ['a.png', 'b.png']) await world.mark(path, 'kept')
  await otherFirst(world, () => world.mark('a.png', 'purged', world.other))
  await world.run(10_000)
  await expectEverywhere(world, { 'a.png': 'Map', 'b.png': 'Soup' }, body)
  expect(await world.problems()).toEqual([])
})

test.each(seedRange(3))(
  'both devices change the same files while apart, and one file is left of each (seed %i)',
  async (seed) => {
    const world = await alone(seed)
    await world.rename('a.png', 'mine.png')
    await world.mark('b.png', 'trashed')
    await world.switchOff(world.host)
    await world.switchOn(world.other)
    await world.rename('a.png', 'theirs.png', world.other)
    const theirs = await world.write('![[b.png]] ![[theirs.png]]', world.other)
    await world.reunite()
    await world.run(10_000)
    const files = await world.files()
    expect(Object.values(files).sort()).toEqual(['Map', 'Soup (deleted)'])
    expect(await world.files(world.other)).toEqual(files)
    await world.mark('b.png', 'kept', world.other)
    await world.settle()
    expect([await world.embeds(note), await world.embeds(theirs)]).toEqual([
      ['Map', 'Soup'],
      ['Soup', 'Map'],
    ])
  },
)

test('a canvas is renamed and deleted, whether it is a note already or becomes one at the reunion', async () => {
  const world = await Pair.on(group)
  const board = (file: string) => canvasText([fileCard('a', file)])
  await world.put('Old.canvas', board('a.png'))
  await world.waitFor(async () => (await world.computer()).attachments.dataFiles.size === 1)
  await world.settle()
  await world.switchOff()
  await world.put('New.canvas', board('a.png'))
  await world.put('Gone.canvas', board('b.png'))
  await world.rename('New.canvas', 'Work/Plan.canvas')
  for (const path of ['Old.canvas', 'Gone.canvas'])
    expect((await world.mark(path, 'trashed')).state).toBe('saved')
  await world.rename('a.png', 'c.png')
  const files = {
    'Old.canvas': `${board('a.png')} (deleted)`,
    'Gone.canvas': `${board('b.png')} (deleted)`,
    'b.png': 'Soup',
    'c.png': 'Map',
  }
  expect(await world.files()).toEqual({ ...files, 'Work/Plan.canvas': board('a.png') })
  await world.reunite()
  await expectEverywhere(
    world,
    { ...files, 'Old.canvas': `${board('c.png')} (deleted)`, 'Work/Plan.canvas': board('c.png') },
    '![](c.png) and ![[b.png]]',
  )
  expect(await world.problems()).toEqual([])
})

test('a notebook is renamed and its note deleted while a file in its folder is being moved', async () => {
  const world = await alone()
  const now = { ms: 0 }
  value(await world.done(world.host.device.notes.edit(note, { notebook: 'Trips' }, now)))
  await world.rename('a.png', 'Trips/a.png')
  value(await world.call('names/rename', { what: 'notebook', from: 'Trips', to: 'Travel' }))
  value(await world.call('DELETE /v1/notes/{id}', { id: note }))
  expect(await world.embeds(note)).toEqual(['Map', 'Soup'])
  await world.reunite()
  expect(await world.files(world.other)).toEqual({ 'Trips/a.png': 'Map', 'b.png': 'Soup' })
  expect(await world.embeds(note, world.other)).toEqual(['Map', 'Soup'])
})

test('Recover brings the changes along', async () => {
  const world = await alone()
  await world.rename('a.png', 'c.png')
  await world.takeName(await world.paste('image.png', 'Cat'), 'a.png')
  await world.mark('b.png', 'trashed')
  await world.recover()
  await world.settle()
  const files = { 'a.png': 'Cat', 'b.png': 'Soup (deleted)', 'c.png': 'Map' }
  await expectEverywhere(world, files, '![](c.png) and ![[b.png]]')
})

test('a join brings them along, also for a file whose name the new group has', async () => {
  const world = await Pair.on(group)
  await world.mark('b.png', 'trashed')
  await world.settle()
  await world.switchOff()
  world.other.isLost = true
  await world.rename('a.png', 'c.png')
  await world.mark('b.png', 'kept')
  const desktop = await world.addComputer()
  await world.put('a.png', 'Theirs', desktop)
  await world.join(desktop, world.host)
  await world.settle()
  await world.run(10_000)
  const files = { 'a.png': 'Theirs', 'b.png': 'Soup', 'c.png': 'Map' }
  await expectEverywhere(world, files, '![](c.png) and ![[b.png]]')
})

test('a phone keeps the former name until the commit, shows the picture throughout, and queues nothing itself', async () => {
  const world = await Pair.on(group)
  world.optionsOf = ({ number }) => (number === 1 ? { guestTable: world.guestTable } : {})
  await world.restart()
  await world.settle()
  world.phone = await world.addPhone()
  await world.sync()
  await world.switchOff()
  await world.rename('a.png', 'c.png')
  await world.run(5_000)
  const { attachments } = await world.guest.member()
  expect(attachments.names.find('a.png', { source: '', folder: '' })?.path).toBe('a.png')
  const marked = await world.done(attachments.mark(attachments.at('b.png'), 'trashed', { ms: 0 }))
  expect(marked).toMatchObject({ error: { message: expect.stringContaining('on a phone') } })
  await world.reunite()
  await world.sync()
  expect(attachments.at('a.png')?.path).toBe('c.png')
})

test('a salvage lists the files as they were shown', async () => {
  const world = await alone()
  await world.rename('a.png', 'c.png')
  await world.mark('b.png', 'trashed')
  const { files } = (await world.computer()).machine.state
  expect(await salvageFiles(world.host.disk.copy(), files)).toMatchObject([
    { path: 'c.png', state: 'active', formerPaths: ['a.png'] },
    { path: 'b.png', state: 'trashed' },
  ])
})

test('no more than `pendingChangesMax` changes wait', async () => {
  const world = await alone()
  await world.mark('a.png', 'trashed')
  await world.switchOff(world.host)
  const { disk } = world.host
  const stored = disk.files().get(changeFiles.pathOf(1))
  for (let number = 2; number < pendingChangesMax; number++)
    disk.tamper(changeFiles.pathOf(number), stored)
  await world.switchOn(world.host)
  await world.mark('a.png', 'kept')
  const refused = await world.refusal('files/mark', { path: 'b.png', as: 'trashed', queue: true })
  expect(refused.message).toContain('Too many changes')
})

test.each([
  ['rename', (world: Pair) => world.rename('a.png', 'c.png')],
  ['trashing', (world: Pair) => world.mark('a.png', 'trashed')],
  ['restoring', (world: Pair) => world.mark('b.png', 'kept')],
  ['replacement', (world: Pair) => world.put('a.png', 'New map')],
])('the status and the file tell since when a %s has been only here', async (_, change) => {
  const world = await Pair.on(group)
  const times = async () => {
    const { steady } = await world.done(world.host.device.status())
    const files = await world.call('files/list', {})
    return [steady.onlyHereSince, ...files.flatMap((file) => file.changePendingSince ?? [])]
  }
  await world.mark('b.png', 'trashed')
  await world.settle()
  await world.switchOff()
  expect(await times()).toEqual([undefined])
  await change(world)
  const [since] = await times()
  expect(since).toEqual(expect.any(String))
  await world.run(5_000)
  const [{ path, isTrashed }] = (await world.call('files/list', {})).filter(
    (file) => file.changePendingSince,
  )
  await world.mark(path, isTrashed ? 'kept' : 'trashed')
  await world.restart()
  await world.waitFor(async () => (await world.computer()).contact.isCutOff)
  expect(await times()).toEqual([since, since])
  await world.reunite()
  expect(await times()).toEqual([undefined])
})

test.each([
  ['put under its name', (world: Pair) => world.put('c.png', 'Lake')],
  ['added', (world: Pair) => world.paste('c.png', 'Lake')],
])('a new file that is %s without an edit of a note counts as only here', async (_, add) => {
  const world = await alone()
  const status = () => world.done(world.host.device.status())
  await world.run(30_000)
  await add(world)
  const { onlyHereSince } = (await status()).steady
  expect(onlyHereSince).toEqual(expect.any(String))
  await world.restart()
  await world.waitFor(async () => (await world.computer()).contact.isCutOff)
  expect(await status()).toMatchObject({
    outbox: { pending: 0, files: 1 },
    sentence: expect.stringContaining('1 edit is saved here.'),
    steady: { isWaiting: true, onlyHereSince },
  })
  // The edit that links to the file stands for both.
  await world.write('![[c.png]]')
  expect((await status()).outbox.files).toBeUndefined()
  expect((await status()).steady.onlyHereSince).toBe(onlyHereSince)
  await world.reunite()
  expect((await status()).outbox.files).toBeUndefined()
  expect((await status()).steady.onlyHereSince).toBeUndefined()
})

test('an imported file with an old date has been only here since the last contact at most', async () => {
  const world = await alone()
  const { attachments, confirmed, roster, selfId } = await world.computer()
  const { source, hash, size, type } = attachments.pending.overlay.names.files[0]
  const file = { source, hash, size, type, path: 'c.png' }
  await world.done(attachments.pending.naming.assignDated(file, '1999-01-01T00:00:00.000Z'))
  const { steady } = await world.done(world.host.device.status())
  const other = roster.memberIds().find((id) => id !== selfId)
  expect(steady.onlyHereSince).toBe(confirmed.lastSeen(other))
})

/** Kills the device when the group has its rename of a file with a namesake, and no link is rewritten yet. */
async function killedInRename(): Promise<Pair> {
  const world = await Pair.on(group)
  await world.put('Other/b.png', 'Lake')
  await world.settle()
  const { renames } = (await world.computer()).attachments
  const rename = renames.rename.bind(renames)
  let isRenamed = false
  renames.rename = async (address, path) => {
    isRenamed = (await rename(address, path)).ok
    return new Promise(() => {})
  }
  void run(world.host.device, 'files/rename', { path: 'b.png', to: 'c.png' })
  await world.waitFor(() => isRenamed)
  return world
}

test('after a kill within a rename, a bare name keeps its file while the other device is off', async () => {
  const world = await killedInRename()
  world.crash(world.other, Number.POSITIVE_INFINITY)
  await world.restart()
  for (const ms of [0, 60_000]) {
    await world.run(ms)
    expect(await world.embeds(note)).toEqual(['Map', 'Soup'])
  }
  await world.reunite()
  for (const machine of world.machines)
    expect(await world.embeds(note, machine)).toEqual(['Map', 'Soup'])
  expect(await world.body(note)).toBe('![](a.png) and ![[c.png]]')
})

test('if the renaming device stays off, the other one repairs a bare name by itself', async () => {
  const world = await killedInRename()
  await world.switchOff(world.host)
  await world.run(5_000)
  expect(await world.embeds(note, world.other)).toEqual(['Map', 'Soup'])
  await world.reunite()
  expect(await world.body(note)).toBe('![](a.png) and ![[c.png]]')
  expect(await world.problems()).toEqual([])
})
