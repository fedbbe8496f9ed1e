/** The parts of a format of Moment, and its English names. */

export interface FormatPart {
  readonly text: string
  readonly isToken: boolean
}

export const monthNames: readonly string[] =
  'January February March April May June July August September October November December'.split(' ')

export const weekdayNames: readonly string[] =
  'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')

/** What the tokens of a whole date stand for. */
export const shorthands: Readonly<Record<string, string>> = {
  LTS: 'h:mm:ss A',
  LT: 'h:mm A',
  L: 'MM/DD/YYYY',
  LL: 'MMMM D, YYYY',
  LLL: 'MMMM D, YYYY h:mm A',
  LLLL: 'dddd, MMMM D, YYYY h:mm A',
  l: 'M/D/YYYY',
  ll: 'MMM D, YYYY',
  lll: 'MMM D, YYYY h:mm A',
  llll: 'ddd, MMM D, YYYY h:mm A',
}

const token =
  /LTS?|L{1,4}|l{1,4}|(?:DDD|[MDdWwQy])o|Y{4,6}|YY?|y{1,4}|G{4,5}|GG|g{4,5}|gg|M{1,4}|D{1,4}|d{1,4}|HH?|hh?|kk?|mm?|ss?|WW?|ww?|S{1,9}|N{1,5}|ZZ?|zz?|[AaQEeXx]/
    .source
const part = new RegExp(String.raw`\[([^[\]]*)\]|\\(${token})|(${token})|.`, 'gs')

/** Text in square brackets and a token after a backslash are no tokens. */
export function partsOfFormat(format: string): readonly FormatPart[] {
  return Array.from(format.matchAll(part), ([whole, bracketed, escaped, found]) => ({
    text: bracketed ?? escaped ?? whole,
    isToken: found !== undefined,
  }))
}

/** With the parts of each shorthand in its place. */
export function expandFormat(format: string): readonly FormatPart[] {
  return partsOfFormat(format).flatMap((each) => {
    const shorthand = each.isToken ? shorthands[each.text] : undefined
    return shorthand === undefined ? each : partsOfFormat(shorthand)
  })
}
