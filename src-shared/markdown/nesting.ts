/** Every quote or list that a line opens or continues costs as much as a sentence. This bounds their cost in a whole text. */

/** This many marks of quotes and lists at the start of a line always count. */
export const lineMarksMin = 4
/** In UTF-16 units. How much of a text the further marks may take up. In later lines they are text. */
export const deepMarksLengthMax = 100_000

const mark = String.raw`(?:>|[-+*][ \t]|\d{1,9}[.)][ \t])`
/** Not in a line that may define a link, which would then be missed. */
const deepMarks = new RegExp(
  String.raw`^((?:[ \t]*${mark}){${lineMarksMin}}[ \t]*)(?=${mark})(?!.*\]:)(${mark}(?:[ \t]*${mark}){0,255})`,
  'gm',
)

/** For the parser. Keeps every offset. */
export function withBoundedNesting(text: string): string {
  if (text.length <= deepMarksLengthMax) return text
  let length = 0
  return text.replace(deepMarks, (whole, kept: string, deep: string) => {
    length += deep.length
    return length <= deepMarksLengthMax ? whole : `${kept}.${deep.slice(1)}`
  })
}
