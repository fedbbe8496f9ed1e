/** Makes a new group of one from a backup: for real in an empty data directory, and on trial in a scratch directory. */

import { isDeepStrictEqual } from 'node:util'
import { assert } from '../../src-shared/base/assert.ts'
import type { Clock } from '../../src-shared/base/clock.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Random } from '../../src-shared/base/random.ts'
import { addressOf, fileKey } from '../../src-shared/files/file.ts'
import { type Message, message } from '../../src-shared/i18n/message.ts'
import { candidates } from '../../src-shared/ipc/backup-candidates.ts'
import type { PendingNote } from '../../src-shared/notes/editing/pending.ts'
import { textOf } from '../../src-shared/notes/editing/queue.ts'
import { putFile, putSeries } from '../../src-shared/notes/replicated/state.ts'
import { contentsDir, fileOf, hashOf } from '../attachments/storage/content-file.ts'
import { writeOutbox } from '../data-dir/convert.ts'
import { foundFrom } from '../data-dir/founding.ts'
import { forgetJoining, joiningDir, takeOver } from '../data-dir/layout.ts'
import type { Disk, HostDisk } from '../disk/disk.ts'
import { diskUnder } from '../disk/disk-under.ts'
import { makeDurableDir, syncDirOrFail, syncOrFail, writeAll } from '../disk/durable.ts'
import { completeName, noteIdIn, partName } from '../history/storage/history-file.ts'
import { createIdentity, soloIdentity } from '../identity/identity.ts'
import { fileVault, type Vault } from '../identity/vault.ts'
import { openJournal } from '../journal/open.ts'
import { openOutbox } from '../outbox/outbox.ts'
import { allLoaded } from '../state/frozen-records.ts'
import { pendingUnder } from '../upgrade/pending-edits.ts'
import { chunksOf, writeChunksAtomically } from './data-file.ts'
import { BackupError, explained } from './errors.ts'
import { backupsIn, olderBackupAdvice, partialSuffix } from './folder.ts'
import { incompleteBackup, SetHash } from './manifest.ts'
import { DamagedAttachment, isIntact, type OpenedBackup, withBackup } from './read.ts'

export interface RestorePorts {
  readonly clock: Clock
  readonly random: Random
  readonly vault: Vault
  /** The new device's name. */
  readonly name: string
  /** Accepts a partial restore, and is told each attachment that is left out. */
  readonly onMissing?: ((path: string) => void) | undefined
}

type TrialPorts = Pick<RestorePorts, 'clock' | 'random'>

/** `path` is a backup, or a folder whose newest backup is meant. The error is a message for the user. */
export async function restoreInto(
  disk: HostDisk,
  path: string,
  ports: RestorePorts,
): Promise<Outcome<null, string>> {
  for (const dir of ['wal', 'snap', 'outbox']) {
    if ((await disk.names(dir)).length === 0) continue
    return fail(
      'This data directory already holds notes. Restore into an empty one, or start without --restore.',
    )
  }
  let chosen = path
  try {
    if (path.endsWith(partialSuffix)) throw new BackupError(incompleteBackup(path))
    const found = await backupsIn(path)
    const choices = candidates(
      found.map((each) => ({ ...each, clusterId: each.manifest?.clusterId ?? '' })),
      null,
    )
    if (choices.length > 1) {
      const lines = choices.map(
        ({ manifest, createdAt, path }) =>
          `${JSON.stringify(manifest?.device ?? '')}, ${createdAt}, notes: ${manifest?.notes ?? '?'}: ${path}`,
      )
      const advice = 'This folder has backups of several groups. Name one by its path:'
      return fail([`Nothing was restored. ${advice}`, ...lines].join('\n'))
    }
    chosen = choices[0]?.path ?? path
    await restoreDirectory(disk, chosen, ports)
    return ok(null)
  } catch (error) {
    const advice =
      error instanceof DamagedAttachment
        ? ' To restore the rest, use quire restore --partial.'
        : await olderBackupAdvice(chosen)
    return fail(`Nothing was restored. ${explained(error, path).message}${advice}`)
  }
}

/** The new group takes over in one step, so a crash leaves the directory without a group, or with the whole of it. */
async function restoreDirectory(disk: HostDisk, path: string, ports: RestorePorts): Promise<void> {
  try {
    await withBackup(path, async (backup) => {
      await makeDurableDir(disk, contentsDir)
      for (const { hash } of backup.manifest.files) {
        if (ports.onMissing === undefined || (await isIntact(backup, hash))) {
          await writeChunksAtomically(disk, fileOf(hash), backup.content(hash))
          continue
        }
        const named = [...backup.state.files.values()].filter(({ state }) => state !== 'purged')
        for (const file of [...named, ...backup.pendingFiles])
          if (file.hash === hash) ports.onMissing(addressOf(file))
      }
      await syncDirOrFail(disk, contentsDir)
      await makeDurableDir(disk, joiningDir)
      await writeGroup(diskUnder(disk, joiningDir), backup, ports)
    })
  } catch (error) {
    await forgetJoining(disk).catch(() => undefined) // else the next start does it
    throw error
  }
  await takeOver(disk, 'before-restore')
}

