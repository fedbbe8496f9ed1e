/** Starts and asks the processes of the other collections. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync, readdirSync } from 'node:fs'
import { devNull } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { invitationFile } from '../../core/data-dir/layout.ts'
import { hasNotes, isEncryptedFolder, isMissing, missingFolder } from '../collections/list.ts'
import { type ApiClient, findRunningDevice } from '../serve/api-client.ts'
import { appExecutable } from './app-executable.ts'
import { argumentsOfSibling, backgroundFlag } from './arguments.ts'
import { ownCollection } from './own-collection.ts'

/** How long a collection may take to start, in ms. It may be asking the user about its key. */
const startMsMax = 120_000
/** A collection that hangs must not hold up a link to another one. */
const answerMsMax = 5_000
const retryMs = 200

/** A collection that is running gets the arguments through its single-instance lock. */
export async function startCollection(
  dataDir: string,
  args: readonly string[] = [],
): Promise<Outcome<null, string>> {
  const { list } = ownCollection()
  if (isMissing(list, dataDir)) return fail(missingFolder(dataDir))
  const wanted = dataDir === list.all[0].dataDir ? null : dataDir
  const all = [...argumentsOfSibling(process.argv.slice(1), wanted), ...args]
  try {
    const child = spawnApart(all)
    await once(child, 'spawn')
    child.unref()
    return ok(null)
  } catch (error) {
    return fail(t('Couldn’t start the collection: {cause}', { cause: errorText(error) }))
  }
}

/**
 * The process outlives this one, however that ends. On Linux it would inherit the files that Chromium has open in this profile, and
 * Node cannot close them for a child, so each is replaced with the null device.
 */
function spawnApart(args: readonly string[]): ChildProcess {
  const highest = process.platform === 'linux' ? Math.max(...readdirSync('/dev/fd').map(Number)) : 2
  const nothing = openSync(devNull, 'r+')
  try {
    const stdio = Array<number>(highest + 1).fill(nothing)
    return spawn(appExecutable(), args, { detached: true, stdio })
  } finally {
    closeSync(nothing)
  }
}

/** Starts the collection in the background if it is not running, and waits for its local API. */
export async function reachCollection(dataDir: string): Promise<Outcome<ApiClient, string>> {
  const signal = AbortSignal.timeout(startMsMax)
  for (let isStarted = false; !signal.aborted; isStarted = true) {
    const api = await findRunningDevice(dataDir, signal)
    if (api !== null) return (await isLocked(api)) ? fail(unlockFirst()) : ok(api)
    // It would start locked, or wait for its passphrase.
    if (isEncryptedFolder(dataDir)) return fail(unlockFirst())
    const started = isStarted ? ok(null) : await startCollection(dataDir, [backgroundFlag])
    if (!started.ok) return started
    await wait(retryMs)
  }
  return fail(
    t(
      'The other collection isn’t responding. Open it, answer any question in its window, and try again.',
    ),
  )
}

/** If the request fails, so does the next one, which is reported. */
async function isLocked(api: ApiClient): Promise<boolean> {
  return (await api.call('GET /v1/lock').catch(() => null))?.isLocked === true
}

function unlockFirst(): string {
  return t('The other collection is locked. Open and unlock it, and try again.')
}

/** Hands a link to the other collection that has its note. False: none has it. */
export async function openNoteElsewhere(id: NoteId): Promise<boolean> {
  const { list, collection } = ownCollection()
  for (const { dataDir } of list.all.filter((each) => each !== collection)) {
    if (await hasNote(dataDir, id).catch(() => false))
      return (await startCollection(dataDir, [noteLink(id)])).ok
  }
  return false
}

/** A stopped collection is opened offline, as a command does it: a note that waits for another device is only in its outbox. */
async function hasNote(dataDir: string, id: NoteId): Promise<boolean> {
  const api = await findRunningDevice(dataDir, AbortSignal.timeout(answerMsMax))
  if (api !== null) return (await api.call('GET /v1/notes/{id}', { id })).id === id
  if (!hasNotes(dataDir) || existsSync(join(dataDir, invitationFile))) return false
  const { openDevice } = await import('../../app/device/open-device.ts')
  const listen = { host: '127.0.0.1', port: 0 }
  const opened = await openDevice({ dataDir, listen, discovery: false, isOffline: true })
  if (!opened.ok) return false
  try {
    return (await opened.value.notes.read(id, { linearizable: false })).ok
  } finally {
    await opened.value.close()
  }
}
