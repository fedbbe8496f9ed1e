/** Gets the key of an encrypted data folder. Nothing here locks the folder or changes a byte [LK4]. */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { newerFile } from '../../core/data-dir/recover-errors.ts'
import type { Vault } from '../../network/identity/vault.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { NodeDisk } from '../../storage/host/node-disk.ts'
import { scryptInThread, workFactorDefault } from '../../storage/host/scrypt.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import { readKeys, unlock } from '../../storage/sealed/key-files.ts'
import {
  type GivenPassphrase,
  isStateProven,
  type KeyPorts,
  type Keys,
  type OpenKeys,
} from '../../storage/sealed/keys.ts'
import { type DeviceOpenError, unusable } from '../device/open-errors.ts'

export interface FolderKey {
  readonly dataKey: Uint8Array
  /** Nobody has shown a secret, so the device starts locked. */
  readonly startsLocked: boolean
  /** The secret was the recovery code. */
  readonly isRecovered?: boolean
  /** Gives the passphrase once, for the backups. It is then forgotten. */
  readonly takePassphrase?: () => GivenPassphrase | undefined
}

export const wrongSecret = userError(
  'wrong-passphrase',
  message('encryption.wrong', 'That isn’t the passphrase or the recovery code.'),
)

export function keyPorts(random: Random, workFactor: number = workFactorDefault): KeyPorts {
  return { random, workFactor, stretch: scryptInThread }
}

/** Null: the folder is not encrypted. */
export async function folderKeys(dataDir: string): Promise<Outcome<Keys | null, DeviceOpenError>> {
  const disk = new NodeDisk(dataDir)
  try {
    return await storedKeys(disk)
  } catch (cause) {
    return fail(unusable(dataDir, cause))
  } finally {
    await disk.close()
  }
}

/** `secret` is the passphrase or the recovery code. */
export async function keyBySecret(
  keys: Keys,
  secret: string,
): Promise<Outcome<FolderKey, typeof wrongSecret | DeviceOpenError>> {
  for (const kind of ['recovery-code', 'passphrase'] as const) {
    const open = await unlock(keyPorts(systemRandom), keys, { kind, text: secret })
    if (open.ok)
      return ok({
        dataKey: open.value.dataKey,
        startsLocked: false,
        isRecovered: kind === 'recovery-code',
        ...(kind === 'passphrase' && {
          takePassphrase: once({ text: secret, salt: keys.passphrase.salt }),
        }),
      })
    if (open.error.kind === 'state-forged') return fail(keysChanged)
  }
  return fail(wrongSecret)
}

function once<T>(value: T): () => T | undefined {
  const left = [value]
  return () => left.pop()
}

/** Null: the keyring was not given the key, or does not release it. */
export async function keyByVault(keys: Keys, vault: Vault): Promise<FolderKey | null> {
  if (keys.keyring === undefined) return null
  const dataKey = await vault.open(Buffer.from(keys.keyring.wrapped, 'base64'), keys.keyring.vault)
  return dataKey && isStateProven({ keys, dataKey }) ? { dataKey, startsLocked: true } : null
}

/** Null: the folder is not encrypted, whatever `key` is. */
export async function openKeys(
  disk: Disk,
  key: FolderKey | undefined,
): Promise<Outcome<OpenKeys | null, DeviceOpenError>> {
  const stored = await storedKeys(disk)
  if (!stored.ok) return stored
  if (stored.value === null) return ok(null)
  if (key === undefined) return fail(keyNeeded)
  const open = { keys: stored.value, dataKey: key.dataKey }
  return isStateProven(open) ? ok(open) : fail(keysChanged)
}

async function storedKeys(disk: Disk): Promise<Outcome<Keys | null, DeviceOpenError>> {
  const read = await readKeys(disk)
  if (read.ok) return read
  return fail(read.error.kind === 'newer' ? newerFile(read.error.file) : keysLost)
}

const keyNeeded = userError(
  'encrypted',
  message('encryption.needed', 'These notes are encrypted. They need their passphrase.'),
)

const keysChanged = userError(
  'damaged',
  message(
    'encryption.keys-changed',
    'keys.json was changed, and no longer fits its key. Nothing was opened. Put a copy of the file back, or remove it if keys-copy.json is there.',
  ),
)

const keysLost = userError(
  'damaged',
  message(
    'encryption.keys-lost',
    'The folder “sealed” has encrypted notes, but neither keys.json nor keys-copy.json can be read. Put a copy of either back. Without one, move the data folder aside, and add this device to its group again or restore a backup.',
  ),
)
