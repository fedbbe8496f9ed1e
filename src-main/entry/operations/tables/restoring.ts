/** Restoring a whole backup. Scripts use `--restore` instead. */

import { z } from 'zod'
import { passphraseLengthMax } from '../../../../src-shared/ipc/backup-passphrase.ts'
import { boolean, string } from '../../../../src-shared/ipc/public-schema.ts'
import { call, fallible, nothing } from '../operation.ts'
import { newPassphrase, passphrase, path } from './backups.ts'

const restoreRequest = z.strictObject({
  path,
  passphrase,
  isPartial: boolean,
  collection: z.strictObject({ name: string, isEncrypted: boolean }).nullable(),
})

export const restoringOperations = [
  fallible('restoring/find', z.strictObject({ folder: path }), async ({ folder }, device) =>
    (await device.restorer()).find(folder),
  ),
  call('restoring/plan', nothing, async (_, device) => (await device.restorer()).plan()),
  fallible(
    'restoring/check-secret',
    z.strictObject({ path, passphrase: string.max(passphraseLengthMax) }),
    async ({ path, passphrase }, device) => (await device.restorer()).checkSecret(path, passphrase),
  ),
  fallible(
    'restoring/prepare-keys',
    z.strictObject({ passphrase: newPassphrase }),
    async ({ passphrase }, device) => (await device.restorer()).newKeys.prepare(passphrase),
  ),
  fallible(
    'restoring/confirm-keys',
    z.strictObject({ recoveryCode: string.max(passphraseLengthMax) }),
    async ({ recoveryCode }, device) => (await device.restorer()).newKeys.confirm(recoveryCode),
  ),
  fallible('restoring/start', restoreRequest, async (request, device) =>
    (await device.restorer()).restore(request),
  ),
  call('restoring/progress', nothing, async (_, device) => (await device.restorer()).progress),
  call('restoring/cancel', nothing, async (_, device) => (await device.restorer()).cancel()),
] as const
