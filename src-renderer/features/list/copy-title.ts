import { t } from '../../../src-shared/i18n/translate.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import { startBehindTitle } from '../../../src-shared/notes/title.ts'

/** "Plan copy", then "Plan copy 2": the first that is none of `titles`. A long title is shortened to make room. */
export function copyTitle(original: string, titles: Iterable<string>): string {
  const taken = new Set(Array.from(titles, foldName))
  for (let number = 1; ; number++) {
    const nameCopy = (title: string): string =>
      number === 1 ? t('{title} copy', { title }) : t('{title} copy {number}', { title, number })
    const room = titleLengthMax - nameCopy('').length
    const name = nameCopy(
      original.slice(0, isInsidePair(original, room) ? room - 1 : room).trimEnd(),
    )
    if (!taken.has(foldName(name))) return name
  }
}

/** A first line that is nothing but the old title gets the new one, because the window shows that line as the title. */
export function withTitleLine(text: string, from: string, to: string): string {
  const end = startBehindTitle(text, from)
  const line = text.slice(text.lastIndexOf('\n', end - 1) + 1, end)
  const isTitle = from !== '' && line.replace(/^#{1,6}[ \t]+/, '') === from
  return isTitle ? text.slice(0, end - from.length) + to + text.slice(end) : text
}
