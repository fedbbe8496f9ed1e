/** Backups and the mirror. */

import { isAbsolute } from 'node:path'
import { z } from 'zod'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { englishOf, textField } from '../../../../src-shared/i18n/fields.ts'
import {
  passphraseLengthMax,
  validatePassphrase,
} from '../../../../src-shared/ipc/backup-passphrase.ts'
import {
  backedUpNote,
  backupContents,
  backupFields,
  backupInfo,
  backupStatus,
  deletedBackups,
  mirrorStatus,
  restoredNotes,
} from '../../../../src-shared/ipc/backups.ts'
import { boolean, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema } from '../../../../src-shared/ipc/schemas.ts'
import { backupKeysDir } from '../../../core/data-dir/layout.ts'
import type { ApiError, Result } from '../../../core/requests/errors.ts'
import { type Refusal, withAdvice, withStartAdvice } from '../../../features/backup/advice.ts'
import { apiErrorOf } from '../../../features/backup/errors.ts'
import { call, fallible, nothing, route } from '../operation.ts'
import { fileName, invalid, makeRequired, wait } from '../parameters.ts'
import { ProblemError, unwrap } from '../problem.ts'

const folderPathLengthMax = 4096
const restoredNotesMax = 100_000
const howToShare = 'To use it anyway, repeat the request with "shareFolder": true.'

export const path = string.min(1).max(folderPathLengthMax)
export const newPassphrase = string.superRefine((text, context) => {
  const problem = validatePassphrase(text)
  if (problem !== null) context.addIssue(problem.text)
})
export const passphrase = string
  .min(1)
  .max(passphraseLengthMax)
  .optional()
  .describe('Or the recovery code.')
const ids = z.array(noteIdSchema).min(1).max(restoredNotesMax)
const confirm = boolean.optional()
const shareFolder = boolean.optional().describe('Confirms a folder that another group mirrors.')
const encoding = string.max(64).optional().describe('Of the files that are not UTF-8.')
const startNew = boolean.optional()
const folderOrNone = z.strictObject({ folder: path.nullable() })
const passphraseChange = z.strictObject({ passphrase: newPassphrase.nullable() })
const oneBackup = z.strictObject({ path, passphrase })
const someNotes = oneBackup.extend({ ids, partial: boolean })

/** A script's working directory is not the device's. */
const fullPath = path.refine(isAbsolute, 'expected the full path')
const fullPathOrNone = z.strictObject({ folder: fullPath.nullable() })
const opening = z.strictObject({ path: fullPath, passphrase, partial: boolean.optional() })
const absolute = (text: string | null, name: string) =>
  text !== null && isAbsolute(text) ? text : invalid(name, 'the full path')

function outcomeOf<T>(folder: string, work: Promise<T>): Result<T> {
  return work.then(ok, (error: unknown) => fail(apiErrorOf(error, folder)))
}

/** Puts into the message what a script or a terminal can do next. */
const addAdvice = <T>(outcome: Outcome<T, Refusal>) =>
  outcome.ok ? outcome : fail(withAdvice(outcome.error))

const addStartAdvice = <T>(outcome: Outcome<T, ApiError>) =>
  outcome.ok ? outcome : fail(withStartAdvice(outcome.error))

