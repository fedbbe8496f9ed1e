/**
 * Syntax highlighting for fenced code. The parsers are other people's and run on the window's thread, where nothing can interrupt
 * them, so they get only what they are known to handle quickly.
 */

import { LanguageDescription, ParseContext } from '@codemirror/language'
import { languages } from '@codemirror/language-data'
import { type Input, type ParseWrapper, parseMixed, type SyntaxNodeRef } from '@lezer/common'
import type { Span } from '../../src-shared/markdown/span.ts'
import { WrappedParse } from '../../src-shared/markdown/syntax/wrapped-parse.ts'

/** A block with a longer line is not highlighted. UTF-16 units. */
export const codeLineLengthMax = 1_000

/**
 * Some of the rarer modes in @codemirror/legacy-modes 6.5.5 hang or throw, so a language is listed only after it was tried on
 * generated text. Markdown is left out: inside a fence it would have none of the limits of `bounded-markdown.ts`.
 */
export const coloredLanguages: readonly string[] = [
  'C, C#, C++, Clojure, Common Lisp, CSS, Dart, diff, Dockerfile, Elm, F#, Fortran, Go, Groovy, Haskell, HTML, HTTP, Java',
  'JavaScript, Jinja, JSON, JSX, Kotlin, LaTeX, LESS, Liquid, Lua, MariaDB SQL, MS SQL, MySQL, Nginx, Objective-C, OCaml, Pascal',
  'Perl, PHP, PLSQL, PostgreSQL, PowerShell, Properties files, ProtoBuf, Python, R, Ruby, Rust, Sass, Scala, SCSS, Shell, SQL',
  'SQLite, Swift, TOML, TSX, TypeScript, Vue, WebAssembly, XML, YAML',
].flatMap((names) => names.split(', '))

/** A block that stays plain until its language has loaded. */
interface WaitingBlock extends Span {
  readonly loading: Promise<unknown>
}

/** Wraps a Markdown parse, and parses the code in its fences. A language loads on first use; until then its code is plain. */
export const colorCode: ParseWrapper = (markdown, input, fragments, ranges) => {
  const waiting: WaitingBlock[] = []
  const withCode = parseMixed((block) => {
    const language = languageOf(block, input)
    if (language === null) return null
    if (language.support === undefined) {
      waiting.push({ from: block.from, to: block.to, loading: language.load() })
      return null
    }
    const { parser } = language.support.language
    return { parser, overlay: ({ name }) => name === 'CodeText', bracketed: true }
  })
  const parse = withCode(markdown, input, fragments, ranges)
  return new WrappedParse(parse, () => {
    const tree = parse.advance()
    // The editor parses skipped blocks again when their promise resolves, but not if it is then between two steps of the parse that
    // skipped them. So they are reported with the last step.
    if (tree !== null) {
      for (const { from, to, loading } of waiting)
        ParseContext.getSkippingParser(loading).parse(input, [], [{ from, to }])
    }
    return tree
  })
}

/** Null: the node is no fenced code that gets colors. */
function languageOf(block: SyntaxNodeRef, input: Input): LanguageDescription | null {
  const info = block.name === 'FencedCode' ? block.node.getChild('CodeInfo') : null
  const language = info === null ? null : findLanguage(input.read(info.from, info.to))
  if (language === null) return null
  const lines = input.read(block.from, block.to).split('\n')
  return lines.some((line) => line.length > codeLineLengthMax) ? null : language
}

/** By the fence's info string. */
function findLanguage(info: string): LanguageDescription | null {
  const name = /^\S*/.exec(info)?.[0] ?? ''
  if (name === '') return null
  // A language's name, then its file extension (`py`), then a word that contains its name.
  const found =
    LanguageDescription.matchLanguageName(languages, name, false) ??
    LanguageDescription.matchFilename(languages, `file.${name.toLowerCase()}`) ??
    LanguageDescription.matchLanguageName(languages, name, true)
  return found !== null && coloredLanguages.includes(found.name) ? found : null
}
