/**
 * Makes a collection that has content from its start. It is written under another name, and counts once it is on the list. So a kill
 * leaves a folder that its maker's next start removes, or renames.
 */
import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { syncDirOrFail } from '../../storage/disk/durable.ts'
import { withDisk } from '../../storage/host/node-disk.ts'
import { freeFolder, store, validateName } from './changes.ts'
import { collectionKey } from './device-options.ts'
import {
  type CollectionList,
  collectionAt,
  collectionsFolder,
  listProblem,
  readCollections,
} from './list.ts'
import { t } from './translate.ts'

/** The collection whose process makes the new one. */
export interface Maker {
  readonly defaultDir: string
  readonly dataDir: string
}

/** Or a start's cleanup could remove a folder that is being filled. */
const turns = new Lock()

/** Rejects as `fill` or the disk does. */
export function createFilled<T>(
  maker: Maker,
  given: string,
  fill: (dataDir: string) => Promise<T>,
): Promise<Outcome<{ readonly dataDir: string; readonly filled: T }, string>> {
  return turns.run(async () => {
    const name = given.trim()
    await settle(maker)
    const before = readCollections(maker.defaultDir)
    const refusal = refusalOf(before, name)
    if (refusal !== null) return fail(refusal)
    const dataDir = freeFolder(before, name)
    try {
      const filled = await fill(dataDir + suffixOf(maker))
      // Another collection may have changed the list meanwhile.
      const list = readCollections(maker.defaultDir)
      const late = refusalOf(list, name) ?? (existsSync(dataDir) ? takenMeanwhile() : null)
      if (late !== null) return fail(late)
      await withDisk(collectionsFolder(maker.defaultDir), (disk) => syncDirOrFail(disk, ''))
      await store(list, [...list.all, { name, dataDir }], list.quickNote)
      return ok({ dataDir, filled })
    } finally {
      await settle(maker)
    }
  })
}

export function settleFilled(maker: Maker): Promise<void> {
  return turns.run(() => settle(maker))
}

async function settle(maker: Maker): Promise<void> {
  const folder = collectionsFolder(maker.defaultDir)
  const suffix = suffixOf(maker)
  const list = readCollections(maker.defaultDir)
  // It may name the folder.
  if (list.problem === 'newer' || list.problem === 'inaccessible') return
  const names = existsSync(folder) ? await readdir(folder) : []
  for (const name of names.filter((each) => each.endsWith(suffix))) {
    const dataDir = join(folder, name.slice(0, -suffix.length))
    if (collectionAt(list, dataDir) === null || existsSync(dataDir)) {
      await rm(join(folder, name), { recursive: true, force: true, maxRetries: 3 })
      continue
    }
    await withDisk(folder, async (disk) => {
      await disk.rename(name, basename(dataDir))
      await syncDirOrFail(disk, '')
    })
  }
}

/** It names the maker, because other collections may be filling folders of their own. */
function suffixOf({ dataDir }: Maker): string {
  return `.unfinished-${collectionKey(dataDir)}`
}

function refusalOf(list: CollectionList, name: string): string | null {
  if (list.problem === 'newer' || list.problem === 'inaccessible') return listProblem(list)
  return validateName(name, list.all)
}

function takenMeanwhile(): string {
  return t('Another collection with a similar name was made meanwhile. Try again.')
}
