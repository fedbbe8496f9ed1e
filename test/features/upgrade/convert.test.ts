/** The conversion of release 7101224's directories on a simulated disk: crashes, a full disk, and damage. */
import { describe, expect, test } from 'vitest'
import { salvageNotes } from '../../../src-main/app/doctor/salvage.ts'
import { settleLayout } from '../../../src-main/core/data-dir/layout.ts'
import { convertDirectory } from '../../../src-main/features/upgrade/convert.ts'
import { notebookFrom } from '../../../src-main/features/upgrade/old-commands.ts'
import {
  readUpgradeNotice,
  upgradeMessage,
} from '../../../src-main/features/upgrade/upgrade-notice.ts'
import { isFirstRelease, readIdentity } from '../../../src-main/network/identity/identity.ts'
import { fileVault, type Vault } from '../../../src-main/network/identity/vault.ts'
import type { HostDisk } from '../../../src-main/storage/disk/disk.ts'
import { readHistory } from '../../../src-main/storage/history-files/history-file.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { scanDirectory } from '../../../src-main/storage/wal/scan.ts'
import { validateNotebook } from '../../../src-shared/notes/fields.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { readFixture, type StoredDevice } from './fixture.ts'

const fixture = readFixture('7101224')

async function diskOf({ files }: StoredDevice): Promise<LyingDisk> {
  const disk = new LyingDisk()
  for (const [path, content] of Object.entries(files)) {
    if (path.includes('/')) await disk.makeDir(path.slice(0, path.lastIndexOf('/')))
    await disk.write(path, 0, Buffer.from(content, 'base64'))
  }
  return disk.copy()
}

/** What a start does before it opens the membership. */
async function start(disk: LyingDisk, vault: Vault = fileVault) {
  const host: HostDisk = Object.assign(disk, { close: async () => undefined })
  await settleLayout(host)
  if (!(await isFirstRelease(host))) return { ok: true }
  return convertDirectory(host, {
    clock: systemClock,
    random: seededRandom(1),
    vault,
    name: 'Here',
  })
}

const filesIn = (disk: LyingDisk, dir: string) =>
  Object.fromEntries(
    [...disk.files()]
      .filter(([name]) => name.startsWith(dir))
      .map(([name, bytes]) => [name.slice(dir.length), bytes.toString('base64')]),
  )

async function contentOf(disk: LyingDisk) {
  return {
    isLogSound: (await scanDirectory(disk)).ok,
    isIdentitySound: (await readIdentity(disk, fileVault)).ok,
    notes: (await salvageNotes(disk)).notes,
    history: filesIn(disk, 'history/'),
    aside: filesIn(disk, 'old/before-upgrade/'),
    notice: await readUpgradeNotice(disk),
  }
}

describe.each(['Solo', 'Desktop'] as const)('%s', (name) => {
  test('a kill or a power cut at every step leaves a directory that the next start finishes', async () => {
    const original = await diskOf(fixture[name])
    const whole = original.copy()
    const crashed: LyingDisk[] = []
    const random = seededRandom(2)
    whole.fault = ({ verb }) => {
      if (verb === 'read' || verb === 'list') return null
      // Before a sync the most is at stake in a power cut; before any other call, a kill leaves something new.
      const isSync = verb === 'sync' || verb === 'syncDir'
      crashed.push(isSync ? whole.crash(() => random.below(2) === 0) : whole.copy())
      return null
    }
    expect(await start(whole)).toMatchObject({ ok: true })
    whole.fault = () => null
    crashed.push(whole.crash(() => false))
    const expected = await contentOf(whole)
    const { 'settings.json': _, ...moved } = fixture[name].files
    expect(expected).toMatchObject({ isLogSound: true, isIdentitySound: true, aside: moved })
    expect(expected.notes.length).toBeGreaterThan(5)
    expect(crashed.length).toBeGreaterThan(50)
    for (const disk of crashed) {
      expect(await start(disk)).toMatchObject({ ok: true })
      expect(await contentOf(disk)).toEqual(expected)
    }
  })
})

test('a full disk leaves the old directory as it was, and the conversion succeeds once there is space', async () => {
  const disk = await diskOf(fixture.Solo)
  disk.capacity = [...disk.files().values()].reduce((sum, { length }) => sum + length, 50_000)
  await expect(start(disk)).rejects.toMatchObject({ failure: 'full' })
  expect(filesIn(disk, '')).toEqual(fixture.Solo.files)
  disk.capacity = Number.POSITIVE_INFINITY
  expect(await start(disk)).toMatchObject({ ok: true })
})

test('a damaged log is rejected by its name, and no file changes', async () => {
  const disk = await diskOf(fixture.Laptop)
  const [name, bytes] = [...disk.files()].find(([path]) => /^wal\/\d/.test(path)) ?? []
  disk.tamper(
    name,
    bytes.map((byte, at) => (at === 2_000 ? byte ^ 1 : byte)),
  )
  const before = filesIn(disk, '')
  const error = { kind: 'damaged', message: expect.stringContaining(name) }
  expect(await start(disk)).toEqual({ ok: false, error })
  expect(filesIn(disk, '')).toEqual(before)
})

test('missing pending edits are reported in the notice', async () => {
  const disk = await diskOf(fixture.Laptop)
  for (const name of disk.files().keys()) if (name.startsWith('outbox/')) disk.tamper(name, null)
  await start(disk)
  expect(await readUpgradeNotice(disk)).toEqual({
    others: ['Desktop'],
    isDamaged: true,
    lacksVersions: false,
  })
})

test('a history file that ends before the snapshot is completed from the recent changes', async () => {
  const disk = await diskOf(fixture.Solo)
  const { id, versions } = fixture.Solo.notes.find(({ title }) => title.startsWith('Trip to'))
  const name = `history/${id}.hist`
  const bytes = disk.files().get(name)
  disk.tamper(name, bytes.subarray(0, 11 + 8 + bytes.readUInt32LE(11) + 5))
  await start(disk)
  const { walk } = await readHistory(disk, [name], () => undefined)
  expect(walk).toMatchObject({ rev: versions.length, isComplete: true })
})

test('a device that lacks a history is told to join the other', async () => {
  const disk = await diskOf(fixture.Solo)
  const { id } = fixture.Solo.notes.find(({ title }) => title === 'Diary one')
  disk.tamper(`history/${id}.hist`, null)
  await start(disk)
  const notice = { ...(await readUpgradeNotice(disk)), others: ['Tablet'] }
  expect(upgradeMessage(notice).text).toContain('show the code here')
  expect((await salvageNotes(disk)).notes.map((note) => note.id)).toContain(id)
})

test('the new key is sealed by the key ring, and the old key is not asked for', async () => {
  const disk = await diskOf(fixture.Laptop)
  const opened: string[] = []
  const keyRing: Vault = {
    name: 'system-key-ring',
    seal: async (secret) => secret.map((byte) => byte ^ 0x5a),
    open: async (sealed, by) => {
      opened.push(by)
      return sealed.map((byte) => byte ^ 0x5a)
    },
  }
  await start(disk, keyRing)
  expect(opened).toEqual([])
  expect(await readIdentity(disk, keyRing)).toMatchObject({ ok: true })
  expect(await readIdentity(disk, fileVault)).toMatchObject({ error: { kind: 'locked' } })
})

test('a notebook whose name is no valid path keeps its notes', () => {
  expect(notebookFrom('Work/2024')).toBe('Work/2024')
  for (const name of ['/inbox', 'a//b', 'later/'])
    expect(validateNotebook(notebookFrom(name))).toBeNull()
})
