/** Reads the files that the page has stored and not passed on yet. It writes nothing [V55]. */
import { picksDatabase, pieceCount, type StoredPick } from '../../../src-shared/ipc/picks.ts'
import type { PickedFile } from '../../app/guest/saved-notes.ts'
import { resultOf } from './database.ts'

export async function readPickedFiles(): Promise<readonly PickedFile[]> {
  const picks: StoredPick[] = (await read('picks', (store) => store.getAll())) ?? []
  return picks.flatMap(({ note, files }) =>
    files
      .filter(({ added }) => added === undefined)
      .map((file) => ({
        note,
        name: file.name,
        // In one transaction, since the page removes the pieces once the engine has the file.
        read: async () => {
          const range = IDBKeyRange.bound([file.id, 0], [file.id, Number.POSITIVE_INFINITY])
          const pieces = await read('pieces', (store) => store.getAll(range))
          return pieces?.length === pieceCount(file) ? pieces : null
        },
      })),
  )
}

/** Null: there is no such database. */
async function read<T>(
  store: string,
  get: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T | null> {
  const request = indexedDB.open(picksDatabase.name, picksDatabase.version)
  request.onupgradeneeded = () => request.transaction?.abort()
  request.addEventListener('error', (event) => event.preventDefault())
  const database = await resultOf(request).catch((error: Error) => {
    if (error.name === 'AbortError') return null
    throw error
  })
  if (database === null) return null
  try {
    return await resultOf(get(database.transaction(store).objectStore(store)))
  } finally {
    database.close()
  }
}
