/** A phone's engine with a real host, over TLS on loopback. */

import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { addText } from '../../../src-main/core/attachments/text-files.ts'
import type { DialPorts } from '../../../src-main/features/guests/host-socket.ts'
import { addHashSuffix } from '../../../src-shared/files/choosing.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { importLoose } from '../../features/import/loose-files.ts'
import { adding, namesIn, pluginFile, shape, stroke } from '../../shared/drawings/scenes.ts'
import { addDataNote, lettered, saveLettered, settledCanvases } from '../../support/data-notes.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import {
  confirmPhone,
  dialPorts,
  invitePhone,
  rootPemOf,
  servingPhones,
} from '../../support/phones.ts'
import { applied, errorOf, Household, textOf, until, value, wait } from '../support/devices.ts'
import { run } from '../support/operations.ts'
import { TestPhone } from './test-phone.ts'

let house = new Household()
const running: TestPhone[] = []

afterEach(async () => {
  await Promise.all(running.splice(0).map(({ engine }) => engine.close()))
  await house.close()
  house = new Household()
})

const groceries = '# Groceries\n\n- [ ] tea\n'
const isSynced = ({ connection, isFirstSync, badges }) =>
  connection === 'connected' && !isFirstSync && Object.keys(badges).length === 0

type Prepare = (disk: LyingDisk) => void

/** A host with one note, and its phone. */
async function paired(body = groceries, prepareFirst?: Prepare) {
  const host = await house.start('Laptop', undefined, servingPhones())
  const { id } = applied(await host.notes.create({ body }, wait))
  const { origin, code, port } = await invitePhone(host)
  const online = dialPorts(await rootPemOf({ port }))
  const offline: DialPorts = {
    ...online,
    openSocket: () => {
      throw new Error('no network')
    },
  }
  let disk = new LyingDisk()
  /** After a power cut. */
  const restart = async (network: 'online' | 'offline', prepare?: Prepare) => {
    disk = disk.copy().crash(() => false)
    prepare?.(disk)
    await running.pop()?.engine.close()
    const phone = new TestPhone(disk, network === 'online' ? online : offline, origin)
    running.push(phone)
    return phone
  }
  const phone = await restart('online', prepareFirst)
  const pairing = phone.call('guest/pair', { code, name: 'Phone' })
  await until('the phone waits for the host', () => phone.heard('guest')?.kind === 'confirming')
  await confirmPhone(host)
  value(await pairing)
  await phone.shows('the first sync', isSynced)
  return { host, id, phone, restart }
}

test('a paired phone with a slow storage never reports that it is unpaired', async () => {
  const { id, restart } = await paired()
  const before = await restart('offline')
  const { text, version } = value(await before.call('notes/open', { id }))
  const steps = [{ author: 'pane', changes: diff(text, `${text}- [ ] milk\n`) }]
  value(await before.call('notes/push', { id, version, steps }))
  const phone = await restart('offline', (disk) => {
    const names = disk.names.bind(disk)
    // This folder is read last, while the guest already runs.
    disk.names = async (dir) => {
      if (dir === 'files/new') await sleep(1_500)
      return names(dir)
    }
  })
  const kinds = new Set()
  phone.engine.events.subscribe(({ name, event }) => name === 'guest' && kinds.add(event.kind))
  await phone.shows('the unsent note', ({ badges }) => id in badges)
  expect([...kinds]).toEqual(['paired'])
})

test('with a slow storage, a first sync and a revocation that were shown outlast a power cut', async () => {
  const slowDown: Prepare = (disk) => {
    const rename = disk.rename.bind(disk)
    disk.rename = async (from, to) => {
      if (to === 'pairing.json') await sleep(500)
      return rename(from, to)
    }
  }
  const { host, restart } = await paired(groceries, slowDown)
  const statusOffline = async () => (await restart('offline')).call('guest/status', null)
  expect(await statusOffline()).toMatchObject({ isFirstSync: false })
  const phone = await restart('online', slowDown)
  await phone.shows('the connection', isSynced)
  value(await host.phones.revoke(phone.engine.device.guest.id))
  await phone.shows('the revocation', ({ connection }) => connection === 'revoked')
  expect(await statusOffline()).toMatchObject({ connection: 'revoked' })
})

