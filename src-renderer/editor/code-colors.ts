/**
 * Syntax highlighting for fenced code. The parsers are other people's and run on the window's thread, where nothing can interrupt
 * them, so they get only what they are known to handle quickly.
 */
import { LanguageDescription, ParseContext } from '@codemirror/language'
import { languages } from '@codemirror/language-data'
import { type Parser, parseMixed } from '@lezer/common'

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

/** Wraps a Markdown parse, and parses the code in its fences. */
export const colorCode = parseMixed((block, input) => {
  const info = block.name === 'FencedCode' ? block.node.getChild('CodeInfo') : null
  const parser = info === null ? null : parserFor(input.read(info.from, info.to))
  if (parser === null) return null
  const lines = input.read(block.from, block.to).split('\n')
  if (lines.some((line) => line.length > codeLineLengthMax)) return null
  return { parser, overlay: ({ name }) => name === 'CodeText', bracketed: true }
})

/** Chooses the parser by the fence's info string. It loads on first use; until then the code is plain. */
function parserFor(info: string): Parser | null {
  const name = /^\S*/.exec(info)?.[0] ?? ''
  if (name === '') return null
  // A language's name, then its file extension (`py`), then a word that contains its name.
  const found =
    LanguageDescription.matchLanguageName(languages, name, false) ??
    LanguageDescription.matchFilename(languages, `file.${name.toLowerCase()}`) ??
    LanguageDescription.matchLanguageName(languages, name, true)
  if (found === null || !coloredLanguages.includes(found.name)) return null
  return found.support?.language.parser ?? ParseContext.getSkippingParser(found.load())
}
