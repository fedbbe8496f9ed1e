/** Reads a query's text from left to right. */
import { message } from '../../../../src-shared/i18n/message.ts'
import { Fault, shorten } from '../../../../src-shared/views/faults.ts'
import { unexpectedTokenAt } from '../expression.ts'

const nameStart = String.raw`\p{L}\p{Extended_Pictographic}_`
const namePart = String.raw`${nameStart}\p{M}\p{N}\p{Emoji_Modifier}\u200d\-`
export const name = new RegExp(`[${nameStart}][${namePart}]*`, 'uy')

/** Matches whole words, in any case. A space stands for any white space. */
export function keyword(words: string): RegExp {
  return new RegExp(`(?:${words.replaceAll(' ', String.raw`\s+`)})(?![${namePart}])`, 'iuy')
}

const blank = /\s+|\/\/.*/y

/** Its patterns must be sticky. White space and comments are skipped. */
export class Scanner {
  readonly text: string
  /** Of the next token. */
  at = 0
  /** Of the last token. */
  end = 0

  constructor(text: string) {
    this.text = text
    this.#skip()
  }

  get isDone(): boolean {
    return this.at === this.text.length
  }

  /** No white space stands before the next token. */
  get isAdjacent(): boolean {
    return this.at === this.end
  }

  peek(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at
    return pattern.exec(this.text)
  }

  take(pattern: RegExp): RegExpExecArray | null {
    const found = this.peek(pattern)
    if (found === null) return null
    this.at += found[0].length
    this.end = this.at
    this.#skip()
    return found
  }

  expect(pattern: RegExp): RegExpExecArray {
    const found = this.take(pattern)
    if (found === null) throw this.unexpectedToken()
    return found
  }

  unexpectedToken(): Fault {
    return unexpectedTokenAt(this.text, this.isDone ? this.end : this.at)
  }

  /** The items up to the first one that no comma follows. */
  takeList<Item>(item: () => Item): Item[] {
    const items = [item()]
    while (this.take(/,/y) !== null) items.push(item())
    return items
  }

  /** Null if no text in quotes comes next. */
  takeQuoted(): string | null {
    return this.take(/"((?:[^"\\]|\\.)*)"/sy)?.[1]?.replace(/\\(["\\])/g, '$1') ?? null
  }

  #skip(): void {
    for (let found = this.peek(blank); found !== null; found = this.peek(blank))
      this.at += found[0].length
  }
}

export function unsupportedFault(what: string, at: number | null = null): Fault {
  const text = message('view.unsupported', 'Quire doesn’t support “{what}” in Dataview queries.', {
    what: shorten(what),
  })
  return new Fault('written', text, at)
}
