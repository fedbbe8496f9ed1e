import { crc32 } from 'node:zlib'
import { expect, test } from 'vitest'
import { checkUp } from '../../../src-main/app/doctor/inspect.ts'
import { salvageNotes } from '../../../src-main/app/doctor/salvage.ts'
import type { Entry } from '../../../src-main/consensus/raft/entry.ts'
import { settingsFile, writeSettings } from '../../../src-main/core/data-dir/device-settings.ts'
import { staleFilesIn } from '../../../src-main/core/data-dir/stale-files.ts'
import { frozenRecords } from '../../../src-main/core/state/frozen-records.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { freeze, newState } from '../../../src-main/logic/replicated/state.ts'
import {
  createIdentity,
  identityFile,
  soloIdentity,
} from '../../../src-main/network/identity/identity.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import {
  encodeHeader,
  formatVersion,
  headerBytes,
} from '../../../src-main/storage/history-files/frames.ts'
import { formatVersion as outboxVersion } from '../../../src-main/storage/outbox/frame.ts'
import { parseSegmentName } from '../../../src-main/storage/wal/segment.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import {
  created,
  noteId,
  opened as openedOutbox,
  pendingNote,
  typed,
} from '../../storage/outbox/examples.ts'
import { begun, note } from '../../storage/store/examples.ts'
import { hardState, metadata, opened } from '../../storage/wal/support/opening.ts'
import { flipBit, LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import type { WatchedDisk } from '../../support/watched-disk.ts'

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)

function entryOf(index: number, command: NoteCommand): Entry {
  const encoded = encodeCommand(command)
  return { type: 'EntryNormal', term: 1, index, data: encoded.ok ? encoded.value[0] : null }
}

/** As a device leaves it that was used and closed: three notes in the log, two of them in a snapshot, an edit that waits. */
async function used(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  const settings = {
    removals: [],
    peerPort: 0,
    apiPort: 0,
    install: 'a',
    presence: true,
    isCautionRead: false,
    isGuessedAt: false,
  }
  await writeSettings(disk, { name: 'Desk', ...settings })
  await createIdentity(disk, fileVault, soloIdentity(seededRandom(1), 'Desk'))
  const { journal } = await opened(disk)
  const entries = [1, 2, 3].map((n) => entryOf(n, created(noteId(n), `text of note ${n}`)))
  await journal.save(hardState(1, 3), entries)
  const state = newState()
  for (const { data, term, index } of entries.slice(0, 2)) applyEntry(state, data, { term, index })
  await journal.saveSnapshot(metadata(2), frozenRecords(freeze(state)), 0)
  await journal.close()
  const { outbox } = await openedOutbox(disk)
  const edit = typed(noteId(3), 2, 1, [14, [0, ', edited']])
  await outbox.put(pendingNote(noteId(3), { baseText: 'text of note 3', commands: [edit] }))
  await outbox.close()
  const { store } = await begun(disk as unknown as WatchedDisk)
  store.reflect(note(1, 1))
  await store.flush()
  await store.close()
  return disk
}

async function findingsOf(disk: LyingDisk) {
  const { verdict, findings } = await checkUp(disk)
  return {
    verdict,
    files: findings.filter(({ severity }) => severity !== 'note').map((f) => f.file),
  }
}

test('inspecting a closed directory finds it intact, reports pending edits and changes nothing', async () => {
  const disk = await used()
  disk.isReadOnly = true
  const { verdict, findings, summary } = await checkUp(disk)
  expect(findings.map(({ severity, file }) => `${severity} ${file}`)).toEqual(['note outbox'])
  expect(findings[0]?.message).toContain('1 edit in 1 note')
  expect(verdict).toBe('sound')
  expect(summary).toContain('index 3')
})

test('an empty directory is sound', async () => {
  expect(await checkUp(new LyingDisk())).toMatchObject({ verdict: 'sound', findings: [] })
})

test.each([
  ['identity', identityFile],
  ['settings', settingsFile.path],
])('a flipped bit anywhere in the %s is damage with advice', async (_, file) => {
  const disk = await used()
  const size = disk.files().get(file)?.length ?? 0
  for (let at = 0; at < size; at++) {
    const copy = disk.copy()
    flipBit(copy, file, 8 * at + (at % 8))
    const { verdict, findings } = await checkUp(copy)
    if (file === identityFile) expect(verdict, `byte ${at}`).toBe('damaged')
    for (const { severity, advice } of findings) {
      if (severity === 'damaged') expect(advice).not.toBe(null)
    }
  }
  disk.tamper(file, bytes('{'))
  expect(await findingsOf(disk)).toEqual({ verdict: 'damaged', files: [file] })
})

