import { Lexer, Parser } from 'yaml'

/** A property that nests deeper is not parsed. Without a limit, yaml 2.9.1 has aborted Node 20.20. */
export const depthMax = 32

export function isTooDeep(yaml: string): boolean {
  // Each level needs one of these signs.
  const signs = yaml.match(/[[{?:]|-(?!\S)/g)?.length ?? 0
  return signs > depthMax && isNestedDeeper(yaml, depthMax + 1)
}

/**
 * Measures the nesting on the token stream, which needs no recursion. The library builds a document recursively, so deep nesting
 * would overflow the stack.
 */
export function isNestedDeeper(yaml: string, levelsMax: number): boolean {
  const parser = new Parser()
  for (const lexeme of new Lexer().lex(yaml)) {
    Array.from(parser.next(lexeme))
    if (parser.stack.length <= levelsMax) continue
    if (parser.stack.filter(({ type }) => /-(?:map|seq|collection)$/.test(type)).length > levelsMax)
      return true
  }
  return false
}
