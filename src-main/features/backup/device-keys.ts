/** The identities that this device encrypts its backups to. The vault protects them like the device's key. */

import { z } from 'zod'
import type { BackupSecret } from '../../../src-shared/ipc/backups.ts'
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
import type { GivenPassphrase, Keys, OpenKeys } from '../../storage/sealed/keys.ts'
import type { Cipher } from './age.ts'
import { encodeWithChecksum, verifyChecksum } from './checked-json.ts'
import {
  type CollectionKeys,
  collectionKeysSchema,
  openByCode,
  openByDataKey,
  withCode,
  withIdentities,
} from './collection-keys.ts'

export const loadAge = () => import('./age.ts')

export interface BackupKeys {
  readonly cipher: Cipher
  /** The cipher's identities under the backup passphrase, as an age file in base64. Null: none is set. */
  readonly wrapped: string | null
  /** Null: they have never belonged to an encrypted collection. */
  readonly collection: CollectionKeys | null
}

export interface KeySummary {
  /** Backups are to be encrypted, whether the collection is or not. */
  readonly isInUse: boolean
  /** The collection is encrypted, and the user has not chosen plain backups for it. */
  readonly isDefault: boolean
  /** What would open the next encrypted backup. */
  readonly secrets: readonly BackupSecret[]
}

const firstSchema = z.object({
  /** False: the identities only open older backups, or no backup was encrypted to them yet. */
  isInUse: z.boolean(),
  vault: z.string(),
  sealed: z.base64(),
  wrapped: z.base64(),
})
const schema = firstSchema.extend({
  wrapped: z.base64().nullable(),
  collection: collectionKeysSchema.nullable(),
  /** The recipient of the encrypted collection for which the user has chosen plain backups. */
  declinedFor: z.string().nullable(),
})
type Stored = z.infer<typeof schema>
type Use = Pick<Stored, 'isInUse' | 'declinedFor'>

export const keysFile: JsonFile<Stored> = {
  path: `${backupKeysDir}/keys.json`,
  version: 2,
  schema: z.preprocess(verifyChecksum, schema),
  // Version 2 adds the collection's secrets.
  migrations: {
    1: z
      .preprocess(verifyChecksum, firstSchema)
      .transform((stored) => ({ ...stored, collection: null, declinedFor: null })),
  },
  stringify: encodeWithChecksum,
}

const inUse: Use = { isInUse: true, declinedFor: null }

export class DeviceKeys {
  readonly #disk: Disk
  readonly #vault: Vault
  readonly #folderKeys: () => OpenKeys | null

  /** `folderKeys` gives those of the collection, or null if it is not encrypted. */
  constructor(disk: Disk, vault: Vault, folderKeys: () => OpenKeys | null = () => null) {
    this.#disk = disk
    this.#vault = vault
    this.#folderKeys = folderKeys
  }

