import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type {
  BackedUpNote,
  BackupInfo,
  RestoredNote,
} from '../../../src-shared/ipc/backup-calls.ts'
import { candidates } from '../../../src-shared/ipc/backup-candidates.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import type { ApiClient } from '../../serve/api-client.ts'
import { matchNotes } from '../../serve/note-lookup.ts'
import { chooseBackup } from '../backup-choice.ts'
import { type Command, CommandError, type Context, usageError } from '../command.ts'
import { hasNotes, withDevice } from '../connection.ts'
import { ambiguous, displayId } from '../notes.ts'
import { counted, formatTime, quoted } from '../printable.ts'
import { withProgress } from '../progress.ts'

export const backup: Command<{ list?: boolean }> = {
  usage: 'backup [folder]',
  summary: 'back up all notes, their history and attachments',
  details: 'Verifies the backup with a trial restore. Without a folder, uses the previous one.',
  examples: ['backup /mnt/usb', 'backup --list'],
  options: { '--list': 'list the existing backups instead' },
  async run(context, [given], { list = false }) {
    const { out } = context
    if (given === '') throw usageError('Name the folder to back up to.')
    const folder = given === undefined ? null : resolve(context.cwd, given)
    if (list) {
      const backups = await withDevice(context, ({ api }) => listBackups(api, folder))
      const rows = backups.map(({ createdAt, notes, verified, path }) => [
        out.isTerminal ? formatTime(createdAt) : createdAt,
        counted(notes, 'note'),
        verified ? 'verified' : 'not verified',
        path,
      ])
      out.table(backups, rows)
      if (backups.length === 0 && !out.isJson) out.notice('No backups.')
      return
    }
    const made = await withDevice(context, async ({ api }) => {
      const request = { folder: folder ?? (await previousFolder(api)) }
      return withProgress(out.streams.stderr, 'Backing up', () =>
        api.call<BackupInfo>('POST', '/v1/backups', request),
      )
    })
    const contents = `${counted(made.notes, 'note')} and ${counted(made.files, 'attachment')}`
    out.result(made, [`Backed up and verified ${contents} in ${made.path}`])
    if (made.missingFiles > 0) {
      out.notice(
        `Not included: ${counted(made.missingFiles, 'attachment')} not on this device yet.`,
      )
    }
  },
}

export const restore: Command<{ list?: boolean; all?: boolean; partial?: boolean }> = {
  usage: 'restore <backup> [notes...]',
  summary: 'restore notes, or a whole device, from a backup',
  details:
    'BACKUP is a backup, or a folder, for the newest backup of this group in it. An empty data directory gets everything, with its history. Otherwise the named notes come back as new versions.',
  examples: ['restore /mnt/usb "Shopping list"', 'restore /mnt/usb --data-dir ~/restored'],
  options: {
    '--list': 'list the notes in the backup instead',
    '--all': 'restore every note that wasn’t in the Trash as a new version',
    '--partial': 'leave out damaged attachments, and restore the rest',
  },
  async run(context, [given = '', ...names], { list = false, all = false, partial = false }) {
    const { out } = context
    if (given === '') throw usageError('Name the backup to restore from.')
    if (all && names.length > 0) throw usageError('Use either --all or the names of notes.')
    const from = resolve(context.cwd, given)
    if (!existsSync(from)) throw new CommandError(`There is no backup at ${from}.`)
    if (!list && names.length === 0 && !hasNotes(context.dataDir))
      return restoreAll(context, from, partial)
    if (!list && !all && names.length === 0) {
      throw new CommandError(
        `${context.dataDir} already has notes. Name the notes to restore, add --all, or use an empty --data-dir.`,
      )
    }
    const { notes, restored, missing } = await withDevice(
      context,
      async ({ api }) => {
        const { cluster } = await api.call<Status>('GET', '/v1/status')
        const choices = candidates(await listBackups(api, from), cluster.id)
        const path = (await chooseBackup(context, choices)) ?? from
        return withProgress(out.streams.stderr, list ? 'Reading' : 'Restoring', async () => {
          const address = `/v1/backups/notes?${new URLSearchParams({ path })}`
          const { notes } = await api.call<{ notes: BackedUpNote[] }>('GET', address)
          const chosen = all
            ? notes.filter((note) => !note.trashed)
            : names.map((name) => pick(notes, name))
          if (list || chosen.length === 0) return { notes, restored: [], missing: [] }
          const request = { path, ids: chosen.map(({ id }) => id), ...(partial ? { partial } : {}) }
          const result = api.call<{ restored: RestoredNote[]; missing?: string[] }>(
            'POST',
            '/v1/backups/restore',
            request,
          )
          return { notes, ...(await result) }
        })
      },
      { mayCreate: !list },
    )
    reportMissing(context, missing ?? [])
    if (!list)
      return out.result({ restored, missing }, [`Restored ${counted(restored.length, 'note')}.`])
    const rows = notes.map(({ id, updatedAt, title }) => [
      displayId(context, id),
      out.isTerminal ? formatTime(updatedAt) : updatedAt,
      title,
    ])
    out.table(notes, rows)
  },
}

async function restoreAll(context: Context, restoreFrom: string, partial: boolean): Promise<void> {
  const missing: string[] = []
  const { out, dataDir } = context
  const { notes } = await withProgress(out.streams.stderr, 'Restoring', () =>
    withDevice(context, ({ api }) => api.call<Status>('GET', '/v1/status'), {
      mayCreate: true,
      restoreFrom,
      onMissing: partial ? (path) => void missing.push(path) : undefined,
    }),
  )
  reportMissing(context, missing)
  out.result({ dataDir, notes: notes.total, missing }, [
    `Restored ${counted(notes.total, 'note')} to ${dataDir}`,
    'This device is now on its own. Add your other devices again with a code.',
  ])
}

function reportMissing({ out }: Context, missing: readonly string[]): void {
  for (const path of missing) out.notice(`Damaged in the backup, and not restored: ${quoted(path)}`)
}

async function listBackups(api: ApiClient, folder: string | null): Promise<BackupInfo[]> {
  const query = folder === null ? '' : `?${new URLSearchParams({ folder })}`
  return (await api.call<{ backups: BackupInfo[] }>('GET', `/v1/backups${query}`)).backups
}

async function previousFolder(api: ApiClient): Promise<string> {
  const daily = (await api.call<Status>('GET', '/v1/status')).backup?.folder
  if (daily) return daily
  const [newest] = await listBackups(api, null)
  if (newest === undefined) throw usageError('Name the folder to back up to: quire backup FOLDER')
  // A backup is at FOLDER/quire-backups-ID/TIME.
  return dirname(dirname(newest.path))
}

function pick(notes: readonly BackedUpNote[], name: string): BackedUpNote {
  const found = matchNotes(notes, name)
  const [note] = found
  if (note === undefined) {
    throw new CommandError(`This backup has no note ${quoted(name)}. Add --list to see its notes.`)
  }
  if (found.length > 1) throw ambiguous(name, found)
  return note
}
