/**
 * The local API without a network port: on a Unix socket in a folder that only this user can enter, or on a named pipe. The socket
 * is not in the data directory, which may be on a network share or have a path that is too long for a socket.
 */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import type { Device } from '../../app/device/open-device.ts'
import { knock } from './api-client.ts'
import {
  type ChannelAddress,
  readChannelFile,
  removeApiFile,
  writeChannelFile,
} from './api-file.ts'
import { importInbox } from './inbox.ts'
import { closeNow, createChannelServer } from './server.ts'

export interface PrivateChannel {
  readonly address: ChannelAddress
  close(): Promise<void>
}

const socketName = 'quire.sock'
/** macOS allows a socket's path 104 bytes. */
const parentBytesMax = 75

export async function openChannel(
  device: Device,
  onConnection: () => void = () => undefined,
): Promise<PrivateChannel> {
  const token = randomBytes(32).toString('hex')
  const socket = newSocketPath()
  const remove = (): void => removeSocket(socket)
  const server = createChannelServer(device, token)
  server.on('connection', onConnection)
  process.once('exit', remove)
  await once(server.listen(socket), 'listening')
  server.on('error', (error) => device.log.warn(`serve: channel error: ${error.message}`))
  return {
    address: { socket, uid: process.getuid?.() ?? -1, token },
    close: async () => {
      await closeNow(server)
      process.off('exit', remove)
      remove()
    },
  }
}

/** Lets the `quire` command reach this device. Returns the function that ends that. A failure is only logged: the app works without. */
export function publishChannel(device: Device, dataDir: string): () => Promise<void> {
  const log = (error: unknown): null => {
    device.log.error(`serve: the quire command cannot reach this device: ${String(error)}`)
    return null
  }
  // `quire add` connects to say that it has left a text.
  const readInbox = (): void => {
    importInbox(device).catch((error) => device.log.warn(`serve: inbox: ${String(error)}`))
  }
  const publish = async (): Promise<PrivateChannel> => {
    const channel = await openChannel(device, readInbox)
    const stale = await readChannelFile(dataDir)
    await writeChannelFile(dataDir, channel.address).catch(log)
    // A copied data directory may name the socket of an app that still runs.
    if (stale !== null && !(await knock(stale.socket))) removeSocket(stale.socket)
    return channel
  }
  const published = publish().catch(log)
  return async () => {
    const channel = await published
    await removeApiFile(dataDir, 'channel.json')
    await channel?.close()
  }
}

function newSocketPath(): string {
  if (process.platform === 'win32') return `\\\\.\\pipe\\quire-${randomBytes(16).toString('hex')}`
  for (const parent of [process.env.XDG_RUNTIME_DIR, tmpdir()]) {
    if (!parent || Buffer.byteLength(parent) > parentBytesMax) continue
    try {
      return join(mkdtempSync(join(parent, 'quire-')), socketName)
    } catch {
      // After `su`, these may be another user's folders.
    }
  }
  return join(mkdtempSync('/tmp/quire-'), socketName)
}

function removeSocket(socket: string): void {
  if (basename(socket) !== socketName) return
  try {
    rmSync(socket, { force: true })
    rmdirSync(dirname(socket))
  } catch {
    // The system cleans its temporary folders.
  }
}
