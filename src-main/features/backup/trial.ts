/** Verifies a backup by a restore into a scratch directory. [K2] */
import { basename } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { pendingCount, textOf } from '../../logic/edits/queue.ts'
import { fileVault } from '../../network/identity/vault.ts'
import { contentsDir, fileOf, hashOf } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { mountedDisk } from '../../storage/disk/mounted-disk.ts'
import { noteIdIn } from '../../storage/history-files/history-file.ts'
import { withDisk } from '../../storage/host/node-disk.ts'
import { openOutbox } from '../../storage/outbox/outbox.ts'
import { keyBytes } from '../../storage/sealed/cipher.ts'
import { SealedDisk } from '../../storage/sealed/sealed-disk.ts'
import { openJournal } from '../../storage/wal/open.ts'
import { chunksOf, writeChunksAtomically } from './chunks.ts'
import { BackupError, checksumError } from './errors.ts'
import { type Access, checkIdentityFiles } from './identity-file.ts'
import { SetHash } from './manifest.ts'
import { type OpenedBackup, withBackup } from './read.ts'
import { indexFileOf, readIndex } from './record-index.ts'
import { type RestorePorts, writeGroup } from './restore.ts'
import { clearScratch, deviceDir } from './scratch.ts'

interface TrialPorts extends Pick<RestorePorts, 'clock' | 'random'> {
  /** In the data directory, because the trial writes plain text. */
  readonly scratch: string
  /** The data folder is, so the trial's files must be too. Their key is thrown away. */
  readonly isEncrypted?: boolean | undefined
  readonly signal: AbortSignal
}

export async function verifyBackup(path: string, access: Access, ports: TrialPorts): Promise<void> {
  await clearScratch(ports.scratch)
  try {
    await withBackup(path, access, async (backup) => {
      const { damage, manifest, keys } = backup
      if (damage !== null) throw damage
      if (manifest.version > 1 && (await readIndex(path, keys?.cipher ?? null)) === null)
        throw checksumError(indexFileOf(keys !== null))
      if (keys !== null) await checkIdentityFiles(path)
      await withDisk(ports.scratch, (scratch) => {
        const { isEncrypted, random, signal } = ports
        const disk = disposable(scratch, signal)
        const trial = isEncrypted ? new SealedDisk(disk, random.bytes(keyBytes), random) : disk
        return tryRestore(trial, backup, ports)
      })
    })
  } finally {
    await clearScratch(ports.scratch).catch(() => undefined)
  }
}

/** Reads everything back as a start would, and compares it with what the device held. */
async function tryRestore(disk: Disk, backup: OpenedBackup, ports: TrialPorts): Promise<void> {
  const { files, hashes } = backup.manifest
  await disk.makeDir(contentsDir)
  for (const { hash } of files) {
    await writeChunksAtomically(disk, fileOf(hash), backup.content(hash))
    const restored = await hashOf(chunksOf(disk, fileOf(hash)))
    expectSame(message('backup.part-attachment', 'an attachment'), restored, hash)
    await disk.remove(fileOf(hash)) // so that a trial never needs space for all of them
  }
  const history = new SetHash()
  const group = mountedDisk(disk, 'history', hashing(disk, history, ports.signal))
  const pending = await writeGroup(group, backup, { ...ports, vault: fileVault, name: 'Trial' })
  const notes = await hashOfNotes(disk, ports)
  expectSame(message('backup.part-notes', 'the notes'), notes, hashes.notes)
  expectSame(message('backup.part-history', 'the history'), history.hex, hashes.history)
  const edits = textsOf(await pendingIn(disk))
  expectSame(message('backup.part-edits', 'the unsynced edits'), edits, textsOf(pending))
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

/** Takes each history file as the restore writes it, in one piece. To store and remove thousands would take longer than all else. */
function hashing(disk: Disk, hash: SetHash, signal: AbortSignal): Disk {
  return {
    ...diskUnder(disk, ''),
    write: async (name, _at, bytes) => {
      signal.throwIfAborted()
      hash.add(noteIdIn(basename(name)), bytes)
      return bytes.length
    },
    sync: async () => undefined,
  }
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
  return new Map(pending.map((each) => [each.noteId, [pendingCount(each), textOf(each)]]))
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
  const disk = diskUnder(scratch, deviceDir)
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
