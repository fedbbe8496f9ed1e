/** What a running device, its service and its assistants know of their collection. */
import { createHash } from 'node:crypto'
import { basename } from 'node:path'
import { collectionAt, readCollections, realPath } from './list.ts'

/** Assistants put a server's name before each tool's, and limit the whole to 64 characters. */
export const keyWordsLengthMax = 16

interface CollectionOptions {
  collectionName(): string | null
  collectionKey(): string | null
  otherCollections(): readonly string[]
}

/** The list is read at each call, because another process may rename the collection. */
export function collectionOptions(defaultDir: string, dataDir: string): CollectionOptions {
  return {
    collectionName: () => collectionAt(readCollections(defaultDir), dataDir)?.name ?? null,
    collectionKey: () => {
      const list = readCollections(defaultDir)
      const own = collectionAt(list, dataDir)
      return own === null || own === list.all[0] ? null : collectionKey(dataDir)
    },
    otherCollections: () => {
      const list = readCollections(defaultDir)
      const own = collectionAt(list, dataDir)
      return own === null ? [] : list.all.filter((each) => each !== own).map((each) => each.dataDir)
    },
  }
}

/** Names the systemd unit and the MCP server of a collection other than the default. It is made of the folder, to outlast a rename. */
export function collectionKey(dataDir: string): string {
  const path = realPath(dataDir)
  const start = basename(path).toLowerCase().slice(0, keyWordsLengthMax)
  const hash = createHash('sha256').update(path).digest('hex').slice(0, 6)
  return ['quire', ...(start.match(/[a-z0-9]+/g) ?? []), hash].join('-')
}
