import { t } from '../../../src-shared/i18n/translate.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { folded } from '../../../src-shared/notes/scope.ts'

/** "Plan copy", then "Plan copy 2": the first that is none of `titles`. A long title is shortened to make room. */
export function copyTitle(original: string, titles: Iterable<string>): string {
  const taken = new Set(Array.from(titles, folded))
  for (let number = 1; ; number++) {
    const named = (title: string): string =>
      number === 1 ? t('{title} copy', { title }) : t('{title} copy {number}', { title, number })
    const room = titleLengthMax - named('').length
    const name = named(original.slice(0, isInsidePair(original, room) ? room - 1 : room).trimEnd())
    if (!taken.has(folded(name))) return name
  }
}
