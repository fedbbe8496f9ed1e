import type { NoteId } from '../../src-shared/basics/ids.ts'
import { storedArray, tryToStore } from '../ui/storage.ts'

/** Cursor and scroll position of a note. Stored locally, never replicated. */
export interface SavedPosition {
  readonly anchor: number
  readonly head: number
  /** Position of the first line on the screen. */
  readonly top: number
  /** The length of the front matter, which a view can change while the note is closed. */
  readonly textFrom?: number
}

export const savedPositionsMax = 100
const key = 'quire.places'

export function savedPositionOf(id: NoteId): SavedPosition | null {
  return read().find(([stored]) => stored === id)?.[1] ?? null
}

export function savePosition(id: NoteId, position: SavedPosition): void {
  const others = read().filter(([stored]) => stored !== id)
  const newest: StoredEntry = [id, position]
  const positions = [newest, ...others].slice(0, savedPositionsMax)
  tryToStore(localStorage, key, JSON.stringify(positions))
}

type StoredEntry = readonly [NoteId, SavedPosition]

function read(): readonly StoredEntry[] {
  return storedArray(localStorage, key) as readonly StoredEntry[]
}
