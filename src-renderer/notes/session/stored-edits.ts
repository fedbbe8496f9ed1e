import type { NoteId } from '../../../src-shared/base/ids.ts'
import { tryToStore } from '../../ui/storage.ts'
import type { UnsentWords } from './session-ports.ts'

/**
 * Unconfirmed edits in the tab's sessionStorage: they survive a reload, but not closing the tab. They are sent only to the device
 * on which they were typed.
 */
export interface KeptWords extends UnsentWords {
  readonly install: string
  /** The device's name. */
  readonly device: string
  /** The id of the note to create if the original was deleted. Fixed, so that duplicate tabs create only one note. */
  readonly rescue: NoteId
}

export interface WordsKeeper {
  all(): readonly KeptWords[]
  /** False if the storage is full; the previously stored entry then remains. */
  keep(words: KeptWords): boolean
  drop(author: string): void
}

const prefix = 'quire.words.'
const version = 1

export function keeperIn(storage: Storage): WordsKeeper {
  return {
    all: () => {
      const keys = Object.keys(storage).filter((key) => key.startsWith(prefix))
      return keys.flatMap((key) => read(key.slice(prefix.length), storage.getItem(key)))
    },
    keep: ({ author, ...words }) => {
      const key = prefix + author
      const text = JSON.stringify({ format: version, ...words })
      if (storage.getItem(key) === text) return true
      return tryToStore(storage, key, text)
    },
    drop: (author) => storage.removeItem(prefix + author),
  }
}

/** An entry in another format is skipped but not deleted: another version of the page can read it. */
function read(author: string, text: string | null): readonly KeptWords[] {
  const { format, ...words } = JSON.parse(text ?? '{}') as KeptWords & { format?: number }
  return format === version ? [{ ...words, author }] : []
}
