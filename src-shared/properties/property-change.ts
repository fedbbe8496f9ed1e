/** A change to one property of a note, as a view or a script requests it. */

export type PropertyValue = string | number | boolean | null | readonly string[]

export type PropertyChange =
  /** Null leaves the name with an empty value. Without `isText`, a text such as `007` that replaces a number is written as one. */
  | { readonly kind: 'set'; readonly value: PropertyValue; readonly isText?: boolean | undefined }
  | { readonly kind: 'remove' }
  /** Changes only these items, so that the concurrent additions of two devices both hold. */
  | { readonly kind: 'items'; readonly add: readonly string[]; readonly remove: readonly string[] }

/** In UTF-16 units. */
export const propertyNameLengthMax = 200
/** In each list of one change. */
export const changedItemsMax = 200