test('what a phone draws without a network merges with its host’s strokes', async () => {
  const { host, id, restart } = await paired(pluginFile([shape('box')]))
  const phone = await restart('offline')
  const { text, version } = value(await phone.call('notes/open', { id }))
  const steps = [{ author: 'pane', changes: diff(text, adding(text, stroke('phone'))) }]
  value(await phone.call('notes/push', { id, version, steps }))
  const body = pluginFile([shape('box'), stroke('host')])
  applied(await host.notes.putText(id, { body, baseRev: null }, wait))
  await restart('online')
  await until('the merge', async () => ![null, body].includes(await textOf(host, id)))
  expect(namesIn(await textOf(host, id))).toEqual(['box', 'host', 'phone'])
})

async function editCards(each: TestPhone, id: string, letters: string): Promise<void> {
  await until('the phone has it', async () => (await each.call('notes/open', { id })).ok)
  const { text, version } = value(await each.call('notes/open', { id }))
  const steps = [{ author: 'pane', changes: diff(text, lettered(letters)) }]
  value(await each.call('notes/push', { id, version, steps }))
}

test('a phone edits a canvas with and without a network, and saves it unsent as its file', async () => {
  const { host, phone, restart } = await paired()
  const id = await addDataNote(host, 'Plan.canvas', lettered('ab'))
  await editCards(phone, id, 'abc')
  await until('the host has it', async () => (await textOf(host, id)) === lettered('abc'))
  const offline = await restart('offline')
  await editCards(offline, id, 'acy')
  expect(await offline.unsent()).toEqual({
    'Plan.canvas': lettered('acy'),
    'quire.json': expect.any(String),
  })
  await saveLettered(host, 'Plan.canvas', 'bcx')
  await restart('online')
  await until('the merge', async () => (await textOf(host, id))?.includes('"text":"y"'))
  expect(await settledCanvases(host)).toEqual({ 'Plan.canvas': 'cxy' })
})

test('a phone’s unsent cards follow its host into a group that has the canvas as another note', async () => {
  const { host, phone, restart } = await paired()
  const home = await house.start('Home')
  const plan = { kind: 'canvas', name: 'Plan', text: lettered('abc') } as const
  const { note: other } = value(await addText(await home.member(), plan))
  const id = await addDataNote(host, 'Plan.canvas', lettered('ab'))
  await editCards(phone, id, 'abc')
  await until('the host has it', async () => (await textOf(host, id)) === lettered('abc'))
  await editCards(await restart('offline'), id, 'acy')
  await saveLettered(home, 'Plan.canvas', 'bcx')
  await house.pair(home, host, true)
  await restart('online')
  await until('the merge', async () => (await textOf(home, other))?.includes('"text":"y"'))
  expect(await settledCanvases(home)).toEqual({ 'Plan.canvas': 'cxy' })
})

test('a phone’s zip brings its unsent cards into their canvas, once [V17]', async () => {
  const { host, phone } = await paired()
  const id = await addDataNote(host, 'Plan.canvas', lettered('a'))
  await editCards(phone, id, 'abc')
  await until('the host has it', async () => (await textOf(host, id)) === lettered('abc'))
  await phone.shows('that it is synced', isSynced)
  await host.phones.turnOff()
  await editCards(phone, id, 'acy')
  const { name, bytes } = await phone.call('guest/unsent', null)
  const importing = await host.transfer.importing()
  for (const [before, after] of [
    ['abx', 'axy'],
    ['ax', 'ax'],
  ]) {
    await saveLettered(host, 'Plan.canvas', before)
    const from = { source: name, name, isConfirmed: true }
    value(await importing.upload(Readable.from([Buffer.from(bytes)]), from))
    expect(await settledCanvases(host)).toEqual({ 'Plan.canvas': after })
  }
})

test('a phone lists the renames of its only computer, and never passes off a partial list as that one', async () => {
  const { host, phone, restart } = await paired()
  const { links } = await host.member()
  const feedWith = (each: TestPhone, count: number) =>
    until(`a list of ${count} renames`, async () => {
      const feed = await each.call('names/renames', null)
      return feed.device !== null && feed.renames.length === count && feed
    })
  const notebook = { what: 'notebook', from: 'Work', to: 'Work/Old' } as const
  const tag = { what: 'tag', from: 'trip', to: 'travel' } as const
  applied(await host.notes.create({ body: 'Plan', notebook: 'Work', tags: ['trip'] }, wait))
  const { device } = await feedWith(phone, 0)
  value(await links.allRenames.rename(notebook, wait))
  const [first] = (await feedWith(phone, 1)).renames
  expect(first).toEqual({ ...notebook, id: expect.any(String) })
  await until('the window is told', () => phone.heard('status')?.renamesStamp?.includes(first.id))

  const offline = await restart('offline')
  value(await links.allRenames.rename(tag, wait))
  expect(await offline.call('names/renames', null)).toEqual({ device: null, renames: [] })
  expect(await feedWith(await restart('online'), 2)).toMatchObject({
    device,
    renames: [first, tag],
  })
})

