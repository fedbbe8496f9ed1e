/** Folders travel to and from the local API as archives. Loaded on demand, because of its libraries. */
import { createReadStream, createWriteStream, type Stats } from 'node:fs'
import { access, constants, lstat, mkdir, readdir, stat, utimes } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { pack } from 'tar-stream'
import { openPromise } from 'yauzl'
import type { ImportReport } from '../../../src-shared/ipc/imports.ts'
import { isLeftOut, isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { CommandError } from './command.ts'

/** A file, or a folder as an archive. */
export interface ImportSource {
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

/** Its presence tells an Obsidian vault from an export that looks alike. */
const vaultMark = /^\.obsidian\/(app\.json)?$/
const tarBlockBytes = 512

interface Listing {
  readonly files: { readonly path: string; readonly stats: Stats }[]
  readonly refused: { readonly path: string; readonly reason: string }[]
}

export async function packFolder(folder: string): Promise<ImportSource> {
  const listing: Listing = { files: [], refused: [] }
  await listInto(listing, folder, '')
  const { files, refused } = listing
  if (files.length === 0) throw new CommandError(`There’s nothing to import in ${folder}.`)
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

async function listInto(listing: Listing, root: string, prefix: string): Promise<void> {
  const entries = await readdir(join(root, prefix), { withFileTypes: true })
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    let path = prefix + entry.name
    try {
      // Windows lists every reparse point as a link, the placeholders of OneDrive and Dropbox too.
      const type = entry.isSymbolicLink() ? await lstat(join(root, path)) : entry
      if (type.isDirectory()) path += '/'
      if (isLeftOut(path) && !vaultMark.test(path)) continue
      if (type.isDirectory()) await listInto(listing, root, path)
      else if (type.isFile()) {
        await access(join(root, path), constants.R_OK)
        listing.files.push({ path, stats: await stat(join(root, path)) })
      } else listing.refused.push({ path, reason: 'It’s a link or a special file.' })
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      listing.refused.push({ path, reason: `It couldn’t be read (${code}).` })
    }
  }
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
