/** `identity.age`: the identities under the passphrase. It lies in each encrypted backup, and once more beside them. */
import { readdir, readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { sha256 } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'
import type { Cipher } from './age.ts'
import { encodeChecked } from './checked-json.ts'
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
/** Each differing copy costs one run of scrypt. */
const copiesTriedMax = 4

/** The credentials for opening a backup. A given passphrase must be correct, even if the device has the keys. */
export interface Access {
  readonly keys?: BackupKeys | null | undefined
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
  const { unwrapIdentities, cipherOf } = await loadAge()
  let hasIntactCopy = false
  for (const wrapped of await copiesFor(path)) {
    const identities = await unwrapIdentities(wrapped, passphrase)
    const cipher = identities && (await cipherOf(identities))
    if (cipher !== null && (await fits(cipher))) return { cipher, wrapped }
    if (cipher !== null && cover === null) throw checksumError(manifestFile)
    hasIntactCopy ||= sha256(wrapped) === cover?.identityHash
  }
  throw new PassphraseError(hasIntactCopy ? 'wrong' : 'wrong-or-damaged')
}

/** The backup's own copy, the one beside it, and those of the other backups, newest first. */
async function copiesFor(path: string): Promise<readonly Buffer[]> {
  const set = dirname(path)
  const others = (await readdir(set).catch((): string[] => [])).sort().reverse()
  const copies: Buffer[] = []
  for (const dir of [path, set, ...others.map((name) => join(set, name))]) {
    const copy = await readFile(join(dir, identityFile)).catch(() => null)
    if (copy !== null && !copies.some((other) => other.equals(copy))) copies.push(copy)
    if (copies.length === copiesTriedMax) break
  }
  return copies
}

/** Without this file the passphrase might not open the backup, although this device can. */
export async function checkIdentityFile(path: string): Promise<void> {
  const copy = await readFile(join(path, identityFile)).catch(() => '')
  if (sha256(copy) !== (await readCover(path))?.identityHash) throw checksumError(identityFile)
}

/** Puts the backup `name` of the set on `disk` under the present passphrase. That also repairs a damaged copy. */
export async function writeIdentityFile(
  disk: Disk,
  name: string,
  cover: Omit<Cover, 'identityHash'>,
  wrapped: Uint8Array,
): Promise<void> {
  const front = encodeChecked({ ...cover, identityHash: sha256(wrapped) })
  await writeIfChanged(disk, identityFile, wrapped)
  await writeIfChanged(disk, `${name}/${identityFile}`, wrapped)
  await writeIfChanged(disk, `${name}/${manifestFile}`, front)
}

async function writeIfChanged(disk: Disk, name: string, bytes: Uint8Array): Promise<void> {
  const stored = await readSmallFile(disk, name).catch(() => null)
  if (stored === null || Buffer.compare(stored, bytes) !== 0) await replaceFile(disk, name, bytes)
}