test('subdirectories that do not belong together are reported as damage', async () => {
  const without = async (...names: RegExp[]): Promise<LyingDisk> => {
    const disk = await used()
    for (const file of disk.files().keys()) {
      if (names.some((name) => name.test(file))) disk.tamper(file, null)
    }
    return disk
  }
  expect((await findingsOf(await without(/^identity/))).files).toEqual(['identity'])
  expect((await findingsOf(await without(/^wal/, /^snap/))).files).toEqual(['wal', 'wal'])
  expect((await findingsOf(await without(/^notes/))).verdict).toBe('sound') // made anew
})

test('an interrupted membership switch is not damage, and the next start completes it', async () => {
  const disk = await used()
  for (const file of disk.files().keys()) if (/^wal/.test(file)) disk.tamper(file, null)
  expect((await findingsOf(disk)).verdict).toBe('damaged')
  disk.tamper('switch.json', bytes('{"version":1}'))
  expect(await findingsOf(disk)).toEqual({ verdict: 'repairable', files: ['switch.json'] })
})

test('a damaged note file is rebuilt, a damaged outbox is not', async () => {
  const disk = await used()
  const notes = [...disk.files().keys()].filter((file) => /^notes\/0/.test(file))
  flipBit(disk, notes[0] ?? '', 8 * 40)
  expect(await findingsOf(disk)).toEqual({ verdict: 'repairable', files: notes.slice(0, 1) })
  const other = await used()
  const [log = ''] = [...other.files().keys()].filter((file) => file.startsWith('outbox/'))
  flipBit(other, log, 8 * 3)
  expect(await findingsOf(other)).toEqual({ verdict: 'damaged', files: [log] })
  const third = await used()
  third.tamper(log, third.files().get(log)?.subarray(0, -3) ?? null)
  expect(await findingsOf(third)).toEqual({ verdict: 'repairable', files: [log] })
})

test('a history file with an unreadable end is repairable if the log has its versions, and else damaged', async () => {
  const disk = await used()
  const name = `history/${noteId(3)}.hist`
  disk.tamper(name, encodeHeader())
  expect((await findingsOf(disk)).verdict).toBe('sound')
  disk.tamper(name, Buffer.concat([encodeHeader(), bytes('half a frame')]))
  expect(await findingsOf(disk)).toEqual({ verdict: 'repairable', files: [name] })
  const { findings } = await checkUp(disk)
  expect(findings.find(({ file }) => file === name)?.offset).toBe(headerBytes)
  const inSnapshot = disk.copy()
  inSnapshot.tamper(`history/${noteId(1)}.hist`, Buffer.concat([encodeHeader(), bytes('half')]))
  expect((await findingsOf(inSnapshot)).verdict).toBe('damaged')
  const newer = Buffer.from(encodeHeader())
  newer[headerBytes - 1] = formatVersion + 1
  disk.tamper(name, newer)
  expect((await findingsOf(disk)).verdict).toBe('damaged')
  expect((await findingsOf(disk)).files).toEqual([name])
})

