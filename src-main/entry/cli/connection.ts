/** Finds the device behind a data directory: the desktop app, a headless device, or one that is opened for the command. */

import { readdirSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import type { MissingPart } from '../../../src-shared/ipc/backups.ts'
import { appVersion } from '../../app/version.ts'
import { hasNotes, isEncryptedFolder, missingFolder } from '../collections/list.ts'
import { ApiClient, type Connection, findRunningDevice } from '../serve/api-client.ts'
import { CommandError, type Context, exitCodes } from './command.ts'
import { keyOptions } from './folder-key.ts'
import { shellWord } from './printable.ts'

/** How long a command waits for one process that has the directory but does not respond. */
const busyMsMax = 60_000
const noticeAfterMs = 5_000
const retryMs = 200
/** After this time a write is reported as saved on this device only. */
const commitMsMax = 3_000

/** Nothing was ever stored in the data directory. */
class NoNotesYet extends CommandError {
  constructor(dataDir: string) {
    super(`There are no notes in ${dataDir} yet.`)
  }
}

export function dataDirOption({ dataDir, isDataDirGiven, collection }: Context): string {
  if (collection !== null) return ` --collection ${shellWord(collection)}`
  return isDataDirGiven ? ` --data-dir ${shellWord(dataDir)}` : ''
}

/** Null if nothing runs on the directory. An older Quire is refused, because it may do something else with the same request. */
export async function connectIfRunning(context: Context): Promise<ApiClient | null> {
  const api = await findRunning(context)
  if (!api?.isOlder) return api
  throw new CommandError(
    `The running Quire is older than this command (${appVersion}). Update it if you haven’t, and restart it. Nothing was changed.`,
  )
}

/** Of any version, for a command that sends it no request. */
export async function findRunning({ dataDir, out }: Context): Promise<ApiClient | null> {
  const timeout = new AbortController()
  using _notice = setTimeout(() => out.notice('Waiting for Quire to respond…'), noticeAfterMs)
  using _limit = setTimeout(() => timeout.abort(), busyMsMax)
  const api = await findRunningDevice(dataDir, timeout.signal)
  if (api === null && timeout.signal.aborted) {
    throw new CommandError('Quire isn’t responding. Restart it and try again.')
  }
  return api
}

export async function connectToRunning(context: Context): Promise<ApiClient> {
  const api = await connectIfRunning(context)
  if (api !== null) return api
  // Until its first unlock, the desktop app has only a window, and no device.
  const advice = isEncryptedFolder(context.dataDir)
    ? 'Unlock it in the desktop app, or start'
    : 'Start'
  throw new CommandError(
    `Quire isn’t running on ${context.dataDir}. ${advice} it with: quire serve${dataDirOption(context)}`,
    exitCodes.notRunning,
  )
}

export interface OpenOptions {
  /** Start a new device in a directory that has none. Otherwise that is an error, so a mistyped path leaves no files. */
  readonly mayCreate?: boolean
  readonly restoreFrom?: string
  readonly restore?: {
    readonly passphrase: () => string | undefined
    readonly onMissing: ((part: MissingPart) => void) | undefined
  }
}

/**
 * Runs `work` on the device. If no device is running, its directory is locked meanwhile, so `work` must not wait for the user or a
 * pipe.
 */
export async function withDevice<T>(
  context: Context,
  work: (connection: Connection) => Promise<T>,
  { mayCreate = false, ...restoring }: OpenOptions = {},
): Promise<T> {
  const { dataDir, out } = context
  let busy = { message: '', since: 0, isAnnounced: false }
  for (;;) {
    const running = await connectIfRunning(context)
    if (running !== null && restoring.restoreFrom !== undefined) {
      throw new CommandError(`Quire is running on ${dataDir}. Restore into an empty folder.`)
    }
    if (running !== null) {
      return work({ api: running.waitingUnlessAlone(), isOffline: false, wait: commitMsMax })
    }
    // A drive may be unplugged while an assistant stays connected.
    if (context.collection !== null && !hasNotes(dataDir))
      throw new CommandError(missingFolder(dataDir), exitCodes.notRunning)
    if (!mayCreate && !hasNotes(dataDir)) throw missingNotes(context)
    const opening = { ...restoring, ...(await keyOptions(context)) }
    const opened = await (await context.loadEngine()).openOffline(dataDir, opening)
    if (opened.ok) {
      const { address, isAlone, close } = opened.value
      const wait = isAlone ? commitMsMax : 0
      return work({ api: new ApiClient(address), isOffline: true, wait }).finally(close)
    }
    const { kind, message } = opened.error
    if (kind !== 'in-use') throw new CommandError(message)
    // Quire is starting or stopping, or other commands take their turns. The message names the process.
    const now = performance.now()
    if (message !== busy.message) busy = { ...busy, message, since: now }
    if (now - busy.since > busyMsMax) throw new CommandError(message)
    if (now - busy.since > noticeAfterMs && !busy.isAnnounced) {
      busy.isAnnounced = true
      out.notice(`${message} Waiting…`)
    }
    await wait(retryMs)
  }
}

/** Returns `empty` for a directory that has no notes yet. */
export function readOr<T>(
  context: Context,
  empty: NoInfer<T>,
  read: (api: ApiClient, isOffline: boolean) => Promise<T>,
): Promise<T> {
  return withDevice(context, ({ api, isOffline }) => read(api, isOffline)).catch((error) => {
    if (error instanceof NoNotesYet) return empty
    throw error
  })
}

function missingNotes({ dataDir, isDataDirGiven }: Context): CommandError {
  try {
    readdirSync(dataDir)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code !== 'ENOENT') return new CommandError(`Couldn’t open the folder ${dataDir} (${code}).`)
    const message = `The folder ${dataDir} doesn’t exist. Check --data-dir.`
    if (isDataDirGiven) return new CommandError(message, exitCodes.notRunning)
  }
  return new NoNotesYet(dataDir)
}
