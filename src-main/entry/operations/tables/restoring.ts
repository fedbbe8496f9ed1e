/** Restoring a whole backup. Scripts use `--restore` instead. */

import { z } from 'zod'
import { passphraseLengthMax } from '../../../../src-shared/ipc/backup-passphrase.ts'
import { boolean, string } from '../../../../src-shared/ipc/public-schema.ts'
import { nothing, rowsOn } from '../operation.ts'
import { newPassphrase, passphrase, path } from './backups.ts'

const restoreRequest = z.strictObject({
  path,
  passphrase,
  isPartial: boolean,
  collection: z.strictObject({ name: string, isEncrypted: boolean }).nullable(),
})

const onRestorer = rowsOn((device) => device.restorer())

export const restoringOperations = [
  onRestorer.fallible('restoring/find', z.strictObject({ folder: path }), ({ folder }, restorer) =>
    restorer.find(folder),
  ),
  onRestorer.call('restoring/plan', nothing, (_, restorer) => restorer.plan()),
  onRestorer.fallible(
    'restoring/check-secret',
    z.strictObject({ path, passphrase: string.max(passphraseLengthMax) }),
    ({ path, passphrase }, restorer) => restorer.checkSecret(path, passphrase),
  ),
  onRestorer.fallible(
    'restoring/prepare-keys',
    z.strictObject({ passphrase: newPassphrase }),
    ({ passphrase }, restorer) => restorer.newKeys.prepare(passphrase),
  ),
  onRestorer.fallible(
    'restoring/confirm-keys',
    z.strictObject({ recoveryCode: string.max(passphraseLengthMax) }),
    ({ recoveryCode }, restorer) => restorer.newKeys.confirm(recoveryCode),
  ),
  onRestorer.fallible('restoring/start', restoreRequest, (request, restorer) =>
    restorer.restore(request),
  ),
  onRestorer.call('restoring/progress', nothing, (_, restorer) => restorer.progress),
  onRestorer.call('restoring/cancel', nothing, (_, restorer) => restorer.cancel()),
] as const
