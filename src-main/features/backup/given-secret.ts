/** What a passphrase means that comes with the request for a backup. */
import type { Random } from '../../../src-shared/basics/random.ts'
import { scryptInThread, workFactorDefault } from '../../storage/host/scrypt.ts'
import { type OpenKeys, unwrapKey } from '../../storage/sealed/keys.ts'
import type { BackupKeys, DeviceKeys } from './device-keys.ts'
import { PassphraseError } from './errors.ts'

interface Device {
  readonly keys: DeviceKeys
  /** New backups are encrypted. */
  readonly isOn: boolean
  readonly random: Random
  readonly workFactor?: number | undefined
  folderKeys(): OpenKeys | null
}

const recoveryCodeForm = /^([\dA-F]{4}-){7}[\dA-F]{4}$/i

/**
 * A secret of the collection or of the backups opens the keys. Any other becomes the backup passphrase, unless one is set. Null: the
 * keys are in a locked vault. Rejects with `PassphraseError`.
 */
export async function keysForSecret(text: string, device: Device): Promise<BackupKeys | null> {
  const { keys, isOn, random, workFactor = workFactorDefault } = device
  const folder = device.folderKeys()?.keys
  const ports = { random, workFactor, stretch: scryptInThread }
  for (const kind of ['recovery-code', 'passphrase'] as const) {
    if (folder === undefined || (await unwrapKey(ports, folder, { kind, text })) === null) continue
    const given = kind === 'passphrase' ? { text, salt: folder.passphrase.salt } : undefined
    const opened = (await keys.open()) ?? (await keys.openWith(text))
    return (await keys.follow(given, opened ?? undefined)) ?? opened
  }
  const { secrets } = await keys.summary()
  // A mistyped code must not become a passphrase.
  const isFree =
    folder === undefined
      ? !isOn
      : !secrets.includes('backup-passphrase') && !recoveryCodeForm.test(text)
  if (isFree) return keys.renew(text, workFactor)
  const opened = await keys.openWith(text)
  if (opened === null)
    throw new PassphraseError(secrets.includes('recovery-code') ? 'wrong-secret' : 'wrong')
  return (await keys.follow(undefined, opened)) ?? opened
}
