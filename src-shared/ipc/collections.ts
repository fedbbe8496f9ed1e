/** Collections as a window sees them. Only the desktop app has them; each runs in a process of its own. */
import type { NoteId } from '../basics/ids.ts'
import type { Outcome } from '../basics/outcome.ts'
import type { Moved, MoveRequest } from './moves.ts'

/** In characters. */
export const collectionNameLengthMax = 40

export interface CollectionInfo {
  /** Translated, if the user has not named the default collection. */
  readonly name: string
  /** Identifies the collection in requests. */
  readonly dataDir: string
  readonly isMissing: boolean
}

export interface CollectionsState {
  /** The default collection comes first. */
  readonly all: readonly CollectionInfo[]
  /** This window's. One that was opened by its folder may not be on the list. */
  readonly current: CollectionInfo
  /** The folder of the collection that takes quick notes. */
  readonly quickNote: string
  /** Why the list could not be read. */
  readonly problem: string | null
}

export type CollectionChange =
  | { readonly kind: 'create'; readonly name: string }
  | { readonly kind: 'add' | 'rename'; readonly name: string; readonly dataDir: string }
  | { readonly kind: 'remove' | 'take-quick-notes'; readonly dataDir: string }

/** Errors are translated sentences. */
export interface DesktopCollections {
  get(): Promise<CollectionsState>
  /** Listens for changes by any collection. Returns a function that unsubscribes. */
  subscribe(listener: (state: CollectionsState) => void): () => void
  /** Returns the folder of the collection that was changed. */
  change(change: CollectionChange): Promise<Outcome<string, string>>
  /** Shows a collection's window, and starts it if it is not running. */
  open(dataDir: string): Promise<Outcome<null, string>>
  /** Shows a note in the other collection that has it. False: it is in this one, or in none. */
  openElsewhere(note: NoteId): Promise<boolean>
  /** Moves or copies notes to another collection, and starts that in the background if it is not running. */
  moveNotes(dataDir: string, request: MoveRequest): Promise<Outcome<Moved, string>>
}
