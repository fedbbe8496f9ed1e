/**
 * `identity.age` has the identities under a passphrase, and `recovery.json` under the secrets of an encrypted collection. They lie in
 * each encrypted backup, and once more beside them.
 */
import { createHmac } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { sha256 } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'
import type { Cipher } from './age.ts'
import { decodeChecked, encodeChecked } from './checked-json.ts'
import { type CollectionKeys, collectionKeysSchema, openByCode } from './collection-keys.ts'
import { type BackupKeys, loadAge } from './device-keys.ts'
import { checksumError, PassphraseError } from './errors.ts'
import {
  type Cover,
  encryptedManifestFile,
  manifestFile,
  readChecked,
  readCover,
} from './manifest.ts'
import { indexFileOf, readIndex } from './record-index.ts'

const identityFile = 'identity.age'
const recoveryFile = 'recovery.json'
/** Each differing copy costs one run of scrypt. */
const copiesTriedMax = 4

const recoverySchema = z.object({
  wrapped: z.base64().nullable(),
  collection: collectionKeysSchema,
  /** A restored device goes on with these keys, so nobody without the identities may have changed them. */
  proof: z.string(),
})
type Recovery = z.infer<typeof recoverySchema>

/** The credentials for opening a backup. A given passphrase must be correct, even if the device has the keys. */
export interface Access {
  readonly keys?: BackupKeys | null | undefined
  /** Or the recovery code. */
  readonly passphrase?: string | undefined
}

/** Judged by the files, so that it needs no readable manifest. */
export async function isEncrypted(path: string): Promise<boolean> {
  const names = await readdir(path).catch((): string[] => [])
  return [encryptedManifestFile, indexFileOf(true)].some((name) => names.includes(name))
}

/** Null: the backup is not encrypted. Rejects with `PassphraseError`. */
export async function unlock(
  path: string,
  { keys, passphrase }: Access,
): Promise<BackupKeys | null> {
  if (!(await isEncrypted(path))) return null
  const cover = await readCover(path)
  const fits = async (cipher: Cipher): Promise<boolean> =>
    cover !== null
      ? cipher.keyIds.includes(cover.keyId)
      : (await readChecked(join(path, encryptedManifestFile), cipher)) !== null ||
        (await readIndex(path, cipher)) !== null
  if (passphrase === undefined) {
    if (keys && (await fits(keys.cipher))) return keys
    throw new PassphraseError('needed')
  }
  const identityCopies = await copiesOf(identityFile, path)
  const recoveryCopies = await copiesOf(recoveryFile, path)
  const recoveries = recoveryCopies.flatMap((copy) => decodeRecovery(copy) ?? [])
  for await (const opened of keysOpenedBy(passphrase, identityCopies, recoveries)) {
    const { cipher } = opened
    const whole = recoveries.find((each) => each.proof === proofOf(cipher, each))
    if (await fits(cipher))
      return whole ? { cipher, wrapped: whole.wrapped, collection: whole.collection } : opened
    if (cover === null) throw checksumError(manifestFile)
  }
  throw new PassphraseError(whyNotOpened(cover, [...identityCopies, ...recoveryCopies]))
}

/** Each has only the secret that opened it. The code comes first, because it needs no scrypt. */
async function* keysOpenedBy(
  secret: string,
  identityCopies: readonly Buffer[],
  recoveries: readonly Recovery[],
): AsyncGenerator<BackupKeys> {
  const { unwrapIdentities, cipherOf } = await loadAge()
  for (const { collection } of recoveries) {
    const opened = openByCode(collection, secret)
    if (opened === null) continue
    const cipher = await cipherOf(opened.identities)
    yield { cipher, wrapped: null, collection: opened.collection }
  }
  const [first, ...others] = identityCopies.map((copy) => copy.toString('base64'))
  const inRecoveries = recoveries.flatMap((each) => [
    each.wrapped,
    each.collection.passphrase?.wrapped,
  ])
  const copies = new Set([first, ...inRecoveries.slice(0, 2), ...others, ...inRecoveries])
  for (const wrapped of [...copies].flatMap((copy) => copy ?? []).slice(0, copiesTriedMax)) {
    const identities = await unwrapIdentities(Buffer.from(wrapped, 'base64'), secret)
    if (identities !== null) yield { cipher: await cipherOf(identities), wrapped, collection: null }
  }
}

