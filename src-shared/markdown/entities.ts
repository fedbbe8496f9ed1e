/** The names of U+00A0 to U+00FF, in order. */
const latin1 =
  'nbsp iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg plusmn sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc euml igrave iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash ugrave uacute ucirc uuml yacute thorn yuml'
/** Each name is followed by its character. */
const others =
  'amp& lt< gt> quot" apos\' ndash– mdash— hellip… lsquo‘ rsquo’ sbquo‚ ldquo“ rdquo” bdquo„ bull• euro€ trade™ larr← rarr→ uarr↑ darr↓ harr↔ minus− ne≠ le≤ ge≥ dagger† oeligœ OEligŒ ensp\u2002 emsp\u2003 thinsp\u2009 zwnj\u200c zwj\u200d vert| num# lpar( rpar) percnt%'

const characters = new Map([
  ...latin1.split(' ').map((name, index) => [name, String.fromCharCode(0xa0 + index)] as const),
  ...others.split(' ').map((pair) => [pair.slice(0, -1), pair.slice(-1)] as const),
])

export const entityPattern = String.raw`&(?:#\d{1,7}|#[xX][\da-fA-F]{1,6}|\w{2,8});`
const entities = new RegExp(entityPattern, 'g')

/** Decodes numeric and common named entities. Unknown ones stay as written. */
export function decodeEntities(text: string): string {
  return text.includes('&') ? text.replace(entities, decodeEntity) : text
}

function decodeEntity(entity: string): string {
  const name = entity.slice(1, -1)
  if (!name.startsWith('#')) return characters.get(name) ?? entity
  const code = Number(name.replace(/^#x/i, '0x').replace('#', ''))
  const isValid = code > 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff)
  return isValid ? String.fromCodePoint(code) : '\ufffd'
}
