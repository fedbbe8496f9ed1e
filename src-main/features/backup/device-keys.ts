/** The identities that this device encrypts its backups to. The vault protects them like the device's key. */

import { z } from 'zod'
import { backupKeysDir } from '../../core/data-dir/layout.ts'
import { fileVault, type Vault } from '../../network/identity/vault.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { makeDurableDir } from '../../storage/disk/durable.ts'
import {
  type JsonFile,
  readJsonFile,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import { workFactorDefault } from '../../storage/host/scrypt.ts'
import type { Cipher } from './age.ts'
import { encodeWithChecksum, verifyChecksum } from './checked-json.ts'

export const loadAge = () => import('./age.ts')

export interface BackupKeys {
  readonly cipher: Cipher
  /** The cipher's identities under the passphrase, as they lie with the backups. */
  readonly wrapped: Uint8Array
}

const schema = z.object({
  /** False: the passphrase was removed, and the identities only open older backups. */
  isInUse: z.boolean(),
  vault: z.string(),
  sealed: z.base64(),
  wrapped: z.base64(),
})
type Stored = z.infer<typeof schema>

export const keysFile: JsonFile<Stored> = {
  path: `${backupKeysDir}/keys.json`,
  version: 1,
  schema: z.preprocess(verifyChecksum, schema),
  stringify: encodeWithChecksum,
}

export class DeviceKeys {
  readonly #disk: Disk
  readonly #vault: Vault

  constructor(disk: Disk, vault: Vault) {
    this.#disk = disk
    this.#vault = vault
  }

  /** A damaged file counts as in use, so that damage never turns encryption off. */
  async isInUse(): Promise<boolean> {
    const read = await readJsonFile(this.#disk, keysFile).catch(() => null)
    return read?.ok ? read.value?.isInUse === true : true
  }

  /** Null: there are none, or the vault does not release them. */
  async open(): Promise<BackupKeys | null> {
    const stored = await this.#read()
    const secret = stored && (await this.#unseal(stored))
    if (stored === null || secret === null) return null
    const cipher = await (await loadAge()).cipherOf(Buffer.from(secret).toString().split('\n'))
    return { cipher, wrapped: Buffer.from(stored.wrapped, 'base64') }
  }

  /** Needs no vault. Null: it is not this device's passphrase. */
  async openWith(passphrase: string): Promise<BackupKeys | null> {
    const wrapped = Buffer.from((await this.#read())?.wrapped ?? '', 'base64')
    const { unwrapIdentities, cipherOf } = await loadAge()
    const identities = await unwrapIdentities(wrapped, passphrase)
    return identities && { cipher: await cipherOf(identities), wrapped }
  }

  /** Adds an identity, so that a former passphrase opens no later backup, while the new one opens all. */
  async renew(passphrase: string, workFactor = workFactorDefault): Promise<BackupKeys> {
    const { newIdentity, wrapIdentities, cipherOf } = await loadAge()
    const identities = [...((await this.open())?.cipher.identities ?? []), await newIdentity()]
    const wrapped = await wrapIdentities(identities, passphrase, workFactor)
    const keys = { cipher: await cipherOf(identities), wrapped }
    await this.store(keys)
    return keys
  }

  async store({ cipher, wrapped }: BackupKeys): Promise<void> {
    const sealed = await this.#seal(Buffer.from(cipher.identities.join('\n')))
    await this.#write({ isInUse: true, ...sealed, wrapped: base64(wrapped) })
  }

  async retire(): Promise<void> {
    const stored = await this.#read()
    if (stored !== null) return this.#write({ ...stored, isInUse: false })
    await removeJsonFile(this.#disk, keysFile)
  }

  /** Keys that a device without a window has stored move into the keychain, as the device's key does. */
  async reseal(): Promise<void> {
    const stored = await this.#read()
    if (stored === null || stored.vault === this.#vault.name) return
    const secret = await this.#unseal(stored)
    if (secret !== null) await this.#write({ ...stored, ...(await this.#seal(secret)) })
  }

  async #seal(secret: Uint8Array): Promise<Pick<Stored, 'vault' | 'sealed'>> {
    return { vault: this.#vault.name, sealed: base64(await this.#vault.seal(secret)) }
  }

  #unseal({ vault, sealed }: Stored): Promise<Uint8Array | null> {
    const opener = vault === fileVault.name ? fileVault : this.#vault
    return opener.open(Buffer.from(sealed, 'base64'), vault)
  }

  /** An unreadable file counts as a damaged one. */
  #read(): Promise<Stored | null> {
    return readJsonFileOrNull(this.#disk, keysFile).catch(() => null)
  }

  async #write(stored: Stored): Promise<void> {
    await makeDurableDir(this.#disk, backupKeysDir)
    await writeJsonFile(this.#disk, keysFile, stored)
  }
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64')
}
