import { homeOf, type LinkHome } from '../../../src-shared/files/links.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'

/** The folder against which a note's relative links resolve. */
export function homeOfNote(origin: Origin | null): LinkHome {
  return homeOf(origin?.imported.source ?? '', origin?.path ?? '')
}