/** Restores into `scratch`, reads everything back as a start would, and compares it with what the device held. */
export function verifyBackup(
  path: string,
  scratch: Disk,
  ports: TrialPorts,
  signal: AbortSignal,
): Promise<void> {
  const disk = disposable(scratch, signal)
  return withBackup(path, async (backup) => {
    const { files, hashes } = backup.manifest
    await disk.makeDir(contentsDir)
    for (const { hash } of files) {
      await writeChunksAtomically(disk, fileOf(hash), backup.content(hash))
      const restored = await hashOf(chunksOf(disk, fileOf(hash)))
      expectSame(message('backup.part-attachment', 'an attachment'), restored, hash)
      await disk.remove(fileOf(hash)) // so that a trial never needs space for all of them
    }
    const pending = await writeGroup(disk, backup, { ...ports, vault: fileVault, name: 'Trial' })
    const notes = await hashOfNotes(disk, ports)
    expectSame(message('backup.part-notes', 'the notes'), notes, hashes.notes)
    const history = await hashOfHistories(disk)
    expectSame(message('backup.part-history', 'the history'), history, hashes.history)
    const edits = textsOf(await pendingIn(disk))
    expectSame(message('backup.part-edits', 'the unsynced edits'), edits, textsOf(pending))
  })
}

/** Returns the pending edits, as they were written under the new device id. */
async function writeGroup(
  disk: Disk,
  backup: OpenedBackup,
  ports: RestorePorts,
): Promise<readonly PendingNote[]> {
  const { clock, random, vault, name } = ports
  const { state, manifest } = backup
  const { clusterId, index, term } = manifest
  await writeHistories(disk, backup)
  const identity = await createIdentity(disk, vault, soloIdentity(random, name))
  const pending = pendingUnder(identity.nodeId, backup)
  await writeOutbox(disk, pending)
  const at = clock.wall()
  // The other parts of a long command will never arrive; its author still has all of it pending.
  for (const client of [...state.series.keys()]) putSeries(state, client, null)
  for (const file of backup.pendingFiles) {
    if ((state.files.get(fileKey(file))?.state ?? 'purged') !== 'purged') continue
    putFile(state, { ...file, state: 'active', client: identity.nodeId, at, changedAt: index })
  }
  const whole: typeof allLoaded.whole = async ({ id }) => {
    const note = await backup.note(id)
    assert(note !== null, 'a note of the state has a record')
    return note
  }
  const from = { state, clusterId, committedIndex: index, logEnd: { index, term } }
  const freezing = { ...allLoaded, whole }
  await foundFrom(disk, ports, { from, identity, name, addresses: [], at, freezing })
  return pending
}

async function writeHistories(disk: Disk, backup: OpenedBackup): Promise<void> {
  await makeDurableDir(disk, 'history')
  for await (const [record] of backup.records()) {
    if (record.kind !== 'history') continue
    const name = (record.isComplete ? completeName : partName)('history', record.id)
    await writeAll(disk, name, 0, record.bytes)
    await syncOrFail(disk, name)
  }
  await syncDirOrFail(disk, 'history')
}

async function hashOfNotes(disk: Disk, ports: TrialPorts): Promise<string> {
  const opened = await openJournal(disk, ports)
  if (!opened.ok)
    throw new BackupError(
      message('backup.trial-log', 'The restored log can’t be opened: {cause}', {
        cause: opened.error.message,
      }),
    )
  const hash = new SetHash()
  const reader = await opened.value.journal.openSnapshot()
  try {
    for await (const { key, bytes } of reader?.records() ?? []) {
      if (key.startsWith('note/') && bytes !== null) hash.add(bytes)
    }
  } finally {
    await reader?.close()
    await opened.value.journal.close()
  }
  return hash.hex
}

async function hashOfHistories(disk: Disk): Promise<string> {
  const hash = new SetHash()
  for (const { name, size } of await disk.list('history')) {
    hash.add(noteIdIn(name), await disk.read(`history/${name}`, 0, size))
  }
  return hash.hex
}

async function pendingIn(disk: Disk): Promise<readonly PendingNote[]> {
  const opened = await openOutbox(disk, { dir: 'outbox' })
  if (!opened.ok)
    throw new BackupError(
      message('backup.trial-file', 'The restored {file} can’t be opened.', {
        file: opened.error.file,
      }),
    )
  await opened.value.outbox.close()
  return opened.value.pending
}

function textsOf(pending: readonly PendingNote[]): ReadonlyMap<string, unknown> {
  return new Map(pending.map((each) => [each.noteId, [each.commands.length, textOf(each)]]))
}

function expectSame(what: Message, restored: unknown, held: unknown): void {
  if (!isDeepStrictEqual(restored, held))
    throw new BackupError(
      message('backup.trial-differs', 'A test restore gave a different result for {what}.', {
        what,
      }),
    )
}

/** Nothing in a scratch directory has to survive a crash, and its work may end at any write. */
function disposable(scratch: Disk, signal: AbortSignal): Disk {
  const disk = diskUnder(scratch, 'device')
  const { write } = disk
  return {
    ...disk,
    write: async (name, at, bytes) => {
      signal.throwIfAborted()
      return write(name, at, bytes)
    },
    sync: async () => undefined,
    syncDir: async () => undefined,
  }
}
