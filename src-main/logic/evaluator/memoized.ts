/** A vault has few tags, notebooks and categories, and a filter meets them again in every row. */

/** When this many results are kept, all are dropped. */
export const memoizedNamesMax = 4_096
/** The result for a longer name is not kept. In UTF-16 units. */
export const memoizedLengthMax = 200

/** `convert` must be pure. */
export function memoize<Result>(convert: (name: string) => Result): (name: string) => Result {
  const results = new Map<string, Result>()
  return (name) => {
    if (name.length > memoizedLengthMax) return convert(name)
    const known = results.get(name)
    if (known !== undefined) return known
    if (results.size >= memoizedNamesMax) results.clear()
    const result = convert(name)
    results.set(name, result)
    return result
  }
}
