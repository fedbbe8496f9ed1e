/** The promise of docs/formats.md: for each of its rows, a real device meets a file of the next version. */

import { createHash } from 'node:crypto'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { type Device, openDevice } from '../../src-main/app/device/open-device.ts'
import { checkUp } from '../../src-main/app/doctor/inspect.ts'
import { memberScrubbedFile } from '../../src-main/app/membership/member-eraser.ts'
import type { Entry } from '../../src-main/consensus/raft/entry.ts'
import { encodeConfChangeV2 } from '../../src-main/consensus/raft/wire/conf-change.ts'
import { changeCollections } from '../../src-main/entry/collections/changes.ts'
import { collectionsFolder, readCollections } from '../../src-main/entry/collections/list.ts'
import { writeApiFile } from '../../src-main/entry/serve/api-file.ts'
import { publishChannel } from '../../src-main/entry/serve/private-channel.ts'
import { SettingsFile } from '../../src-main/entry/shell/desktop-settings.ts'
import { reminderFile } from '../../src-main/entry/shell/reminder-file.ts'
import { encodeChecked } from '../../src-main/features/backup/checked-json.ts'
import { ensureCertificates } from '../../src-main/network/certificates/certificates.ts'
import { fileVault } from '../../src-main/network/identity/vault.ts'
import { withDisk } from '../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'
import { openJournal } from '../../src-main/storage/wal/open.ts'
import { editStorageIn } from '../../src-renderer/session/stored-edits.ts'
import { loadTabs, saveTabs } from '../../src-renderer/workspace/stored-tabs.ts'
import { activePage, singleTab } from '../../src-renderer/workspace/tabs.ts'
import { upload } from '../features/import/exports.ts'
import { importLoose } from '../features/import/loose-files.ts'
import { DraftScene } from '../renderer/session/draft-scene.ts'
import { encryptFolder, testPassphrase } from '../support/encrypted-folder.ts'
import { servingPhones } from '../support/phones.ts'
import { pdfOf } from '../support/sample-pdfs.ts'
import { applied, errorOf, Household, textOf, until, value, wait } from './support/devices.ts'
import {
  type NewerBytes,
  newerActivity,
  newerCommand,
  newerHistory,
  newerJournal,
  newerJson,
  newerNote,
  newerOutbox,
  newerState,
} from './support/newer-bytes.ts'
import { backupsOn, notesOn, run, versionsOf } from './support/operations.ts'

const tables = readFileSync(new URL('../../docs/formats.md', import.meta.url), 'utf8')
  .split('\n\n')
  .filter((block) => block.startsWith('|'))
  .map((table) =>
    table
      .trim()
      .split('\n')
      .map((line) =>
        line
          .split('|')
          .slice(1, -1)
          .map((cell) => cell.trim()),
      ),
  )

const namesIn = (cell: string) => cell.replaceAll('`', '').split(', ')

/** The page's rows that have a version. `next` is the lowest version that this release does not know. */
const rows = tables
  .filter(([head]) => head.includes('Versions'))
  // A phone meets its newer files in guest/storage.test.ts and entry/phone/worker.test.ts.
  .filter(([head]) => head[0] !== 'Database or file')
  .flatMap((table) => table.slice(2))
  .map(([names, , versions, ifNewer]) => ({
    name: namesIn(names)[0],
    next: Number(/\d+$/.exec(versions)?.[0]) + 1,
    outcome: /^(no start|kept|cache)/.exec(ifNewer)?.[0],
  }))
const rowsWith = (outcome: string) => rows.filter((row) => row.outcome === outcome)
const nextOf = (name: string) => rows.find((row) => row.name === name).next

const lease = pdfOf(['The rent is due monthly.'])
const shared = new Household()
let house = new Household()
/** A stopped device that has a snapshot, a note with two versions, an attachment, a backup and an activity log. */
let used = ''
let noteId = ''

