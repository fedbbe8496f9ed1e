import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type NoteId, newNoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import { bodyBytesMax } from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import { writeInboxText } from '../../app/encryption/inbox-files.ts'
import { withDisk } from '../../storage/host/node-disk.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import { findRunningDevice, knock, localChannel } from './api-client.ts'

/** How long `quire add` waits for a running Quire, and its poll interval, in ms. */
const importWaitMsMax = 5_000
const pollMs = 50

/** Durably writes a text into the inbox and returns its path; throws on a disk error. */
export async function writeToInbox(
  notes: string,
  text: string,
  id: NoteId = newNoteId(systemRandom),
): Promise<string> {
  let name = ''
  await withDisk(notes, async (disk) => {
    name = await writeInboxText(disk, id, text)
  })
  return join(notes, name)
}

/** The same, for a text that nobody waits for. Returns the id that its note will have. */
export async function leaveInInbox(notes: string, text: string): Promise<NoteId> {
  const id = newNoteId(systemRandom)
  await writeToInbox(notes, text, id)
  return id
}

/** Runs `quire add` and returns its message. `isAppRunning`: whether the desktop app is running and will read the inbox. */
export async function addFromTerminal(
  notes: string,
  text: string,
  isAppRunning: () => boolean,
): Promise<Outcome<string, string>> {
  if (text.trim() === '')
    return fail('There’s no text to add. Give it as an argument or on standard input.')
  if (!fitsInBytes(text, bodyBytesMax)) return fail('The text is too large for a note.')
  const id = newNoteId(systemRandom)
  let file: string
  try {
    file = await writeToInbox(notes, text, id)
  } catch (error) {
    return fail(`Couldn’t save the text: ${error instanceof Error ? error.message : error}`)
  }
  // The channel comes first: asking for Chromium's single-instance lock kills an app that does not answer for 20 seconds.
  const channel = await localChannel(notes)
  const isAppTold = (channel !== null && (await knock(channel.socket))) || isAppRunning()
  const isAdded = isAppTold
    ? await waitUntilImported(file, importWaitMsMax)
    : await Promise.race([isHandedOver(notes, id, text), wait(importWaitMsMax, false)])
  if (isAdded) rmSync(file, { force: true })
  return ok(isAdded ? 'Added.' : 'Saved. It becomes a note when Quire starts next.')
}

/** Sends the text to a running headless device, if there is one. True if that device created the note. */
async function isHandedOver(notes: string, id: NoteId, body: string): Promise<boolean> {
  try {
    const api = await findRunningDevice(notes)
    await api?.call('POST /v1/notes', { wait: 0 }, { id, body })
    return api !== null
  } catch {
    return false // it reads the inbox at its next start
  }
}

/** Waits for the running app to turn the file into a note and delete it. False on timeout. */
async function waitUntilImported(file: string, withinMs: number): Promise<boolean> {
  for (let left = withinMs; left > 0; left -= pollMs) {
    if (!existsSync(file)) return true
    await wait(pollMs)
  }
  return !existsSync(file)
}

/** Turns the inbox files into notes, and returns whether there were any. A file that fails stays for the next call. */
export async function importInbox(device: Pick<Device, 'notes' | 'inboxTexts'>): Promise<boolean> {
  let hadAny = false
  for await (const { id, text, remove } of device.inboxTexts()) {
    hadAny = true
    const imported = await device.notes.create({ id, body: text }, { ms: 0 })
    if (imported.ok) await remove()
  }
  return hadAny
}
