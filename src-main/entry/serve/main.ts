import { randomBytes } from 'node:crypto'
import { setSystemRegion } from '../../../src-shared/i18n/region.ts'
import { type Device, openDevice } from '../../app/device/open-device.ts'
import { leavingDetail, quitWarning, unsentCount } from '../../core/cluster/quit-warning.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'
import { systemClock } from '../../storage/host/system-clock.ts'
import { removeApiFile, writeApiFile } from './api-file.ts'
import { headlessKey, type SecretInputs } from './headless-key.ts'
import { importInbox } from './inbox.ts'
import { deviceOptionsOf, type ServeOptions, timeLocaleOf } from './options.ts'
import { keepMemorySmall } from './resident-memory.ts'
import { startServer } from './server.ts'

/** 256 bits, new at each start. */
const tokenBytes = 32
/** Retry delay after a failed write of api.json, in ms. */
const retryMs = 1_000

interface ServeMain {
  readonly options: ServeOptions
  /** The built window's folder. */
  readonly assets: string
  readonly askSecret?: SecretInputs['ask']
  /** Gets the page's address, with the token. Default: print the ready line. */
  readonly onReady?: (url: string) => void
}

/** Runs a headless device. Exit codes: 0 clean shutdown, 1 failed to start or had to stop. */
export async function serveMain(main: ServeMain): Promise<void> {
  const { dataDir } = main.options
  setSystemRegion(timeLocaleOf(process.platform, process.env))
  process.umask(0o077)
  // The parent process may close our output pipes. That must not end this process, especially during shutdown.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined)
  let serving: Promise<void> | null = null
  const serve = (device: Device): Promise<void> => {
    serving ??= serveDevice(device, main)
    return serving
  }
  const early = (device: Device): void => void serve(device)
  const key = await headlessKey(dataDir, { keyFile: main.options.keyFile, ask: main.askSecret })
  if (!key.ok) return exitWith(key.error.message)
  const options = { ...deviceOptionsOf(main.options, main.assets), ...key.value, early }
  const opened = await openDevice(options)
  if (!opened.ok) {
    const { kind, message } = opened.error
    if (serving !== null) {
      await serving
      await removeApiFile(dataDir)
    }
    return exitWith(kind === 'locked' ? keyLockedText(dataDir) : message)
  }
  const { warning, error = null } = opened.value.mirror.status ?? {}
  if (error !== null) process.stderr.write(`The mirror is paused. ${error}\n`)
  if (warning !== undefined) process.stderr.write(`Warning: ${warning}\n`)
  await importInbox(opened.value)
  await serve(opened.value)
}

/** Resolves after the ready line is printed. */
async function serveDevice(device: Device, { options, assets, onReady }: ServeMain): Promise<void> {
  const { dataDir, apiPort, quietToken } = options
  const token = randomBytes(tokenBytes).toString('hex')
  const beforeResponse = (): void => device.checkOwner()
  const start = { device, token, assets, log: device.log, beforeResponse }
  const listen = (port: number) => startServer({ ...start, port })
  // Reuse the last port if it is free, so that an open page can reconnect and deliver its unsent edits.
  const usual = apiPort === 0 ? device.apiPort : apiPort
  const server = await listen(usual)
    .catch((error: Error) => (apiPort === 0 && usual !== 0 ? listen(0) : Promise.reject(error)))
    .catch(async (error: Error) => {
      await device.close()
      return exitWith(`The local API cannot listen on port ${usual}: ${error.message}.`)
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
    setTimeout(() => apiFile.scheduleWrite(), retryMs).unref()
  })
  apiFile.scheduleWrite()
  await apiFile.settled()
  device.subscribe(() => apiFile.scheduleWrite(), ['device'])
  const shutDown = async (): Promise<void> => {
    await server.close()
    const status = await device.status()
    const { outbox, members } = status
    const warning = quitWarning(
      unsentCount(outbox),
      members.filter(({ removed }) => !removed).length,
    )
    if (warning !== null) process.stderr.write(`${warning} ${leavingDetail(status).text}\n`)
    await device.close()
    await removeApiFile(dataDir)
    process.exit(0)
  }
  let isEnding = false
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) {
    process.on(signal, () => {
      if (!isEnding) shutDown().catch((error: Error) => exitWith(error.message))
      isEnding = true
    })
  }
  // Treat resuming like waking from sleep: this device may have missed changes.
  process.on('SIGCONT', () => device.woke())
  const ready = {
    event: 'ready',
    api: server.url,
    peer: device.peerAddress,
    deviceId: device.id,
    open: quietToken ? `${server.url}/` : `${server.url}/#token=${token}`,
  }
  if (onReady === undefined) process.stdout.write(`${JSON.stringify(ready)}\n`)
  else onReady(`${server.url}/#token=${token}`)
  device.subscribe(keepMemorySmall(systemClock), ['applied'])
}

function keyLockedText(dataDir: string): string {
  return `This device’s key is in the system keychain, which only the desktop app can open. Start the desktop app, or get a new key with: quire device --data-dir ${JSON.stringify(dataDir)} recover`
}

function exitWith(line: string): never {
  process.stderr.write(`${line}\n`)
  process.exit(1)
}
