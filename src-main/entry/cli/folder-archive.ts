/** Folders travel to and from the local API as archives. Loaded on demand, because of its libraries. */
import { createReadStream, createWriteStream } from 'node:fs'
import { mkdir, stat, utimes } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { pack } from 'tar-stream'
import { openPromise } from 'yauzl'
import type { ImportReport } from '../../../src-shared/ipc/imports.ts'
import { findBackupFiles, restoreInstead } from '../../../src-shared/notes/backup-files.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { listFolder } from '../../features/import/folder-listing.ts'
import { CommandError } from './command.ts'

/** A file, or a folder as an archive. */
export interface PackedImport {
  readonly name: string
  /** Tells the files of this import from those of the same path in another. */
  readonly source: string
  /** Exact for a file. */
  readonly size: number
  /** How many notes to expect; null if unknown. */
  readonly notes: number | null
  /** Files that cannot be sent. */
  readonly refused: ImportReport['refused']
  read(): AsyncIterable<Uint8Array>
}

const tarBlockBytes = 512

export async function packFolder(folder: string): Promise<PackedImport> {
  const { files, refused } = await listFolder(folder)
  if (files.length === 0) throw new CommandError(`There’s nothing to import in ${folder}.`)
  // Before a device is started: it would fill the empty data directory that a restore needs.
  if (findBackupFiles(files.map(({ path }) => path)).areAlone)
    throw new CommandError(restoreInstead.text)
  const source = basename(folder)
  const read = (): AsyncIterable<Uint8Array> => {
    const tar = pack()
    const addAll = async (): Promise<void> => {
      for (const { path } of files) {
        const { size, mtime } = await stat(join(folder, path))
        // The device removes the source's own folder from the paths.
        const entry = tar.entry({ name: source ? `${source}/${path}` : path, size, mtime })
        await pipeline(createReadStream(join(folder, path)), entry as never)
      }
      tar.finalize()
    }
    addAll().catch((error: Error) => tar.destroy(error))
    return tar as AsyncIterable<Uint8Array>
  }
  const size = files.reduce((sum, { stats }) => sum + stats.size + 1.5 * tarBlockBytes, 0)
  const notes = files.filter(({ path }) => isNoteFile(path)).length
  return { name: `${source}.tar`, source, size, notes, refused, read }
}

/** The library refuses names that lead out of the folder. Never overwrites a file. */
export async function unpackZip(
  file: string,
  folder: string,
  onProgress: (fraction: number) => void,
): Promise<void> {
  const zip = await openPromise(file)
  // Leaving the loop closes the zip; Windows can delete it only after that.
  const closed = new Promise((resolve) => zip.once('close', resolve))
  for await (const entry of zip.eachEntry()) {
    if (entry.fileName.endsWith('/')) continue
    const path = join(folder, entry.fileName)
    await mkdir(dirname(path), { recursive: true })
    const content = await zip.openReadStreamPromise(entry)
    await pipeline(content, createWriteStream(path, { flags: 'wx', mode: 0o600 }))
    // On some mounts the file's owner, who alone may set its time, is another user.
    await utimes(path, new Date(), entry.getLastModDate()).catch(() => undefined)
    onProgress(zip.entriesRead / zip.entryCount)
  }
  await closed
}
