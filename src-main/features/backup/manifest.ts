/** The manifest: a backup's contents and their hashes. README.md has the layout. */
import { createHash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { Cipher } from './age.ts'
import { decodeChecked } from './checked-json.ts'
import { BackupError, checksumError, newerBackup, notAFolder } from './errors.ts'

export const manifestFile = 'manifest.json'
export const encryptedManifestFile = 'manifest.age'
export const backupVersion = 4
/** Beside the backups of one device: each attachment once. */
export const poolDir = 'files'

export const count = z.int().min(0)
export const hash = z.string().regex(/^[0-9a-f]{64}$/)
/** The name of an attachment in the pool: its hash, or a keyed hash if it is encrypted. */
export const poolName = /^[0-9a-f]{64}(\.age)?$/

const common = z.object({
  format: z.literal('quire-backup'),
  version: z.literal([1, 2, 3, backupVersion]),
  createdAt: z.iso.datetime(),
  clusterId: z.string(),
})

export const manifestSchema = common.extend({
  device: z.string(),
  /** Only scheduled backups are ever removed. */
  isScheduled: z.boolean(),
  /** The end of the group's log as the device had applied it. */
  index: count,
  term: count,
  notes: count,
  trashed: count,
  /** The canvases and view specs that are notes, outside Trash. Absent in a backup of 0.6.0 or earlier. */
  dataNotes: count.optional(),
  /** Of the data; and of the notes and the histories as the device held them. */
  hashes: z.object({ data: hash, notes: hash, history: hash }),
  /** Encrypted data is cut into pieces of `pieceBytes`. */
  pieces: z.object({ pieceBytes: z.int().min(1), dataBytes: count }).optional(),
  files: z.array(z.object({ hash, size: count, name: z.string().regex(poolName).optional() })),
  missingFiles: count,
  /** Notes that the device could not read. */
  missingNotes: count.default(0),
})

/** What `manifest.json` says of an encrypted backup: which identity it needs, and the hashes of the files that hold it. */
const coverSchema = common.extend({
  keyId: z.string(),
  /** Absent until a passphrase was given. */
  identityHash: hash.optional(),
  /** Absent without a recovery code. */
  recoveryHash: hash.optional(),
})

export type Manifest = z.infer<typeof manifestSchema>
export type Cover = z.infer<typeof coverSchema>

export function incompleteBackup(path: string): Message {
  return message('backup.incomplete', '{path} isn’t a complete Quire backup.', { path })
}

/** The names in a backup, in a set, and in the folder that holds sets. */
const backupParts = /^(data$|index\.|manifest\.|quire-backups-|\d{4}-\d\d-\d\dT)/

export async function whyNoManifest(path: string): Promise<Message> {
  try {
    if ((await readdir(path)).some((name) => backupParts.test(name))) return incompleteBackup(path)
    return message('backup.none-there', 'There are no Quire backups in {path}.', { path })
  } catch (error) {
    const isFile = (error as NodeJS.ErrnoException).code === 'ENOTDIR'
    return isFile ? notAFolder(path) : incompleteBackup(path)
  }
}

/** Reads `manifest.json`. */
export async function readFront(path: string): Promise<Manifest | Cover> {
  const bytes = await readFile(join(path, manifestFile)).catch(
    async (error: NodeJS.ErrnoException) => {
      const code = String(error.code)
      if (code === 'ENOENT' || code === 'ENOTDIR') throw new BackupError(await whyNoManifest(path))
      throw new BackupError(
        message('backup.unreadable', '{path} can’t be read ({code}).', { path, code }),
      )
    },
  )
  const content = decodeChecked(bytes)
  if (typeof content?.version === 'number' && content.version > backupVersion)
    throw new BackupError(newerBackup)
  const front = coverSchema.or(manifestSchema).safeParse(content)
  if (!front.success) throw checksumError(manifestFile)
  return front.data
}

/** Null: the backup is not encrypted, or `manifest.json` is unreadable. */
export async function readCover(path: string): Promise<Cover | null> {
  const front = await readFront(path).catch(() => null)
  return front !== null && 'keyId' in front ? front : null
}

export async function readManifest(path: string, cipher: Cipher | null): Promise<Manifest> {
  const front = await readFront(path)
  if (!('keyId' in front)) return front
  const content = cipher && (await readChecked(join(path, encryptedManifestFile), cipher))
  const manifest = manifestSchema.safeParse(content)
  if (!manifest.success) throw checksumError(encryptedManifestFile)
  return manifest.data
}

/** Null: the file is missing or damaged. */
export async function readChecked(file: string, cipher: Cipher | null): Promise<unknown> {
  const bytes = await readFile(file).catch(() => null)
  return decodeChecked(bytes && cipher ? await cipher.decrypt(bytes) : bytes)
}

/** A hash of a set of items, whatever their order. */
export class SetHash {
  #sum = 0n

  add(...parts: readonly (string | Uint8Array)[]): void {
    const item = createHash('sha256')
    for (const part of parts) item.update(part)
    this.#sum = BigInt.asUintN(256, this.#sum + BigInt(`0x${item.digest('hex')}`))
  }

  get hex(): string {
    return this.#sum.toString(16).padStart(64, '0')
  }
}