test('a phone names daily notes by the setting of its host, and can change it', async () => {
  const { host, restart } = await paired()
  const phone = await restart('online')
  const { day } = await phone.call('daily/settings', null)
  value(await run(host, 'daily/configure', { ...day, format: 'D.M.YYYY' }))
  await until('the setting', async () => (await phone.call('daily/settings', null)).weeks !== null)
  const { id } = value(await phone.call('daily/open', { date: '2026-05-04' }))
  value(await phone.call('daily/configure', { ...day, notebook: 'Diary' }))
  const { view } = await host.member()
  await until('the note', async () => view.summary(id)?.title === '4.5.2026')
  await until(
    'the change',
    async () => (await run(host, 'daily/settings', null)).day.notebook === 'Diary',
  )
})

test('without a network a phone follows a link to a day, and answers its template', async () => {
  const { host, restart } = await paired()
  const phone = await restart('offline')
  value(
    await phone.call('notes/create', { body: 'Daily\nFor {{ask:Client}}', notebook: 'Templates' }),
  )
  const day = await phone.call('daily/linked', { name: '2027-01-14' })
  const [{ key }] = await phone.call('daily/questions', day)
  const { id } = value(await phone.call('daily/open', { ...day, answers: { [key]: 'Acme' } }))
  await restart('online')
  await until('the note', async () => (await run(host, 'links/text', { id })) === 'For Acme')
})

test('without a network a phone writes, organizes and searches, and its host gets all of it later', async () => {
  const { host, id, restart } = await paired()
  let phone = await restart('offline')
  const trip = value(
    await phone.call('notes/create', { body: '# Trip\n\n#travel, see [[Groceries]]\n' }),
  )
  const old = value(await phone.call('notes/create', { body: '# Old\n' }))
  const today = value(await phone.call('daily/open', { date: '2026-05-04' }))
  const [{ key }] = (await phone.call('tasks/list', { by: 'note', limit: 9 })).tasks
  value(await phone.call('tasks/tick', { id, key, done: true }))
  const done = await phone.call('tasks/done', { words: '', notebook: '', tag: '' })
  expect(done).toMatchObject([{ noteId: id, key }])
  value(
    await phone.call('notes/set-property', {
      id: trip.id,
      name: 'days',
      change: { kind: 'set', value: 3 },
    }),
  )
  value(await phone.call('notes/edit', { id, notebook: 'Home', pinned: true }))
  value(await phone.call('links/rename', { id, name: 'Shopping' }))
  value(await phone.call('notes/trash', { ids: [old.id, trip.id] }))
  value(await phone.call('notes/restore', { ids: [trip.id] }))
  // Members fetch a file of this size over a pipe, which a guest lacks.
  const photo = Buffer.alloc(5 * 1024 * 1024, 'GIF89a')
  const { link, name } = await phone.attach(trip.id, 'view.gif', photo)
  await phone.append(trip.id, `![](${link})\n`)
  const refusals = [
    await phone.call('notes/purge', { ids: [old.id] }),
    await phone.call('names/rename', { what: 'tag', from: 'travel', to: 'trips' }),
    await phone.call('names/rename', { what: 'notebook', from: 'Home', to: 'House' }),
    await phone.call('files/mark', { path: name, as: 'trashed' }),
  ]
  for (const each of refusals) expect(errorOf(each).message).toContain('can’t be done on a phone')

  phone = await restart('offline')
  const found = await phone.call('notes/search', {
    query: 'travel',
    within: { kind: 'all' },
    limit: 9,
    files: true,
  })
  expect(found.hits).toMatchObject([{ id: trip.id }])
  const inOtherForm = { query: 'travels?', within: { kind: 'all' }, limit: 9 } as const
  expect((await phone.call('notes/search', inOtherForm)).hits).toMatchObject([{ id: trip.id }])
  expect(await phone.call('links/tags', null)).toMatchObject([{ tag: 'travel' }])
  expect(
    await phone.call('links/resolve', {
      from: trip.id,
      links: [{ form: 'wiki', name: 'Shopping' }],
    }),
  ).toMatchObject([{ id }])
  const source = 'filters: days == 3\nviews:\n  - type: table\n    name: Trips\n'
  expect(await phone.call('views/query', { source, offset: 0, limit: 9 })).toMatchObject({
    total: 1,
  })
  const ids = [id, trip.id, old.id, today.id]
  expect((await phone.call('guest/status', null)).badges).toEqual(
    Object.fromEntries(ids.map((each) => [each, 'only-here'])),
  )

  phone = await restart('online')
  await phone.shows('all is synced', isSynced)
  expect(await textOf(host, id)).toContain('- [x] tea')
  expect(await textOf(host, trip.id)).toBe(
    `---\ndays: 3\n---\n# Trip\n\n#travel, see [[Shopping]]\n![](${link})\n`,
  )
  expect(await host.notes.summaries(ids)).toMatchObject([
    { title: 'Shopping', notebook: 'Home', pinned: true },
    { trashed: false },
    { trashed: true },
    { title: '2026-05-04' },
  ])
  expect(await host.files.infoAt(name)).toMatchObject({ isHere: true, size: photo.length })
  expect(await phone.unsent()).toBeNull()
})

