/** The destination of a Markdown link: what stands between its parentheses. */
import { percentDecodedOrNull } from '../basics/utf8.ts'
import { decodeEntities, entityPattern } from './entities.ts'

/** A single letter before the colon is a Windows drive. */
const scheme = /^[a-z][a-z0-9+.-]+:/i

export function isExternalAddress(destination: string): boolean {
  return scheme.test(destination) || destination.startsWith('//')
}

const escapes = new RegExp(String.raw`\\([!-/:-@[-\x60{-~])|${entityPattern}`, 'g')

/** Resolves backslash escapes and entities. */
export function unescapeMarkdown(text: string): string {
  return text.replace(escapes, (whole, sign?: string) => sign ?? decodeEntities(whole))
}

/** A stray percent sign, or bytes that are not UTF-8, stay as written. */
export function decodePercents(text: string): string {
  return text.replace(/(?:%[\da-f]{2})+/gi, (run) => percentDecodedOrNull(run) ?? run)
}

/** The index of the `#` that begins the heading, or -1. */
export function fragmentStart(destination: string): number {
  return destination.search(/(?<![\\&])#|(?<=&)#(?!\d+;|x[\da-f]+;)/i)
}

/** Encodes only what would end the destination or be misread, so that letters stay readable. */
export function encodeDestination(path: string, isAngled: boolean): string {
  const signs = isAngled ? /[%#<>\\\p{Cc}]|&(?=#?\w+;)/gu : /[%#<>\\\p{Cc} ()]|&(?=#?\w+;)/gu
  const encoded = path.replace(signs, (sign) =>
    sign === '(' ? '%28' : sign === ')' ? '%29' : encodeURIComponent(sign),
  )
  return scheme.test(encoded) ? encoded.replace(':', '%3A') : encoded
}
