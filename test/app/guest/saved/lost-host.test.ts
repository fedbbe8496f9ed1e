/** A phone saves all its notes, and a restored, a new or the same device imports them. */
import { buffer } from 'node:stream/consumers'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { expect, onTestFinished, test, vi } from 'vitest'
import { fingerprintsMax } from '../../../../src-main/core/note-files/copies/copied-note.ts'
import { DiskFailed } from '../../../../src-main/storage/disk/disk.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import {
  addDataNote,
  lettered,
  saveLettered,
  settledCanvases,
} from '../../../support/data-notes.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { invitePhone } from '../../../support/phones.ts'
import { until, value, wait } from '../../support/devices.ts'
import { add, filesOf, Home, importZip, notesOf, noWait, replace, saveAll } from './home.ts'

const doses = '# Doses\n\nTake 5 mg\n\n- [ ] Call back\n\nRoom 12\n\n- [ ] Call back\n\nBus 7\n'
const gif = (words: string) => Buffer.from(`GIF89a ${words}`)
const holdsAllBut = (phone, count: number) =>
  until(
    'the pictures have arrived',
    async () => (await phone.call('guest/export', null)).lacking.length === count,
  )

test('a week on the phone reaches last week’s backup or a new device, and nothing is doubled [I30]', async () => {
  const home = await Home.open()
  const { host } = home
  const id = await add(host, doses, { tags: ['old', 'kept'] })
  const binned = await add(host, 'Old list\n')
  const secret = await add(host, 'Door code 1234\n')
  const canvas = await addDataNote(host, 'Plan.canvas', lettered('ab'))
  value(await host.files.put('old.gif', [gif('old')], wait))
  const restore = await home.backUp()
  const disk = new LyingDisk()
  const first = await home.pair(disk)
  // More changes than a note's record remembers.
  for (let dose = 80; dose >= 10; dose--) await replace(host, id, /\d+ mg/, `${dose} mg`)
  value(await host.notes.edit(id, { tags: ['kept', 'health'], notebook: 'Home' }, wait))
  const weekly = await add(host, 'Of this week\n')
  const base = await addDataNote(host, 'Books.base', 'views:\n  - type: table\n    name: All\n')
  await saveLettered(host, 'Plan.canvas', 'ac')
  value(await host.files.put('scan.bin', [Buffer.from([0, 1, 2])], wait))
  await home.synced(first)
  await holdsAllBut(first, 1)
  await home.house.stop(host)
  await first.engine.close()
  for (const name of disk.files().keys()) if (name.endsWith('.hist')) disk.tamper(name, null)
  const phone = home.startPhone(disk)
  const { link } = await phone.attach(weekly, 'view.gif', gif('view'))
  await phone.append(weekly, `![](${link})\n`)
  await replace(phone, id, 'Room 12', 'Room 14')
  await replace(phone, canvas, /.*/s, lettered('acd'))
  value(await phone.engine.device.notes.edit(id, { title: 'Pills', pinned: true }, noWait))
  value(await phone.engine.device.notes.mark('trash', binned, noWait))
  expect(await phone.call('guest/export', null)).toMatchObject({
    notes: 6,
    lacking: ['scan.bin'],
    isPartial: false,
  })
  const body = doses.replace('5 mg', '10 mg').replace('12', '14')
  const zip = await saveAll(phone)
  const manifest = JSON.parse(strFromU8(unzipSync(zip)['quire.json']))
  expect(manifest.quire).toBe(3)
  const { versions } = manifest.notes.find((note) => note.id === id).copy
  const committed = versions.filter(({ hash }) => !textHash(body).startsWith(hash))
  expect(committed).toHaveLength(1 + fingerprintsMax)

  const restored = await restore()
  await replace(restored, id, 'Bus 7', 'Bus 9')
  await saveLettered(restored, 'Plan.canvas', 'abx')
  value(await restored.notes.mark('purge', secret, wait))
  const details = { title: 'Pills', tags: ['health', 'kept'], notebook: 'Home', pinned: true }
  for (const device of [restored, await home.newDevice()]) {
    const isRestored = device === restored
    const report = await importZip(device, zip)
    expect(report.refused).toEqual([])
    expect(report.warnings.map(({ path }) => path)).toEqual(isRestored ? ['Door code 1234.md'] : [])
    const notes = await notesOf(device)
    const ids = [id, binned, canvas, weekly, base, ...(isRestored ? [] : [secret])]
    expect(Object.keys(notes).sort()).toEqual(ids.sort())
    expect(notes).toMatchObject({
      [id]: { ...details, body: isRestored ? body.replace('7', '9') : body, conflicts: 0 },
      [binned]: { trashed: true },
      [weekly]: { body: `Of this week\n![](${link})\n` },
    })
    expect(await settledCanvases(device)).toEqual({ 'Plan.canvas': isRestored ? 'acdx' : 'acd' })
    expect(await filesOf(device)).toEqual(['Books.base', 'Plan.canvas', link, 'old.gif'].sort())

    await replace(device, id, 'Room 14', 'Room 12')
    value(await device.notes.edit(id, { title: null, pinned: false, tags: [] }, wait))
    value(await device.notes.mark('restore', binned, wait))
    value(await device.notes.mark('trash', base, wait))
    for (const each of [weekly, canvas]) value(await device.notes.mark('purge', each, wait))
    value(await device.files.mark('old.gif', 'trashed'))
    value(await device.files.mark(link, 'purged'))
    const later = await notesOf(device)
    expect(await importZip(device, zip)).toMatchObject({ imported: 0, refused: [] })
    expect(await notesOf(device)).toEqual(later)
    expect(await filesOf(device)).toEqual([])
  }
})