test('a page hears that a note is only on the phone before it hears that the edit is saved [V56]', async () => {
  const { id, phone } = await paired()
  value(await phone.call('notes/open', { id }))
  phone.posted.length = 0
  await phone.append(id, '- milk\n')
  const lowered = phone.posted.findIndex(({ event }) => event?.badges?.[id] === 'only-here')
  const told = phone.posted.findIndex(
    ({ hear, answer }) =>
      hear === 'notes' || (answer?.value?.text === undefined && answer !== undefined),
  )
  expect(lowered).toBeGreaterThanOrEqual(0)
  expect(lowered).toBeLessThan(told)
  await phone.shows('it is synced', isSynced)
})

/** The same, in a group of two whose other computer is off. */
async function pairedWithoutMajority() {
  const all = await paired()
  const { host, id, phone } = all
  const desktop = await house.start('Desktop')
  await house.pair(host, desktop)
  await house.settled([host, desktop])
  const { rev } = applied(await host.notes.appendText(id, '- rent', wait))
  await until('the phone has the log', () => {
    const { members, notes } = phone.engine.device.guest.current.machine.state
    return members.has(desktop.id) && notes.get(id)?.rev === rev
  })
  await house.stop(desktop)
  await until('it has no leader', async () => (await host.status()).cluster.leaderId === null)
  return all
}

/** Resolves when the phone has the link and the bytes. */
async function pasteOnHost(host: Device, phone: TestPhone, id: string): Promise<void> {
  const { info } = value(await host.files.put('lake.gif', [Buffer.from('GIF89a lake')], { ms: 0 }))
  value(await host.notes.appendText(id, `![](${info.path})`, { ms: 0 }))
  await until('the phone has the picture', async () => {
    return (await phone.call('files/info', { path: info.path }))?.file?.isHere
  })
  await phone.shows('that the host has it', ({ badges }) => badges[id] === 'on-host')
}

test('after a start without a network, a host’s pending picture is on the host, and the phone’s is not [V37]', async () => {
  const { host, id, phone, restart } = await pairedWithoutMajority()
  await pasteOnHost(host, phone, id)
  const badgeOn = async (each: TestPhone) => (await each.call('guest/status', null)).badges[id]
  expect(await badgeOn(await restart('offline'))).toBe('on-host')

  // The host gets the link first, so that only the picture is unsent.
  const online = await restart('online')
  const hill = Buffer.from('GIF89a hill')
  const name = addHashSuffix('hill.gif', createHash('sha256').update(hill).digest('hex'))
  await online.append(id, `![](${name})\n`)
  const { documents } = await host.member()
  await until('the host has the link', () => documents.pending(id)?.text.includes(name))
  await online.shows('that the host has it', ({ badges }) => badges[id] === 'on-host')
  const offline = await restart('offline')
  await offline.attach(id, 'hill.gif', hill)
  await offline.shows('the unsent picture', ({ badges }) => badges[id] === 'only-here')
  expect(await badgeOn(await restart('offline'))).toBe('only-here')
})

test('the host’s edits reach an open note, and an attachment comes when it is asked for', async () => {
  const { host, id, phone } = await paired()
  value(await phone.call('notes/open', { id }))
  const { info } = value(await host.files.put('lease.txt', [Buffer.from('The rent')], wait))
  applied(await host.notes.appendText(id, '- rent', wait))
  await until('the step arrives', () =>
    JSON.stringify(phone.heard('note') ?? '').includes('- rent'),
  )
  expect((await phone.call('files/info', { path: 'lease.txt' })).file.isHere).toBe(false)
  const { bytes } = await phone.call('guest/file', { hash: info.hash })
  expect(Buffer.from(bytes).toString()).toBe('The rent')
  expect(await phone.call('guest/file', { hash: '0'.repeat(64) })).toBeNull()
})

