/** A range of a text, in UTF-16 units. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** Returns a range of the text that a tree was parsed from. */
export type Read = (from: number, to: number) => string
