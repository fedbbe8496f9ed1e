/** What assistants have changed through this device, for review and undo. */

import type { NoteId } from '../basics/ids.ts'
import type { FieldValues } from '../notes/fields.ts'

/** The HTTP headers that mark a request. The client's name is percent-encoded. */
export const connectionHeader = 'quire-connection'
export const clientHeader = 'quire-client'
export const connectionIdPattern = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

/** Replace in all notes records its edits as a connection whose id begins with this. No random UUID has that version. */
export const replacementIdStart = '5e91ace0-0000-8000-'

export function isReplacement({ id }: Pick<AssistantConnection, 'id'>): boolean {
  return id.startsWith(replacementIdStart)
}

/** How a client starts `mcp` for this device. */
export interface McpLaunch {
  /** The executable and its arguments before `mcp`. Null: this install cannot run it, and the npm package is needed. */
  readonly program: readonly string[] | null
  readonly dataDir: string
  /** Node's name of the device's system. */
  readonly platform: string
  readonly collectionName: string | null
  /** The server's name in a client, if this is a collection other than the default. */
  readonly collectionKey: string | null
}

/** One run of an assistant's client. */
export interface AssistantConnection {
  /** A UUID in lower case. */
  readonly id: string
  /** The name that the client gives itself; may be empty. */
  readonly client: string
}

/**
 * `undone`: nothing of the assistant's is left. `trashed`: it had made the note. `kept`: it had made the note, but somebody has edited
 * it, so only its later changes are gone. `conflict`: somebody has changed the same passage, and the note needs a look.
 */
export const undoResults = ['undone', 'trashed', 'kept', 'conflict'] as const
export type UndoResult = (typeof undoResults)[number]

export interface ChangedNote {
  readonly id: NoteId
  /** Today's. */
  readonly title: string
  readonly isCreated: boolean
  /** Null: the changes stand. */
  readonly undo: UndoResult | null
}

export interface ConnectionChanges extends AssistantConnection {
  /** The times of its first and its last change. */
  readonly since: string
  readonly at: string
  /** In the order of their first change. */
  readonly notes: readonly ChangedNote[]
}

export interface NoteSide extends FieldValues {
  /** As shown: explicit or derived. */
  readonly title: string
  readonly text: string
  readonly tags: readonly string[]
  readonly trashed: boolean
}

/** The note after the connection's last change, without and with its changes. What people wrote in between is on both sides. */
export interface NoteDifference {
  /** Null: the connection made the note. */
  readonly before: NoteSide | null
  readonly after: NoteSide
}

export interface UndoneChanges extends AssistantConnection {
  /** Those that this call took back. */
  readonly notes: readonly ChangedNote[]
}
