import { Lexer, Parser } from 'yaml'

/** The library builds a document by recursion, which deep nesting would overflow. Its tokens come without. */
export function isNestedDeeper(yaml: string, depthMax: number): boolean {
  const parser = new Parser()
  for (const lexeme of new Lexer().lex(yaml)) {
    Array.from(parser.next(lexeme))
    if (parser.stack.filter(({ type }) => /-(?:map|seq|collection)$/.test(type)).length > depthMax)
      return true
  }
  return false
}
