/** The files in the data directory by which programs on this machine find a running device. */
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toUtf8 } from '../../../src-shared/base/utf8.ts'
import { writeAtomically } from '../../storage/disk/durable.ts'
import { retryWhileBusy } from '../../storage/host/busy-retry.ts'
import { withDisk } from '../../storage/host/node-disk.ts'

/** DIR/api.json: how a script on this machine finds the API of a running device. */
export interface ApiFile {
  readonly api: string
  readonly token: string
  readonly peer: string
  readonly deviceId: string
  readonly pid: number
}

/** DIR/channel.json: how the `quire` command finds the running desktop app. */
export interface ChannelAddress {
  /** A Unix socket, or a named pipe on Windows. */
  readonly socket: string
  /** The socket's owner; -1 on Windows. */
  readonly uid: number
  readonly token: string
}

/** The `version` field of each file. Readers reject a newer version. */
const apiFileVersion = 1
const channelFileVersion = 1

export function writeApiFile(dataDir: string, content: ApiFile): Promise<void> {
  return write(dataDir, 'api.json', { version: apiFileVersion, ...content })
}

export function writeChannelFile(dataDir: string, address: ChannelAddress): Promise<void> {
  return write(dataDir, 'channel.json', { version: channelFileVersion, ...address })
}

/** Replaces the file atomically. Only the owner may read it, because it holds the token. */
function write(dataDir: string, name: string, content: object): Promise<void> {
  const bytes = toUtf8(`${JSON.stringify(content)}\n`)
  return withDisk(dataDir, (disk) => writeAtomically(disk, name, bytes))
}

export async function readApiFile(dataDir: string): Promise<ApiFile | null> {
  const text = await readFile(join(dataDir, 'api.json'), 'utf8').catch(() => null)
  if (text === null) return null
  const { version, ...content } = JSON.parse(text) as ApiFile & { version: number }
  if (version <= apiFileVersion) return content
  throw new Error('api.json was written by a newer version of Quire. Update Quire on this device.')
}

/** Null if the file is missing, damaged or of a newer version. */
export async function readChannelFile(dataDir: string): Promise<ChannelAddress | null> {
  try {
    const { version, socket, uid, token } = JSON.parse(
      await readFile(join(dataDir, 'channel.json'), 'utf8'),
    )
    const isKnown = version === channelFileVersion && typeof socket === 'string'
    return isKnown ? { socket, uid, token } : null
  } catch {
    return null
  }
}

/** If the file stays, the next start replaces it. */
export async function removeApiFile(dataDir: string, name = 'api.json'): Promise<void> {
  await retryWhileBusy(() => rm(join(dataDir, name), { force: true })).catch(() => undefined)
}