beforeAll(async () => {
  used = await shared.newDir()
  await shared.stop(await shared.start('Laptop', used))
  const device = await shared.start('Laptop', used, { isKeyLost: true }) // a recovered group begins with a snapshot
  noteId = applied(await device.notes.create({ body: 'Flat\n', notebook: 'House' }, wait)).id
  await edit(device, 'Flat\n\nPay the rent. [[lease.pdf]]\n')
  value(await device.files.put('lease.pdf', [lease], wait, true))
  value(await backupsOn(device).create(await shared.newDir()))
  await shared.stop(device)
})
afterEach(async () => {
  vi.unstubAllGlobals()
  await house.close()
  house = new Household()
})
afterAll(() => shared.close())

async function edit(device: Device, body: string) {
  return applied(await run(device, 'PUT /v1/notes/{id}', { id: noteId, body }, wait))
}

async function copyOfUsed(): Promise<string> {
  const dir = await house.newDir()
  cpSync(used, dir, { recursive: true })
  return dir
}

function filesIn(dir: string): string[] {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(dir, join(parentPath, name)).replaceAll('\\', '/'))
    .sort()
}

/** A name of the page: `*` is any text within a name, `N` a number, and a final slash all that lies below. */
function patternOf(name: string): RegExp {
  const source = name.replaceAll('.', '\\.').replaceAll('*', '[^/]*').replace(/N$/, '\\d+')
  return new RegExp(`^${source}${name.endsWith('/') ? '' : '$'}`)
}

const bytesOf = (path: string) => (existsSync(path) ? readFileSync(path) : Buffer.alloc(0))

interface Planted {
  /** Relative to the folder. */
  readonly file: string
  isUnchanged(): boolean
}

/** Replaces the last file that fits the name, or adds one. */
function plant(dir: string, name: string, version: number, newer: NewerBytes = newerJson): Planted {
  const fitting = filesIn(dir).findLast((each) => patternOf(name).test(each))
  const file = fitting ?? name.replace(/\*|N$/, '1')
  const path = join(dir, file)
  const bytes = Buffer.from(newer(version, bytesOf(path)))
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, bytes)
  return { file, isUnchanged: () => bytesOf(path).equals(bytes) }
}

function withJournal(dir: string, write: (opened) => Promise<void>): Promise<void> {
  return withDisk(dir, async (disk) => {
    const opened = value(await openJournal(disk, { clock: systemClock, random: systemRandom }))
    await write(opened)
    await opened.journal.close()
  })
}

type Planter = (dir: string, name: string, version: number) => Planted | Promise<Planted>

function plantWith(newer: NewerBytes): Planter {
  return (dir, name, version) => plant(dir, name, version, newer)
}

const preventingStart: Record<string, Planter> = {
  'settings.json': plant,
  'keys.json': plant,
  'identity/identity.json': plant,
  'identity/met.json': plant,
  'identity/lasting-addresses.json': plant,
  'identity/chosen-voters.json': plant,
  'identity/lost.json': plant,
  'identity/unconfirmed.json': plant,
  'identity/informed.json': plant,
  'identity/parent.json': plant,
  'identity/unsent.json': plant,
  'identity/upgraded.json': plant,
  'wal/*-*': plantWith(newerJournal),
  'wal/mark': plantWith(newerJournal),
  'wal/reserve': plantWith(newerJournal),
  'snap/*': plantWith(newerJournal),
  'outbox/*.log': plantWith(newerOutbox),
  'names/N': plantWith(newerCommand),
  'names/carried-*': plant,
  'names/replace-*': plant,
  'names/change-*': plant,
  'names/brought-trash.json': plant,
  'names/renames.json': plant,
  'names/rename-requests.json': plant,
  'names/kept-notes.json': plant,
  'names/overwritten.json': plant,
  'names/link-meanings.json': plant,
  'renames/*.json': plant,
  'joining/invitation.json': plant,
  'queued-additions.json': plant,
  'switch.json': plant,
  'joining/*/': (dir) => {
    for (const part of ['identity', 'wal', 'snap', 'outbox'])
      cpSync(join(used, part), join(dir, 'joining', part), { recursive: true })
    const invitation = { version: 1, host: 'Desktop', members: [], isHeard: false }
    writeFileSync(join(dir, 'joining/invitation.json'), JSON.stringify(invitation))
    return plant(join(dir, 'joining'), 'outbox/*.log', nextOf('outbox/*.log'), newerOutbox)
  },
  'snapshot records': async (dir, _, version) => {
    await withJournal(dir, ({ journal, recovered }) => {
      const { index, term } = recovered.entries.at(-1)
      const records = () => [{ key: 'head', bytes: Uint8Array.of(version, 1, 0, 0, 0, 0) }]
      return journal.saveSnapshot({ ...recovered.snapshot, index, term }, { records }, 0)
    })
    rmSync(join(dir, 'notes/state.db'), { force: true }) // that of a later release is not read
    return { ...plant(dir, 'snap/*', version, (_, present) => present), file: 'snap' }
  },
}

