import type { SafeStorage } from 'electron'
import { assert } from '../../../src-shared/basics/assert.ts'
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

interface SyncCalls {
  isEncryptionAvailable(): boolean
  encryptString(text: string): Buffer
  decryptString(sealed: Buffer): string
}

/** Electron 41 has only the synchronous calls, Electron 46 only the asynchronous ones, and some versions between have both. */
export type Storage = Partial<SafeStorage & SyncCalls>

/** One kind of `safeStorage` calls. Both kinds use the same key and format. */
interface Cipher {
  isAvailable(): Promise<boolean>
  encrypt(text: string): Promise<Buffer>
  decrypt(sealed: Buffer): Promise<string>
}

/** Receives the reason why the key ring did not seal or open a key. */
type Report = (reason: string) => void

/**
 * Uses the system's key ring if there is a real one. On Linux only the ciphertext shows that: neither the desktop's name nor
 * Electron's backend name says whether a secret service is running and unlocked. In both cases the vault tries to decrypt a key
 * that an earlier run sealed.
 */
export async function keyRing(
  storage: Storage,
  platform: string,
  report: Report = () => undefined,
): Promise<KeyRing> {
  const ciphers = [asyncCipher(storage), syncCipher(storage)].filter((each) => each !== null)
  const open: Vault['open'] = (sealed, by) =>
    by === name ? unseal(ciphers, sealed, report) : fileVault.open(sealed, by)
  const [cipher] = ciphers
  assert(cipher !== undefined, 'safeStorage has neither kind of calls')
  const obstacle = await obstacleToSealing(cipher, platform)
  if (obstacle !== null) {
    report(obstacle)
    return { vault: { ...fileVault, open }, caution: keyLiesOpen }
  }
  const seal = async (secret: Uint8Array): Promise<Uint8Array> =>
    new Uint8Array(await cipher.encrypt(secret.toBase64()))
  return { vault: { name, seal, open }, caution: null }
}

/**
 * Whether Chromium must be told to use the secret service on Linux. Its synchronous calls do so only on desktops that they know by
 * name, so they would miss a keyring under i3 or Sway, and a key that is sealed with it. KDE has its own wallet.
 */
export function needsSecretService(storage: Storage, env: NodeJS.ProcessEnv): boolean {
  const desktop = `${env.XDG_CURRENT_DESKTOP} ${env.DESKTOP_SESSION}`
  const isKde = /kde|plasma/i.test(desktop) || env.KDE_FULL_SESSION !== undefined
  return asyncCipher(storage) === null && !isKde
}

function asyncCipher(storage: Storage): Cipher | null {
  if (storage.encryptStringAsync === undefined) return null
  const calls = storage as SafeStorage
  return {
    isAvailable: () => calls.isAsyncEncryptionAvailable(),
    encrypt: (text) => calls.encryptStringAsync(text),
    decrypt: async (sealed) => (await calls.decryptStringAsync(sealed)).result,
  }
}

function syncCipher(storage: Storage): Cipher | null {
  if (storage.encryptString === undefined) return null
  const calls = storage as SyncCalls
  return {
    isAvailable: async () => calls.isEncryptionAvailable(),
    encrypt: async (text) => calls.encryptString(text),
    decrypt: async (sealed) => calls.decryptString(sealed),
  }
}

/** Null: the cipher has a key from the system. */
async function obstacleToSealing(cipher: Cipher, platform: string): Promise<string | null> {
  const noKey = 'it is missing or locked'
  try {
    if (!(await cipher.isAvailable())) return noKey
    // "Available" may only mean that the app is ready. Encrypting shows whether the system gave out a key.
    const probe = await cipher.encrypt('probe')
    const prefix = probe.subarray(0, knownToAll.length).toString('latin1')
    return platform === 'linux' && prefix === knownToAll ? noKey : null
  } catch (error) {
    return String(error) // access denied counts as no key ring
  }
}

/** Null: the key ring is locked, or another user sealed the key. */
async function unseal(
  ciphers: readonly Cipher[],
  sealed: Uint8Array,
  report: Report,
): Promise<Uint8Array | null> {
  for (const cipher of ciphers) {
    try {
      return new Uint8Array(Buffer.from(await cipher.decrypt(Buffer.from(sealed)), 'base64'))
    } catch (error) {
      report(String(error))
    }
  }
  return null
}
