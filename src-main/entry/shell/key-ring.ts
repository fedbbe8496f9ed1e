import type { SafeStorage } from 'electron'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { fileVault, type Vault } from '../../network/identity/vault.ts'

export interface KeyRing {
  readonly vault: Vault
  /** A warning for the user if the key is stored unencrypted; null if the system's key ring protects it. */
  readonly caution: Message | null
}

/** Data sealed by this vault can be decrypted by the same user on the same machine. */
const name = 'system-key-ring'
/** Prefix of data that Chromium on Linux encrypted with its hard-coded password. */
const knownToAll = 'v10'

export const keyLiesOpen = message(
  'key-ring.missing',
  'Quire can’t use the system’s keyring, so this device’s key is stored in a file that only your account can read. Quire moves it to the keyring once one is available.',
)

/**
 * Uses the system's key ring if there is a real one. On Linux only the ciphertext shows that: neither the desktop's name nor
 * Electron's backend name says whether a secret service is running and unlocked. In both cases the vault tries to decrypt a key
 * that an earlier run sealed.
 */
export async function keyRing(storage: SafeStorage, platform: string): Promise<KeyRing> {
  const open = (sealed: Uint8Array, by: string) => unsealed(storage, sealed, by)
  if (!(await seals(storage, platform))) {
    return { vault: { ...fileVault, open }, caution: keyLiesOpen }
  }
  const seal = async (secret: Uint8Array): Promise<Uint8Array> =>
    new Uint8Array(await storage.encryptStringAsync(Buffer.from(secret).toString('base64')))
  return { vault: { name, seal, open }, caution: null }
}

async function seals(storage: SafeStorage, platform: string): Promise<boolean> {
  try {
    if (!(await storage.isAsyncEncryptionAvailable())) return false
    // "Available" only means that the app is ready. Encrypting shows whether the system gave out a key.
    const probe = await storage.encryptStringAsync('probe')
    return (
      platform !== 'linux' || probe.subarray(0, knownToAll.length).toString('latin1') !== knownToAll
    )
  } catch {
    return false // access denied counts as no key ring
  }
}

async function unsealed(
  storage: SafeStorage,
  sealed: Uint8Array,
  by: string,
): Promise<Uint8Array | null> {
  if (by !== name) return fileVault.open(sealed, by)
  try {
    const { result } = await storage.decryptStringAsync(Buffer.from(sealed))
    return new Uint8Array(Buffer.from(result, 'base64'))
  } catch {
    return null // locked, or sealed by another user: the caller reports that
  }
}
