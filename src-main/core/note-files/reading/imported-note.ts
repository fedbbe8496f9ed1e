/** A note of another app, converted to Markdown. */
export interface ImportedNote {
  /** Unique in the export. Links are relative to it, and its last part is the name that wiki links use. */
  readonly path: string
  /** The note's id in its app. A repeated import finds the note by it, and otherwise by source and path. */
  readonly key?: string | undefined
  /** The export has no id for it. The key is made of its time and name, which other notes may share. */
  readonly isKeyGuessed?: boolean
  /** Null: derived from the text and the path. */
  readonly title: string | null
  readonly text: string
  readonly tags?: readonly string[] | undefined
  /** ISO 8601 UTC. */
  readonly createdAt?: string | undefined
  readonly updatedAt?: string | undefined
  readonly pinned?: boolean
  readonly archived?: boolean
  readonly trashed?: boolean
}
