/** Changes the list of collections. No change deletes or moves a collection's files. */
import { existsSync } from 'node:fs'
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import {
  type CollectionChange,
  collectionNameLengthMax,
} from '../../../src-shared/ipc/collections.ts'
import { writeJsonFile } from '../../storage/disk/json-file.ts'
import { withDisk } from '../../storage/host/node-disk.ts'
import { isWithin } from '../../storage/host/paths.ts'
import {
  type Collection,
  type CollectionList,
  collectionAt,
  collectionsFolder,
  hasNotes,
  isSameName,
  listFile,
  listProblem,
  readCollections,
  realPath,
  shownName,
} from './list.ts'
import { t } from './translate.ts'

type Result = Outcome<string, string>

/** Returns the folder of the collection that was changed. Rejects when the disk fails. */
export async function changeCollections(
  defaultDir: string,
  change: CollectionChange,
): Promise<Result> {
  const list = readCollections(defaultDir)
  if (list.problem === 'newer' || list.problem === 'inaccessible')
    return fail(listProblem(list) ?? '')
  if (change.kind === 'create') return create(list, change.name.trim())
  if (change.kind === 'add') return add(list, change.name.trim(), realPath(change.dataDir))
  const chosen = collectionAt(list, change.dataDir)
  if (chosen === null) return fail(t('This collection is no longer on the list.'))
  if (change.kind === 'rename') return rename(list, chosen, change.name.trim())
  const { all, quickNote } = list
  if (change.kind === 'take-quick-notes') await store(list, all, chosen.dataDir)
  else if (chosen === all[0]) return fail(t('The default collection can’t be removed.'))
  else await store(list, without(all, chosen), quickNote)
  return ok(chosen.dataDir)
}

async function create(list: CollectionList, name: string): Promise<Result> {
  const error = validateName(name, list.all)
  if (error !== null) return fail(error)
  const dataDir = freeFolder(list, name)
  // The inbox tells a new collection from a folder that has lost its notes.
  await withDisk(dataDir, (disk) => disk.makeDir('inbox'))
  await store(list, [...list.all, { name, dataDir }], list.quickNote)
  return ok(dataDir)
}

async function add(list: CollectionList, name: string, dataDir: string): Promise<Result> {
  const error = validateFolder(dataDir, list) ?? validateName(name, list.all)
  if (error !== null) return fail(error)
  await store(list, [...list.all, { name, dataDir }], list.quickNote)
  return ok(dataDir)
}

async function rename(list: CollectionList, chosen: Collection, name: string): Promise<Result> {
  const error = validateName(name, without(list.all, chosen))
  if (error !== null) return fail(error)
  const renamed = list.all.map((each) => (each === chosen ? { ...each, name } : each))
  await store(list, renamed, list.quickNote)
  return ok(chosen.dataDir)
}

function without(all: readonly Collection[], left: Collection): readonly Collection[] {
  return all.filter((each) => each !== left)
}

/** A name must not pass for a path or an option after `--collection`, or turn a window's title around. */
export function validateName(name: string, others: readonly Collection[]): string | null {
  if (name === '') return t('Enter a name.')
  if ([...name].length > collectionNameLengthMax)
    return t('A name can have up to {count} characters.', { count: collectionNameLengthMax })
  if (/^-|[/\\\p{Cc}\p{Bidi_Control}]/u.test(name))
    return t('A name can’t begin with a hyphen, or contain slashes or control characters.')
  if (others.some((each) => isSameName(shownName(each), name)))
    return t('There is already a collection named “{name}”.', { name })
  return null
}

function validateFolder(dataDir: string, list: CollectionList): string | null {
  const overlaps = (other: string): boolean => isWithin(dataDir, other) || isWithin(other, dataDir)
  const owner = list.all.find((each) => overlaps(realPath(each.dataDir)))
  if (owner !== undefined)
    return t('This folder overlaps the collection “{name}”.', { name: shownName(owner) })
  if (!hasNotes(dataDir))
    return t(
      'This isn’t a data folder of Quire. For a folder of Markdown files, make a new collection and import them.',
    )
  return null
}

/** A removed collection keeps its folder and its profile, so a reused name gets a new one. The number also avoids Windows' device names. */
export function freeFolder({ all }: CollectionList, name: string): string {
  const words = name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  for (let number = 1; ; number++) {
    const dataDir = join(collectionsFolder(all[0].dataDir), [...words, number].join('-'))
    const isListed = all.some((each) => each.dataDir === dataDir)
    if (!isListed && !existsSync(dataDir) && !existsSync(`${dataDir}-window`)) return dataDir
  }
}

export async function store(
  { all: [{ dataDir: defaultDir }], problem }: CollectionList,
  [first, ...collections]: readonly Collection[],
  quickNote: string,
): Promise<void> {
  const folder = collectionsFolder(defaultDir)
  const path = join(folder, listFile.path)
  // It may still show where the folders are.
  if (problem === 'unreadable') await copyFile(path, `${path}.damaged`)
  const stored = {
    defaultName: first?.name ?? null,
    collections,
    quickNote: collections.some(({ dataDir }) => dataDir === quickNote) ? quickNote : null,
  }
  await withDisk(folder, (disk) => writeJsonFile(disk, listFile, stored))
}
