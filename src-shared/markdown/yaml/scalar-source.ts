/** Writes a text as a YAML scalar. */
import type { YamlScalar } from './values.ts'

/** How a text is written. `loose` is plain, and lets YAML read it as a number or a boolean. */
export type Style = YamlScalar['style'] | 'loose'

const number = /^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/i
const otherLiteral = /^(?:true|false|null|~|0x[\da-f]+|0o[0-7]+|[-+]?\.(?:inf|nan))$/i
const special = /^[\s,[\]{}#&*!|>'"%@`]|^[-?:](?:\s|$)|:(?:\s|$)|\s#|\s$/
const unprintable = /[\p{Cc}\u2028\u2029\ufeff]/u

export function isNumeral(text: string): boolean {
  return number.test(text)
}

/** Whether YAML would read a part of the unquoted text as its own syntax. */
export function hasSyntax(text: string): boolean {
  return special.test(text)
}

/** In quotes if the style has them or the text needs them. `isInFlow`: between brackets or braces. */
export function scalarSource(text: string, style: Style, isInFlow = false): string {
  if (style === 'single' && !unprintable.test(text)) return `'${text.replaceAll("'", "''")}'`
  const isLiteral = number.test(text) || otherLiteral.test(text)
  const isMeant = style === 'loose' && (number.test(text) || /^(?:true|false)$/.test(text))
  const needsQuotes =
    text === '' ||
    special.test(text) ||
    unprintable.test(text) ||
    (isInFlow && /[,[\]{}]/.test(text)) ||
    (isLiteral && !isMeant)
  return needsQuotes || style === 'double' ? JSON.stringify(text) : text
}
