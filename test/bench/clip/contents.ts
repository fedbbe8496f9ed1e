/** What a note holds, in a form that does not depend on how its Markdown is spelled. */
import katex from 'katex'
import { frontMatterOf, textUnder } from '../../../src-shared/markdown/front-matter.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'

export const kinds = ['code', 'footnotes', 'formulas', 'dates', 'words'] as const
export type Contents = Readonly<Record<(typeof kinds)[number], readonly string[]>>

export function wordsIn(text: string): string[] {
  return text.toLowerCase().match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? []
}

function proseIn(markdown: string): string[] {
  const bare = markdown.replace(/!?\[\^[^\]]+\]:?|!\[[^\]]*\]\([^)]*\)/g, ' ')
  return wordsIn(plainTextOf(bare).replace(/<\/?[a-z][^<>]*>/g, ' '))
}

/** The letters and digits that KaTeX draws. */
function symbolsOf(tex: string): string {
  const options = { output: 'mathml', displayMode: true, throwOnError: false, strict: false }
  const drawn = katex.renderToString(tex, options).replace(/<annotation.*|<[^>]*>|&\w+;/gs, '')
  return wordsIn(drawn.normalize('NFKC')).join('')
}

export function contentsOf(note: string): Contents {
  const matter = frontMatterOf(note)
  const text = note.slice(matter?.end ?? 0)
  const code: string[] = []
  const footnotes: string[] = []
  const formulas: string[] = []
  parseMarkdown(text).iterate({
    enter({ name, node, from, to }) {
      const inner = (child: string) =>
        node
          .getChildren(child)
          .map((each) => text.slice(each.from, each.to))
          .join('\n')
      if (name === 'FencedCode') code.push(inner('CodeText').replace(/\s/g, ''))
      if (/^(InlineMath|DisplayMath|MathBlock)$/.test(name))
        formulas.push(symbolsOf(inner('MathText')))
      if (name === 'FootnoteDefinition')
        footnotes.push(proseIn(text.slice(from, to).split('\n')[0]).join('').slice(0, 40))
    },
  })
  const date = matter && textUnder(matter, 'date')
  return { code, footnotes, formulas, dates: date ? [date] : [], words: proseIn(text) }
}

/** Those of `wanted` that `found` lacks. Repetitions count. */
export function missingFrom(found: readonly string[], wanted: readonly string[]): string[] {
  const left = new Map<string, number>()
  for (const each of found) left.set(each, (left.get(each) ?? 0) + 1)
  return wanted.filter((each) => {
    const count = left.get(each) ?? 0
    left.set(each, count - 1)
    return count <= 0
  })
}