/** The doctor does not look into a join, and its command reads the keys before it. */
const unseenByDoctor = ['joining/*/', 'keys.json']

async function expectUpdateAdvice(dir: string, planted: Planted, severity: string): Promise<void> {
  await withDisk(dir, async (disk) => {
    const { findings } = await checkUp(disk)
    expect(findings.filter(({ file }) => file === planted.file)).toMatchObject([
      { severity, advice: expect.stringContaining('Update Quire') },
    ])
  })
}

test.each(rowsWith('no start'))(
  'a newer $name prevents the start, and is unchanged',
  async ({ name, next }) => {
    const dataDir = await copyOfUsed()
    const planted = await preventingStart[name](dataDir, name, next)
    const listen = { host: '127.0.0.1', port: 0 }
    const opened = await openDevice({ dataDir, listen, discovery: false })
    if (opened.ok) await opened.value.close()
    expect(planted.isUnchanged()).toBe(true)
    expect(errorOf(opened)).toMatchObject({
      kind: 'newer',
      message: expect.stringContaining(planted.file),
    })
    expect(errorOf(opened).message).toMatch(/update Quire/i)
    if (!unseenByDoctor.includes(name)) await expectUpdateAdvice(dataDir, planted, 'damaged')
  },
)

async function backupsPause(dir: string, name: string, version: number): Promise<void> {
  const planted = plant(dir, name, version)
  const device = await house.start('Laptop', dir)
  const folder = await house.newDir()
  const backups = backupsOn(device)
  const paused = expect.stringContaining(`a newer version of Quire wrote ${name}`)
  expect(device.backup.backups.status.error).toEqual(paused)
  expect(errorOf(await backups.schedule(folder)).message).toEqual(paused)
  expect(errorOf(await backups.create(folder)).message).toEqual(paused)
  expect(errorOf(await backups.setPassphrase('seven green herons wait')).message).toEqual(paused)
  expect(errorOf(await backups.setPassphrase(null)).message).toEqual(paused)
  await house.stop(device)
  expect(filesIn(folder)).toEqual([])
  await expectUpdateAdvice(dir, planted, 'note')
  expect(planted.isUnchanged()).toBe(true)
}

/** Starts the device again after it has mirrored its note to `folder`, and `between` has run. */
async function restartMirroring(dir: string, between: (folder: string) => Planted) {
  const folder = await house.newDir()
  const first = await house.start('Laptop', dir, { mirror: folder })
  await until('the mirror', () => first.mirror.status.isUpToDate)
  await house.stop(first)
  const planted = between(folder)
  return { planted, folder, device: await house.start('Laptop', dir) }
}

async function mirroringPauses(dir: string, name: string, version: number): Promise<void> {
  const { planted, device } = await restartMirroring(dir, () => plant(dir, name, version))
  await edit(device, 'Flat\n\nThe rent is paid.\n')
  const paused = expect.stringContaining(`a newer version of Quire wrote ${name}`)
  expect(await until('the error', () => device.mirror.status.error)).toEqual(paused)
  expect(errorOf(await device.mirror.choose(await house.newDir())).message).toEqual(paused)
  await device.mirror.choose(null)
  await house.stop(device)
  await expectUpdateAdvice(dir, planted, 'note')
  expect(planted.isUnchanged()).toBe(true)
}

