/** What an editor and its device exchange about an open note. */
import type { Changes } from '../notes/replicated/splice.ts'

/** One step of the screen's text. */
export interface TextStep {
  /** The id of the editor that typed it, of the window that asked for it, or of the device whose edit came in. */
  readonly author: string
  readonly changes: Changes
}

/** The author of a step from the local API. */
export const scriptAuthor = 'script'
/** The author of a step that was found by comparing two texts. */
export const unknownAuthor = 'unknown'

/** A cursor or a selection, in UTF-16 units; `head` is the end that moves. */
export interface Cursor {
  readonly anchor: number
  readonly head: number
}

/** A window has merged its unconfirmed edit with another edit, and they conflict. */
export interface StepConflict {
  /** The text before and after the window's edit, as it was made. */
  readonly base: string
  readonly ours: string
}
