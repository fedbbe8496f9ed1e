import { crc32 } from 'node:zlib'
import { z } from 'zod'
import {
  type ClusterId,
  type DeviceId,
  newClusterId,
  newDeviceId,
} from '../../../src-shared/basics/ids.ts'
import { parseJson, writeJson } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { makeDurableDir, readWholeIfThere } from '../../storage/disk/durable.ts'
import {
  decodeJsonFile,
  type JsonFile,
  newerVersionOf,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import { type Credential, credentialOf, isSecret, newCredential } from './credential.ts'
import {
  clusterIdSchema,
  countSchema,
  deviceIdSchema,
  deviceNameSchema,
  textSchema,
} from './schemas.ts'
import { fileVault, type Vault } from './vault.ts'

/** This device's identity in its current group. Every join creates a new identity; none is reused. */
export interface Identity {
  readonly nodeId: DeviceId
  readonly name: string
  readonly clusterId: ClusterId
  /** Created together with the id. */
  readonly credential: Credential
  /** Number of starts, including this one. Durable before any message is sent. */
  readonly bootCounter: number
}

export interface IdentityError {
  /** damaged: malformed or wrong checksum. newer: an unknown format. older: see `isFirstRelease`. locked: the vault does not release the key. */
  readonly kind: 'damaged' | 'newer' | 'older' | 'locked'
  readonly file: string
  readonly message: string
}

/**
 * identity/identity.json: {"format": "quire-device", "version": 1, "identity": {…}, "crc32": of the identity's JSON}; mode
 * 0600. The file includes the key, sealed by the named vault, so that one rename changes id and key together. It has a checksum
 * because a flipped bit in the id would let this device vote again as another device.
 *
 * Its format applies to the whole directory: if this file has an older format, so do the others.
 */
const dir = 'identity'
export const identityFile = `${dir}/identity.json`
const format = 'quire-device'
/** Release 7101224 wrote the same fields under this name and version. */
const first = { format: 'quire-identity', version: 2 }
/** Length of a sealed secret in base64. */
const sealedLengthMax = 2_048
const vaultNameLengthMax = 64

/** A new device: a group of one, alone in a cluster of its own. */
export function soloIdentity(random: Random, name: string): Omit<Identity, 'bootCounter'> {
  const credential = newCredential(random)
  return { nodeId: newDeviceId(random), clusterId: newClusterId(random), name, credential }
}

/** Reads the identity and durably increments its boot counter. Null if there is none yet. Rejects on a disk failure. */
export async function openIdentity(
  disk: Disk,
  vault: Vault,
): Promise<Outcome<Identity | null, IdentityError>> {
  const read = await readIdentity(disk, vault)
  if (!read.ok || read.value === null) return read
  const started = { ...read.value, bootCounter: read.value.bootCounter + 1 }
  await replaceIdentity(disk, vault, started)
  return ok(started)
}

/** The file's version if it is newer, else null. Needs no key and writes nothing. */
export async function newerIdentityVersion(disk: Disk): Promise<number | null> {
  const version = await newerVersionOf(disk, storedFile)
  // The first release's file has a higher number, under another format name.
  return version === null || (await isFirstRelease(disk)) ? null : version
}

/** Whether release 7101224 wrote the directory, which must then be converted (../upgrade). */
export async function isFirstRelease(disk: Disk): Promise<boolean> {
  return (await checkIdentityFile(disk))?.kind === 'older'
}

/** The identity in a directory of release 7101224, without its key. */
export async function readFirstIdentity(
  disk: Disk,
): Promise<Outcome<Omit<Identity, 'credential'>, IdentityError>> {
  return parseIdentity((await readWholeIfThere(disk, identityFile)) ?? new Uint8Array(0), first)
}

async function checkIdentityFile(disk: Disk): Promise<IdentityError | null> {
  const stored = await readStored(disk)
  return stored.ok ? null : stored.error
}

/** Undefined if there is no readable identity. Needs no key. */
export async function readClusterId(disk: Disk): Promise<ClusterId | undefined> {
  const stored = await readStored(disk)
  return stored.ok ? stored.value?.clusterId : undefined
}

/** As of the last start; changes nothing. */
export async function readIdentity(
  disk: Disk,
  vault: Vault,
): Promise<Outcome<Identity | null, IdentityError>> {
  const stored = await readStored(disk)
  if (!stored.ok) return stored
  if (stored.value === null) return ok(null)
  const { key, ...fields } = stored.value
  const credential = await unseal(key, vault)
  return credential.ok ? ok({ ...fields, credential: credential.value }) : credential
}

/**
 * The stored identity with a temporary new key, for a device whose key is lost. Good only for reading local data, because no
 * peer knows the new key. Writes nothing.
 */
export async function identityWithoutKey(
  disk: Disk,
  random: Random,
): Promise<Outcome<Identity | null, IdentityError>> {
  const stored = await readStored(disk)
  if (!stored.ok) return stored
  if (stored.value === null) return ok(null)
  const { key: _, ...fields } = stored.value
  return ok({ ...fields, credential: newCredential(random) })
}

/** Writes an identity where there is none yet, as of its first start. Rejects when there is one. */
export async function createIdentity(
  disk: Disk,
  vault: Vault,
  fields: Omit<Identity, 'bootCounter'>,
): Promise<Identity> {
  if ((await readWholeIfThere(disk, identityFile)) !== null) {
    throw new DiskFailed('broken', identityFile, 'there is an identity already')
  }
  const identity = { ...fields, bootCounter: 1 }
  await replaceIdentity(disk, vault, identity)
  return identity
}

/** Atomic: a crash leaves the old file or the new one. */
export async function replaceIdentity(disk: Disk, vault: Vault, identity: Identity): Promise<void> {
  const { nodeId, name, clusterId, bootCounter, credential } = identity
  const sealed = (await vault.seal(credential.secret)).toBase64()
  const stored = { nodeId, name, clusterId, bootCounter, key: { vault: vault.name, sealed } }
  await makeDurableDir(disk, dir)
  await writeJsonFile(disk, storedFile, { identity: stored, crc32: crc32(writeJson(stored)) })
}

async function readStored(disk: Disk): Promise<Outcome<StoredIdentity | null, IdentityError>> {
  const bytes = await readWholeIfThere(disk, identityFile)
  return bytes === null ? ok(null) : parseIdentity(bytes)
}

/** The file's content, with the key still sealed. */
type StoredIdentity = Omit<Identity, 'credential'> & { readonly key: unknown }

/** What every version of the file has. */
const envelopeSchema = z.object({ format: z.string() })
/** A record keeps the keys and their order, which the checksum covers. */
const contentSchema = z.object({
  identity: z.record(z.string(), z.unknown()),
  crc32: z.unknown().optional(),
})
const fieldsSchema = z.object({
  nodeId: deviceIdSchema,
  name: deviceNameSchema,
  clusterId: clusterIdSchema,
  bootCounter: countSchema,
})
const keySchema = z.object({
  vault: textSchema(vaultNameLengthMax),
  sealed: textSchema(sealedLengthMax),
})

const storedFile: JsonFile<z.infer<typeof contentSchema>> = {
  path: identityFile,
  version: 1,
  schema: contentSchema,
  stringify: (fields) => JSON.stringify({ format, ...fields }),
}

function parseIdentity(
  bytes: Uint8Array,
  known = { format, version: storedFile.version },
): Outcome<StoredIdentity, IdentityError> {
  const file = parseJson(bytes, envelopeSchema)
  if (file?.format !== known.format) {
    return file?.format === first.format
      ? reject('older', 'an earlier release wrote it, and it is not converted yet')
      : reject('damaged', 'it is not an identity file')
  }
  const read = decodeJsonFile({ ...storedFile, version: known.version }, bytes)
  if (!read.ok) {
    if (read.error.kind !== 'newer') return reject('damaged', 'it is not an identity file')
    const message = `it has version ${read.error.version}, but this version of Quire reads ${known.version}`
    return reject('newer', message)
  }
  const content = read.value
  if (crc32(writeJson(content.identity)) !== content.crc32) {
    return reject('damaged', 'it does not match its checksum')
  }
  const fields = fieldsSchema.safeParse(content.identity)
  if (!fields.success) return reject('damaged', 'it has no valid device id')
  return ok({ ...fields.data, key: content.identity.key })
}

/** An unencrypted key is accepted with any vault: every start rewrites the file, which seals the key. */
async function unseal(key: unknown, given: Vault): Promise<Outcome<Credential, IdentityError>> {
  const parsed = keySchema.safeParse(key)
  if (!parsed.success) return reject('damaged', 'it has no key')
  const { vault: name, sealed } = parsed.data
  const vault = name === fileVault.name ? fileVault : given
  const secret = await vault.open(new Uint8Array(Buffer.from(sealed, 'base64')), name)
  if (secret === null) return reject('locked', `“${name}” did not release the key`)
  return isSecret(secret) ? ok(credentialOf(secret)) : reject('damaged', 'its key is invalid')
}

function reject(kind: IdentityError['kind'], message: string): Outcome<never, IdentityError> {
  return fail({ kind, file: identityFile, message })
}
