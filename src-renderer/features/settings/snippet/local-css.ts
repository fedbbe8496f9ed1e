/**
 * Takes from CSS what would load a file. The page's policy refuses other hosts anyway, but not the device's own addresses. Comments,
 * strings and addresses end where they do for the browser (CSS Syntax, §4.3), so nothing hides in them, and nothing in them changes.
 */

const space = String.raw`[ \t\n\r\f]`
const escaped = String.raw`\\(?:([\da-f]{1,6})(?:\r\n|${space})?|([^\n\r\f]))`
const escapes = new RegExp(escaped, 'gi')
const comment = String.raw`/\*[^]*?(?:\*/|$)`
const stringIn = (quote: string): string =>
  String.raw`${quote}(?:[^${quote}\\\n\r\f]|${escaped}|\\\r\n|\\[^])*${quote}?`
const unquotedAddress = String.raw`url\(${space}*(?:data:|#)(?:[^)\\]|\\[^])*`
/** The parenthesis is optional, so that a long word is read only once. */
const word = String.raw`[@#]?(?:[\w\0\u0080-\uffff-]|${escaped})+\(?`
const tokens = new RegExp(
  [comment, stringIn('"'), stringIn("'"), '<!--', unquotedAddress, word].join('|'),
  'gi',
)
const quotedAddress = new RegExp(`${space}*["'](?:data:|#)`, 'iy')
/** `image-set` may have further addresses behind an embedded one. */
const loading = /^@import|^(?:url|src|(?:-webkit-)?image(?:-set)?)\($/i

/** Gives each such function or rule an unknown name, so that the browser skips it and keeps the rest. */
export function withoutLoads(css: string): string {
  let result = ''
  let copied = 0
  for (const { 0: token, index } of css.matchAll(tokens)) {
    const name = unescaped(token)
    quotedAddress.lastIndex = index + token.length
    if (!loading.test(name) || (/^(?:url|src)/i.test(name) && quotedAddress.test(css))) continue
    const at = token.startsWith('@') ? index + 1 : index
    result += `${css.slice(copied, at)}not-`
    copied = at
  }
  return result + css.slice(copied)
}

function unescaped(token: string): string {
  return token.replace(escapes, (_, hex: string | undefined, sign: string) =>
    hex === undefined ? sign : String.fromCharCode(Number.parseInt(hex, 16)),
  )
}