test('files of a newer version are not damage, and the advice is to update', async () => {
  const newerWal = (content: Buffer): Buffer => {
    content.writeUInt32LE(2, 8)
    content.writeUInt32LE(crc32(content.subarray(0, 12)), 12)
    return content
  }
  const newerOutbox = (content: Buffer): Buffer => {
    content.writeUInt32LE(outboxVersion + 1, 8)
    content.writeUInt32LE(crc32(content.subarray(0, 20)), 20)
    return content
  }
  const kinds: [RegExp, (content: Buffer) => Uint8Array][] = [
    [/^wal\/0/, newerWal],
    [/^wal\/mark/, newerWal],
    [/^wal\/reserve/, newerWal],
    [/^snap\//, newerWal],
    [/^outbox\//, newerOutbox],
    [/^settings/, () => bytes(`{"version":${settingsFile.version + 1},"name":"x"}`)],
    [/^identity/, () => bytes('{"format":"quire-device","version":9}')],
  ]
  const disk = await used()
  for (const [name, change] of kinds) {
    const copy = disk.copy()
    const file = [...copy.files().keys()].find((each) => name.test(each)) ?? String(name)
    copy.tamper(file, change(Buffer.from(copy.files().get(file) ?? [])))
    const { verdict, findings } = await checkUp(copy)
    const found = findings.filter(({ severity }) => severity === 'damaged')
    expect(verdict, file).toBe('damaged')
    expect(found.map((finding) => finding.file)).toEqual([file])
    expect(found[0]?.advice).toContain('Update Quire')
  }
})

test('leftovers of a killed process are listed and are not damage', async () => {
  const disk = await used()
  const left = ['import-2.zip', 'api.json.tmp', 'settings.json.tmp', 'switch.json.tmp', 'lock.tmp']
  for (const name of left) disk.tamper(name, bytes('x'))
  await disk.makeDir('joining/wal')
  disk.tamper('joining/wal/mark', bytes('x'))
  disk.tamper('outbox/0000000009.log.tmp', bytes('x'))
  disk.tamper(`notes/${noteId(7)}.json.tmp`, bytes('x'))
  disk.tamper('snap/0000000000000009-0000000000000001.tmp', bytes('x'))
  const { verdict, files } = await findingsOf(disk)
  expect(verdict).toBe('repairable')
  const below = ['joining', 'outbox/0000000009.log.tmp', `notes/${noteId(7)}.json.tmp`]
  const expected = [...left, ...below, 'snap/0000000000000009-0000000000000001.tmp']
  expect(files.toSorted()).toEqual(expected.toSorted())
  expect((await staleFilesIn(disk)).toSorted()).toEqual(left.toSorted())
})

test('none of Quire’s own files is called unused', async () => {
  const disk = await used()
  for (const dir of ['drafts', 'phones', 'assistants', 'foreign']) {
    await disk.makeDir(dir)
    disk.tamper(`${dir}/file`, bytes('x'))
  }
  for (const name of ['api.json', 'channel.json']) disk.tamper(name, bytes('x'))
  const { findings } = await checkUp(disk)
  const unused = findings.filter(({ message }) => message.includes('does not use'))
  expect(unused.map(({ file }) => file)).toEqual(['foreign/'])
})

test('the files of backups and the mirror are not reported as unknown', async () => {
  const disk = await used()
  disk.tamper('backups.json', bytes('{}'))
  await disk.makeDir('mirror')
  const { findings } = await checkUp(disk)
  expect(findings.filter(({ file }) => /^(backups|mirror)/.test(file))).toEqual([])
})

test('an unknown file is mentioned, and an unreadable disk is not reported as intact', async () => {
  const disk = await used()
  disk.tamper('holiday.jpg', bytes('x'))
  const { verdict, findings } = await checkUp(disk)
  expect(verdict).toBe('sound')
  expect(findings.map(({ file }) => file)).toContain('holiday.jpg')
  for (const room of ['identity', 'outbox', settingsFile.path]) {
    const copy = disk.copy()
    copy.fault = ({ verb, name }) =>
      verb === 'read' && name.startsWith(room) ? { kind: 'fail', failure: 'broken' } : null
    expect((await checkUp(copy)).verdict).toBe('damaged')
  }
})

test('salvage exports the readable notes of a damaged directory, with their pending edits', async () => {
  const texts = async (disk: LyingDisk): Promise<string[]> =>
    (await salvageNotes(disk)).notes.map(({ body }) => body).sort()
  const disk = await used()
  const all = ['text of note 1', 'text of note 2', 'text of note 3, edited']
  expect(await texts(disk)).toEqual(all)
  const segment = [...disk.files().keys()].find((name) => parseSegmentName(name.slice(4))) ?? ''
  const size = disk.files().get(segment)?.length ?? 0
  for (let at = 0; at < size; at += 7) {
    const copy = disk.copy()
    flipBit(copy, segment, 8 * at + (at % 8))
    expect((await checkUp(copy)).verdict).toBe('damaged')
    expect(await texts(copy)).toEqual(all) // of the third note the outbox still knows
    const cut = disk.copy()
    cut.tamper(segment, disk.files().get(segment)?.subarray(0, at) ?? null)
    expect(await texts(cut)).toEqual(all)
    cut.tamper('snap/0000000000000002-0000000000000001', bytes('rot'))
    expect((await texts(cut)).every((text) => all.includes(text))).toBe(true)
  }
})
