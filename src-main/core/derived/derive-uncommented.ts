/** What would be derived from a text if it had no comments. The cache does not keep it. */

import { deepCopy } from '../../../src-shared/links/note-links.ts'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'
import { titleAfter } from '../../../src-shared/notes/title.ts'
import { allTasksOf } from './all-tasks.ts'
import { deriveText, type TextFacts } from './derive-text.ts'

export interface Uncommented {
  /** With all tasks, however long the text is. */
  readonly facts: TextFacts
  /** In UTF-16 units. */
  readonly length: number
  readonly title: string
}

/** Null: the text has no comment. */
export function deriveUncommented(source: string, title: string): Uncommented | null {
  const { text } = withoutComments(source)
  if (text === source) return null
  const { facts } = deriveText(text)
  return {
    facts: { ...facts, allTasks: facts.allTasks ?? deepCopy(allTasksOf(text)) },
    length: text.length,
    title: deepCopy(titleAfter(title, source, text)),
  }
}
