import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { NoteLink } from '../editor/preview/link-ports.ts'
import { createService } from '../ui/service.ts'

/** Follows links that stand outside a note's text as those in it. The links feature provides it. */
export interface LinkActions {
  /** Creates the note if there is none. The event's keys and button say where it opens. */
  follow(from: NoteId | null, link: NoteLink, event: MouseEvent | KeyboardEvent): void
  /** An address with a scheme. */
  openAddress(address: string, event?: MouseEvent | KeyboardEvent): void
  /** Without `#`. */
  showTag(tag: string): void
}

export const [useLinkActions, provideLinkActions] = createService<LinkActions>()
