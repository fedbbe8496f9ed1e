import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toUtf8 } from '../../src-shared/base/utf8.ts'
import { writeAtomically } from '../disk/durable.ts'
import { retryWhileBusy } from '../host/busy-retry.ts'
import { withDisk } from '../host/node-disk.ts'

/** DIR/channel.json: how the `quire` command finds the running desktop app. */
export interface ChannelAddress {
  /** A Unix socket, or a named pipe on Windows. */
  readonly socket: string
  /** The socket's owner; -1 on Windows. */
  readonly uid: number
  readonly token: string
}

const name = 'channel.json'
export const channelFileVersion = 1

/** Replaces the file atomically. Only the owner may read it, because it holds the token. */
export async function writeChannelFile(dataDir: string, address: ChannelAddress): Promise<void> {
  const text = `${JSON.stringify({ version: channelFileVersion, ...address })}\n`
  await withDisk(dataDir, (disk) => writeAtomically(disk, name, toUtf8(text)))
}

/** Null if the file is missing, damaged or of a newer version. */
export async function readChannelFile(dataDir: string): Promise<ChannelAddress | null> {
  try {
    const { version, socket, uid, token } = JSON.parse(await readFile(join(dataDir, name), 'utf8'))
    const isKnown = version === channelFileVersion && typeof socket === 'string'
    return isKnown ? { socket, uid, token } : null
  } catch {
    return null
  }
}

export async function removeChannelFile(dataDir: string): Promise<void> {
  // If it stays, the next start replaces it.
  await retryWhileBusy(() => rm(join(dataDir, name), { force: true })).catch(() => undefined)
}