  /** A damaged file counts as in use, so that damage never turns encryption off. */
  async summary(): Promise<KeySummary> {
    const read = await readJsonFile(this.#disk, keysFile).catch(() => null)
    const stored = read?.ok ? read.value : null
    const folder = this.#folderKeys()?.keys
    const isInUse = read?.ok ? stored?.isInUse === true : true
    const isDefault = folder !== undefined && stored?.declinedFor !== folder.recipient
    const secrets: BackupSecret[] = []
    if (folder !== undefined || stored?.collection?.recipient) secrets.push('recovery-code')
    if (stored?.collection?.passphrase && (folder === undefined || isCurrent(stored, folder)))
      secrets.push('collection-passphrase')
    if (isInUse && stored?.wrapped) secrets.push('backup-passphrase')
    return { isInUse, isDefault, secrets }
  }

  /** Null: there are none, or neither the vault nor the collection's key releases them. */
  async open(): Promise<BackupKeys | null> {
    const stored = await this.#read()
    return stored && keysOf(stored, await this.#identitiesOf(stored))
  }

  /** Needs no vault. Null: it is neither a passphrase nor the recovery code of this device's backups. */
  async openWith(secret: string): Promise<BackupKeys | null> {
    const stored = await this.#read()
    if (stored === null) return null
    const { collection } = stored
    const byCode = collection && openByCode(collection, secret)
    if (collection?.recipient && byCode?.collection.recipient === collection.recipient)
      return keysOf(stored, byCode.identities)
    const { unwrapIdentities } = await loadAge()
    for (const wrapped of [stored.wrapped, collection?.passphrase?.wrapped]) {
      const identities = wrapped && (await unwrapIdentities(Buffer.from(wrapped, 'base64'), secret))
      if (identities) return keysOf(stored, identities)
    }
    return null
  }

  /** Adds an identity, so that a former passphrase opens no later backup, while the new one opens all. */
  async renew(passphrase: string, workFactor = workFactorDefault): Promise<BackupKeys> {
    const { newIdentity, cipherOf } = await loadAge()
    const former = await this.open()
    const identities = [...(former?.cipher.identities ?? []), await newIdentity()]
    const folder = this.#folderKeys()?.keys
    let collection = former?.collection ?? null
    if (folder !== undefined) collection = withCode(collection, folder, identities)
    else if (collection !== null) {
      // Stopping has ended the code of a collection that is no longer encrypted.
      const recipient = (await this.#read())?.isInUse ? collection.recipient : null
      collection = withIdentities({ ...collection, recipient }, identities)
    }
    const wrapped = await wrap(identities, passphrase, workFactor)
    const keys = { cipher: await cipherOf(identities), wrapped, collection }
    await this.store(keys)
    return keys
  }

  /**
   * [K11] Gives the identities to the collection's present recovery code, and to its passphrase if that is `given`. Makes the first
   * identity if there is none. `opened` stands in for a locked vault. Returns the keys if they have changed.
   */
  async follow(given?: GivenPassphrase, opened?: BackupKeys): Promise<BackupKeys | null> {
    const folder = this.#folderKeys()?.keys
    if (folder === undefined) return null
    const stored = await this.#read()
    const passphrase = given?.salt === folder.passphrase.salt ? given.text : null
    const isInUse = stored?.isInUse === true
    const isRemoved = !isInUse && Boolean(stored?.wrapped)
    const isOutdated = stored === null || isRemoved || !isCurrent(stored, folder)
    if (!isOutdated && (passphrase === null || stored.collection?.passphrase)) return null
    const former = opened ?? (await this.open())
    const wrapped = isInUse ? stored.wrapped : null
    // New identities would end the backup passphrase unasked.
    if (former === null && wrapped !== null) return null
    const { newIdentity, cipherOf } = await loadAge()
    const identities = [...(former?.cipher.identities ?? [])]
    // A former secret then opens no later backup. Without the backup passphrase, none can be added under that.
    if (former === null || (isOutdated && wrapped === null)) identities.push(await newIdentity())
    let collection = withCode(stored?.collection ?? null, folder, identities)
    if (passphrase !== null) {
      const { salt, workFactor } = folder.passphrase
      const cost = Math.min(workFactor, workFactorDefault)
      const entry = { salt, wrapped: await wrap(identities, passphrase, cost) }
      collection = { ...collection, passphrase: entry }
    }
    const keys = { cipher: await cipherOf(identities), wrapped, collection }
    await this.store(keys, { isInUse, declinedFor: stored?.declinedFor ?? null })
    return keys
  }

  async store({ cipher, wrapped, collection }: BackupKeys, use: Use = inUse): Promise<void> {
    const sealed = await this.#seal(Buffer.from(cipher.identities.join('\n')))
    await this.#write({ ...use, ...sealed, wrapped, collection })
  }

  /** From now on, backups stay encrypted even if the collection does not. */
  async use(): Promise<void> {
    const stored = await this.#read()
    if (stored?.isInUse === false) await this.#write({ ...stored, ...inUse })
  }

  async retire(): Promise<void> {
    if ((await this.#read()) === null) await this.follow() // the choice needs a file
    const stored = await this.#read()
    if (stored === null) return removeJsonFile(this.#disk, keysFile)
    const declinedFor = this.#folderKeys()?.keys.recipient ?? null
    await this.#write({ ...stored, isInUse: false, declinedFor })
  }

  /** Keys that a device without a window has stored move into the keychain, as the device's key does. */
  async reseal(): Promise<void> {
    const stored = await this.#read()
    if (stored === null || stored.vault === this.#vault.name) return
    const secret = await this.#unseal(stored)
    if (secret !== null) await this.#write({ ...stored, ...(await this.#seal(secret)) })
  }

  async #identitiesOf(stored: Stored): Promise<readonly string[] | null> {
    const secret = await this.#unseal(stored)
    if (secret !== null) return Buffer.from(secret).toString().split('\n')
    const folder = this.#folderKeys()
    return folder && stored.collection && openByDataKey(stored.collection, folder.dataKey)
  }

  async #seal(secret: Uint8Array): Promise<Pick<Stored, 'vault' | 'sealed'>> {
    return { vault: this.#vault.name, sealed: (await this.#vault.seal(secret)).toBase64() }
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

/** Whether the keys are under the folder's recovery code, and under no former passphrase of it. */
function isCurrent({ collection }: Stored, { recipient, passphrase: { salt } }: Keys): boolean {
  return collection?.recipient === recipient && (collection.passphrase?.salt ?? salt) === salt
}

async function keysOf(
  { wrapped, collection }: Stored,
  identities: readonly string[] | null,
): Promise<BackupKeys | null> {
  return identities && { cipher: await (await loadAge()).cipherOf(identities), wrapped, collection }
}

async function wrap(
  identities: readonly string[],
  passphrase: string,
  workFactor: number,
): Promise<string> {
  const { wrapIdentities } = await loadAge()
  return (await wrapIdentities(identities, passphrase, workFactor)).toBase64()
}
