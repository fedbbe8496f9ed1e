import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type {
  BackedUpNote,
  BackupContents,
  LeftOutPart,
  MissingPart,
} from '../../../../src-shared/ipc/backups.ts'
import { candidates } from '../../../features/backup/candidates.ts'
import { isUnused } from '../../collections/list.ts'
import { matchNotes } from '../../operations/note-lookup.ts'
import type { Connection } from '../../serve/api-client.ts'
import { chooseBackup, prepareRestore } from '../backup-choice.ts'
import { type PassphraseFlags, scriptedPassphrase, withPassphrase } from '../backup-passphrase.ts'
import { type Command, CommandError, type Context, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { ambiguous, displayId } from '../notes.ts'
import { formatCount, formatTime, printableField, quoteTitle } from '../printable.ts'
import { withProgress } from '../progress.ts'
import { listBackups } from './backup.ts'

interface RestoreFlags extends PassphraseFlags {
  readonly list?: boolean
  readonly all?: boolean
  readonly partial?: boolean
}

export const restore: Command<RestoreFlags> = {
  usage: 'restore <backup> [notes...]',
  summary: 'restore notes, or a whole device, from a backup',
  details:
    'BACKUP is a backup, or a folder, for the newest backup of this group in it. An empty data directory gets everything, with its history. Otherwise the named notes come back as new versions, or with their history if they are gone.',
  examples: ['restore /mnt/usb "Shopping list"', 'restore /mnt/usb --data-dir ~/restored'],
  options: {
    '--list': 'list the notes in the backup instead',
    '--all': 'restore every note that wasn’t in the Trash as a new version',
    '--data-notes': 'has no effect: canvases and bases are always included',
    '--partial': 'leave out what is damaged, and restore the rest',
    '--passphrase-file <file>': 'read the passphrase or the recovery code from this file',
  },
  async run(context, [given = '', ...names], flags) {
    const { list = false, all = false } = flags
    if (given === '') throw usageError('Name the backup to restore from.')
    if ([list, all, names.length > 0].filter(Boolean).length > 1)
      throw usageError('Use only one of --list, --all and the names of notes.')
    const from = resolve(context.cwd, given)
    if (!existsSync(from)) throw new CommandError(`There is no backup at ${from}.`)
    if (list || names.length > 0) return restoreNotes(context, from, names, flags)
    if (isUnused(context.dataDir)) return restoreAll(context, from, flags)
    if (all) return restoreNotes(context, from, names, flags)
    throw new CommandError(
      `${context.dataDir} already has notes. Name the notes to restore, add --all, or use an empty --data-dir.`,
    )
  },
}

async function restoreNotes(
  context: Context,
  from: string,
  names: readonly string[],
  flags: RestoreFlags,
): Promise<void> {
  const { out } = context
  const { list = false, all = false, partial } = flags
  const onDevice = <T>(work: (connection: Connection) => Promise<T>): Promise<T> =>
    withDevice(context, work, { mayCreate: !list })
  const given = scriptedPassphrase(context, flags)
  const choices = await onDevice(async ({ api }) => {
    const { cluster } = await api.call('GET /v1/status')
    return candidates(await listBackups(api, from), cluster.id)
  })
  const path = (await chooseBackup(context, choices))?.path ?? from
  const run = async ({ api, wait }: Connection, passphrase: string | undefined) => {
    const opening = { path, passphrase, partial }
    const contents = await api.call('POST /v1/backups/notes', {}, opening)
    const chosen = all
      ? contents.notes.filter((note) => !note.trashed)
      : names.map((name) => pick(contents, name))
    if (list || chosen.length === 0) return { ...contents, restored: [], leftOut: [] }
    const request = { ...opening, ids: chosen.map(({ id }) => id) }
    return { ...contents, ...(await api.call('POST /v1/backups/restore', { wait }, request)) }
  }
  const { notes, restored, missing, leftOut } = await withPassphrase(context, given, (passphrase) =>
    withProgress(out.streams.stderr, list ? 'Reading' : 'Restoring', () =>
      onDevice((connection) => run(connection, passphrase)),
    ),
  )
  await reportMissing(context, missing)
  await reportLeftOut(context, leftOut)
  if (!list)
    return out.result({ restored, missing, leftOut }, [
      `Restored ${formatCount(restored.length, 'note')}.`,
    ])
  const rows = notes.map(({ id, updatedAt, title }) => [
    displayId(context, id),
    out.isTerminal ? formatTime(updatedAt) : updatedAt,
    title,
  ])
  out.table(notes, rows)
}

async function restoreAll(context: Context, from: string, flags: RestoreFlags): Promise<void> {
  const { out, dataDir } = context
  const { restoreFrom, passphrase } = await prepareRestore(context, from, flags)
  const missing: MissingPart[] = []
  const onMissing = flags.partial ? (part: MissingPart) => void missing.push(part) : undefined
  const { notes } = await withProgress(out.streams.stderr, 'Restoring', () =>
    withDevice(context, ({ api }) => api.call('GET /v1/status'), {
      mayCreate: true,
      restoreFrom,
      restore: { passphrase: () => passphrase, onMissing },
    }),
  )
  await reportMissing(context, missing)
  out.result({ dataDir, notes: notes.total, missing }, [
    `Restored ${formatCount(notes.total, 'note')} to ${dataDir}`,
    'This device is now on its own. Add your other devices again with a code.',
  ])
}

async function reportMissing({ out }: Context, missing: readonly MissingPart[]): Promise<void> {
  const { missingLine } = await import('../../../../src-shared/ipc/backup-missing.ts')
  for (const part of missing) out.notice(printableField(missingLine(part)))
}

async function reportLeftOut({ out }: Context, leftOut: readonly LeftOutPart[]): Promise<void> {
  const { describeLeftOut } = await import('../../../../src-shared/ipc/backup-missing.ts')
  for (const part of leftOut)
    out.notice(printableField(`Not restored: ${describeLeftOut(part).text}`))
  if (leftOut.some(({ reason }) => reason !== 'not-backed-up'))
    out.notice('To get all that the backup holds, restore it into an empty --data-dir.')
}

function pick(
  { notes, missing }: Pick<BackupContents, 'notes' | 'missing'>,
  name: string,
): BackedUpNote {
  // A lost note counts, or its name would mean another note with a similar title.
  const lost = missing.flatMap(({ kind, id = '', name: title }) =>
    kind === 'note' ? [{ id, title, updatedAt: '', trashed: false }] : [],
  )
  const found = matchNotes([...notes, ...lost], name)
  const [note] = found
  if (note === undefined) {
    throw new CommandError(
      `This backup has no note ${quoteTitle(name)}. Add --list to see its notes.`,
    )
  }
  // The title of a canvas or a base has its ending already.
  const titled = found.map(({ id, title, updatedAt }) => ({ id, title, updatedAt }))
  if (found.length > 1) throw ambiguous(name, titled)
  if (!notes.includes(note))
    throw new CommandError(`${quoteTitle(note.title)} is damaged in this backup. Try an older one.`)
  return note
}
