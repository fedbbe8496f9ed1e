/** The tasks of one text, with keys that find them again after the text has changed. */
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { type Parse, parseOnce } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import { dueIn } from '../../../src-shared/tasks/due.ts'
import { fieldsIn, wordsIn } from '../../../src-shared/tasks/fields.ts'
import { statusOf } from '../../../src-shared/tasks/line.ts'

export type TextTask = Omit<ListedTask, 'noteId' | 'noteTitle' | 'dataKind' | 'ruleUnderstood'>

/** A task's words are cut off in the list after this many UTF-16 units. */
export const taskTextLengthMax = 500

/** Also those in progress. Tasks without words, as a template leaves them, are left out. */
export function openTasksOf(text: string, parse: Parse = parseOnce()): readonly TextTask[] {
  return keyedTasks(text, parse).flatMap(({ key, state, text: source, to }) => {
    const status = statusOf(state)
    if (status === 'done' || status === 'cancelled' || source === '') return []
    const fields = fieldsIn(source)
    const { rest: undated, ...times } = dueIn(source, fields)
    const plain = plainWordsOf(undated, source)
    const markdown = wordsIn(source, fields) || source
    const words = markdown === undated.trim() ? plain : plainWordsOf(markdown, source)
    return {
      key,
      text: plain,
      ...times,
      offset: to,
      status,
      words,
      markdown: markdown.length > taskTextLengthMax ? words : markdown,
      rule: fields.rule?.text ?? null,
      priority: fields.priority?.level ?? null,
      scheduled: fields.scheduled?.date ?? null,
      start: fields.start?.date ?? null,
    }
  })
}

/** `source` is what follows the box. */
export function wordsOf(source: string): Pick<TextTask, 'words' | 'markdown'> {
  const markdown = wordsIn(source, fieldsIn(source)) || source
  const words = plainWordsOf(markdown, source)
  return { words, markdown: markdown.length > taskTextLengthMax ? words : markdown }
}

function plainWordsOf(markdown: string, fallback: string): string {
  // With its box in front, the line cannot be read as a heading or a list.
  const plain = plainTextOf(`- [ ] ${markdown}`).replace(/\s+/g, ' ').trim()
  return (plain || fallback).slice(0, taskTextLengthMax).replace(/[\ud800-\udbff]$/, '')
}
