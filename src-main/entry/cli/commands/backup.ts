import { resolve } from 'node:path'
import type { BackupInfo } from '../../../../src-shared/ipc/backups.ts'
import type { ApiClient } from '../../serve/api-client.ts'
import {
  newPassphrase,
  type PassphraseFlags,
  scriptedPassphrase,
  withPassphrase,
} from '../backup-passphrase.ts'
import { type Command, type Context, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { formatCount, formatTime } from '../printable.ts'
import { withProgress } from '../progress.ts'

interface BackupFlags extends PassphraseFlags {
  readonly list?: boolean
  readonly encrypt?: boolean
  readonly stopEncrypting?: boolean
  readonly deletePlain?: boolean
  readonly startNew?: boolean
}

export const backup: Command<BackupFlags> = {
  usage: 'backup [folder]',
  summary: 'back up all notes, their history and attachments',
  details:
    'Verifies the backup with a trial restore. Without a folder, uses the previous one; --encrypt and --stop-encrypting then only change the setting.',
  examples: ['backup /mnt/usb', 'backup /mnt/usb --encrypt', 'backup --list'],
  options: {
    '--list': 'list the existing backups instead',
    '--encrypt': 'set or change the passphrase that encrypts backups from now on',
    '--stop-encrypting': 'make plain backups from now on',
    '--delete-plain': 'delete this device’s plain backups that an encrypted one replaces',
    '--start-new': 'back up even if this device’s earlier backups are missing from the folder',
    '--passphrase-file <file>': 'read the passphrase or the recovery code from this file',
  },
  async run(context, [given], flags) {
    const { list, encrypt, stopEncrypting, deletePlain } = flags
    if (given === '') throw usageError('Name the folder to back up to.')
    if ([list, encrypt, stopEncrypting, deletePlain].filter(Boolean).length > 1)
      throw usageError('Use only one of --list, --encrypt, --stop-encrypting and --delete-plain.')
    if ((list || stopEncrypting || deletePlain) && flags.passphraseFile !== undefined)
      throw usageError(
        'Use --list, --stop-encrypting and --delete-plain without --passphrase-file.',
      )
    const folder = given === undefined ? null : resolve(context.cwd, given)
    // A folder that is only remembered may be the empty mount point of its disk.
    const startNew = flags.startNew ?? (folder === null ? false : undefined)
    if (list) return printBackups(context, folder)
    if (deletePlain) return deletePlainBackups(context, folder)
    const scripted = stopEncrypting ? undefined : scriptedPassphrase(context, flags)
    if (!encrypt && !stopEncrypting) return backUp(context, { folder, startNew }, scripted)
    const passphrase = encrypt ? await newPassphrase(context, scripted) : null
    const status = await withDevice(context, ({ api }) =>
      api.call('PUT /v1/backups/passphrase', {}, { passphrase }),
    )
    if (folder !== null) return backUp(context, { folder, startNew }, undefined)
    context.out.result(status, [`New backups are ${encrypt ? '' : 'not '}encrypted.`])
    warn(context, status.warning)
  },
}

async function backUp(
  context: Context,
  { folder, startNew }: { readonly folder: string | null; readonly startNew: boolean | undefined },
  given: string | undefined,
): Promise<void> {
  const { out } = context
  const made = await withPassphrase(context, given, (passphrase) =>
    withDevice(context, async ({ api }) => {
      const request = { folder: folder ?? (await previousFolder(api)), passphrase, startNew }
      return withProgress(out.streams.stderr, 'Backing up', () =>
        api.call('POST /v1/backups', {}, request),
      )
    }),
  )
  const contents = `${formatCount(made.notes, 'note')} and ${formatCount(made.files, 'attachment')}`
  const done = made.isEncrypted ? 'Backed up, encrypted and verified' : 'Backed up and verified'
  out.result(made, [`${done} ${contents} in ${made.path}`])
  if (made.missingFiles > 0) {
    out.notice(
      `Not included: ${formatCount(made.missingFiles, 'attachment')} not on this device yet.`,
    )
  }
  if (made.missingNotes > 0)
    out.notice(`Not included: ${formatCount(made.missingNotes, 'note')} damaged on this device.`)
  warn(context, made.warning)
  if (made.warning) out.notice('To delete them, run: quire backup --delete-plain')
}

async function deletePlainBackups(context: Context, given: string | null): Promise<void> {
  const { out } = context
  const result = await withDevice(context, async ({ api }) => {
    const folder = given ?? (await lastFolder(api))
    return withProgress(out.streams.stderr, 'Verifying', () =>
      api.call('POST /v1/backups/delete-plain', {}, { folder }),
    )
  })
  out.result(result, [`Deleted ${formatCount(result.deleted.length, 'plain backup')}.`])
  if (result.kept > 0) {
    out.notice(
      `Kept ${formatCount(result.kept, 'plain backup')} that may hold what the encrypted one lacks. See them with: quire backup --list`,
    )
  }
}

/** The one that the last warning was about. */
async function lastFolder(api: ApiClient): Promise<string> {
  return (await api.call('GET /v1/status')).backup?.lastFolder ?? previousFolder(api)
}

function warn({ out }: Context, warning?: string | null): void {
  if (warning) out.notice(`${warning} See them with: quire backup --list`)
}

async function printBackups(context: Context, folder: string | null): Promise<void> {
  const { out } = context
  const { backups, status } = await withDevice(context, async ({ api }) => ({
    backups: await listBackups(api, folder),
    status: await api.call('GET /v1/status'),
  }))
  const usesEncryption = status.backup?.isEncrypted || backups.some((each) => each.isEncrypted)
  const rows = backups.map(({ createdAt, notes, verified, path, isEncrypted, isLocked }) => [
    out.isTerminal ? formatTime(createdAt) : createdAt,
    isLocked ? 'locked' : formatCount(notes, 'note'),
    verified ? 'verified' : 'not verified',
    path,
    ...(usesEncryption ? [isEncrypted ? 'encrypted' : 'not encrypted'] : []),
  ])
  out.table(backups, rows)
  if (backups.length === 0 && !out.isJson) out.notice('No backups.')
}

export async function listBackups(
  api: ApiClient,
  folder: string | null,
): Promise<readonly BackupInfo[]> {
  return (await api.call('GET /v1/backups', { folder: folder ?? undefined })).backups
}

async function previousFolder(api: ApiClient): Promise<string> {
  const { backup: status } = await api.call('GET /v1/status')
  const folder = status?.folder ?? status?.lastFolder
  if (!folder) throw usageError('Name the folder to back up to: quire backup FOLDER')
  return folder
}
