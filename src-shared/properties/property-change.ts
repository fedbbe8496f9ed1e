/** A change to one property of a note, as a view or a script requests it. */
import { frontMatterLengthMax } from '../markdown/front-matter.ts'

export type PropertyValue = string | number | boolean | null | readonly string[]

/** The front matter before and after the change that is being undone; "" for none. */
export interface Restore {
  readonly before: string
  readonly after: string
}

export type PropertyChange = (
  | {
      readonly kind: 'set'
      /** Null leaves the name with an empty value. */
      readonly value: PropertyValue
      /** False: a text such as `007` or `4.50` that replaces a number is written as one. */
      readonly isText?: boolean | undefined
      /** The value is a time in this device's zone, and is written in the form and the zone of the time that it replaces. */
      readonly isLocalTime?: boolean | undefined
    }
  | { readonly kind: 'remove' }
  /** Changes only these items, so that the concurrent additions of two devices both hold. */
  | { readonly kind: 'items'; readonly add: readonly string[]; readonly remove: readonly string[] }
) & {
  /** In an undo that would else give back the value, but not its bytes. */
  readonly restore?: Restore | undefined
}

/** In UTF-16 units. */
export const propertyNameLengthMax = 200
/** In each list of one change. Front matter cannot hold more, so the undo of any change is within it. */
export const changedItemsMax = frontMatterLengthMax / 2
