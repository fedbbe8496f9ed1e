/** Makes a new group of one from a backup. */

import { assert } from '../../../src-shared/basics/assert.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fileKey } from '../../../src-shared/files/file.ts'
import { causeOf, sentences, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { BackupInfo, MissingPart } from '../../../src-shared/ipc/backups.ts'
import type { RestoredBackup } from '../../../src-shared/ipc/restoring.ts'
import { isFormerData } from '../../core/attachments/data-notes/file-versions.ts'
import type { BasedFile } from '../../core/attachments/merged-contents.ts'
import { changeFiles, replacementFiles } from '../../core/attachments/pending/formats.ts'
import { type FounderPorts, foundFrom } from '../../core/data-dir/founding.ts'
import { forgetJoining, joiningDir, takeOver } from '../../core/data-dir/layout.ts'
import { pendingUnder, writeOutbox } from '../../core/data-dir/pending-edits.ts'
import { namesDir } from '../../core/notes/stored-list.ts'
import { allLoaded } from '../../core/state/frozen-records.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { putFile, putSeries } from '../../logic/replicated/state.ts'
import { createIdentity, soloIdentity } from '../../network/identity/identity.ts'
import { contentsDir, fileOf } from '../../storage/contents/content-file.ts'
import type { Disk, HostDisk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import {
  makeDurableDir,
  removeIfThere,
  syncDirOrFail,
  syncOrFail,
  temporarySuffix,
  writeAll,
} from '../../storage/disk/durable.ts'
import { filesAtOnce, inParallel } from '../../storage/disk/in-parallel.ts'
import { memberOf, writeJsonFile } from '../../storage/disk/json-file.ts'
import { completeName, partName } from '../../storage/history-files/history-file.ts'
import { refusalOf, withAdvice } from './advice.ts'
import { candidates } from './candidates.ts'
import { writeChunksAtomically } from './chunks.ts'
import { DeviceKeys } from './device-keys.ts'
import { BackupError, DamagedAttachment } from './errors.ts'
import { backupAt, backupsIn, infoOf, partialSuffix } from './folder.ts'
import { type Access, isEncrypted } from './identity-file.ts'
import { incompleteBackup } from './manifest.ts'
import { namesOf, type OpenedBackup, refuseDamage, withBackup } from './read.ts'
import { replacementsOf, splitPendingFiles } from './saved-copies.ts'
import { type Watcher, watched } from './watched.ts'

export type RestorePorts = FounderPorts

export interface RestoreOptions {
  /** Called only if the backup is encrypted. */
  readonly passphrase?: (() => string | undefined) | undefined
  /** Accepts a partial restore, and is told each part that was left out. */
  readonly onMissing?: ((part: MissingPart) => void) | undefined
}

/** The backups that `path` may mean: itself, or the newest of each group in it. */
export async function backupsMeantBy(path: string): Promise<readonly BackupInfo[]> {
  const choices = candidates((await backupsIn(path, null)).map(infoOf), null)
  return choices.length > 0 ? choices : [infoOf(await backupAt(path, null))]
}

/** `path` is a backup, or a folder whose newest backup is meant. The error is a message for the user. */
export async function restoreInto(
  disk: HostDisk,
  path: string,
  ports: RestorePorts,
  options: RestoreOptions = {},
): Promise<Outcome<null, Message>> {
  for (const dir of ['wal', 'snap', 'outbox']) {
    if ((await disk.names(dir)).length === 0) continue
    return fail(
      message(
        'backup.not-empty',
        'This data directory already holds notes. Restore into an empty one, or start without --restore.',
      ),
    )
  }
  const refuse = (cause: Text) =>
    fail(sentences(message('backup.not-restored', 'Nothing was restored.'), cause))
  const choices = await backupsMeantBy(path)
  if (choices.length > 1) return refuse(severalGroups(choices))
  const chosen = choices[0]?.path ?? path
  try {
    const passphrase = (await isEncrypted(chosen)) ? options.passphrase?.() : undefined
    const staging = { access: { passphrase }, isPartial: options.onMissing !== undefined }
    const { missing } = await restoreDirectory(disk, chosen, ports, staging)
    for (const part of missing) options.onMissing?.(part)
    return ok(null)
  } catch (error) {
    return refuse(causeOf(withAdvice(await refusalOf(error, chosen, null))))
  }
}

function severalGroups(choices: readonly BackupInfo[]): Message {
  const lines = choices.map(({ device, createdAt, notes, path, isLocked }) =>
    isLocked
      ? `\n${createdAt}: ${path}`
      : `\n${JSON.stringify(device)}, ${createdAt}, notes: ${notes}: ${path}`,
  )
  return message(
    'backup.several-groups',
    'This folder has backups of several groups. Name one by its path:{list}',
    { list: lines.join('') },
  )
}

export interface Staging extends Partial<Watcher> {
  readonly access: Access
  /** Accepts a damaged backup, and leaves out what is lost. */
  readonly isPartial: boolean
  /** The device's own keys for backups stay, in place of the backup's. */
  readonly keepsKeys?: boolean
}

/** [K14] The new group takes over in one step, so a crash leaves the directory without a group, or with the whole of it. */
export async function restoreDirectory(
  disk: HostDisk,
  path: string,
  ports: RestorePorts,
  staging: Staging,
): Promise<RestoredBackup> {
  const restored = await stageRestore(disk, path, ports, staging)
  await takeOver(disk, 'before-restore')
  return restored
}

/** [K14] Writes the new group, its attachments and the backup's keys into `joining/`, and nowhere else. A failure removes them. */
export async function stageRestore(
  disk: Disk,
  path: string,
  ports: RestorePorts,
  { access, isPartial, keepsKeys, ...watcher }: Staging,
): Promise<RestoredBackup> {
  if (path.endsWith(partialSuffix)) throw new BackupError(incompleteBackup(path))
  const staged = diskUnder(disk, joiningDir)
  return withBackup(path, access, async (opened) => {
    const backup = watched(opened, watcher)
    await makeDurableDir(disk, joiningDir)
    const damaged = await writeContents(staged, backup)
    const missing = [...backup.missing, ...attachmentsWith(backup, damaged)]
    if (!isPartial) refuseDamage(backup, missing)
    await writeGroup(staged, backup, ports, damaged)
    // Or the new device's first backup would put plain text on the same disk.
    if (backup.keys !== null && !keepsKeys)
      await new DeviceKeys(staged, ports.vault).store(backup.keys)
    watcher.signal?.throwIfAborted()
    const { missingFiles, missingNotes } = backup.manifest
    return { missing, missingFiles, missingNotes }
  }).catch(async (error: unknown) => {
    await forgetJoining(disk).catch(() => undefined) // else the next start does it
    throw error
  })
}

/** Returns the hashes of those that are damaged. */
async function writeContents(disk: Disk, backup: OpenedBackup): Promise<ReadonlySet<string>> {
  const damaged = new Set<string>()
  await makeDurableDir(disk, contentsDir)
  for (const { hash } of backup.manifest.files) {
    await writeChunksAtomically(disk, fileOf(hash), backup.content(hash)).catch(
      (error: unknown) => {
        if (!(error instanceof DamagedAttachment)) throw error
        damaged.add(hash)
        return removeIfThere(disk, fileOf(hash) + temporarySuffix)
      },
    )
  }
  await syncDirOrFail(disk, contentsDir)
  return damaged
}

function attachmentsWith(
  backup: OpenedBackup,
  damaged: ReadonlySet<string>,
): readonly MissingPart[] {
  const names = [...damaged].flatMap((hash) => namesOf(backup, hash))
  return names.map((name) => ({ kind: 'attachment', name }))
}

/** Returns the pending edits, as they were written under the new device id. */
export async function writeGroup(
  disk: Disk,
  backup: OpenedBackup,
  ports: RestorePorts,
  damaged?: ReadonlySet<string>,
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
  const { additions, saved, replacements } = splitPendingFiles(backup, damaged)
  const saves = [...saved.values()].flatMap(replacementsOf)
  await writeReplacements(disk, [...saves, ...replacements], identity.nodeId, at)
  await writeChanges(disk, backup)
  for (const file of additions) {
    if ((state.files.get(fileKey(file))?.state ?? 'purged') !== 'purged') continue
    const added = { ...file, client: identity.nodeId, at, changedAt: index }
    putFile(state, { ...added, state: isFormerData(file) ? 'trashed' : 'active' })
  }
  const whole: typeof allLoaded.whole = async ({ id }) => {
    const note = await backup.note(id)
    assert(note !== null, 'a note of the state has a record')
    return note
  }
  const from = { state, clusterId, committedIndex: index, logEnd: { index, term } }
  const freezing = { ...allLoaded, whole }
  const founding = { from, identity, name, addresses: [], at, freezing, isRestored: true }
  await foundFrom(disk, ports, founding)
  return pending
}

async function writeReplacements(
  disk: Disk,
  replacements: readonly BasedFile[],
  client: DeviceId,
  now: string,
): Promise<void> {
  if (replacements.length > 0) await makeDurableDir(disk, namesDir)
  for (const [position, { file, baseHash }] of replacements.entries()) {
    const number = position + 1
    // The time identifies a replacement.
    const at = new Date(Date.parse(now) + number).toISOString()
    await writeJsonFile(disk, memberOf(replacementFiles, number), { client, at, file, baseHash })
  }
}

/** The restored device commits them like its own, and so also rewrites the links to a renamed file. */
async function writeChanges(disk: Disk, { fileChanges }: OpenedBackup): Promise<void> {
  if (fileChanges.length > 0) await makeDurableDir(disk, namesDir)
  for (const [position, change] of fileChanges.entries())
    await changeFiles.write(disk, position + 1, change)
}

async function writeHistories(disk: Disk, backup: OpenedBackup): Promise<void> {
  await makeDurableDir(disk, 'history')
  const written: string[] = []
  for await (const [record] of backup.records()) {
    if (record.kind !== 'history') continue
    const name = (record.isComplete ? completeName : partName)('history', record.id)
    await writeAll(disk, name, 0, record.bytes)
    written.push(name)
  }
  await inParallel(written, filesAtOnce, (name) => syncOrFail(disk, name))
  await syncDirOrFail(disk, 'history')
}
