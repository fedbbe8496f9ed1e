import { randomBytes } from 'node:crypto'
import { hostname } from 'node:os'
import { type Device, openDevice } from '../app/device/open-device.ts'
import { leavingDetail, leavingWords } from '../cluster/status-sentence.ts'
import { RewrittenFile } from '../disk/rewritten-file.ts'
import { systemClock } from '../host/system-clock.ts'
import { removeApiFile, writeApiFile } from './api-file.ts'
import { takeInbox } from './inbox.ts'
import { lockedWords } from './new-key.ts'
import { parseServeOptions, type ServeOptions } from './options.ts'
import { keepMemorySmall } from './resident-memory.ts'
import { startServer } from './server.ts'

/** 256 bits, new at each start. */
const tokenBytes = 32
/** Retry delay after a failed write of api.json, in ms. */
const retellMs = 1_000

export interface ServeMain {
  readonly args: readonly string[]
  /** Base directory for relative paths on the command line. */
  readonly from: string
  /** The built window's folder. */
  readonly assets: string
}

/** Runs a headless device. Exit codes: 0 clean shutdown, 1 failed to start or had to stop, 2 bad options. */
export async function serveMain({ args, from, assets }: ServeMain): Promise<void> {
  const options = parseServeOptions(args, from, process.env)
  if (!options.ok) return leave(2, options.error)
  const { dataDir, name, peerPort, peerHost, discovery } = options.value
  process.umask(0o077)
  // The parent process may close our output pipes. That must not end this process, especially during shutdown.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined)
  let serving: Promise<void> | null = null
  const serve = (device: Device): Promise<void> => {
    serving ??= serveDevice(device, options.value, assets)
    return serving
  }
  const opened = await openDevice({
    dataDir,
    name: name ?? undefined,
    defaultName: hostname(),
    listen: { host: peerHost, port: peerPort },
    discovery,
    restoreFrom: options.value.restoreFrom,
    mirror: options.value.mirror,
    early: (device) => void serve(device),
  })
  if (!opened.ok) {
    const { kind, message } = opened.error
    if (serving !== null) {
      await serving
      await removeApiFile(dataDir)
    }
    return leave(1, kind === 'locked' ? lockedWords(dataDir) : message)
  }
  await takeInbox(dataDir, opened.value)
  await serve(opened.value)
}

/** Resolves after the ready line is printed. */
async function serveDevice(
  device: Device,
  { dataDir, apiPort, quietToken }: ServeOptions,
  assets: string,
): Promise<void> {
  const token = randomBytes(tokenBytes).toString('hex')
  const beforeAnswer = (): void => device.checkOwner()
  const start = { device, token, assets, log: device.log, beforeAnswer }
  const listen = (port: number) => startServer({ ...start, port })
  // Reuse the last port if it is free, so that an open page can reconnect and deliver its unsent edits.
  const usual = apiPort === 0 ? device.apiPort : apiPort
  const server = await listen(usual)
    .catch((error: Error) => (apiPort === 0 && usual !== 0 ? listen(0) : Promise.reject(error)))
    .catch(async (error: Error) => {
      await device.close()
      return leave(1, `The local API cannot listen on port ${usual}: ${error.message}.`)
    })
  await device.apiListens(Number(new URL(server.url).port))
  const announce = (): Promise<void> =>
    writeApiFile(dataDir, {
      api: server.url,
      token,
      peer: device.peerAddress,
      deviceId: device.id,
      pid: process.pid,
    })
  // A full disk is not fatal: the write is retried, and the ready line below also gives the address.
  const apiFile = new RewrittenFile(announce, (error) => {
    device.log.error(`serve: api.json: ${String(error)}`)
    setTimeout(() => apiFile.changed(), retellMs).unref()
  })
  apiFile.changed()
  await apiFile.settled()
  device.hear(() => apiFile.changed(), ['device'])
  const end = once(async () => {
    await server.close()
    const { outbox, members } = await device.status()
    const words = leavingWords(outbox.pending, members.filter(({ removed }) => !removed).length)
    if (words !== null) process.stderr.write(`${words} ${leavingDetail}\n`)
    await device.close()
    await removeApiFile(dataDir)
    process.exit(0)
  })
  process.on('SIGTERM', end)
  process.on('SIGINT', end)
  // Treat resuming like waking from sleep: this device may have missed changes.
  process.on('SIGCONT', () => device.woke())
  const ready = {
    event: 'ready',
    api: server.url,
    peer: device.peerAddress,
    deviceId: device.id,
    open: quietToken ? `${server.url}/` : `${server.url}/#token=${token}`,
  }
  process.stdout.write(`${JSON.stringify(ready)}\n`)
  device.hear(keepMemorySmall(systemClock), ['applied'])
}

function once(end: () => Promise<void>): () => void {
  let begun = false
  return () => {
    if (begun) return
    begun = true
    end().catch((error: Error) => leave(1, error.message))
  }
}

function leave(code: number, line: string): never {
  process.stderr.write(`${line}\n`)
  process.exit(code)
}
