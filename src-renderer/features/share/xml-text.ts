/** XML cannot hold most control characters, half of a surrogate pair, U+FFFE or U+FFFF, not even as entities. */

// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for
const notInXml = /[\0-\x08\x0b\x0c\x0e-\x1f\p{Surrogate}\ufffe\uffff]/gu
const firstControlPicture = 0x2400

/**
 * Each such character becomes one that shows: its control picture, such as ␛, or else �. The vertical tab and the form feed are
 * white space, and become a space. All other characters stay where they are, so no words are joined.
 */
export function xmlText(text: string): string {
  return text.replace(notInXml, (character) => {
    if (/\s/.test(character)) return ' '
    const code = character.charCodeAt(0)
    return code < 0x20 ? String.fromCharCode(firstControlPicture + code) : '\ufffd'
  })
}
