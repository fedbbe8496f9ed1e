import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toUtf8 } from '../../src-shared/base/utf8.ts'
import { writeAtomically } from '../disk/durable.ts'
import { retryWhileBusy } from '../host/busy-retry.ts'
import { withDisk } from '../host/node-disk.ts'

/** DIR/api.json: how a script on this machine finds the API of a running device. */
export interface ApiFile {
  readonly api: string
  readonly token: string
  readonly peer: string
  readonly deviceId: string
  readonly pid: number
}

const name = 'api.json'
/** The file's `version` field. Readers reject a newer version. */
export const apiFileVersion = 1

/** Replaces the file atomically. Only the owner may read it, because it holds the token. */
export async function writeApiFile(dataDir: string, content: ApiFile): Promise<void> {
  const text = `${JSON.stringify({ version: apiFileVersion, ...content })}\n`
  await withDisk(dataDir, (disk) => writeAtomically(disk, name, toUtf8(text)))
}

export async function readApiFile(dataDir: string): Promise<ApiFile | null> {
  const text = await readFile(join(dataDir, name), 'utf8').catch(() => null)
  if (text === null) return null
  const { version, ...content } = JSON.parse(text) as ApiFile & { version: number }
  if (version <= apiFileVersion) return content
  throw new Error(`${name} was written by a newer version of Quire. Update Quire on this device.`)
}

export async function removeApiFile(dataDir: string): Promise<void> {
  // If it stays, the next start replaces it.
  await retryWhileBusy(() => rm(join(dataDir, name), { force: true })).catch(() => undefined)
}
