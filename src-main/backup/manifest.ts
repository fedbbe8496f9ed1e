/** `manifest.json`: what a backup holds, with the hashes that prove it. README.md has the layout. */
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'
import { readJson } from '../../src-shared/base/json.ts'
import { type Message, message } from '../../src-shared/i18n/message.ts'
import { BackupError, damaged, newerBackup } from './errors.ts'

export const manifestFile = 'manifest.json'
export const backupVersion = 1

const count = z.int().min(0)
const hash = z.string().regex(/^[0-9a-f]{64}$/)

const schema = z.object({
  format: z.literal('quire-backup'),
  version: z.literal(backupVersion),
  createdAt: z.iso.datetime(),
  device: z.string(),
  /** Only scheduled backups are ever removed. */
  isScheduled: z.boolean(),
  /** The group, and the end of its log as the device had applied it. */
  clusterId: z.string(),
  index: count,
  term: count,
  notes: count,
  trashed: count,
  /** Of the file `data`; and of the notes and the histories as the device held them. */
  hashes: z.object({ data: hash, notes: hash, history: hash }),
  files: z.array(z.object({ hash, size: count })),
  missingFiles: count,
})

export type Manifest = z.infer<typeof schema>

export function encodeManifest(manifest: object): Buffer {
  const checksum = createHash('sha256').update(JSON.stringify(manifest)).digest('hex')
  return Buffer.from(`${JSON.stringify({ ...manifest, checksum })}\n`)
}

export function incompleteBackup(path: string): Message {
  return message('backup.incomplete', '{path} isn’t a complete Quire backup.', { path })
}

export async function readManifest(path: string): Promise<Manifest> {
  const bytes = await readFile(join(path, manifestFile)).catch((error: NodeJS.ErrnoException) => {
    const code = String(error.code)
    if (code === 'ENOENT' || code === 'ENOTDIR') throw new BackupError(incompleteBackup(path))
    throw new BackupError(
      message('backup.unreadable', '{path} can’t be read ({code}).', { path, code }),
    )
  })
  const { checksum: _, ...content }: Record<string, unknown> = Object(readJson(bytes))
  if (!encodeManifest(content).equals(bytes)) throw damaged(manifestFile)
  if (typeof content.version === 'number' && content.version > backupVersion)
    throw new BackupError(newerBackup)
  const manifest = schema.safeParse(content)
  if (!manifest.success) throw damaged(manifestFile)
  return manifest.data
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
