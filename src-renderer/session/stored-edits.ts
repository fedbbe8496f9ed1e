/** How edit-recovery.ts keeps unconfirmed edits in the browser's storage: one JSON entry for each session. */
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { tryToStore } from '../ui/storage.ts'
import type { UnsentEdits } from './session-ports.ts'

/**
 * Unconfirmed edits in the tab's sessionStorage: they survive a reload, but not closing the tab. They are sent only to the device
 * on which they were typed. A phone keeps them in localStorage.
 */
export interface StoredEdits extends UnsentEdits {
  readonly install: string
  /** The device's name. */
  readonly device: string
  /** The id of the note to create if the original was deleted. Fixed, so that duplicate tabs create only one note. */
  readonly rescue: NoteId
  /** Higher for edits that were begun later. Version 1 lacks it, and reads as 0. */
  readonly order: number
}

export interface EditStorage {
  /** The earliest first. */
  all(): readonly StoredEdits[]
  /** False if the storage is full; the previously stored entry then remains. */
  save(edits: StoredEdits): boolean
  drop(author: string): void
}

const prefix = 'quire.words.'
const version = 2

export function editStorageIn(storage: Storage): EditStorage {
  return {
    all: () => {
      const keys = Object.keys(storage).filter((key) => key.startsWith(prefix))
      return keys
        .flatMap((key) => read(key.slice(prefix.length), storage.getItem(key)))
        .sort((a, b) => a.order - b.order)
    },
    save: ({ author, ...edits }) => {
      const key = prefix + author
      const text = JSON.stringify({ format: version, ...edits })
      if (storage.getItem(key) === text) return true
      return tryToStore(storage, key, text)
    },
    drop: (author) => storage.removeItem(prefix + author),
  }
}

/** An entry in another format is skipped but not deleted: another version of the page can read it. */
function read(author: string, text: string | null): readonly StoredEdits[] {
  const { format, ...edits } = JSON.parse(text ?? '{}') as StoredEdits & { format?: number }
  if (format === 1) return [{ ...edits, author, order: 0 }]
  return format === version ? [{ ...edits, author }] : []
}
