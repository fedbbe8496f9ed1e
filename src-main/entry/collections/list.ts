/** The list of this user's collections. It is read without zod and at once, because the app and every command start with it. */

import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { isAbsolute, join, relative, resolve } from 'node:path'
import { isFields } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { decodeJsonFile, formatIndented, type JsonFile } from '../../storage/disk/json-file.ts'
import { keyFileNames, sealedDir } from '../../storage/sealed/top-names.ts'
import { t } from './translate.ts'

export interface Collection {
  /** Null: the default collection, until the user names it. */
  readonly name: string | null
  readonly dataDir: string
}

export interface CollectionList {
  /** The default collection is always there, and comes first. */
  readonly all: readonly [Collection, ...Collection[]]
  /** The folder of the collection that takes quick notes. */
  readonly quickNote: string
  /** Why the list has only the default collection. `inaccessible`: the file cannot be opened, and may well be whole. */
  readonly problem: 'newer' | 'unreadable' | 'inaccessible' | null
}

/** The default collection's folder is not stored, so that it follows the home folder. */
interface StoredList {
  readonly defaultName: string | null
  readonly collections: readonly Collection[]
  /** Null: the default collection. */
  readonly quickNote: string | null
}

export const listFile: JsonFile<StoredList> = {
  path: 'collections.json',
  version: 1,
  schema: { safeParse: (fields) => ({ data: isStoredList(fields) ? fields : undefined }) },
  stringify: formatIndented,
}

function isStoredList(fields: unknown): fields is StoredList {
  if (!isFields(fields) || !Array.isArray(fields.collections)) return false
  const isTextOrNull = (value: unknown): boolean => value === null || typeof value === 'string'
  const isCollection = (each: unknown): boolean =>
    isFields(each) && typeof each.name === 'string' && isAbsolute(String(each.dataDir))
  return (
    isTextOrNull(fields.defaultName) &&
    isTextOrNull(fields.quickNote) &&
    fields.collections.every(isCollection)
  )
}

/** Holds the list and the folders of new collections. It is beside the default collection, so that no collection contains another. */
export function collectionsFolder(defaultDir: string): string {
  return `${defaultDir}-collections`
}

/** `defaultDir`: the data folder that is used when none is named. */
export function readCollections(defaultDir: string): CollectionList {
  const alone = { all: [{ name: null, dataDir: defaultDir }], quickNote: defaultDir } as const
  let bytes: Uint8Array
  try {
    bytes = readFileSync(join(collectionsFolder(defaultDir), listFile.path))
  } catch (error) {
    const isAbsent = (error as NodeJS.ErrnoException).code === 'ENOENT'
    return { ...alone, problem: isAbsent ? null : 'inaccessible' }
  }
  const stored = decodeJsonFile(listFile, bytes)
  if (!stored.ok) return { ...alone, problem: stored.error.kind }
  const { defaultName, collections, quickNote } = stored.value
  return {
    all: [{ name: defaultName, dataDir: defaultDir }, ...collections],
    quickNote: collections.find(({ dataDir }) => dataDir === quickNote)?.dataDir ?? defaultDir,
    problem: null,
  }
}

export function shownName({ name }: Collection): string {
  return name ?? t('My notes')
}

export function isSameName(one: string, other: string): boolean {
  const key = (name: string): string => name.trim().normalize('NFC').toLowerCase()
  return key(one) === key(other)
}

/** Null: the folder is not on the list. */
export function collectionAt(list: CollectionList, dataDir: string): Collection | null {
  const wanted = realPath(dataDir)
  return list.all.find((each) => relative(realPath(each.dataDir), wanted) === '') ?? null
}

export function realPath(path: string): string {
  try {
    return realpathSync.native(path)
  } catch {
    return resolve(path)
  }
}

const usedFolderSigns = ['identity', 'wal', 'switch.json']

/** Also while it is being converted. */
export function isEncryptedFolder(dataDir: string): boolean {
  return keyFileNames.some((name) => existsSync(join(dataDir, name)))
}

/** Whether the file or directory is there, plain or encrypted. Its name must have no id or hash. */
export function hasStored(dataDir: string, name: string): boolean {
  return [name, join(sealedDir, name)].some((path) => existsSync(join(dataDir, path)))
}

/** A new collection has only its inbox. The empty mount point of a drive that is not connected has none of these. */
export function hasNotes(dataDir: string): boolean {
  return [...usedFolderSigns, 'inbox'].some((name) => existsSync(join(dataDir, name)))
}

/** A backup can become all that the folder holds. That includes a collection that was made but never opened. */
export function isUnused(dataDir: string): boolean {
  // An encrypted folder always has a stub for an identity.
  const signs = usedFolderSigns.slice(isEncryptedFolder(dataDir) ? 1 : 0)
  if (signs.some((name) => hasStored(dataDir, name))) return false
  const inbox = join(dataDir, 'inbox')
  return !existsSync(inbox) || readdirSync(inbox).length === 0
}

/** Only the default collection is made when it is first used. */
export function isMissing(list: CollectionList, dataDir: string): boolean {
  return collectionAt(list, dataDir) !== list.all[0] && !hasNotes(dataDir)
}

/**
 * The data folder that `--collection` means. It takes a name, or the absolute path of a folder, which outlasts a rename and a
 * damaged list. Unlike `--data-dir` it never names a folder that is still to be made.
 */
export function findCollection(list: CollectionList, wanted: string): Outcome<string, string> {
  const dataDir = folderMeantBy(list, wanted)
  if (dataDir === undefined) return fail(listProblem(list) ?? unknownName(list, wanted))
  return isMissing(list, dataDir) ? fail(missingFolder(dataDir)) : ok(dataDir)
}

/** Uses no catalog, which the desktop app has not loaded yet when it needs the folder. */
export function folderMeantBy(list: CollectionList, wanted: string): string | undefined {
  if (isAbsolute(wanted)) return resolve(wanted)
  return list.all.find(({ name }) => isSameName(name ?? 'My notes', wanted))?.dataDir
}

function unknownName(list: CollectionList, name: string): string {
  const names = list.all.map(shownName).join(', ')
  return t('There is no collection “{name}”. The collections are: {names}.', { name, names })
}

export function missingFolder(folder: string): string {
  return t('The folder of this collection is missing: {folder}. Is its drive connected?', {
    folder,
  })
}

/** Null: the list could be read. */
export function listProblem({ problem, all }: CollectionList): string | null {
  if (problem === null) return null
  if (problem === 'newer')
    return t('A newer version of Quire stored the list of collections. Update Quire to open them.')
  if (problem === 'inaccessible')
    return t('The list of collections can’t be opened. Another program may be using it. Try again.')
  return t(
    'The list of collections is damaged. No notes are lost: add their folders again. Quire keeps new collections in {folder}.',
    { folder: collectionsFolder(all[0].dataDir) },
  )
}
