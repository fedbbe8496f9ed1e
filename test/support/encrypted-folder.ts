import { withClosedFolder } from '../../src-main/app/encryption/closed-folder.ts'
import { Encryption } from '../../src-main/app/encryption/encryption.ts'
import { folderKeys, keyBySecret } from '../../src-main/app/encryption/folder-key.ts'
import { fileVault } from '../../src-main/network/identity/vault.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'

export const testPassphrase = 'plum harbor lantern'
/** A guess takes a millisecond. */
export const testWorkFactor = 4

function value(outcome) {
  if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.error)}`)
  return outcome.value
}

/** Writes the keys and converts nothing, as if Quire had been killed then. Returns the recovery code. */
export async function beginEncrypting(dataDir: string, passphrase = testPassphrase) {
  const turnOn = async (data) => {
    const encryption = new Encryption({
      ...data,
      random: systemRandom,
      vault: fileVault,
      workFactor: testWorkFactor,
      onTurned: () => undefined,
    })
    const { recoveryCode } = value(await encryption.prepare(passphrase))
    value(await encryption.turnOn(recoveryCode))
    return recoveryCode
  }
  return value(await withClosedFolder(dataDir, {}, turnOn))
}

/** Encrypts a data folder in which no device runs. It may be empty. `key` is for `openDevice`. */
export async function encryptFolder(dataDir: string, passphrase = testPassphrase) {
  const recoveryCode = await beginEncrypting(dataDir, passphrase)
  const key = await keyOf(dataDir, recoveryCode)
  value(await withClosedFolder(dataDir, { key }, async () => null))
  return { recoveryCode, key }
}

export async function keyOf(dataDir: string, secret = testPassphrase) {
  return value(await keyBySecret(value(await folderKeys(dataDir)), secret))
}
