/** Encryption at rest, and the lock. */

import { z } from 'zod'
import { passphraseLengthMax } from '../../../../src-shared/ipc/backup-passphrase.ts'
import { type EncryptionStatus, lockStatus } from '../../../../src-shared/ipc/encryption.ts'
import { boolean, string } from '../../../../src-shared/ipc/public-schema.ts'
import { autoLockSchema } from '../../../app/encryption/device-lock.ts'
import { call, fallible, nothing } from '../operation.ts'

/** Where a `secret` is asked for, it is the passphrase or the recovery code. */
const secret = string.max(passphraseLengthMax)

export const encryptionOperations = [
  call('lock/status', nothing, (_, { lock }) => lock.status()).route(
    'GET /v1/lock',
    'Tell whether this device is encrypted, and whether it is locked',
    { output: lockStatus },
  ),
  fallible('lock/lock', nothing, (_, { lock }) => lock.lock()).route(
    'POST /v1/lock',
    'Lock this device',
    { output: lockStatus },
  ),
  fallible('lock/unlock', z.strictObject({ secret }), ({ secret }, { lock }) =>
    lock.unlock(secret),
  ).route('POST /v1/unlock', 'Unlock this device with its passphrase or recovery code', {
    output: lockStatus,
  }),
  // The user has typed or clicked. A window says so a few times a minute at most.
  call('lock/active', nothing, (_, { lock }) => lock.markActive()),
  fallible('lock/configure', autoLockSchema, (autoLock, { lock }) => lock.configure(autoLock)),

  call(
    'encryption/status',
    nothing,
    (_, { encryption, lock }): EncryptionStatus => ({
      ...encryption.status(),
      autoLock: lock.autoLock,
    }),
  ),
  fallible('encryption/prepare', z.strictObject({ passphrase: secret }), (given, { encryption }) =>
    encryption.prepare(given.passphrase),
  ),
  fallible('encryption/turn-on', z.strictObject({ recoveryCode: secret }), (given, device) =>
    device.encryption.turnOn(given.recoveryCode),
  ),
  fallible('encryption/turn-off', z.strictObject({ secret }), ({ secret }, { encryption }) =>
    encryption.turnOff(secret),
  ),
  fallible(
    'encryption/change-passphrase',
    z.strictObject({ secret, passphrase: secret }),
    ({ secret, passphrase }, { encryption }) => encryption.changePassphrase(secret, passphrase),
  ),
  // Whether this window is to offer a new passphrase.
  call('encryption/take-offer', nothing, (_, { encryption }) => encryption.takeOffer()),
  fallible('encryption/use-keyring', z.strictObject({ isUsed: boolean }), ({ isUsed }, device) =>
    device.encryption.useKeyring(isUsed),
  ),
] as const
