/** The page's side of the database of picked files. A write is durable when it resolves. */
import {
  picksDatabase,
  pieceBytes,
  pieceCount,
  type StoredFile,
  type StoredPick,
} from '../../../src-shared/ipc/picks.ts'
import type { Bytes, NamedBytes } from '../../bridge/upload.ts'
import { parseJson, tryToStore } from '../../ui/storage.ts'

/** Bounds the memory that a film takes. */
const piecesPerWriteMax = 8

/** A pick is in localStorage until the database has it: only that can be written before the page may end. */
const earlyPrefix = `quire.picked.${picksDatabase.version}.`

interface Stores {
  readonly picks: IDBObjectStore
  readonly pieces: IDBObjectStore
}

/** The earliest first. */
export async function readPicks(): Promise<readonly StoredPick[]> {
  const stored = await transact('readonly', ({ picks }) => picks.getAll()).then(
    ({ result }): StoredPick[] => result,
    () => [], // It is newer or out of order, and is left as it is.
  )
  const early = Object.keys(localStorage)
    .filter((key) => key.startsWith(earlyPrefix))
    .flatMap((key) => (parseJson(localStorage.getItem(key)) as StoredPick | null) ?? [])
  const byId = new Map([...early, ...stored].map((pick) => [pick.id, pick]))
  return [...byId.values()].sort((a, b) => a.pickedAt - b.pickedAt)
}

export function beginPick(pick: StoredPick): Promise<void> {
  tryToStore(localStorage, earlyPrefix + pick.id, JSON.stringify(pick))
  return savePick(pick, [])
}

/** Also removes the bytes of the files in `unneeded`, and the pick itself if it has no file left. */
export async function savePick(pick: StoredPick, unneeded: readonly StoredFile[]): Promise<void> {
  const isDone = pick.files.length === 0
  if (isDone) localStorage.removeItem(earlyPrefix + pick.id)
  await transact('readwrite', ({ picks, pieces }) => {
    for (const file of unneeded) pieces.delete(piecesOf(file))
    return isDone ? picks.delete(pick.id) : picks.put(pick, pick.id)
  })
  localStorage.removeItem(earlyPrefix + pick.id)
}

export async function writeBytes(file: StoredFile, bytes: Bytes): Promise<void> {
  const count = pieceCount(file)
  for (let first = 0; first < count; first += piecesPerWriteMax) {
    const numbers = Array.from(
      { length: Math.min(piecesPerWriteMax, count - first) },
      (_, at) => first + at,
    )
    const read = await Promise.all(
      numbers.map((number) =>
        bytes.slice(number * pieceBytes, (number + 1) * pieceBytes).arrayBuffer(),
      ),
    )
    await transact('readwrite', ({ pieces }) => {
      for (const [at, piece] of read.entries())
        pieces.put(new Uint8Array(piece), [file.id, first + at])
    })
  }
}

/** Needs no free space. */
export async function removeBytes(file: StoredFile): Promise<void> {
  await transact('readwrite', ({ pieces }) => pieces.delete(piecesOf(file)))
}

export async function hasBytes(file: StoredFile): Promise<boolean> {
  const { result } = await transact('readonly', ({ pieces }) => pieces.count(piecesOf(file)))
  return result === pieceCount(file)
}

export function storedBytes(file: StoredFile, lastModified: number): NamedBytes {
  const { id, name, size } = file
  const slice = (from: number, to: number) => {
    const length = Math.min(to, size) - from
    const arrayBuffer = async (): Promise<ArrayBuffer> => {
      if (length === 0) return new ArrayBuffer(0)
      const first = Math.floor(from / pieceBytes)
      const last = Math.floor((from + length - 1) / pieceBytes)
      const range = IDBKeyRange.bound([id, first], [id, last])
      const { result } = await transact('readonly', ({ pieces }) => pieces.getAll(range))
      if (result.length <= last - first) throw new DOMException(name, 'NotReadableError')
      const bytes = new Uint8Array(result.length * pieceBytes)
      for (const [at, piece] of result.entries()) bytes.set(piece, at * pieceBytes)
      const start = from - first * pieceBytes
      return bytes.buffer.slice(start, start + length)
    }
    return { size: length, arrayBuffer }
  }
  return { name, size, lastModified, slice }
}

export function isFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'QuotaExceededError'
}

function piecesOf({ id }: StoredFile): IDBKeyRange {
  return IDBKeyRange.bound([id, 0], [id, Number.POSITIVE_INFINITY])
}

/** Each transaction has a connection of its own, because Safari drops those of a page that was behind the picker. */
async function transact<T>(mode: IDBTransactionMode, work: (stores: Stores) => T): Promise<T> {
  const database = await open()
  try {
    const transaction = database.transaction(['picks', 'pieces'], mode, { durability: 'strict' })
    const result = work({
      picks: transaction.objectStore('picks'),
      pieces: transaction.objectStore('pieces'),
    })
    return await new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(result)
      transaction.onabort = () => reject(transaction.error ?? new DOMException('', 'AbortError'))
    })
  } finally {
    database.close()
  }
}

function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(picksDatabase.name, picksDatabase.version)
    request.onupgradeneeded = () => {
      request.result.createObjectStore('picks')
      request.result.createObjectStore('pieces')
    }
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}