function whyNotOpened(cover: Cover | null, copies: readonly Buffer[]): PassphraseError['reason'] {
  const isIntact = (hash: string | undefined): boolean =>
    hash === undefined || copies.some((copy) => sha256(copy) === hash)
  if (cover === null) return 'wrong-or-damaged'
  if (!isIntact(cover.recoveryHash)) return 'wrong-or-recovery-damaged'
  if (!isIntact(cover.identityHash)) return 'wrong-or-damaged'
  if (cover.identityHash === undefined) return 'wrong-code'
  return cover.recoveryHash === undefined ? 'wrong' : 'wrong-secret'
}

/** The backup's own copy, the one beside it, and those of the other backups, newest first. */
async function copiesOf(file: string, path: string): Promise<readonly Buffer[]> {
  const set = dirname(path)
  const others = (await readdir(set).catch((): string[] => [])).sort().reverse()
  const copies: Buffer[] = []
  for (const dir of [path, set, ...others.map((name) => join(set, name))]) {
    const copy = await readFile(join(dir, file)).catch(() => null)
    if (copy !== null && !copies.some((other) => other.equals(copy))) copies.push(copy)
    if (copies.length === copiesTriedMax) break
  }
  return copies
}

function decodeRecovery(bytes: Uint8Array | null): Recovery | null {
  return recoverySchema.safeParse(decodeChecked(bytes)).data ?? null
}

function encodeRecovery(
  cipher: Cipher,
  wrapped: string | null,
  collection: CollectionKeys,
): Uint8Array {
  const fields = { wrapped, collection: collectionKeysSchema.parse(collection) }
  return encodeChecked({ ...fields, proof: proofOf(cipher, fields) })
}

function proofOf({ identities }: Cipher, { wrapped, collection }: Omit<Recovery, 'proof'>): string {
  const text = `recovery ${JSON.stringify([wrapped, collection])}`
  return createHmac('sha256', identities.join('\n')).update(text).digest('hex')
}

/** Without these files a secret might not open the backup, although this device can. */
export async function checkIdentityFiles(path: string): Promise<void> {
  const cover = await readCover(path)
  if (cover === null) throw checksumError(identityFile)
  const hashes = { [identityFile]: cover.identityHash, [recoveryFile]: cover.recoveryHash }
  for (const [file, hash] of Object.entries(hashes)) {
    if (hash === undefined) continue
    if (sha256(await readFile(join(path, file)).catch(() => '')) !== hash) throw checksumError(file)
  }
}

/**
 * Puts the backup `name` of the set on `disk` under the present secrets. That also repairs a damaged copy. A passphrase is only
 * replaced by another, and a backup passphrase only by a backup passphrase.
 */
export async function writeIdentityFiles(
  disk: Disk,
  name: string,
  cover: Cover,
  { cipher, wrapped, collection }: BackupKeys,
): Promise<void> {
  if (wrapped === null && (await hasBackupPassphrase(disk, name, cover))) return
  const write = async (file: string, bytes: Uint8Array): Promise<string> => {
    await writeIfChanged(disk, file, bytes)
    await writeIfChanged(disk, `${name}/${file}`, bytes)
    return sha256(bytes)
  }
  const forAge = wrapped ?? collection?.passphrase?.wrapped
  const front = { ...cover }
  if (forAge !== undefined)
    front.identityHash = await write(identityFile, Buffer.from(forAge, 'base64'))
  if (collection !== null)
    front.recoveryHash = await write(recoveryFile, encodeRecovery(cipher, wrapped, collection))
  await writeIfChanged(disk, `${name}/${manifestFile}`, encodeChecked(front))
}

async function hasBackupPassphrase(disk: Disk, name: string, cover: Cover): Promise<boolean> {
  if (cover.identityHash === undefined) return false
  if (cover.recoveryHash === undefined) return true
  const stored = await readSmallFile(disk, `${name}/${recoveryFile}`).catch(() => null)
  return Boolean(decodeRecovery(stored)?.wrapped)
}

async function writeIfChanged(disk: Disk, name: string, bytes: Uint8Array): Promise<void> {
  const stored = await readSmallFile(disk, name).catch(() => null)
  if (stored === null || Buffer.compare(stored, bytes) !== 0) await replaceFile(disk, name, bytes)
}