export const backupOperations = [
  // `folder` null: all folders that this device has used.
  call('backups/list', folderOrNone, ({ folder }, { backup }) => backup.backups.list(folder)).route(
    'GET /v1/backups',
    'List backups, newest first',
    {
      params: { folder: fileName((text, name) => (text === null ? null : absolute(text, name))) },
      output: object(() => ({ backups: z.array(backupInfo) })),
      present: (backups) => ({ backups }),
    },
  ),
  fallible(
    'backups/create',
    z.strictObject({ folder: path, startNew }),
    ({ folder, startNew = false }, { backup }) =>
      outcomeOf(folder, backup.backups.create(folder, { startNew })),
  ),
  route('POST /v1/backups', 'Make a backup, and verify it', {
    body: z.strictObject({ folder: fullPath, passphrase: newPassphrase.optional(), startNew }),
    output: object(() => ({ ...backupFields, warning: string.optional() })),
    isCreated: true,
    run: async ({ folder, ...how }, { backup }) => {
      const made = await outcomeOf(folder, backup.backups.create(folder, how)).then(addStartAdvice)
      const warning = backup.backups.status.warning ?? undefined
      return made.ok ? ok({ ...made.value, warning }) : made
    },
  }),
  fallible(
    'backups/schedule',
    folderOrNone.extend({ startNew }),
    ({ folder, startNew = false }, { backup }) =>
      outcomeOf(folder ?? '', backup.backups.schedule(folder, startNew)),
  ),
  route('PUT /v1/backups/schedule', 'Set the folder of the daily backup', {
    body: fullPathOrNone.extend({ startNew }),
    output: backupStatus,
    run: ({ folder, startNew }, { backup }) =>
      outcomeOf(folder ?? '', backup.backups.schedule(folder, startNew)).then(addStartAdvice),
  }),
  fallible('backups/passphrase', passphraseChange, ({ passphrase }, { backup }) =>
    outcomeOf(backupKeysDir, backup.backups.setPassphrase(passphrase)),
  ).route('PUT /v1/backups/passphrase', 'Set the passphrase of new backups', {
    output: backupStatus,
  }),
  fallible('backups/encrypt', nothing, (_, { backup }) =>
    outcomeOf(backupKeysDir, backup.backups.encryptLikeCollection()),
  ).route('POST /v1/backups/encrypt', 'Encrypt new backups with the secrets of the collection', {
    output: backupStatus,
  }),
  // Those that the next call would delete.
  call('backups/plain', z.strictObject({ folder: path }), ({ folder }, { backup }) =>
    backup.backups.listPlain(folder),
  ),
  fallible('backups/delete-plain', z.strictObject({ folder: fullPath }), ({ folder }, { backup }) =>
    outcomeOf(folder, backup.backups.deletePlain(folder)),
  ).route(
    'POST /v1/backups/delete-plain',
    'Delete the plain backups that an encrypted one replaces',
    {
      output: deletedBackups,
    },
  ),
  fallible('backups/verify', oneBackup, ({ path, passphrase }, { backup }) =>
    outcomeOf(path, backup.backups.verify(path, passphrase)),
  ).route('POST /v1/backups/verify', 'Verify a backup with a trial restore', {
    body: oneBackup.extend({ path: fullPath }),
    output: backupInfo,
  }),

  // Also of a damaged backup.
  fallible('backups/contents', oneBackup, ({ path, ...how }, { backup }) =>
    backup.contents(path, { ...how, partial: true }),
  ),
  route('GET /v1/backups/notes', 'List the notes in a backup, with its canvases and bases', {
    params: { path: makeRequired(fileName(absolute)) },
    output: object(() => ({ notes: z.array(backedUpNote) })),
    run: async ({ path }, { backup }) => addAdvice(await backup.contents(path)),
  }),
  // A passphrase does not belong in an address.
  route('POST /v1/backups/notes', 'List the notes in an encrypted or damaged backup', {
    body: opening.extend({ dataNotes: boolean.optional().describe('Has no effect.') }),
    output: backupContents,
    run: async ({ path, passphrase, partial }, { backup }) =>
      addAdvice(await backup.contents(path, { passphrase, partial })),
  }),

  fallible('backups/restore', someNotes, ({ path, ids, ...how }, { backup }) =>
    backup.restore(path, ids, how),
  ),
  route('POST /v1/backups/restore', 'Restore notes from a backup as new versions', {
    params: { wait },
    body: opening.extend({ ids }),
    output: restoredNotes,
    run: async ({ path, ids, ...how }, { backup }, { wait }) =>
      addAdvice(await backup.restore(path, ids, { ...how, wait })),
  }),

  // What the user should know before choosing this folder.
  call('mirror/check', z.strictObject({ folder: path }), async ({ folder }, { mirror, lock }) => ({
    ...textField('warning', await mirror.warningFor(folder)),
    ...(await mirror.newcomersFor(folder)),
    isEncrypted: lock.status().isEncrypted,
  })),
  call('mirror/keep', z.strictObject({ paths: z.array(path) }), async ({ paths }, { mirror }) => {
    await mirror.keep(paths)
    return null
  }),
  fallible(
    'mirror/choose',
    folderOrNone.extend({ confirm, encoding }),
    ({ folder, confirm, encoding }, { mirror }) => mirror.choose(folder, confirm, encoding),
  ),
  route('PUT /v1/mirror', 'Choose the mirror folder, or turn the mirror off', {
    body: fullPathOrNone.extend({ confirm, shareFolder, encoding }),
    output: object(() => ({ mirror: mirrorStatus.nullable() })),
    run: async ({ folder, confirm, shareFolder, encoding }, { mirror }) => {
      const warning = folder === null || shareFolder ? null : await mirror.warningFor(folder)
      if (warning !== null)
        throw new ProblemError('to-confirm', `${englishOf(warning)} ${howToShare}`)
      return { mirror: unwrap(await mirror.choose(folder, confirm, encoding)) }
    },
  }),
] as const
