/** `keys.json` and its copy. The first is written first and removed last, so it counts wherever it can be read [LK5]. */
import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Disk } from '../disk/disk.ts'
import { syncDirOrFail, unlessTransient } from '../disk/durable.ts'
import {
  formatIndented,
  type JsonFile,
  readJsonFile,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../disk/json-file.ts'
import {
  isStateProven,
  type KeyPorts,
  type Keys,
  keysSchema,
  type OpenKeys,
  type Secret,
  unwrapKey,
} from './keys.ts'
import { keyFileNames, sealedDir } from './top-names.ts'

/** Without it, a flipped bit would pass for a wrong passphrase, and the copy would never be read. */
function checksumOf(keys: Keys): number {
  return crc32(JSON.stringify(keysSchema.parse(keys)))
}

const schema = z
  .object({ keys: keysSchema, checksum: z.int() })
  .refine(({ keys, checksum }) => checksum === checksumOf(keys), 'its checksum does not match')
  .transform(({ keys }) => keys)

const keyFiles = keyFileNames.map(
  (path): JsonFile<Keys> => ({
    path,
    version: 1,
    schema,
    encode: (keys) => ({ keys, checksum: checksumOf(keys) }),
    stringify: formatIndented,
  }),
)

export type KeysError =
  | { readonly kind: 'newer'; readonly file: string; readonly version: number }
  /** Files are encrypted, but neither copy of the keys can be read. */
  | { readonly kind: 'keys-lost' }

/** Null: nothing is encrypted. Changes nothing. */
export async function readKeys(disk: Disk): Promise<Outcome<Keys | null, KeysError>> {
  const top = await disk.names('')
  const signs = [`${sealedDir}/`, ...keyFiles.map(({ path }) => path)]
  if (!signs.some((name) => top.includes(name))) return ok(null)
  const copies = await Promise.all(keyFiles.map((file) => readJsonFile(disk, file)))
  for (const copy of copies) {
    if (copy.ok && copy.value !== null) return ok(copy.value)
    if (!copy.ok && copy.error.kind === 'newer') return fail(copy.error)
  }
  const isPlain = copies.every((copy) => copy.ok) && !(await hasFiles(disk, sealedDir))
  return isPlain ? ok(null) : fail({ kind: 'keys-lost' })
}

async function hasFiles(disk: Disk, dir: string): Promise<boolean> {
  for (const name of await disk.names(dir))
    if (!name.endsWith('/') || (await hasFiles(disk, `${dir}/${name.slice(0, -1)}`))) return true
  return false
}

export type UnlockError = { readonly kind: 'wrong-secret' | 'state-forged' }

/** Changes nothing [LK4]. */
export async function unlock(
  ports: KeyPorts,
  keys: Keys,
  secret: Secret,
): Promise<Outcome<OpenKeys, UnlockError>> {
  const dataKey = await unwrapKey(ports, keys, secret)
  if (dataKey === null) return fail({ kind: 'wrong-secret' })
  return isStateProven({ keys, dataKey }) ? ok({ keys, dataKey }) : fail({ kind: 'state-forged' })
}

/** Durable when it resolves. */
export async function storeKeys(disk: Disk, keys: Keys): Promise<void> {
  for (const file of keyFiles) await writeJsonFile(disk, file, keys)
}

/** Replaces a copy that is damaged, or that a crash has left with the former passphrase. A full disk is no error. */
export async function mendKeys(disk: Disk, keys: Keys): Promise<void> {
  for (const file of keyFiles) {
    const found = await readJsonFileOrNull(disk, file)
    if (found === null || checksumOf(found) !== checksumOf(keys))
      await unlessTransient(writeJsonFile(disk, file, keys))
  }
}

export async function removeKeys(disk: Disk): Promise<void> {
  for (const file of keyFiles.toReversed()) await removeJsonFile(disk, file)
  await syncDirOrFail(disk, '')
}
