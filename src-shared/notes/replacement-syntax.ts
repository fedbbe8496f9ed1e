/** What Find and Replace in one note shares with Replace in all notes. */

/** For a character class. A whole word has none of these before or after it. */
export const wordCharacters = '\\p{L}\\p{M}\\p{N}_'

const escapes: Readonly<Record<string, string>> = {
  $$: '$',
  '\\n': '\n',
  '\\t': '\t',
  '\\\\': '\\',
}

/** `groups` begins with the whole match. A reference to a group that the pattern does not have stays as it is. */
export function expand(
  replacement: string,
  groups: readonly (string | undefined)[],
  named: Readonly<Record<string, string | undefined>> = {},
): string {
  return replacement.replace(/\$(?:[$&]|\d\d?|<[^>]+>)|\\[nt\\]/g, (code) => {
    if (code === '$&') return groups[0] ?? ''
    if (code[1] === '<') {
      const name = code.slice(2, -1)
      return Object.hasOwn(named, name) ? (named[name] ?? '') : code
    }
    for (const length of [3, 2]) {
      const group = Number(code.slice(1, length))
      if (group < groups.length) return (groups[group] ?? '') + code.slice(length)
    }
    return escapes[code] ?? code
  })
}
