/** Lets a page read the files that the user picked in the system's dialog, and no others. The page learns only where backups and notes lie. */
import { randomUUID } from 'node:crypto'
import type { Stats } from 'node:fs'
import { open, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { OpenDialogOptions, WebContents } from 'electron'
import { z } from 'zod'
import { isLocated } from '../../../src-shared/basics/paths.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  type PickedFile,
  type PickRequest,
  pickedBytesMax,
  pickPurposes,
} from '../../../src-shared/ipc/desktop.ts'
import { listFolder } from '../../features/import/folder-listing.ts'
import { askWhatToOpen, type DialogOwner } from './file-dialogs.ts'

const pickSchema = z.object({
  purpose: z.enum(pickPurposes),
  endings: z.array(z.string().regex(/^\.[a-z\d]+$/)),
})

const readSchema = z.object({
  key: z.string(),
  from: z.int().nonnegative(),
  length: z.int().nonnegative().max(pickedBytesMax),
})

/** How many of a window's latest picks stay readable. Files may still be on their way when the user picks more. */
export const picksMax = 16

interface Found {
  readonly location: string
  readonly path: string
  /** Null: it cannot be read. The page still gets it, to report it. */
  readonly stats: Stats | null
}

const picks = new WeakMap<WebContents, readonly ReadonlyMap<string, Found>[]>()

/** Null if the user cancels. */
export async function pickFiles(
  owner: DialogOwner,
  given: unknown,
): Promise<readonly PickedFile[] | null> {
  const request = pickSchema.parse(given)
  const { purpose } = request
  const use = purpose.startsWith('import') ? 'import' : 'attach'
  const chosen = await askWhatToOpen(owner, use, dialogOptions(request))
  if (chosen[0] === undefined) return null
  const found =
    purpose === 'import-folder' ? await filesIn(chosen[0]) : await Promise.all(chosen.map(fileAt))
  return grant(owner.contents, found)
}

/** For the files that the user has opened with Quire. */
export async function grantFiles(
  contents: WebContents,
  paths: readonly string[],
): Promise<readonly PickedFile[]> {
  return grant(contents, await Promise.all(paths.map(fileAt)))
}

function grant(contents: WebContents, found: readonly Found[]): readonly PickedFile[] {
  const pick = new Map(found.map((file) => [randomUUID(), file]))
  picks.set(contents, [pick, ...(picks.get(contents) ?? [])].slice(0, picksMax))
  return [...pick].map(([key, { location, path, stats }]) => ({
    key,
    path,
    size: stats?.size ?? 0,
    lastModified: Math.floor(stats?.mtimeMs ?? 0),
    ...(isLocated(basename(location)) && { location }),
  }))
}

function dialogOptions({ purpose, endings }: PickRequest): OpenDialogOptions {
  const filters = (name: string) => [
    { name, extensions: endings.map((ending) => ending.slice(1)) },
    { name: t('All files'), extensions: ['*'] },
  ]
  switch (purpose) {
    case 'attach':
      return { title: t('Files to attach'), properties: ['openFile', 'multiSelections'] }
    case 'picture':
      return {
        title: t('Replacement image'),
        filters: filters(t('Images')),
        properties: ['openFile'],
      }
    case 'replacement':
      return { title: t('Replacement file'), properties: ['openFile'] }
    case 'import-files':
      return {
        title: t('Files to import'),
        filters: filters(t('Notes and exports')),
        properties: ['openFile', 'multiSelections'],
      }
    case 'import-folder':
      return { title: t('Folder to import'), properties: ['openDirectory'] }
  }
}

async function fileAt(location: string): Promise<Found> {
  const stats = await stat(location).catch(() => null)
  return { location, path: basename(location), stats: stats?.isFile() ? stats : null }
}

async function filesIn(folder: string): Promise<readonly Found[]> {
  const { files, refused } = await listFolder(folder)
  return [...files, ...refused].map((each) => ({
    location: join(folder, each.path),
    path: `${basename(folder)}/${each.path}`,
    stats: 'stats' in each ? each.stats : null,
  }))
}

/** Null if the file cannot be read, or has changed since it was picked: its parts would not fit together. */
export async function readPicked(
  contents: WebContents,
  request: unknown,
): Promise<Uint8Array | null> {
  const { key, from, length } = readSchema.parse(request)
  const found = picks
    .get(contents)
    ?.find((pick) => pick.has(key))
    ?.get(key)
  if (!found?.stats) return null
  await using file = await open(found.location).catch(() => null)
  if (file === null) return null
  try {
    const bytes = new Uint8Array(length)
    for (let done = 0; done < length;) {
      const { bytesRead } = await file.read(bytes, done, length - done, from + done)
      if (bytesRead === 0) return null
      done += bytesRead
    }
    const { size, mtimeMs } = await file.stat()
    return size === found.stats.size && mtimeMs === found.stats.mtimeMs ? bytes : null
  } catch {
    return null // the page names the file in its report
  }
}
