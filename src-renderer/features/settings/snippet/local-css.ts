/** Takes from CSS what would load a file. The page's policy refuses other hosts anyway, but not the device's own addresses. */

const escaped = String.raw`\\(?:([\da-f]{1,6})\s?|([^\n]))`
const escapes = new RegExp(escaped, 'gi')
/** The parenthesis is optional, so that a long word is read only once. */
const words = new RegExp(String.raw`(?:[\w@-]|${escaped})+(?:\((?:\s*["']?(?:data:|#))?)?`, 'gi')
/** `image-set` may have further addresses behind an embedded one. */
const loading = /^@import|^(?:url|src)\($|^(?:-webkit-)?image(?:-set)?\(/i

/** Gives each such function or rule an unknown name, so that the browser skips it and keeps the rest. */
export function withoutLoads(css: string): string {
  return css.replace(words, (word) => {
    if (!loading.test(unescaped(word))) return word
    return word.startsWith('@') ? `@not-${word.slice(1)}` : `not-${word}`
  })
}

function unescaped(word: string): string {
  return word.replace(escapes, (_, hex: string | undefined, sign: string) =>
    hex === undefined ? sign : String.fromCharCode(Number.parseInt(hex, 16)),
  )
}
