/** The types of a note session: its status, its dependencies, and the state that survives a reload. */
import type { Extension, Transaction } from '@codemirror/state'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { Bridge } from '../../src-shared/ipc/calls.ts'
import type { Changes } from '../../src-shared/notes/replicated/splice.ts'

export interface SessionStatus {
  /** `gone`: permanently deleted while open; only the editor still has the text. `missing`: deleted before it could be opened. */
  readonly phase: 'opening' | 'open' | 'gone' | 'missing'
  /** The device is still starting. The text is read-only, because a start can fail and would then take no edit. */
  readonly isEarly: boolean
  /** Number of steps that the main process has not made durable, plus one for an unconfirmed title. */
  readonly unsent: number
  /** Since when unsent edits have been waiting, by `performance.now`; null if there are none. */
  readonly since: number | null
  /** Why the main process rejects edits; null while it accepts them. */
  readonly problem: string | null
  /** Who last changed the text from outside this window, and when (ms). */
  readonly remoteEdit: { readonly author: string; readonly at: number } | null
}

export function isDeleted({ phase }: SessionStatus): boolean {
  return phase === 'gone' || phase === 'missing'
}

export interface SessionPorts {
  readonly call: Bridge['call']
  /** This session's author id; no other session uses it. */
  readonly author: string
  /** The author id on steps that the main process makes at this window's request; null until known. */
  window(): string | null
  /** The id that a tentative note gets when it is created. */
  readonly tentativeId: NoteId
  readonly extensions: Extension
  after(ms: number, call: () => void): () => void
  /** A tentative note became a real one. */
  created(id: NoteId): void
}

/** What the session needs of the editor's view; the view hands its transactions to `applyTransactions`. */
export interface ViewLike {
  readonly composing: boolean
  dispatch(transaction: Transaction): void
}

/**
 * A session's unsent edits, serialized for a reload: the editor's text and the inverted unsent steps, oldest first. Applying the
 * steps from last to first gives the main process's text at `version` in `epoch`.
 */
export interface UnsentEdits {
  readonly author: string
  readonly note: NoteId
  /** Whether the note is tentative. The name is stored. */
  readonly isDraft: boolean
  readonly epoch: string | null
  readonly version: number
  readonly text: string
  readonly steps: readonly Changes[]
  /** How many of the steps were sent without a reply. */
  readonly sent: number
  /** Set when the device is known to have none of the steps. It is never stored. */
  readonly hasNotArrived?: boolean
  readonly title: string | null
}
