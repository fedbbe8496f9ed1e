/** Release 7101224 showed an imported note under its first line. Today it would be shown under its file's name. */

import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { asLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { derivedTitle, onOneLine } from '../../../src-shared/notes/title.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { textOf } from '../../logic/edits/queue.ts'
import { type NotesState, putNote } from '../../logic/replicated/state.ts'

/** Makes the title that the user knows explicit. A note with front matter was shown as "---", which is not worth keeping. */
export function keepTitles(state: NotesState, pendings: readonly PendingNote[]): void {
  const pendingOf = new Map(pendings.map((pending) => [pending.noteId, pending]))
  for (const note of Array.from(state.notes.values(), asLoaded)) {
    const pending = pendingOf.get(note.id)
    const isRetitled = pending?.commands.some(({ kind }) => kind === 'note.title')
    if (note.title !== null || note.origin === null || isRetitled) continue
    const text = pending === undefined ? note.body : textOf(pending)
    const title = frontMatterOf(text) === null ? firstLineOf(text) : null
    if (title !== null && title !== derivedTitle(text, note.origin.path)) {
      putNote(state, { ...note, title })
    }
  }
}

function firstLineOf(text: string): string | null {
  for (const [line] of text.matchAll(/[^\n]+/g)) {
    const words = onOneLine(line.replace(/^[\s\p{Cc}]*#*/u, ''))
    const end = isInsidePair(words, titleLengthMax) ? titleLengthMax - 1 : titleLengthMax
    if (words !== '') return words.slice(0, end).trimEnd()
  }
  return null
}