test('the unsent zip carries details and Trash, leaves what was changed here too, and can be undone', async () => {
  const home = await Home.open()
  const { host } = home
  const id = await add(host, doses, { tags: ['old'] })
  const binned = await add(host, 'Old list\n')
  const disputed = await add(host, 'Rent 500\n')
  const phone = await home.pair()
  value(await host.phones.revoke(phone.engine.device.guest.id))
  const { notes } = phone.engine.device
  const details = { title: 'Pills', tags: ['new'], notebook: 'Home', pinned: true }
  value(await notes.edit(id, details, noWait))
  value(await notes.edit(disputed, { notebook: 'Flat' }, noWait))
  for (const each of [binned, disputed]) value(await notes.mark('trash', each, noWait))
  const created = value(await notes.create({ body: 'New\n' }, noWait)).id
  await replace(host, disputed, '500', '550')
  value(await host.notes.edit(disputed, { notebook: 'Money' }, wait))
  const before = await notesOf(host)
  const { bytes } = await phone.call('guest/unsent', null)
  for (let time = 0; time < 2; time++) {
    const report = await importZip(host, bytes)
    expect(report.warnings).toHaveLength(time === 0 ? 2 : 0)
    expect(await notesOf(host)).toMatchObject({
      [id]: details,
      [binned]: { trashed: true },
      [disputed]: before[disputed],
      [created]: { trashed: false },
    })
    value(await (await host.transfer.importing()).undo(report.id))
    await until('it is undone', async () => (await host.member()).proposer.sizes.commands === 0)
    expect(await notesOf(host)).toMatchObject({ ...before, [created]: { trashed: true } })
  }
})

test('a zip whose edits have synced since changes nothing, also once their versions are forgotten', async () => {
  const home = await Home.open()
  const { host } = home
  const id = await add(host, doses)
  const untouched = await add(host, 'Door code 1234\n')
  const disk = new LyingDisk()
  await (await home.pair(disk)).engine.close()
  home.isOffline = true
  const phone = home.startPhone(disk)
  await phone.append(id, '- milk\n')
  const zip = await saveAll(phone)
  await phone.append(id, '- eggs\n')
  home.isOffline = false
  value(await phone.call('guest/reconnect', {}))
  await home.synced(phone)
  await replace(host, id, '- milk\n', '')
  await replace(host, untouched, '1234', '12')
  await replace(host, untouched, ' 12', '')
  const member = await host.member()
  const forget = value(await member.historyView.toForget(untouched, 3))
  value(await member.writes().editMetadata(untouched, forget, wait))
  const before = await notesOf(host)
  expect(await importZip(host, zip)).toMatchObject({ imported: 0, warnings: [] })
  expect(await notesOf(host)).toEqual(before)
})

test('a zip changes nothing on a host that was put back, once the phone has merged into it', async () => {
  const home = await Home.open()
  const id = await add(home.host, doses)
  const phone = await home.pair()
  const connect = async () => {
    const { origin } = await invitePhone(home.host)
    value(await phone.call('guest/reconnect', { address: origin }))
  }
  const putBack = await home.copyFolder()
  await connect()
  await replace(home.host, id, '5 mg', '10 mg')
  await home.synced(phone)
  await replace(phone, id, 'Room 12', 'Room 14')
  await home.synced(phone)
  const zip = await saveAll(phone)
  await home.house.stop(home.host)
  home.host = await putBack()
  await replace(home.host, id, 'Bus 7', 'Bus 9')
  await connect()
  await until('the merge', async () => (await notesOf(home.host))[id].body.includes('Room 14'))
  await replace(home.host, id, '10 mg', '5 mg')
  expect(await importZip(home.host, zip)).toMatchObject({ imported: 0, unchanged: 1 })
})

test('a device that has the notes from files merges from a common text, or keeps both and lists a conflict', async () => {
  const home = await Home.open()
  const { host } = home
  const vault = (text: string) => zipSync({ 'Trip.md': strToU8(text) })
  const id = await add(host, doses)
  const exported = await buffer(host.transfer.exportZip())
  await importZip(host, vault('- tent\n- map\n'), 'Vault')
  await replace(host, id, '5 mg', '10 mg')
  const zip = await saveAll(await home.pair())
  const device = await home.newDevice()
  await importZip(device, exported)
  await importZip(device, vault('- tent\n- rope\n'), 'Vault')
  await replace(device, id, 'Bus 7', 'Bus 9')
  for (let time = 0; time < 2; time++) {
    await importZip(device, zip)
    expect(Object.values(await notesOf(device))).toMatchObject([
      { body: doses.replace('5 mg', '10 mg').replace('7', '9'), conflicts: 0 },
      { body: '- tent\n- rope\n- map\n', conflicts: 1 },
    ])
  }
  const [, trip] = Object.keys(await notesOf(device))
  expect(value(await (await device.member()).historyView.reviews(trip))).toHaveLength(1)
})

