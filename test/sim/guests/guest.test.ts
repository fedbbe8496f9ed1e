import { expect, test } from 'vitest'
import { Guest } from '../../../src-main/app/guest/guest.ts'
import { scaled, stride } from '../../support/volume.ts'
import { blank, Home, id, now } from './home.ts'
import { Phone } from './phone.ts'

const photo = [new TextEncoder().encode('a photo')]

test('the badge follows an edit from the phone to a host without a majority, and into the group [V13]', async () => {
  const home = await Home.withNote('- tea\n')
  await home.join(home.host, await home.addComputer())
  await home.sync()
  expect(home.guest.badge(id)).toBe('synced')
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  await home.leave()
  await home.replace(home.guest.current, 'tea', 'tea\n- milk')
  await home.restartPhone()
  expect(home.guest.badge(id)).toBe('only-here')

  home.phone.connect()
  await home.waitFor(() => home.guest.badge(id) === 'on-host')
  const computer = await home.computer()
  await home.replace(computer, 'milk', 'oat milk')
  await home.waitFor(async () => (await home.textOn(home.guest.current)) === '- tea\n- oat milk\n')
  expect(computer.view.summary(id).durability.carriedBy).toBeUndefined()
  await home.run(5_000)
  await home.restartPhone()
  expect(home.guest.badge(id)).toBe('on-host')

  home.wires.heal()
  await home.sync()
  expect(await home.textOn(await home.memberOf(home.machines[1]))).toBe('- tea\n- oat milk\n')
})

test('a committed note is only on the phone until the host has the bytes of its picture [V13]', async () => {
  const home = await Home.withNote('- tea\n')
  await home.leave()
  const { current } = home.guest
  const { value: file } = await home.done(
    current.attachments.put({ source: '', path: 'a.png' }, photo),
  )
  await home.replace(current, 'tea', `tea ![](${file.path})`)
  current.options.contents.read = async () => null
  home.phone.connect()
  await home.waitFor(() => !current.documents.pending(id) && !current.attachments.pending.hasAny)
  await home.run(5_000)
  expect(home.guest.badge(id)).toBe('only-here')

  await home.restartPhone()
  await home.sync()
  const read = (await home.computer()).attachments.read(file.hash, 0, file.size)
  expect(new TextDecoder().decode(await home.done(read))).toBe('a photo')
  await home.waitFor(() => home.guest.badge(id) === 'synced')
  await home.leave()
  // The host's confirmation is cached a second later, without a sync. After a power cut the badge may claim less.
  await home.run(5_000)
  await home.restartPhone({ isPowerCut: false })
  expect(home.guest.badge(id)).toBe('synced')
})

test('a guest refuses what only a member can propose, and keeps nothing of it pending', async () => {
  const home = await Home.withNote('- tea #home\n')
  const { writes, links, attachments, documents, renames } = home.guest.current
  const { value: file } = await home.done(attachments.put({ source: '', path: 'a.png' }, photo))
  await home.done(writes().editMetadata(id, { kind: 'trash' }, now))
  await home.sync()
  expect((await home.computer()).view.summary(id).trashed).toBe(true)
  const attempts = [
    writes().editMetadata(id, { kind: 'purge' }, now),
    writes().editMetadata(id, { kind: 'forget', before: 1, text: '' }, now),
    links.allRenames.rename({ what: 'tag', from: 'home', to: 'house' }, now),
    links.allRenames.rename({ what: 'notebook', from: 'Trips', to: 'Travel' }, now),
    attachments.replace(file.path, photo),
    attachments.mark(attachments.at(file.path), 'trashed'),
  ]
  for (const { error } of await home.done(Promise.all(attempts))) {
    expect(error).toMatchObject({ kind: 'not-now', message: expect.stringContaining('on a phone') })
  }
  expect([documents.pending(id), renames.log.jobs]).toEqual([null, []])
})

test('what is typed into a note that was deleted permanently meanwhile becomes a new note', async () => {
  const home = await Home.withNote('- tea\n')
  await home.leave()
  await home.replace(home.guest.current, 'tea', 'tea\n- milk')
  const computer = await home.computer()
  for (const kind of ['trash', 'purge']) {
    await home.done(computer.writes().editMetadata(id, { kind }, { ms: 5_000 }))
  }
  await home.sync()
  const notes = [...computer.machine.state.notes.values()]
  expect(notes).toMatchObject([{ id: expect.not.stringMatching(id), body: '- tea\n- milk\n' }])
})

