/** The files of a folder that is to be imported, by the command line or the desktop app. */
import type { Stats } from 'node:fs'
import { access, constants, lstat, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { isLeftOut, isReadByImport } from '../../../src-shared/notes/file-names.ts'

/** Paths are relative to the folder, with `/`. */
interface Listing {
  readonly files: { readonly path: string; readonly stats: Stats }[]
  readonly refused: { readonly path: string; readonly reason: string }[]
}

export async function listFolder(folder: string): Promise<Listing> {
  const listing: Listing = { files: [], refused: [] }
  await listInto(listing, folder, '')
  return listing
}

async function listInto(listing: Listing, root: string, prefix: string): Promise<void> {
  const entries = await readdir(join(root, prefix), { withFileTypes: true })
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    let path = prefix + entry.name
    try {
      // Windows lists every reparse point as a link, the placeholders of OneDrive and Dropbox too.
      const type = entry.isSymbolicLink() ? await lstat(join(root, path)) : entry
      if (type.isDirectory()) path += '/'
      if (!isReadByImport(path)) continue
      if (type.isDirectory()) await listInto(listing, root, path)
      else if (type.isFile()) {
        await access(join(root, path), constants.R_OK)
        listing.files.push({ path, stats: await stat(join(root, path)) })
      } else if (!isLeftOut(path))
        listing.refused.push({ path, reason: 'It’s a link or a special file.' })
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      listing.refused.push({ path, reason: `It couldn’t be read (${code}).` })
    }
  }
}
