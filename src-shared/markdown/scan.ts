import { linksOf, type MarkdownLink } from './links.ts'
import { type Parse, parseOnce } from './parse.ts'
import { type Heading, headingsOf, type Task, tasksOf } from './structure.ts'
import { type InlineTag, tagsOf } from './tags.ts'

/** What indexes read from a text. Each part is computed when it is first read. Keep the parts, not the scan: it holds the tree. */
export interface MarkdownScan {
  readonly links: readonly MarkdownLink[]
  readonly tags: readonly InlineTag[]
  readonly headings: readonly Heading[]
  readonly tasks: readonly Task[]
}

/** Parses the text at most once, and not at all if it cannot hold what is read. */
export function scanMarkdown(text: string): MarkdownScan {
  return new Scan(text)
}

class Scan implements MarkdownScan {
  readonly #text: string
  readonly #parts = new Map<unknown, unknown>()
  readonly #parse = parseOnce()

  constructor(text: string) {
    this.#text = text
  }

  get links(): readonly MarkdownLink[] {
    return this.#part(linksOf)
  }

  get tags(): readonly InlineTag[] {
    return this.#part(tagsOf)
  }

  get headings(): readonly Heading[] {
    return this.#part(headingsOf)
  }

  get tasks(): readonly Task[] {
    return this.#part(tasksOf)
  }

  #part<T>(compute: (text: string, parse: Parse) => T): T {
    if (!this.#parts.has(compute)) this.#parts.set(compute, compute(this.#text, this.#parse))
    return this.#parts.get(compute) as T
  }
}