async function syncingStops(dir: string, newer: Pick<Entry, 'type' | 'data'>): Promise<void> {
  let entry: Entry
  await withJournal(dir, ({ journal, recovered }) => {
    const { index, term } = recovered.entries.at(-1)
    entry = { ...newer, term, index: index + 1 }
    return journal.save({ ...recovered.hardState, commit: entry.index }, [entry])
  })
  const device = await house.start('Laptop', dir)
  expect(JSON.stringify(await device.status())).toContain('update Quire on this device')
  await house.stop(device)
  await withJournal(dir, async ({ recovered }) => {
    const stored = recovered.entries.find(({ index }) => index === entry.index)
    expect([...stored.data]).toEqual([...entry.data])
  })
}

function storageWith(items: Record<string, string>) {
  return {
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, text: string) => Object.assign(items, { [key]: text }),
  }
}

const kept: Record<string, (dir: string, name: string, version: number) => Promise<void>> = {
  'backups.json': backupsPause,
  'backup-keys/keys.json': backupsPause,
  'phones/certificates.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    await house.stop(await house.start('Laptop', dir))
    await withDisk(dir, async (disk) => {
      const ports = { disk, vault: fileVault, random: systemRandom, clock: systemClock }
      const { message } = errorOf(await ensureCertificates(ports))
      expect(message.text).toContain(`A newer version of Quire wrote ${name}`)
    })
    expect(planted.isUnchanged()).toBe(true)
  },
  'phones/phones.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    const device = await house.start('Laptop', dir, servingPhones())
    const expected = `(${name}) is from a newer version of Quire`
    expect((await device.phones.state()).problem).toContain(expected)
    expect(errorOf(await device.phones.invite({ port: 0 })).message).toContain(expected)
    value(await device.phones.turnOff())
    await house.stop(device)
    expect(planted.isUnchanged()).toBe(true)
  },
  'mirror/settings.json': mirroringPauses,
  'mirror/*.record': mirroringPauses,
  commands: (dir, _, version) =>
    syncingStops(dir, { type: 'EntryNormal', data: Uint8Array.of(version, 1, 2) }),
  'membership changes': (dir, _, version) => {
    const data = encodeConfChangeV2({
      kind: 'v2',
      transition: 'ConfChangeTransitionAuto',
      changes: [{ type: 'ConfChangeAddLearnerNode', nodeId: 7n }],
      context: Uint8Array.of(version, 1, 2),
    })
    return syncingStops(dir, { type: 'EntryConfChangeV2', data })
  },
  'history/*.hist': async (dir, name, version) => {
    const planted = plant(dir, name, version, newerHistory)
    const device = await house.start('Laptop', dir)
    const { rev } = await edit(device, 'Flat\n\nThe rent is paid.\n')
    value(await versionsOf(device).forget(noteId, rev, wait))
    value(await versionsOf(device).list(noteId, { limit: 10, cursor: null }))
    const other = applied(await device.notes.create({ body: 'Garden' }, wait))
    await house.stop(device)
    expect(planted.isUnchanged()).toBe(true)
    expect(filesIn(dir)).toContain(`history/${other.id}.hist`)
  },
  'notes/*.json': async (dir, name, version) => {
    const { file } = plant(dir, name, version, newerNote)
    const planted = bytesOf(join(dir, file))
    const device = await house.start('Laptop', dir)
    expect(await textOf(device, noteId)).toContain('Pay the rent.')
    await edit(device, 'Flat\n\nThe rent is paid.\n')
    await house.stop(device)
    expect(bytesOf(join(dir, `notes/aside/${noteId}-1.json`))).toEqual(planted)
    expect(bytesOf(join(dir, file)).toString()).toContain('The rent is paid.')
  },
  'activity/events.log': async (dir, name, version) => {
    const planted = plant(dir, name, version, newerActivity)
    const device = await house.start('Laptop', dir)
    const before = await device.activity.list()
    value(await backupsOn(device).create(await house.newDir()))
    expect(await device.activity.list()).not.toEqual(before)
    await house.stop(device)
    expect(planted.isUnchanged()).toBe(true)
  },
  'auto-lock.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    const { key } = await encryptFolder(dir)
    const device = await house.start('Laptop', dir, { key, onEncryptionTurned: () => undefined })
    expect(device.lock.autoLock).toEqual({ idleMinutes: null, isWithScreen: true })
    const changed = await device.lock.configure({ idleMinutes: 5, isWithScreen: true })
    expect(errorOf(changed).message).toMatch(/newer version/)
    value(await device.encryption.turnOff(testPassphrase))
    await house.stop(device)
    await house.stop(await house.start('Laptop', dir, { key }))
    expect(planted.isUnchanged()).toBe(true)
  },
  'window-storage.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    const device = await house.start('Laptop', dir)
    expect(await device.windowStorage.open({ items: [['theme', 'dark']], words: [] })).toBe(false)
    expect(device.windowStorage.data.items).toEqual([['theme', 'dark']])
    await device.windowStorage.remove()
    device.windowStorage.set('theme', 'light')
    await house.stop(device)
    expect(planted.isUnchanged()).toBe(true)
  },
  'drafts/*.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    const device = await house.start('Laptop', dir)
    expect(await device.drafts.list()).toEqual([])
    await house.stop(device)
    expect(planted.isUnchanged()).toBe(true)
  },
  'assistants/*.json': async (dir, name, version) => {
    const connection = '3f2b8c1e-5a47-4d09-9c63-7e1f0a2b4c5d'
    const planted = plant(dir, name.replace('*', `${connection}.${noteId}`), version)
    const device = await house.start('Laptop', dir)
    expect(await run(device, 'assistants/list', null)).toEqual({ connections: [] })
    const writes = (await device.member()).writes(undefined, { id: connection, client: '' })
    expect((await writes.appendText(noteId, 'More', wait)).ok).toBe(false)
    await house.stop(device)
    expect(planted.isUnchanged()).toBe(true)
  },
  'a backup': async (dir, _, version) => {
    const device = await house.start('Laptop', dir)
    const folder = await house.newDir()
    const { path } = value(await backupsOn(device).create(folder))
    plant(path, 'manifest.json', version, (_, present) => {
      const { checksum: _sum, ...manifest } = JSON.parse(present.toString())
      return encodeChecked({ ...manifest, version })
    })
    const files = filesIn(folder).map((file) => join(folder, file))
    const before = files.map(bytesOf)
    // The next backup has no attachment, so only the newer one needs the stored copy.
    value(await notesOn(device).trash(noteId, wait))
    for (const state of ['trashed', 'purged'] as const)
      value(await device.files.mark('lease.pdf', state))
    expect(value(await backupsOn(device).create(folder)).files).toBe(0)
    expect(errorOf(await backupsOn(device).verify(path)).message).toMatch(/newer version/)
    await expect(house.start('New', undefined, { restoreFrom: path })).rejects.toThrow(
      /newer version/,
    )
    expect(files.map(bytesOf)).toEqual(before)
  },
  'quire.json': async (dir, name, version) => {
    const device = await house.start('Laptop', dir)
    const folder = await house.newDir()
    const planted = plant(folder, name, version, () =>
      JSON.stringify({ quire: version, notes: [] }),
    )
    writeFileSync(join(folder, 'Garden.md'), 'Plant the beans.')
    const files = [name, 'Garden.md'].map((path) => ({
      path,
      bytes: bytesOf(join(folder, path)),
      modifiedAt: null,
    }))
    const report = value(await importLoose(device, '', files))
    expect(report).toMatchObject({ imported: 1 })
    expect(JSON.stringify(report)).toContain('A newer version of Quire made this export.')
    expect(planted.isUnchanged()).toBe(true)
  },
  '.quire-mirror/group-*': async (dir, name, version) => {
    const { planted, device, folder } = await restartMirroring(dir, (folder) =>
      plant(folder, name, version),
    )
    expect(value(await device.mirror.choose(folder)).warning).toBeUndefined()
    value(await device.mirror.choose(null))
    expect(planted.isUnchanged()).toBe(true)
  },
  'desktop.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    const settings = new SettingsFile(dir)
    settings.change({ colours: 'dark' })
    expect(settings.isNewer).toBe(true)
    expect(settings.get().colours).toBe('dark')
    expect(planted.isUnchanged()).toBe(true)
  },
  'collections.json': async (dir, name, version) => {
    const defaultDir = join(await house.newDir(), 'Quire')
    mkdirSync(collectionsFolder(defaultDir))
    const planted = plant(collectionsFolder(defaultDir), name, version)
    expect(readCollections(defaultDir)).toMatchObject({ all: [{ name: null }], problem: 'newer' })
    const added = await changeCollections(defaultDir, { kind: 'add', name: 'Work', dataDir: dir })
    expect(added).toEqual({ ok: false, error: expect.stringMatching(/newer version/) })
    expect(planted.isUnchanged()).toBe(true)
  },
  'reminders.json': async (dir, name, version) => {
    const planted = plant(dir, name, version)
    const file = reminderFile(dir)
    expect(file.get().since).toBeNull()
    file.change({ since: '2027-05-01T09:30' })
    expect(planted.isUnchanged()).toBe(true)
  },
  'quire.tabs': async (_, name, version) => {
    const planted = JSON.stringify({ version, panes: [{ tabs: [{ page: { kind: 'later' } }] }] })
    const stored = { [name]: planted }
    vi.stubGlobal('navigator', {})
    vi.stubGlobal('location', { hash: '' })
    vi.stubGlobal('localStorage', storageWith(stored))
    vi.stubGlobal('sessionStorage', storageWith({}))
    loadTabs()
    saveTabs(singleTab({ kind: 'tasks' }))
    vi.stubGlobal('sessionStorage', storageWith({})) // the next start
    expect(activePage(loadTabs())).toEqual({ kind: 'tasks' })
    expect(stored[name]).toBe(planted)
  },
  'quire.drafts.*': async (_, name, version) => {
    const scene = new DraftScene()
    const keyOf = (each: number) => name.replace('*', `${each}.laptop`)
    scene.backup.set(keyOf(version), '[{"id":"a","text":"Later"}]')
    scene.backup.set(keyOf(version - 1), '[{"id":"b","text":"Lunch"}]')
    scene.openPage()
    await expect.poll(() => [...scene.backup.keys()]).toEqual([keyOf(version)])
    expect(scene.texts).toEqual(['Lunch'])
  },
  'quire.words.*': async (_, name, format) => {
    const key = name.replace('*', 'later')
    const planted = JSON.stringify({ format, text: 'Lunch with Bo' })
    const stored = { [key]: planted }
    const storage = editStorageIn(Object.assign(Object.create(storageWith(stored)), stored))
    expect(storage.all()).toEqual([])
    expect(stored[key]).toBe(planted)
    stored[key] = JSON.stringify({ format: format - 1, text: 'Lunch with Bo' })
    expect(storage.all()).toEqual([{ author: 'later', text: 'Lunch with Bo' }])
  },
}

