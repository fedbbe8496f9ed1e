/** Writes attachments and exports to files outside the app. */

import { randomUUID } from 'node:crypto'
import { createWriteStream, rmSync } from 'node:fs'
import { chmod, mkdtemp, rename, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { app, shell } from 'electron'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { portableFileName } from '../../../src-shared/files/choosing.ts'
import { mayBeOpened } from '../../../src-shared/files/media.ts'
import { type CallError, errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { outsideFileSchema } from '../../../src-shared/ipc/schemas.ts'
import type { FileApi, OpenedFile } from '../../features/files/file-api.ts'
import { retryWhileBusy } from '../../storage/host/busy-retry.ts'
import { askWhereToSave, type DialogOwner, type Proposal } from './file-dialogs.ts'

export type Saved = Outcome<string | null, CallError>

export async function saveFile(
  owner: DialogOwner,
  files: FileApi,
  request: unknown,
): Promise<Saved> {
  const { hash, name } = outsideFileSchema.parse(request)
  const opened = await files.content(hash)
  if (opened === null) return notHere()
  return saveAs(owner, { use: 'save', name }, bytesOf(opened))
}

/** Asks where to save, and only then reads the bytes. Returns the file name, or null if the user cancels. */
export async function saveAs(
  owner: DialogOwner,
  proposal: Proposal,
  bytes: AsyncIterable<Uint8Array>,
): Promise<Saved> {
  const path = await askWhereToSave(owner, proposal)
  return path === null ? ok(null) : writeWhole(path, bytes)
}

/** Temporary folders of the copies opened in this run; removed when Quire locks or quits. */
const openedFolders: string[] = []

/** No change is lost, because the copies are read-only. */
export function removeOpenedCopies(): void {
  openedFolders.forEach(removeLeft)
}

/** Executables and web pages can only be saved, never opened. */
export async function openFile(
  files: FileApi,
  request: unknown,
): Promise<Outcome<null, CallError>> {
  const { hash, name } = outsideFileSchema.parse(request)
  const plain = portableFileName(name)
  if (!mayBeOpened(plain)) {
    return fail({
      kind: 'malformed',
      message: t('Quire doesn’t open this type of file. Save it instead.'),
    })
  }
  const opened = await files.content(hash)
  return opened === null ? notHere() : openCopy(plain, bytesOf(opened))
}

/** Opens a copy in the system's default program. The copy is read-only, because changes to it would not reach the note. */
export async function openCopy(
  name: string,
  bytes: AsyncIterable<Uint8Array>,
): Promise<Outcome<null, CallError>> {
  if (openedFolders.length === 0) app.once('quit', removeOpenedCopies)
  const folder = await mkdtemp(join(app.getPath('temp'), 'quire-'))
  openedFolders.push(folder)
  const path = join(folder, portableFileName(name))
  const written = await writeWhole(path, bytes)
  if (!written.ok) return written
  await chmod(path, 0o400)
  return openInProgram(path)
}

export async function openInProgram(path: string): Promise<Outcome<null, CallError>> {
  const opening = shell.openPath(path)
  // On Linux, Electron may never report the result, and the page's call would fail when it is collected.
  const problem = process.platform === 'linux' ? '' : await opening
  return problem === '' ? ok(null) : fail({ kind: 'not-written', message: problem })
}

/** Writes through a temporary file, so `path` is never partly written. Returns the file name. */
export async function writeWhole(path: string, bytes: AsyncIterable<Uint8Array>): Promise<Saved> {
  // Not `NAME.part`: that may be a file of the user's, or a browser's download.
  const part = join(dirname(path), `quire-${randomUUID()}.part`)
  try {
    await pipeline(Readable.from(bytes), createWriteStream(part))
    await retryWhileBusy(() => rename(part, path))
    return ok(basename(path))
  } catch (error) {
    await rm(part, { force: true }).catch(() => undefined)
    const message = t('Couldn’t save the file: {reason}', { reason: errorText(error) })
    return fail({ kind: 'not-written', message })
  }
}

function bytesOf({ info, stream }: OpenedFile): AsyncIterable<Uint8Array> {
  return stream(0, info.size)
}

/** Best effort: on Windows another program may still have the file open. */
function removeLeft(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true })
  } catch {
    // left to the system's cleanup of temporary files
  }
}

function notHere(): Outcome<never, CallError> {
  return fail({ kind: 'no-such-file', message: t('This file isn’t on this device yet.') })
}