test('a conflict is reviewed on the phone', async () => {
  const { host, id, restart } = await paired()
  let phone = await restart('offline')
  const { version } = value(await phone.call('notes/open', { id }))
  const steps = [{ author: 'test', changes: [groceries.length - 4, [3, 'cocoa'], 1] }]
  value(await phone.call('notes/push', { id, version, steps }))
  applied(
    await host.notes.putText(id, { body: groceries.replace('tea', 'coffee'), baseRev: null }, wait),
  )
  phone = await restart('online')
  await phone.shows('both edits have met', isSynced)
  const reviews = value(await phone.call('notes/reviews', { id }))
  expect(reviews).toHaveLength(1)
  value(await phone.call('notes/resolve', { id, review: reviews[0].id, as: 'done' }))
  await phone.shows('the choice is synced', isSynced)
  expect(await host.notes.summaries([id])).toMatchObject([{ reviews: 0 }])
})

test('a revoked phone says so also offline, keeps its edits, and gives them as files [V17]', async () => {
  const { host, id, phone, restart } = await paired()
  value(await host.phones.revoke((await host.phones.state()).phones[0].id))
  await phone.shows('it is revoked', ({ connection }) => connection === 'revoked')
  await phone.append(id, '- milk\n')
  const later = await restart('offline')
  expect(await later.call('guest/status', null)).toMatchObject({
    connection: 'revoked',
    badges: { [id]: 'only-here' },
  })
  expect((await later.unsent())['Groceries.md']).toBe(`${groceries}- milk\n`)
  expect(await textOf(host, id)).toBe(groceries)
})

test('a revoked phone’s zip brings only the phone’s own edits, also if it is imported twice [V17]', async () => {
  const { host, id, phone } = await paired()
  const importing = await host.transfer.importing()
  const vault = [{ path: 'Packing.md', bytes: Buffer.from('- tent\n- map\n'), modifiedAt: null }]
  const importVault = async () => value(await importLoose(host, 'vault', vault))
  await importVault()
  const page = { query: null, tag: null, trashed: null, limit: 9, cursor: null }
  const packing = value(await host.notes.list(page)).notes.find((note) => note.id !== id).id
  const put = async (note: string, body: string) =>
    applied(await host.notes.putText(note, { body, baseRev: null }, wait))
  const shared = '# Shopping\n\n- [ ] coffee\n- [ ] rice\n\nBy Friday\n\n- [ ] soap\n'
  await put(id, shared)
  await put(packing, '- tent\n- map\n- stove\n')
  await until('the phone has both', async () => {
    const opened = await phone.call('notes/open', { id: packing })
    return opened.ok && opened.value.text.includes('stove')
  })
  value(await host.phones.revoke((await host.phones.state()).phones[0].id))
  await phone.shows('it is revoked', ({ connection }) => connection === 'revoked')

  const { text, version } = value(await phone.call('notes/open', { id }))
  const changes = diff(text, `${shared.replace('- [ ] soap\n', '')}- [ ] milk\n`)
  value(await phone.call('notes/push', { id, version, steps: [{ author: 'pane', changes }] }))
  await phone.append(packing, '- torch\n')
  await put(id, shared.replace('- [ ] rice\n', '').replace('[ ] coffee', '[x] coffee'))
  await put(packing, '- map\n- stove\n- rope\n')

  const { name, bytes } = await phone.call('guest/unsent', null)
  for (let time = 0; time < 2; time++) {
    const from = { source: name, name, isConfirmed: true }
    value(await importing.upload(Readable.from([Buffer.from(bytes)]), from))
    expect(await textOf(host, id)).toBe('# Shopping\n\n- [x] coffee\n\nBy Friday\n\n- [ ] milk\n')
    expect(await textOf(host, packing)).toBe('- map\n- stove\n- rope\n- torch\n')
  }
  expect(await host.notes.summaries([id])).toMatchObject([{ reviews: 0 }])
  // The zip has not taken the place of the vault's file.
  expect(await importVault()).toMatchObject({ unchanged: 1 })
  expect(await textOf(host, packing)).toBe('- map\n- stove\n- rope\n- torch\n')
})
