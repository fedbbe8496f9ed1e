/** Loaded on demand: its imports would add a third to the time of every command. */
import { createReadStream } from 'node:fs'
import { access, constants, stat } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import { exportName } from '../../../src-shared/notes/file-path.ts'
import { isArchiveName } from '../../features/import/archive-names.ts'
import { uploadBytesMax, uploadTooLarge } from '../../features/import/limits.ts'
import { CommandError, usageError } from './command.ts'
import { type PackedImport, packFolder } from './folder-archive.ts'

export async function packImport(cwd: string, given: string): Promise<PackedImport> {
  if (given === '') throw usageError('Name the file or folder to import.')
  const path = resolve(cwd, given)
  const found = await stat(path).catch(() => null)
  if (found === null) throw new CommandError(`There is no file or folder ${path}.`)
  await access(path, constants.R_OK).catch(() => {
    throw new CommandError(`You don’t have permission to read ${path}.`)
  })
  if (!found.isDirectory() && !found.isFile())
    throw new CommandError(`${path} isn’t a file or a folder.`)
  const packed = found.isFile() ? packFile(path, found.size) : await packFolder(path)
  if (packed.size > uploadBytesMax) throw new CommandError(uploadTooLarge.text)
  return packed
}

function packFile(path: string, size: number): PackedImport {
  const name = basename(path)
  // The same name as in the window, so that either recognizes what the other has imported.
  const source = isArchiveName(name) ? exportName(name) : ''
  return { name, source, size, notes: null, refused: [], read: () => createReadStream(path) }
}