/** The host has two of the phone's edits, but the phone does not know. It then changes both, and writes more. */
async function halfHandedOver(): Promise<Home> {
  const home = await Home.withNote('- tea\n- tea\n')
  const computer = await home.computer()
  const { current } = home.guest
  await home.replace(current, '- tea\n', '- tea\n- milk\n- eggs\n')
  home.phone.cable.onHostSends = () => {
    home.phone.cable.isSilent ||=
      computer.documents.pending(id) !== null || computer.machine.state.notes.get(id).rev > 1
  }
  await home.waitFor(() => home.phone.cable.isSilent)
  await home.leave()
  expect(home.guest.badge(id)).toBe('only-here')
  await home.replace(current, '- milk\n- eggs\n', '- oat milk\n')
  const { value: file } = await home.done(
    current.attachments.put({ source: '', path: 'a.png' }, photo),
  )
  await home.done(
    current.writes().create({ ...blank, body: `![](${file.path})` }, now, 'b'.repeat(32)),
  )
  await home.done(
    current.writes().editMetadata(id, { kind: 'tags', add: ['shop'], remove: [] }, now),
  )
  return home
}

async function expectMoved(home: Home): Promise<void> {
  await home.sync()
  const computer = await home.computer()
  expect(home.guest.current.hostId).toBe(computer.selfId)
  expect(await home.textOn(computer)).toBe('- tea\n- oat milk\n- tea\n')
  expect(computer.machine.state.notes.get(id)).toMatchObject({ tags: ['shop'], conflicts: [] })
  expect(computer.machine.state.notes.size).toBe(2)
  const files = [...computer.attachments.records()].map((file) => computer.attachments.info(file))
  expect(files).toMatchObject([{ isHere: true }])
  const dirs = new Set([...home.phone.disk.files().keys()].map((name) => name.split('/')[0]))
  expect([...dirs].sort()).toEqual(['files', 'group-b', 'guest.json'])
}

test('after its host has recovered and joined another group, a guest brings exactly what the host lacked [V17]', async () => {
  const home = await halfHandedOver()
  await home.join(home.host, await home.addComputer())
  await home.recover()
  await home.join(await home.addComputer(), home.host)
  home.guest.current.documents.openFor(id, 'window')
  await expectMoved(home)
  expect(home.guest.current.documents.handover()).toMatchObject([
    { noteId: id, windows: ['window'] },
  ])
})

test('a move that is cut off at any write loses nothing and doubles nothing [V17]', async () => {
  const home = await halfHandedOver()
  await home.join(await home.addComputer(), home.host)
  const { phone } = home
  const hasMoved = () => home.guest?.current.hostId === home.host.device.id
  for (let changes = 0; !hasMoved(); changes += stride) {
    phone.changesLeft = changes
    phone.connect()
    await home.waitFor(() => home.guest === null || hasMoved())
    await home.restartPhone()
    expect(await home.textOn(home.guest.current)).toBe('- tea\n- oat milk\n- tea\n')
  }
  expect(phone.crashes).toBeGreaterThan(scaled(20))
  await expectMoved(home)
})

test('a creation that is cut off at any write leaves an empty disk, or a guest that starts', async () => {
  const home = await Home.withNote('')
  for (let changes = 0, isCreated = false; !isCreated; changes += stride) {
    const phone = new Phone(home, home.host, 'tablet')
    phone.changesLeft = changes
    void phone.pair()
    await home.waitFor(() => phone.guest !== null || !phone.incarnation.isAlive)
    isCreated = phone.guest !== null
    phone.crash(true)
    phone.incarnation = { ...phone.incarnation, isAlive: true }
    const opened = await home.done(Guest.open(phone.ports()))
    expect(opened.error).toBeUndefined()
    if (isCreated) expect(opened.value.id).toBe(phone.id)
    phone.crash()
  }
})

test('a guest whose storage is incomplete or newer does not start, and its edits stay [V16]', async () => {
  const home = await Home.withNote('- tea\n')
  await home.leave()
  await home.replace(home.guest.current, 'tea', 'tea\n- milk')
  const { phone } = home
  await home.done(phone.close())
  const whole = phone.disk
  const outbox = () => [...phone.disk.files()].filter(([name]) => name.includes('/outbox/'))
  const before = outbox()
  const errorAfter = async (prefix: string, content: string | null) => {
    phone.disk = whole.copy()
    phone.incarnation.isAlive = true
    for (const name of phone.disk.files().keys()) {
      if (name.startsWith(prefix)) phone.disk.tamper(name, content && Buffer.from(content))
    }
    const opened = await home.done(Guest.open(phone.ports()))
    expect(outbox()).toEqual(before)
    return opened.error?.kind
  }
  expect(await errorAfter('group-a/wal/', null)).toBe('damaged')
  expect(await errorAfter('guest.json', null)).toBe('damaged')
  expect(await errorAfter('guest.json', '{"version":1}')).toBe('damaged')
  expect(await errorAfter('guest.json', '{"version":3}')).toBe('newer')
})