test('attachments follow the week’s renames and replacements, and take back none that were made here [I31]', async () => {
  const home = await Home.open()
  const put = async (device, name: string, words: string) =>
    value(await device.files.put(`${name}.gif`, [gif(words)], wait, true))
  for (const name of ['renamed', 'there', 'here', 'both']) await put(home.host, name, name)
  const restore = await home.backUp()
  value(await (await home.host.member()).attachments.renames.rename('renamed.gif', 'new.gif'))
  for (const name of ['there', 'both']) await put(home.host, name, `${name} of the week`)
  const phone = await home.pair()
  await holdsAllBut(phone, 0)
  const device = await restore()
  for (const name of ['here', 'both']) await put(device, name, `${name} since`)
  for (let time = 0; time < 2; time++) {
    expect((await importZip(device, await saveAll(phone))).refused).toEqual([])
    const { 'quire.json': _, ...files } = unzipSync(await buffer(device.transfer.exportZip()))
    expect(Object.entries(files).map(([path, bytes]) => [path, strFromU8(bytes).slice(7)])).toEqual(
      [
        [expect.stringMatching(/^both \(conflict/), 'both of the week'],
        ['both.gif', 'both since'],
        ['here.gif', 'here since'],
        ['new.gif', 'renamed'],
        ['there.gif', 'there of the week'],
      ],
    )
  }
})

test('a full, a damaged and a half-readable storage give what they hold [V55]', async () => {
  const home = await Home.open()
  const { host } = home
  const id = await add(host, doses, { tags: ['kept'] })
  await addDataNote(host, 'Plan.canvas', lettered('ab'))
  value(await host.files.put('big.gif', [gif('big'.repeat(9_000))], wait))
  const disk = new LyingDisk()
  const phone = await home.pair(disk)
  await holdsAllBut(phone, 0)
  await host.phones.turnOff()
  await phone.append(id, '- milk\n')
  const unreadable = (paths: RegExp) => (copy: LyingDisk) => {
    const read = copy.read.bind(copy)
    copy.read = (name, ...range) =>
      paths.test(name)
        ? Promise.reject(new DiskFailed('broken', name, 'lost'))
        : read(name, ...range)
  }
  for (const [damage, expected] of [
    [unreadable(/\/(wal|snap)\//), { notes: 1, isPartial: true }],
    [(copy) => Object.assign(copy, { capacity: 0 }), { notes: 2, lacking: [], isPartial: false }],
    [(copy) => copy.tamper('guest.json', null), { notes: 2, lacking: [], isPartial: true }],
    [unreadable(/^files\/|\/outbox\//), { notes: 2, lacking: ['big.gif'], isPartial: true }],
  ]) {
    const copy = disk.copy().crash(() => true)
    damage(copy)
    const damaged = home.startPhone(copy)
    expect(await damaged.call('guest/export', null)).toMatchObject(expected)
    await importZip(host, await saveAll(damaged))
    expect(Object.values(await notesOf(host))).toMatchObject([
      { body: `${doses}- milk\n`, tags: ['kept'], conflicts: 0 },
      { body: lettered('ab') },
    ])
  }

  const { slice } = Blob.prototype
  const noRoom = vi.spyOn(Blob.prototype, 'slice').mockImplementation(function (...range) {
    if (this.size > 20_000) throw new DOMException('no room', 'NotReadableError')
    return slice.apply(this, range)
  })
  onTestFinished(() => noRoom.mockRestore())
  expect(await phone.call('guest/export', null)).toMatchObject({ notes: 2, lacking: ['big.gif'] })
})

test('an unsent zip of 0.5.0 merges from its base, once', async () => {
  const { host } = await Home.open()
  const id = await add(host, doses)
  await replace(host, id, 'Bus 7', 'Bus 9')
  const body = doses.replace('5 mg', '10 mg')
  const at = '2026-01-01T00:00:00.000Z'
  const details = { title: null, tags: ['removed'], createdAt: at, updatedAt: at, origin: null }
  const entry = { path: 'Doses.md', id, rev: 0, text: textHash(body), base: doses, ...details }
  const manifest = JSON.stringify({ quire: 2, notes: [entry] })
  const zip = zipSync({ 'Doses.md': strToU8(body), 'quire.json': strToU8(manifest) })
  await importZip(host, zip)
  expect(await notesOf(host)).toMatchObject({
    [id]: { body: body.replace('7', '9'), tags: [], conflicts: 0 },
  })
  await replace(host, id, '10 mg', '5 mg')
  expect(await importZip(host, zip)).toMatchObject({ imported: 0, unchanged: 1 })
})