test.each(rowsWith('kept'))('a newer $name is kept', async ({ name, next }) => {
  await kept[name](await copyOfUsed(), name, next)
})

const caches: Record<string, Planter> = {
  'identity/confirmed.json': plant,
  'identity/addresses.json': plant,
  'identity/hours.json': plant,
  'identity/reports.json': plant,
  'identity/log-samples.json': plant,
  'identity/deletion-times.json': plant,
  'identity/scrubbed.json': plant,
  'history/mark.json': plant,
  'notes/state.db': plantWith(newerState),
  'notes/derived/*.seg': plantWith((version) => `quire-derived ${version} later\n`),
  'files/text/*': (dir, name, version) => {
    const file = name.replace('*', createHash('sha256').update(lease).digest('hex'))
    return plant(dir, file, version, () => `quire-pdf-text ${version} later\n`)
  },
  'encodings/chosen.json': plant,
  'mirror/deleted.json': plant,
  'api.json': plant,
  'channel.json': plant,
}

describe('a device whose caches are all newer', () => {
  const planted = new Map<string, Planted>()
  let dir = ''
  let device: Device

  beforeAll(async () => {
    dir = await shared.newDir()
    cpSync(used, dir, { recursive: true })
    for (const { name, next } of rowsWith('cache'))
      planted.set(name, await caches[name](dir, name, next))
    device = await shared.start('Laptop', dir)
    await shared.pair(device, await shared.start('Desktop'))
    await edit(device, 'Flat\n\nThe rent is paid. [[lease.pdf]]\n')
    const address = { api: 'http://127.0.0.1:1', token: 'token', peer: device.peerAddress }
    await writeApiFile(dir, { ...address, deviceId: device.id, pid: process.pid })
    return publishChannel(device, dir)
  })

  // The search also waits for the PDF. Its words are not asked for: on a busy machine, reading it may hit the time limit.
  test('finds a note by its words', async () => {
    const query = 'paid'
    const { notes } = await run(device, 'GET /v1/search', { query, limit: 5, files: true }, wait)
    expect(notes.map(({ id }) => id)).toEqual([noteId])
  })

  /** A running device takes half a minute to write these. */
  const writtenAtStop = ['history/mark.json', 'notes/state.db']
  const inOrder = rowsWith('cache').toSorted(
    (a, b) => writtenAtStop.indexOf(a.name) - writtenAtStop.indexOf(b.name),
  )

  async function eraseNote(): Promise<void> {
    const { id } = value(await device.notes.create({ body: 'A slip' }, { ms: 0 }))
    for (const purge of [false, true]) await run(device, 'DELETE /v1/notes/{id}', { id, purge })
    const { eraser, machine } = await device.member()
    await until('the deletion', () => machine.state.purged.has(id))
    await until('the erasure', async () => (await eraser.eraseNow()).ok)
  }

  async function deleteMirroredFile(): Promise<void> {
    const folder = await shared.newDir()
    value(await device.mirror.choose(folder))
    await until('the mirror', () => device.mirror.status.isUpToDate)
    rmSync(join(folder, 'House/Flat.md'))
  }

  test.each(inOrder)('rebuilds $name', async ({ name, next }) => {
    const versionOf = (file: string) =>
      /(?:"version":|quire-[a-z-]+ )(\d+)/.exec(bytesOf(join(dir, file)).toString('latin1'))?.[1]
    const versions = () =>
      filesIn(dir)
        .filter((file) => patternOf(name).test(file))
        .map(versionOf)
    if (name === memberScrubbedFile.path) await eraseNote()
    if (name === 'encodings/chosen.json')
      value(await upload(device, 'Old.txt', Buffer.from('Café', 'latin1'), { encoding: 'latin1' }))
    if (name === 'identity/deletion-times.json') {
      value(await device.files.put('slip.png', [Buffer.from('slip')], wait, true))
      value(await device.files.mark('slip.png', 'trashed'))
    }
    if (name === 'mirror/deleted.json') await deleteMirroredFile()
    if (writtenAtStop.includes(name)) await shared.stop(device)
    await until(
      name,
      () => !planted.get(name).isUnchanged() && versions().includes(String(next - 1)),
    )
    expect(versions()).not.toContain(String(next))
  })

  test('has no file that the page lacks', () => {
    const patterns = tables
      .flatMap((table) => table.slice(2).flatMap(([names]) => namesIn(names)))
      .map(patternOf)
    const files = filesIn(dir).filter((file) => !/^lock|\.tmp$/.test(file))
    expect(files.filter((file) => !patterns.some((pattern) => pattern.test(file)))).toEqual([])
  })
})

test('every row of the page has its case, and every case its row', () => {
  const names = (outcome: string) =>
    rowsWith(outcome)
      .map(({ name }) => name)
      .sort()
  expect(rows.filter(({ outcome }) => outcome === undefined)).toEqual([])
  expect(names('no start')).toEqual(Object.keys(preventingStart).sort())
  expect(names('kept')).toEqual(Object.keys(kept).sort())
  expect(names('cache')).toEqual(Object.keys(caches).sort())
})
